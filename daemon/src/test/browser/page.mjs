// Tests the dashboard of a node. DashboardIT starts the nodes and runs this script.
// Arguments: the URL of the dashboard, and the directory for the screenshots.
import assert from "node:assert/strict";
import { browser } from "./chromium.mjs";

const [, , url, screenshots] = process.argv;

async function open(options, check) {
  const context = await browser.newContext(options);
  const page = await context.newPage();
  const errors = [];
  page.setDefaultTimeout(60_000);
  page.on("pageerror", error => errors.push(error.stack));
  page.on("console", message => message.type() === "error" && errors.push(message.text()));
  page.on("request", request => new URL(request.url()).host !== new URL(url).host && errors.push(`requested ${request.url()}`));
  await page.goto(url);
  await check(page);
  assert.deepEqual(errors, []);
  await context.close();
}

const text = (page, selector) => page.locator(selector).innerText();
const shows = (page, selector, words) => page.locator(selector).filter({ hasText: words }).first().waitFor();

await open({ viewport: { width: 1280, height: 900 } }, async page => {
  await shows(page, "#self", "n1");
  await shows(page, "#summary", "n5 is absent");
  assert.equal(await page.locator(".node").count(), 5);
  assert.equal(await page.locator(".node.absent").count(), 1);
  assert.equal(await page.locator(".link").count(), 4);
  assert.match(await page.locator("#map svg").getAttribute("aria-label"), /n5: absent/);
  assert.match(await text(page, "#members"), /n5\s+active\s+absent/);

  // Most programs receive events with `onmessage`.
  assert.equal(await page.evaluate(() => new Promise(received => {
    const stream = new EventSource("/v1/stream?from=start");
    stream.onmessage = event => {
      stream.close();
      received(JSON.parse(event.data).payload);
    };
  })), "while n5 is absent");

  // Uses only the keyboard: b, the payload, Enter. HTML in a payload must be shown as text.
  await page.keyboard.press("b");
  await page.keyboard.type("<b>hello</b> from the page");
  await page.keyboard.press("Enter");
  await shows(page, "#tail li .text", "<b>hello</b> from the page");
  await shows(page, "#result", /is stored by 4 members, but not yet by n5/);
  await page.locator("#spread .late", { hasText: "n5" }).first().waitFor();
  await page.locator("#delivery .half").first().waitFor();
  assert.match(await text(page, "#rate-now"), /now/);

  await page.keyboard.press("Tab");
  await page.keyboard.type("news");
  await page.keyboard.press("Tab");
  await page.selectOption("#wait", "local");
  await page.keyboard.press("Tab");
  assert.equal(await page.evaluate(() => document.activeElement.textContent), "Broadcast");
  await page.keyboard.press("Enter");
  await shows(page, "#tail li .topic", "news");

  // The page shows the first 1,000 keys, and those with a prefix. Values are text too.
  await page.locator("#keys").scrollIntoViewIfNeeded();
  await shows(page, "#key-count", "first 1,000 keys");
  await page.fill("#prefix", "flags/");
  await shows(page, "#key-count", "2 keys");
  assert.match(await text(page, "#keys tbody"), /^flags\/a\s+<i>on<\/i>\s+.*\s+n1\s/);
  await shows(page, "#keys .hosts", "4 of 5 hosts, not n5");
  await page.evaluate(() => fetch("/v1/keys/flags/b", { method: "PUT", body: "changed" }));
  await shows(page, "#keys tr.fresh .text", "changed");
  await page.evaluate(() => {
    const value = keys.get("flags/b").value;
    const data = JSON.stringify({ conflict: value, lost: { ...value, value: "lost", node: "n2" } });
    keyStream.dispatchEvent(new MessageEvent("conflict", { data }));
  });
  await shows(page, "#keys .lost", "replaced lost from n2");
  await page.evaluate(() => fetch("/v1/keys/flags/b", { method: "DELETE" }));
  await shows(page, "#key-count", "1 key");

  await page.locator("h1").click();
  await page.keyboard.press("p");
  await page.locator("#pause[aria-pressed=true]").waitFor();
  await page.keyboard.press("p");
  await page.locator("#pause[aria-pressed=false]").waitFor();

  // While the cluster is idle, the rate falls to zero, and the page still shows the state of the cluster.
  await shows(page, "#rate-now", /^0 now$/);
  await shows(page, "#summary", "n5 is absent");

  // An unchanged state does not clear the selected text.
  assert.equal(await page.evaluate(() => {
    getSelection().selectAllChildren(document.querySelector("#members td"));
    onCluster(structuredClone(cluster));
    return getSelection().toString();
  }), "n1");
  await page.screenshot({ path: `${screenshots}/wide.png`, fullPage: true });
});

await open({ viewport: { width: 1280, height: 900 }, colorScheme: "dark" }, async page => {
  await shows(page, "#summary", "n5 is absent");
  await shows(page, "#tail li .text", "<b>hello</b> from the page");
  await page.screenshot({ path: `${screenshots}/dark.png`, fullPage: true });
});

await open({ viewport: { width: 375, height: 740 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true }, async page => {
  await shows(page, "#summary", "n5 is absent");
  const [pageWidth, screenWidth] = await page.evaluate(() => [document.documentElement.scrollWidth, innerWidth]);
  assert.ok(pageWidth <= screenWidth, `the page is ${pageWidth} pixels wide, the screen ${screenWidth}`);
  await page.locator("#keys").scrollIntoViewIfNeeded();
  await page.fill("#prefix", "flags/");
  await shows(page, "#key-count", "1 key");
  await shows(page, "#keys .hosts", "4 of 5 hosts, not n5");
  await page.fill("#payload", "from a phone");
  await page.tap("#broadcast-form button");
  await shows(page, "#tail li .text", "from a phone");
  await page.screenshot({ path: `${screenshots}/phone.png`, fullPage: true });
});

await browser.close();
