// Tests the dashboard of a node. DashboardIT starts the nodes and runs this script.
// Arguments: the URL of the dashboard, and the directory for the screenshots.
import assert from "node:assert/strict";
import { browser } from "./chromium.mjs";
import { greens, open as openAt, press, shows } from "./dashboard.mjs";

const [, , url, screenshots] = process.argv;

const open = (options, check) => openAt(url, options, check);
const text = (page, selector) => page.locator(selector).innerText();
const width = page => page.evaluate(() => document.documentElement.scrollWidth);

await open({ viewport: { width: 1280, height: 900 } }, async page => {
  await shows(page, "#self", "n1");
  await shows(page, "#summary", "n5 is absent");
  assert.equal(await page.locator(".node").count(), 5);
  assert.equal(await page.locator(".node.absent").count(), 1);
  assert.equal(await page.locator(".link").count(), 4);
  assert.match(await page.locator("#map svg").getAttribute("aria-label"), /n5: absent/);
  await shows(page, "#findings tr", /critical\s*n5.*absent.*rumor evict n5/);
  await shows(page, "#findings", "4 of 5 members answered");
  const top = async selector => (await page.locator(selector).boundingBox()).y;
  assert.ok(await top("#findings") < await top("#deployments"));
  await shows(page, "#deployments", "No deployment is running.");
  await shows(page, "#recent li", "flags/a, flags/b, hosts/web-0 and at least 97 more");
  assert.doesNotMatch(await text(page, "#recent"), /<i>on/, "values are hidden");
  assert.equal(await page.locator("#broadcast-form, #tail, #spread, #rate, #delivery").count(), 0);
  await page.screenshot({ path: `${screenshots}/overview.png`, fullPage: true });
  await page.keyboard.press("2");
  await page.waitForSelector("#broadcast-form");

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
  await shows(page, "#rate-now", / now$/);

  await page.keyboard.type("with a topic");
  await page.keyboard.press("Tab");
  await page.keyboard.type("news");
  await page.keyboard.press("Tab");
  await page.selectOption("#wait", "local");
  await page.keyboard.press("Tab");
  assert.equal(await page.evaluate(() => document.activeElement.textContent), "Broadcast");
  await page.keyboard.press("Enter");
  await shows(page, "#tail li .topic", "news");

  await page.waitForFunction(() => !document.querySelector("#payload").value);
  await page.fill("#payload", "to all");
  await page.selectOption("#wait", "all");
  await press(page, "Broadcast");
  await shows(page, "#result.bad", /The wait has failed\..*but not yet by n5/);

  await page.locator("h1").click();
  await page.keyboard.press("p");
  await page.locator("#pause[aria-pressed=true]").waitFor();
  await page.keyboard.press("p");
  await page.locator("#pause[aria-pressed=false]").waitFor();

  // While the cluster is idle, the rate falls to zero, and the page still shows the state of the cluster.
  await shows(page, "#rate-now", /^0 now$/);
  await shows(page, "#summary", "n5 is absent");

  await page.screenshot({ path: `${screenshots}/wide.png`, fullPage: true });

  // An unchanged state does not clear the selected text.
  await page.keyboard.press("7");
  await shows(page, "#members tr", /n5\s*active\s*absent.*127\.0\.0\.1/);
  await page.evaluate(() => getSelection().selectAllChildren(document.querySelector("#members td")));
  await (await page.waitForResponse("**/v1/members")).finished();
  await page.evaluate(() => new Promise(requestAnimationFrame));
  assert.equal(await page.evaluate(() => getSelection().toString()), "n5");

  await page.keyboard.press("4");
  await shows(page, "#key-count", "2 folders");
  await page.getByRole("link", { name: "hosts/" }).click();
  await press(page, "Next");
  await shows(page, "#key-count", "100 keys on page 2");
  await page.keyboard.press("Enter");
  await shows(page, "#key-count", "100 keys on page 3");
  await page.locator("#keys td a").first().click();
  await shows(page, "#key", "Size");
  await shows(page, "#usage tr", /n5\s*unknown the member is absent/);
  await page.screenshot({ path: `${screenshots}/usage-unknown.png` });
  await page.goBack();
  await shows(page, "#key-count", "100 keys on page 3");
  await page.fill("#prefix", "flags/");
  await shows(page, "#key-count", "2 keys");
  assert.match(await text(page, "#keys tbody"), /^a\s+9 B\s/);
  await press(page, "Show values");
  await shows(page, "#keys .text", "<i>on</i>");
  await shows(page, "#keys .hosts", "4 of 5 hosts, not n5");
  await shows(page, "#keys .usage", "unknown on 1 host");
  const { id } = await (await page.request.put(`${url}v1/keys/flags/b`, { data: "changed" })).json();
  await shows(page, "#keys .text", "changed");

  // A real lost write needs a partition, so this event is mocked.
  const event = { conflict: { key: "flags/b", id }, lost: { key: "flags/b", value: "lost", node: "n2" } };
  await page.route(/v1\/keys\?prefix/, route => route.fulfill({ body: `event: conflict\ndata: ${JSON.stringify(event)}\n\n` }));
  await page.fill("#prefix", "flags/b");
  await shows(page, "#keys .lost", "replaced lost from n2");
  await page.request.delete(`${url}v1/keys/flags/b`);
  await shows(page, "#key-count", "No keys");
});

await open({ viewport: { width: 1280, height: 900 }, colorScheme: "dark" }, async page => {
  await shows(page, "#summary", "n5 is absent");
  await page.getByRole("link", { name: "Broadcasts" }).click();
  await shows(page, "#tail li .text", "<b>hello</b> from the page");
  await page.screenshot({ path: `${screenshots}/dark.png`, fullPage: true });

  // The absent member can know a failure, so a success is incomplete.
  const consumers = [{ host: "n1", name: "purge", state: "handled", description: "handled", processes: 1 }];
  await page.route(/v1\/handling/, route => route.fulfill({ json: { handled: true, hosts: 1, handled_hosts: 1, consumers } }));
  await page.locator("#tail li a").first().click();
  await shows(page, "#handling", /handled on 1 of 1 host.*absent host: n5/s);
  assert.deepEqual(await greens(page, "#handling"), []);
});

await open({ viewport: { width: 375, height: 740 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true }, async page => {
  await shows(page, "#summary", "n5 is absent");
  await shows(page, "#findings tr", "rumor evict n5");
  await shows(page, "#recent li", /flags\/b\s*deleted/);
  assert.equal(await width(page), 375);
  await page.getByRole("link", { name: "Broadcasts" }).tap();
  await page.fill("#payload", "from a phone");
  await page.tap("#broadcast-form button");
  await shows(page, "#tail li .text", "from a phone");
  assert.equal(await width(page), 375);
  await page.screenshot({ path: `${screenshots}/phone.png`, fullPage: true });
  await page.getByRole("link", { name: "Keys" }).tap();
  await page.fill("#prefix", "flags/");
  await shows(page, "#key-count", "1 key");
  await shows(page, "#keys .hosts", "4 of 5 hosts, not n5");
});

await browser.close();
