// Tests the dashboard of a node that uses security. DashboardIT starts the node and runs this script.
// Arguments: the URL of the dashboard, the directory for the screenshots, and the text of a token file.
import assert from "node:assert/strict";
import { join } from "node:path";
import { browser } from "./chromium.mjs";

const [, , url, screenshots, token] = process.argv;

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
await shows("#tail", "lacks the right 'read'");
await shows("#key-count", "2 keys");
await shows("#service-count", "discover");
await page.screenshot({ path: join(screenshots, "signed-in.png") });
await page.click("#sign-out");
await shows("#sign-in", "requires a token");
assert.deepEqual(errors, []);
await browser.close();
