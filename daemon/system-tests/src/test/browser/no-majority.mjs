// Changes a key in the dashboard of a node without a majority. DashboardIT starts the node and runs this script.
// Argument: the URL of the dashboard.
import assert from "node:assert/strict";
import { browser } from "./chromium.mjs";
import { open, press, shows } from "./dashboard.mjs";

const [, , url] = process.argv;
const api = (method, body, headers) => fetch(`${url}v1/keys/rate`, { method, body, headers: { connection: "close", ...headers } });
const stored = async () => (await api("GET")).text();

await api("PUT", "100");
assert.equal((await api("PUT", "101", { "if-match": "*" })).status, 503);

await open(`${url}#/key?name=rate`, { unavailablePath: "/v1/keys/rate" }, async page => {
  await press(page, "Edit");
  await page.fill("textarea", "mine");
  await press(page, "Review");
  await page.route(/v1\/status$/, route => route.fulfill({ json: { isolated: false } }), { times: 1 });
  await press(page, "Save");
  await shows(page, "[role=alert]", "a condition needs current keys");
  assert.equal(await stored(), "100", "a node that only catches up keeps the condition");
  await api("PUT", "theirs");
  await press(page, "Save");
  await shows(page, "[role=alert]", "Conflict");
  assert.equal(await stored(), "theirs");
  await press(page, "Save anyway");
  await page.locator("#history li").first().waitFor();
  assert.equal(await stored(), "mine");
  await press(page, "Delete", "Delete key");
  await shows(page, "#key", "does not exist");
});

await browser.close();
