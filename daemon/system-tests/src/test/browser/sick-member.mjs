// Tests the dashboard of a cluster whose member n2 is too small. DashboardIT starts the nodes and runs this script.
// Arguments: the URL of the dashboard, and the directory for the screenshots.
import { browser } from "./chromium.mjs";
import { open, shows } from "./dashboard.mjs";

const [, , url, screenshots] = process.argv;

await open(url, { viewport: { width: 1100, height: 500 } }, async page => {
  await shows(page, "#findings tr", /critical\s*n2\s*capacity.*too small.*--key-capacity/);
  await page.keyboard.press("7");
  await shows(page, "#members tbody tr:first-child", /n2.*heap too small, .*behind/);
  await page.screenshot({ path: `${screenshots}/sick-member.png` });
});

await browser.close();
