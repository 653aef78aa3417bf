// Tests the dashboard and EventSource behind nginx. ReverseProxyIT stops and starts the node when this script asks.
// Arguments: the URL of the documented proxy, the directory for the screenshot, the URL of a proxy that has only
// proxy_pass, and the documented script that follows keys.
import assert from "node:assert/strict";
import { browser } from "./chromium.mjs";
import { press, shows } from "./dashboard.mjs";

const [, , documentedUrl, screenshots, plainUrl, example] = process.argv;
const context = await browser.newContext({ viewport: { width: 1280, height: 900 }, reducedMotion: "reduce" });
context.setDefaultTimeout(60_000);
const strayRequests = [];

async function openAndBroadcast(url, payload) {
  const page = await context.newPage();
  page.on("request", request => request.url().startsWith(url) || strayRequests.push(request.url()));
  await page.goto(`${url}#/broadcasts`);
  await shows(page, "#self", "n1");
  await page.fill("#payload", payload);
  await page.keyboard.press("Enter");
  await shows(page, "#tail li .text", payload);
  return page;
}

const plain = await openAndBroadcast(plainUrl, "below a path");
const documented = await openAndBroadcast(documentedUrl, "through nginx");

// Unlike the dashboard, this page has no content security policy. For the other proxy, it is a foreign page.
const own = await context.newPage();
await own.goto(`${documentedUrl}live`);
await own.evaluate(url => fetch(url, { method: "POST", mode: "no-cors", body: "foreign" }).catch(() => {}), `${plainUrl}v1/broadcast`);
await own.addScriptTag({ content: example });
await own.waitForFunction(() => flags.has("flags/old"));
await own.evaluate(() => {
  window.failures = 0;
  events.onerror = () => failures++;
  window.payloads = [];
  new EventSource("/v1/stream?from=start").onmessage = event => payloads.push(JSON.parse(event.data).payload);
});
await own.waitForFunction(() => payloads.length >= 2);

const badGateway = plain.waitForResponse(response => response.status() === 502);
console.log("stop the node");
await badGateway;
await own.waitForFunction(() => failures >= 2);
console.log("start the node");

await own.waitForFunction(() => flags.get("flags/new") === "zürich" && flags.size === 1);
await own.waitForFunction(() => payloads.includes("during the restart"));
assert.deepEqual(await own.evaluate(() => payloads), ["below a path", "through nginx", "during the restart"]);
await own.close();
for (const page of [plain, documented]) {
  await shows(page, "#tail li .text", "during the restart");
  for (const name of ["Keys", "flags/", "new"]) await page.getByRole("link", { name, exact: true }).click();
  await shows(page, "#key", "hidden");
  await press(page, "Show values");
  await shows(page, "#key .value", "zürich");
}
assert.deepEqual(strayRequests, []);
await documented.screenshot({ path: `${screenshots}/nginx.png`, fullPage: true });
await browser.close();
