// Tests waits for consumers, and the results of a record. DashboardIT starts the nodes and runs this script.
// Arguments: the URL of the dashboard, and the directory for the screenshots.
import assert from "node:assert/strict";
import { browser } from "./chromium.mjs";
import { open, press, shows } from "./dashboard.mjs";

const [, , url, screenshots] = process.argv;

const viewport = { width: 1280, height: 800 };
const cells = (page, column) => page.locator(`#handling td:nth-child(${column})`).allInnerTexts();

// Returns the status of the response.
async function broadcast(page, topic, within) {
  await page.fill("#payload", "/products/42");
  await page.fill("#topic", topic);
  await page.selectOption("#wait", "handled");
  await page.selectOption("#within", within);
  const [response] = await Promise.all([page.waitForResponse(/v1\/broadcast/), press(page, "Broadcast")]);
  assert.equal(new URL(response.url()).searchParams.get("within"), within);
  return response.status();
}

async function photograph(page, name) {
  await page.screenshot({ path: `${screenshots}/${name}.png`, fullPage: true });
  await page.setViewportSize({ width: 360, height: 740 });
  await page.waitForFunction(() => document.documentElement.scrollWidth === 360);
  await page.screenshot({ path: `${screenshots}/${name}-phone.png`, fullPage: true });
  await page.setViewportSize(viewport);
}

await open(`${url}#/broadcasts`, { viewport }, async page => {
  await page.waitForSelector("#wait");
  assert.equal(await page.isVisible("#within"), false);
  assert.equal(await broadcast(page, "cache.pages", "30s"), 201);
  await shows(page, "#result:not(.bad)", "is handled on 2 of 2 hosts");
  await shows(page, "#verdict.good", "handled on 2 of 2 hosts");
  assert.deepEqual(await cells(page, 2), ["n1 n2"]);
  await photograph(page, "wait-handled");

  assert.equal(await broadcast(page, "unread", "30s"), 424);
  await shows(page, "#result.bad", /The wait has failed\..*is stored, but no consumer reads its topic/);
  assert.equal(await page.locator("#handling").count(), 0);
  await page.click("#result a");
  await shows(page, "#verdict.warm", "No consumer has a result");
  await page.goBack();

  assert.equal(await broadcast(page, "search.pages", "30s"), 424);
  await shows(page, "#result.bad", /The wait has failed\..*handled on only 1 of 2 hosts/);
  async function showsTheFailure() {
    await shows(page, "#verdict.bad", "1 of 2 hosts");
    await shows(page, "#handling tbody tr:first-child", /reindex\s*n2\s*failed\s*<img src=x>‹U\+202E› no index/);
    await shows(page, "#handling tbody tr:last-child", /reindex\s*n1\s*handled\s*<b>12<\/b> pages\s‹U\+001B›\[31m/);
    assert.equal(await page.locator("#handling img, #handling b").count(), 0);
  }
  await showsTheFailure();
  await photograph(page, "wait-failed");
  const id = await page.innerText("#result a");
  await page.locator("#tail").getByRole("link", { name: id }).click();
  await shows(page, ".heading", id);
  await showsTheFailure();
  await photograph(page, "record");
});

// The consumer starts after the end of the wait, and the page of the record follows it.
await open(`${url}#/broadcasts`, { viewport }, async page => {
  assert.equal(await broadcast(page, "mail", "5s"), 424);
  await shows(page, "#handling tbody tr", /mailer\s*n1\s*stopped/);
  await page.click("#result a");
  await shows(page, "#handling h2", "Consumers of this record");
  await shows(page, "#verdict.bad", "0 of 1 host");
  const stream = await fetch(`${url}v1/consumers/mailer/records?topics=mail`, { method: "POST" });
  let lines = "", record;
  for await (const text of stream.body.pipeThrough(new TextDecoderStream())) {
    if (record = (lines += text).match(/"id":"([^"]+)"/)) break;
  }
  assert.ok((await fetch(`${url}v1/consumers/mailer/ack?process=${stream.headers.get("rumor-process")}`, { method: "POST", body: record[1] })).ok);
  await shows(page, "#verdict.good", "handled on 1 of 1 host");

  await page.goto(`${url}#/record?id=${record[1].replace(/\/.*/, "/0000000000zz")}`);
  await shows(page, "#handling [role=alert]", "does not have the record");
  for (const id of ["", "../status", "../keys/a", "<img src=x>"]) {
    await page.goto(`${url}#/record?id=${encodeURIComponent(id)}`);
    await shows(page, ".heading", new RegExp(`/ ${id}$`));
    await shows(page, "#handling [role=alert]", "invalid id");
  }
});

// 200 hosts have 8 processes each.
await open(url, { viewport }, async page => {
  const result = (k, more) => ({ host: `web-${k}`, name: "purge", state: "handled", description: "handled", processes: 0, ...more });
  const consumers = [
    ...Array.from({ length: 200 }, (_, k) => result(k, { processes: [7, 8, 9, 199].includes(k) ? 7 : 8 })),
    result(199, { state: "failed", description: `failed: ${"W".repeat(100)}e${"\u0301".repeat(99)}` }),
    result(7, { state: "waiting", description: "waiting" }),
    result(8, { name: `<i>\u202e${"n".repeat(60)}`, state: "newer", description: "newer: of a later release" }),
    result(9, { reply: "</pre><script>alert(1)</script>\n".repeat(30), processes: 1 }),
  ];
  const handling = { id: "n1~k3f9x2/ebnjl7dk1z40", handled: false, hosts: 200, handled_hosts: 197, consumers };
  await page.route(/v1\/handling/, route => route.fulfill({ json: handling }));
  await page.goto(`${url}#/record?id=${handling.id}`);
  await shows(page, "#verdict.bad", "197 of 200 hosts");
  assert.deepEqual((await cells(page, 2)).map(text => text.replace(/\s+/g, " ").trim()),
    ["web-8", "web-199", "web-7", "200 hosts 1,596 processes", "web-9"]);
  assert.equal(await page.locator("#handling i, #handling script").count(), 0);
  await photograph(page, "record-large");
  await page.locator("#handling summary").click();
  assert.equal(await page.locator("#handling details a:visible").count(), 200);

  consumers.forEach((each, k) => Object.assign(each, { state: "handled", description: "handled", reply: `process ${k}.` }));
  consumers.push({ host: "", name: "", state: "unknown", description: "unknown: n1 may lack consumers" });
  handling.handled_hosts = 200;
  await press(page, "Refresh");
  await shows(page, "#verdict.bad", "200 of 200 known hosts, but other consumers may lack it");
  await shows(page, "#handling .notice.warm", "n1 may lack consumers");
  await shows(page, "#handling", "1 to 100 of 204");
  await page.getByLabel("Filter results").fill("web-123");
  await shows(page, "#handling tbody tr:first-child", "web-123");
  assert.equal((await cells(page, 1)).length, 1);
  await photograph(page, "record-unknown");
});

await browser.close();
