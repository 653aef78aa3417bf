// Tests the dashboard of a node that uses security. DashboardIT starts the node and runs this script.
// Arguments: the URL of the dashboard, the directory for the screenshots, the text of a token file, and that of a token
// without rights for keys.
import assert from "node:assert/strict";
import { join } from "node:path";
import { browser } from "./chromium.mjs";
import { press } from "./dashboard.mjs";

const [, , url, screenshots, token, metricsToken] = process.argv;

const page = await browser.newPage({ ignoreHTTPSErrors: true, viewport: { width: 1100, height: 800 } });
const errors = [];
page.setDefaultTimeout(60_000);
page.on("pageerror", error => errors.push(error.stack));
const shows = (selector, words) => page.locator(selector).filter({ hasText: words }).first().waitFor();

async function signIn(text) {
  await page.fill("#token", text);
  await page.click("#sign-in button");
}

await page.goto(url);
await signIn("x".repeat(43));
await shows("#refusal", "unknown token");
await page.screenshot({ path: join(screenshots, "sign-in.png") });
await signIn(token);
await shows("#self", "n1");
await page.reload();
await shows("#findings", /1 of 1 member answered.*can hide rollouts and services/);
await shows("#deployments", "No deployment of your keys is running.");
await shows("#recent", /flags\/a, flags\/b.*can hide the changes of other keys/);
assert.doesNotMatch(await page.innerText("#recent"), /hosts\//);
await page.goto(`${url}#/broadcasts`);
await shows("#tail", "lacks the right 'read'");
assert.equal(await page.locator("#broadcast-form").count(), 0);
await page.goto(`${url}#/services`);
await shows("#services", "discover");
await page.goto(`${url}#/rollouts`);
await shows("#rollouts", "can hide the rollouts");
await page.goto(`${url}#/keys`);
await shows("#key-count", /^1 folder. Your token can hide other keys.$/);
await page.goto(`${url}#/key?name=hosts/web-1`);
await shows("#key", "lacks the right 'get'");
await page.goto(`${url}#/key?name=flags/a`);
await shows("#history li", "n1");
assert.deepEqual(await page.locator("main button").allInnerTexts(), ["Show values", "Ask again"]);
await page.goto(`${url}#/key?name=flags/b`);
await press(page, "Edit");
await page.fill("textarea", "on");
await press(page, "Review", "Save");
await shows("#history li", "viewer on n1");
await page.screenshot({ path: join(screenshots, "signed-in.png") });
await page.click("#sign-out");
await shows("#sign-in", "requires a token");
await page.goto(url);
await signIn(metricsToken);
for (const card of ["#deployments", "#recent"]) await shows(card, "your token needs the right get");
assert.doesNotMatch(await page.innerText("main"), /No findings\.|No deployment|No writes/);
assert.deepEqual(errors, []);
await browser.close();
