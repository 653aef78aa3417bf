// Tests usage, rules and deployments in the dashboard. DashboardIT starts two nodes, each with a watcher of web/ whose
// command fails for the value "broken". Arguments: the URL of n1, the directory for the screenshots, and the bearer
// values of an admin and of a token with the right "deploy web/".
import assert from "node:assert/strict";
import { browser } from "./chromium.mjs";
import { open, press, shows } from "./dashboard.mjs";

const [, , url, screenshots, admin, deployer] = process.argv;
const viewport = { width: 1100, height: 800 };

async function api(method, path, body) {
  const answer = await fetch(`${url}v1/${path}`, { method, body, headers: { authorization: `Bearer ${admin}`, connection: "close" } });
  const text = await answer.text();
  assert.ok(answer.ok, text);
  return text;
}

const screenshot = (page, name) => page.screenshot({ path: `${screenshots}/${name}.png`, fullPage: true });
const buttons = page => page.locator("main button").allInnerTexts();

async function aFolderAsksOnceForAllKeys(page) {
  const questions = [];
  await shows(page, "#self", "n1");
  page.on("request", request => request.url().includes("v1/usage") && questions.push(request.url()));
  await page.goto(`${url}#/keys`);
  await shows(page, "#keys tr", /web\/\s*2 hosts, 2 failed/);
  await shows(page, "#keys tr", /shop\.json.*no users/);
  assert.deepEqual(new Set(questions), new Set([`${url}v1/usage`]));
  await screenshot(page, "usage-list");
}

async function theOutputOfACommandStaysText(page) {
  const { id } = JSON.parse(await api("GET", "folders?prefix=web/rate")).entries[0];
  await page.goto(`${url}#/key?name=web/rate`);
  await shows(page, "#usage tr", new RegExp(`n2.*the prefix web/.*sent.*${id}.*failed.*<u>reload</u>`));
  assert.equal(await page.locator("#usage pre:visible").count(), 0, "the output can quote a hidden value");
  await page.locator("#usage summary").first().click();
  assert.equal(await page.locator("#usage pre").first().innerText(), "<img src=x>\n‹U+001B›[31minvalid‹U+202E› rate");
  assert.equal(await page.locator("img, u").count(), 0);
  await screenshot(page, "usage");
  await page.setViewportSize({ width: 375, height: 740 });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 375);
  await screenshot(page, "usage-phone");
  await page.setViewportSize(viewport);
}

async function aRefusedValueKeepsTheEdit(page) {
  await api("PUT", "schemas/shop.*", JSON.stringify({ properties: { port: { maximum: 65535 } } }));
  await page.goto(`${url}#/key?name=shop.json`);
  await shows(page, "#usage", "No program has used this key");
  await press(page, "Show values", "Edit");
  await page.fill("textarea", '{"port": 80800}');
  await press(page, "Review", "Save");
  for (const part of ["shop.json", "/port", "65535", "shop.*"]) await shows(page, "#review [role=alert]", part);
  await press(page, "Back");
  await shows(page, "#editor [role=alert]", "/port");
  assert.equal(await page.inputValue("textarea"), '{"port": 80800}');
  assert.equal(await api("GET", "keys/shop.json?stable"), "{}");
  await screenshot(page, "refused");
  await page.fill("textarea", '{"port": 8080}');
  await press(page, "Review", "Save");
  await shows(page, "#key pre", "8080");
}

async function theDashboardIsNoUser(page) {
  await Promise.all([page.waitForResponse(/v1\/keys\?prefix=shop/), page.goto(`${url}#/keys?prefix=shop`)]);
  const { hosts } = JSON.parse(await api("GET", "usage?prefix=shop."));
  assert.deepEqual(hosts.map(host => host.clients), [[], []]);
}

async function anAdminSeesTheTokensOfTheAccessFile(page) {
  await page.getByRole("link", { name: "Access" }).click();
  await shows(page, "#tokens tr", /^ci\s*\S{12}\s*active\s*deploy web\/.*access file/);
  await screenshot(page, "access");
}

async function aDeployerApprovesAndUndoes(page) {
  await api("PUT", "keys/web/rate?wait=all", "100");
  const plan = { changes: [{ key: "web/rate", value: "200" }], stages: "1,all", soak: "1s", approve_after: [1], message: "Raise the rate" };
  const { rollout } = JSON.parse(await api("POST", "deployments", JSON.stringify(plan)));
  await page.goto(`${url}#/`);
  await shows(page, "#deployments tr", /web\/rate.*Raise the rate.*stage 1 of 2.*local/);
  await page.click(`#deployments a[href="#/rollout?id=${rollout.id}"]`);
  await shows(page, "#waiting", "approv");
  await shows(page, "#rollout", /Remaining\s*at least 1.0 s\s*Deadline/);
  await shows(page, "#coverage .badge", /^\s*tested/);
  await shows(page, "#hosts tr", /user\s*stage 2\s*waiting/);
  assert.deepEqual(await buttons(page), ["Show values", "Approve", "Abort"]);
  await screenshot(page, "approval");
  await press(page, "Approve", "Approve rollout");
  await shows(page, "#rollout .badge", "completed");
  assert.equal(await api("GET", "keys/web/rate?stable"), "200");
  await press(page, "Undo");
  await page.getByLabel("Message").fill("too fast");
  await screenshot(page, "undo");
  await press(page, "Undo rollout");
  await shows(page, "#outcome", "restored the earlier values");
  await shows(page, "#rollout .badge", "undone");
  await shows(page, "#actions", /Approved by ci\s*\d{4}-.*Undone by ci\s*\d{4}-/);
  assert.equal(await api("GET", "keys/web/rate?stable"), "100");
  await page.locator("#coverage a").click();
  await shows(page, "#history li", /too fast.*ci on n1/);
  assert.deepEqual(await buttons(page), ["Show values", "Ask again"]);
  await page.goto(`${url}#/`);
  await shows(page, "#recent li:first-child", /web\/rate.*too fast.*ci on n1/);
}

async function aFailedRolloutShowsItsErrorFirst(page) {
  const plan = { changes: [{ key: "web/rate", value: "broken" }], stages: "1,all" };
  await api("POST", "deployments", JSON.stringify(plan));
  await page.goto(`${url}#/rollouts`);
  await page.locator("#rollouts tr", { hasText: "exit code 1" }).getByRole("link").click();
  await shows(page, "#failure:first-of-type", /Failed in stage 1.*exit code 1.*<u>reload<\/u> on n[12]/);
  assert.equal(await page.locator("pre:visible").count(), 0, "the output can quote a hidden value");
  await press(page, "Show values");
  await shows(page, "#failure pre", "<img src=x>");
  assert.equal(await page.locator("img, u").count(), 0);
  await screenshot(page, "failed");
}

await api("PUT", "keys/shop.json", "{}");

await open(url, { viewport, bearer: admin, refusedKey: "shop.json" }, async page => {
  await aFolderAsksOnceForAllKeys(page);
  await theOutputOfACommandStaysText(page);
  await aRefusedValueKeepsTheEdit(page);
  await theDashboardIsNoUser(page);
  await anAdminSeesTheTokensOfTheAccessFile(page);
});

await open(`${url}#/key?name=web/rate`, { viewport, bearer: deployer }, async page => {
  await shows(page, "#usage", "--share-output");
  assert.equal(await page.locator("#usage pre").count(), 0);
  await aDeployerApprovesAndUndoes(page);
  await page.goto(`${url}#/access`);
  await shows(page, "#tokens", /Only an admin can see the tokens.*as ci/);
  await shows(page, "#access-commands", "rumor access grant NAME --allow RIGHTS");
});

await open(url, { viewport, bearer: admin }, aFailedRolloutShowsItsErrorFirst);

await browser.close();
