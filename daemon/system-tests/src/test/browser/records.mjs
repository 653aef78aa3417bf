// Tests the list of broadcasts, the form, and the page of a record. DashboardIT starts two nodes and runs this script.
// Arguments: the URL of n1, the directory for the screenshots, and the URL of n2.
import assert from "node:assert/strict";
import { browser } from "./chromium.mjs";
import { greens, open, press, shows } from "./dashboard.mjs";
import { api, run, until } from "./programs.mjs";

const [, , url, screenshots, secondUrl] = process.argv;
const screenshot = (page, name) => page.screenshot({ path: `${screenshots}/${name}.png` });
const texts = page => page.locator("#tail li .text").allInnerTexts();
const consumers = async () => (await api(url, "GET", "consumers")).consumers;

// Returns the id of the record.
async function broadcast(page, topic, within = "30s") {
  await page.goto(`${url}#/broadcasts`);
  await page.fill("#payload", "/products/42");
  await page.fill("#topic", topic);
  await page.selectOption("#wait", "handled");
  await page.selectOption("#within", within);
  const [response] = await Promise.all([page.waitForResponse(/v1\/broadcast\?/), press(page, "Broadcast")]);
  const { id } = await response.json();
  await shows(page, "#result a", id);
  return id;
}

async function anEarlierBroadcastCanBeFoundAndRead(page) {
  const long = Array.from({ length: 300 }, (_, k) => `line ${k} <b>of</b> a long text`).join("\n");
  const { id } = await api(secondUrl, "POST", "broadcast?topic=report.daily&wait=all", long);
  await api(url, "POST", "broadcasts?wait=all", JSON.stringify(Array.from({ length: 250 }, (_, k) => ({ payload: `record ${k}` }))));
  await api(url, "PUT", "keys/later", "1");
  await page.goto(`${url}#/broadcasts`);
  await shows(page, "#tail li:first-child", "record 249");
  await screenshot(page, "broadcasts");
  for (const oldest of ["record 50", "report.daily"]) {
    await press(page, "Show older records");
    await shows(page, "#tail li", oldest);
  }
  assert.deepEqual((await texts(page)).slice(0, -1), Array.from({ length: 250 }, (_, k) => `record ${249 - k}`));
  assert.equal(await page.locator("#tail li button").count(), 0);

  await page.fill("#find", "report.*");
  await page.keyboard.press("Enter");
  await shows(page, "#tail li:first-child:last-child", "report.daily");
  await page.fill("#find", ` ${id} `);
  await page.keyboard.press("Enter");
  await shows(page, "#record", /Topic\s*report\.daily\s*Time\s*\d{4}-.*Broadcast on\s*n2\s*Stored by\s*all 2 hosts/s);
  assert.equal((await page.textContent("#record pre")).trim(), long);
  await screenshot(page, "record-long");
  await page.goBack();
  await shows(page, "#tail li:first-child:last-child", "report.daily");
}

async function aSecondEnterOrClickSendsNothing(page) {
  await page.goto(`${url}#/broadcasts`);
  let requests = 0;
  page.on("request", request => /v1\/broadcast(\?|$)/.test(request.url()) && requests++);
  await page.fill("#payload", "only once");
  await page.keyboard.press("Enter");
  const id = await page.innerText("#result a");
  await page.locator("#broadcast-form button:not([aria-disabled=true])").waitFor();
  await page.keyboard.press("Enter");
  await press(page, "Broadcast");
  await page.click("#result a");
  await shows(page, ".heading", id);
  await page.goBack();
  await shows(page, "#tail li:first-child", "only once");
  assert.equal(requests, 1);
}

async function aFailureIsOnTheFirstScreenAndOutlastsItsConsumer(page, name, options, end) {
  const stream = `records?topics=${name}${options}`;
  const stops = [await run(url, `consumers/${name}`, stream), await run(secondUrl, `consumers/${name}`, stream, event => event.ack && "no cache")];
  await until(page, async () => (await consumers()).filter(each => each.name === name).length === 2);
  const id = await broadcast(page, name);
  await shows(page, "#handling tbody tr:first-child", /n2\s*failed\s*no cache/);
  const { y, height } = await page.locator("#handling tbody tr:first-child").boundingBox();
  assert.ok(y + height < 800 && await page.evaluate(() => scrollY) === 0, `the row ends at ${y + height}`);
  await shows(page, "#spread g:has(.mark.last)", id);
  await screenshot(page, "failure");

  stops[1]();
  await end?.();
  await until(page, async () => (await consumers()).filter(each => each.name === name).length === 1);
  await page.click("#result a");
  await shows(page, "#handling h2", "Consumers of this record");
  await shows(page, "#verdict.bad", "only 1 of 2 hosts");
  await shows(page, "#handling tbody tr:first-child", /n2\s*failed\s*no cache/);
  await screenshot(page, "failure-ended");
  stops[0]();
}

async function theFormFollowsARepair(page) {
  const start = base => run(base, "consumers/mailer", "records?topics=mail");
  const stops = [await start(url)];
  (await start(secondUrl))();
  await until(page, async () => (await consumers()).some(each => each.name === "mailer" && each.state === "stopped"));
  await broadcast(page, "mail", "5s");
  await shows(page, "#result.bad", /The wait has failed.*only 1 of 2 hosts/);
  stops.push(await start(secondUrl));
  await shows(page, "#result:not(.bad)", /^\s*\S+ is handled on 2 of 2 hosts/);
  await until(page, async () => (await greens(page, "#handling")).includes("The record is handled on 2 of 2 hosts."));
  stops.forEach(stop => stop());
}

await open(url, { viewport: { width: 1280, height: 800 } }, async page => {
  await anEarlierBroadcastCanBeFoundAndRead(page);
  await aSecondEnterOrClickSendsNothing(page);
  await aFailureIsOnTheFirstScreenAndOutlastsItsConsumer(page, "purge", "&temporary");
  await aFailureIsOnTheFirstScreenAndOutlastsItsConsumer(page, "reindex", "", () => api(secondUrl, "DELETE", "consumers/reindex"));
  await theFormFollowsARepair(page);
});

await browser.close();
