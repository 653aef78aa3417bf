// Tests the view of the consumers. DashboardIT starts the nodes and runs this script. Arguments: the URL of the
// dashboard, and the directory for the screenshots.
import assert from "node:assert/strict";
import { browser } from "./chromium.mjs";
import { open, press, shows } from "./dashboard.mjs";

const [, , url, screenshots] = process.argv;

const viewport = { width: 1280, height: 620 };
const cells = (page, column) => page.locator(`#consumers td:nth-child(${column})`).allInnerTexts();

await open(url, { viewport }, async page => {
  let questions = 0;
  page.on("request", request => request.url().includes("v1/consumers") && questions++);
  await page.clock.install();
  await page.reload();
  await shows(page, "#findings tr", /warning\s*n1\s*consumer.*'purge' is failing/);
  assert.equal(questions, 0, "the overview does not ask for consumers");
  await page.locator("#findings tr", { hasText: "'purge' is failing" }).getByRole("link").click();
  await shows(page, "#consumers", /Consumers of n1.*4 consumers, 2 need attention/s);

  await page.keyboard.press("3");
  await shows(page, "#consumers", "5 consumers, 2 need attention, 1 unknown");
  assert.deepEqual(await cells(page, 2), ["purge", "reindex", "remote", "audit", "idle"]);
  assert.deepEqual(await cells(page, 5), ["1", "1", "unknown", "0", "0"]);
  assert.match((await cells(page, 4)).join("|"), /^failing\|stopped for .*\|unknown: the host .*\|running\|stopped for /);
  await shows(page, "#consumers tbody tr:first-child", "<img src=x>‹U+202E› exit code 1");
  await shows(page, "#consumers tbody tr:last-child", "<b>‹U+202E›news");
  assert.equal(await page.locator("#consumers img, #consumers b").count(), 0);
  await page.screenshot({ path: `${screenshots}/consumers.png` });
  await page.setViewportSize({ width: 360, height: 740 });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
  await page.screenshot({ path: `${screenshots}/consumers-phone.png`, fullPage: true });

  await page.keyboard.press("7");
  await shows(page, "#members", "n2");
  const before = questions;
  await Promise.all([page.waitForResponse(/v1\/members/), page.clock.fastForward("30:00")]);
  assert.equal(questions, before, "the questions end with the view");
});

await open(`${url}#/consumers`, { viewport }, async page => {
  await shows(page, "#jobs", "3 jobs, 1 needs attention");
  await shows(page, "#jobs tbody tr:first-child", /haproxy\s*n1\s*unknown\s*failing\s*check: <b>exit code 1/);
  await shows(page, "#jobs tbody tr:last-child", /nginx\s*n1\s*<i>4f2a9c1.*running/s);
  assert.equal(await page.locator("#jobs tbody tr").count(), 2);
  assert.equal(await page.locator("#jobs b, #jobs i").count(), 0);
  await page.screenshot({ path: `${screenshots}/jobs.png` });

  const installed = { id: "ci~k3f9x2/ebnjl7dk1z40", time: new Date().toISOString(), message: "4f2a9c1", staged: false };
  const jobs = Array.from({ length: 1000 }, (_, k) => ({
    host: `web-${k}`, name: "nginx", state: "running", description: "running", needs_attention: false, installed,
  }));
  jobs[7].installed = { ...installed, id: "ci~k3f9x2/ebnjl7dk1z41", message: "9be0d77", staged: true };
  await page.route(/v1\/jobs/, route => route.fulfill({ json: { jobs } }));
  await page.locator("#jobs").getByRole("button", { name: "Refresh" }).click();
  await shows(page, "#jobs tbody tr:first-child", /999 hosts.*4f2a9c1/s);
  await shows(page, "#jobs tbody tr:last-child", /web-7\s*9be0d77\s*staged/);
  await page.screenshot({ path: `${screenshots}/jobs-large.png` });
});

await open(url, { viewport }, async page => {
  const consumers = Array.from({ length: 5000 }, (_, k) => ({
    host: `web-${k % 1000}`, name: `c${Math.floor(k / 1000)}`, topics: ["cache.*"], lag: 0,
    state: "running", description: "running", needs_attention: false,
  }));
  Object.assign(consumers.at(-1), { state: "stuck", description: "stuck for 2 h", needs_attention: true, lag: 12_345 });
  await page.route(/v1\/consumers/, route => route.fulfill({ json: { consumers } }));
  await page.keyboard.press("3");
  await shows(page, "#consumers tbody tr:first-child", /web-999\s*c4.*stuck for 2 h\s*12,345/);
  assert.equal((await cells(page, 1)).length, 100);
  await press(page, "Next");
  await shows(page, "#consumers", "101 to 200 of 5,000");
  await page.getByLabel("Filter consumers").fill("web-512");
  await shows(page, "#consumers tbody tr:first-child", "web-512");
  assert.equal((await cells(page, 1)).length, 5);
});

await open(url, { viewport }, async page => {
  const common = { name: "purge", topics: ["cache.*"], needs_attention: true, temporary: true, lag: 1 };
  const consumers = [
    { ...common, host: "web-1", state: "failing", description: "failing: exit code 1 (no cache) (1 of 8 processes)", processes: 8, processes_in_state: 1 },
    { ...common, host: "web-2", state: "stuck", description: "behind by 2 min", temporary: false, lag: 86 },
    { ...common, host: "web-3", state: "unknown", description: "unknown: its daemon has left, and may be restarting", needs_attention: false, lag: undefined },
  ];
  await page.route(/v1\/consumers/, route => route.fulfill({ json: { consumers } }));
  await page.keyboard.press("3");
  await shows(page, "#consumers", "3 consumers, 2 need attention, 1 unknown");
  assert.deepEqual((await cells(page, 2)).map(text => text.includes("temporary")), [true, false, true]);
  assert.deepEqual((await cells(page, 4)).map(text => text.replace(/\s+/g, " ").trim()),
    ["failing (1 of 8 processes)", "behind by 2 min", consumers[2].description]);
  await page.screenshot({ path: `${screenshots}/consumers-temporary.png` });
});

await browser.close();
