// The steps that the tests of the dashboard share.
import assert from "node:assert/strict";
import { browser } from "./chromium.mjs";

export const shows = (page, selector, words) => page.locator(selector).filter({ hasText: words }).first().waitFor();

export async function press(page, ...buttons) {
  for (const name of buttons) await page.getByRole("button", { name, exact: true }).first().click();
}

// The texts of the elements that the browser paints green, except for links.
export const greens = (page, selector) => page.locator(selector).evaluate(root => {
  const green = getComputedStyle(document.querySelector(".tabs [aria-current]")).borderBottomColor;
  const isGreen = element => ["color", "fill", "stroke"].some(name => getComputedStyle(element)[name] === green);
  return [...root.querySelectorAll(":not(a, a *)")].filter(isGreen).map(element => element.textContent.trim());
});

// Fails if the page reports an error or contacts another host. The API answers 404, 412 and 424 in normal use, and
// /ready answers 503. The options are those of a browser context, a `bearer` value, a `refusedKey`, which gets 400,
// and an `unavailablePath`, which gets 503.
export async function open(url, { bearer, refusedKey, unavailablePath, ...options }, check) {
  const context = await browser.newContext(options);
  const page = await context.newPage();
  if (bearer) await page.addInitScript(value => sessionStorage.setItem("token", value), bearer);
  const errors = [];
  const isExpected = message => message.location().url.endsWith("/ready") && /status of 503/.test(message.text())
    || unavailablePath && message.location().url.endsWith(unavailablePath) && /status of 503/.test(message.text())
    || refusedKey && message.location().url.includes(encodeURIComponent(refusedKey)) && /status of 400/.test(message.text())
    || message.location().url.includes("/v1/") && /status of (404|412|424)/.test(message.text());
  page.setDefaultTimeout(60_000);
  page.on("pageerror", error => errors.push(error.stack));
  page.on("console", message => message.type() === "error" && !isExpected(message) && errors.push(message.text()));
  page.on("request", request => new URL(request.url()).origin !== new URL(url).origin && errors.push(`requested ${request.url()}`));
  await page.goto(url);
  try {
    await check(page);
  } catch (failure) {
    console.error(failure.message, errors, (await page.innerText("body")).slice(0, 2000));
    throw failure;
  }
  assert.deepEqual(errors, []);
  await context.close();
}
