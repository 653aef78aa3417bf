// Starts the Chromium that is on the PATH.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { chromium } from "playwright-core";

export const browser = await chromium.launch({
  executablePath: process.env.PATH.split(":").map(each => join(each, "chromium")).find(existsSync),
  args: [
    "--headless", "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run",
    "--disable-background-networking", "--disable-component-update", "--disable-sync",
  ],
});
