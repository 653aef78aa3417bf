// Opens a report of `rumor simulate` on a phone. Its arguments are the address of the report and the directory for
// pictures. SimulationReportIT runs it.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { chromium } from "playwright-core";

const [, , url, pictures] = process.argv;
const executablePath = process.env.PATH.split(":").map(each => join(each, "chromium")).find(existsSync);
const browser = await chromium.launch({ executablePath, args: ["--headless", "--no-sandbox", "--disable-gpu"] });
const page = await browser.newPage({ viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, isMobile: true });
const errors = [];
page.on("pageerror", error => errors.push(error.stack));
await page.goto(url);

const { wide, tall } = await page.evaluate(() => {
  const height = () => document.documentElement.scrollHeight;
  const before = height();
  dispatchEvent(new Event("resize"));
  return { wide: document.documentElement.scrollWidth, tall: height() - before };
});
assert.equal(wide, 390, "the page must not scroll sideways");
assert.equal(tall, 0, "drawing again must not change the size of the charts");
assert.match(await page.locator("#command").innerText(), /^rumor simulate --nodes 20 .*--seed 1/s);
assert.match(await page.locator("#zones").innerText(), /z3\s+6\s+\d+\.\d\d.*all\s+20/s);
assert.deepEqual(errors, []);
await page.screenshot({ path: join(pictures, "report-phone.png"), fullPage: true });
await browser.close();
