// Changes keys in the dashboard of a cluster of two nodes. DashboardIT starts the nodes and runs this script.
// Arguments: the URL of n1, the directory for the screenshots, the URL of n2, which is read-only, and that of a node
// whose seed refuses it.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { browser } from "./chromium.mjs";
import { open, press, shows } from "./dashboard.mjs";

const [, , url, screenshots, readOnlyUrl, unreadyUrl] = process.argv;
const MARKUP = "<img src=x><u>&amp;</u>";

async function api(method, path, body) {
  const answer = await fetch(`${url}v1/${path}`, { method, body, headers: { connection: "close" } });
  const bytes = Buffer.from(await answer.arrayBuffer());
  assert.ok(answer.ok, String(bytes));
  return bytes;
}

const stored = async key => String(await api("GET", `keys/${encodeURIComponent(key)}?stable`));
const entries = async prefix => JSON.parse(await api("GET", `folders?prefix=${prefix}`)).entries;

async function visit(page, key) {
  await page.goto(`${url}#/key?name=${key}`);
  await shows(page, ".heading", key.split("/").at(-1));
  await shows(page, "#key", "Size");
}

async function review(page, text) {
  await press(page, "Edit");
  await page.fill("textarea", text);
  await press(page, "Review");
}

async function save(page, label = "Save") {
  await press(page, label);
  await page.locator("#history li").first().waitFor();
}

async function theKeyboardCreatesAKeyAndMarkupStaysText(page) {
  const key = "<img src=x> ?#%+&ü";
  await shows(page, "#self", "n1");
  for (const [shortcut, selector] of [["4", "#keys"], ["n", "#editor"]]) {
    await page.keyboard.press(shortcut);
    await page.waitForSelector(selector);
  }
  for (const [text, next] of [[key, "Tab"], [MARKUP, "Control+Enter"], [`why ${MARKUP}`, "Tab"], ["<u>who</u>", "Enter"]]) {
    await page.keyboard.insertText(text);
    await page.keyboard.press(next);
  }
  await shows(page, "#history li", `why ${MARKUP}`);
  await shows(page, "#history li", "<u>who</u> (unverified)");
  await shows(page, ".heading", key);
  assert.equal(await page.locator("pre").count(), 0, "values are hidden");
  await page.keyboard.press("v");
  await shows(page, "#key pre", MARKUP);
  assert.equal(await page.locator("img, u").count(), 0);
  assert.equal(await stored(key), MARKUP);
}

async function anEditKeepsLineEndingsFlagsAndLifetime(page) {
  await api("PUT", "keys/ini?ttl=1d&while_up&flags=18446744073709551615", "\uFEFFa=1\r\nb=2\r\n");
  const [before] = await entries("ini");
  await visit(page, "ini");
  await review(page, "a=1\nb=3\n");
  assert.deepEqual(await page.locator("del, ins").allInnerTexts(), ["- b=2␍", "+ b=3␍"]);
  await shows(page, "#review", "a rollout changes only permanent values");
  await save(page);
  const [after] = await entries("ini");
  assert.equal(await stored("ini"), "\uFEFFa=1\r\nb=3\r\n");
  assert.deepEqual([after.flags, after.while_up], ["18446744073709551615", true]);
  assert.ok(Math.abs(Date.parse(after.expires) - Date.parse(before.expires)) < 120_000, after.expires);
}

async function binaryValuesAndMixedLineEndingsStayIntact(page) {
  const buffer = Buffer.from([0xff, 0, 13, 10]);
  await api("PUT", "keys/blob", "a\r\nb\nc\r");
  await visit(page, "blob");
  await press(page, "Edit", "Review");
  await shows(page, "#review", "unchanged");
  await press(page, "Back");
  await page.fill("textarea", "not base64!");
  await press(page, "Review");
  await shows(page, "[role=alert]", "not valid Base64");
  await page.setInputFiles("[type=file]", { name: "blob", mimeType: "application/octet-stream", buffer });
  await page.getByRole("alert").waitFor({ state: "detached" });
  await page.locator("#editor button.main:not([aria-disabled=true])").waitFor();
  await press(page, "Review");
  await save(page);
  await press(page, "Show values");
  await shows(page, "#key pre", "ff 00 0d 0a");
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, "Download")]);
  assert.deepEqual(await readFile(await download.path()), buffer);
}

async function aLargeValueIsShownInParts(page) {
  await api("PUT", "keys/large", Array.from({ length: 1000 }, (_, k) => `line ${k}`.padEnd(60, ".")).join("\n"));
  await visit(page, "large");
  await press(page, "Show values");
  await page.locator("#key").getByText("Show more").click();
  await shows(page, "#key pre", "line 999");
  await review(page, "small");
  await shows(page, "#review", "too many lines differ");
  await press(page, "Back", "Discard");
}

async function aConflictKeepsTheDraftAndTheOtherWrite(page) {
  await api("PUT", "keys/limits/rate?message=first", "100");
  await visit(page, "limits/rate");
  await review(page, "mine");
  await api("PUT", "keys/limits/rate?message=faster", "theirs");
  await page.goBack();
  await shows(page, ".heading", "large");
  await page.goForward();
  await press(page, "Save");
  await shows(page, "[role=alert]:focus", /Conflict.*faster/);
  await press(page, "Back", "Review");
  assert.deepEqual(await page.locator("del, ins").allInnerTexts(), ["- theirs", "+ mine"]);
  assert.equal(await stored("limits/rate"), "theirs");
  await page.screenshot({ path: `${screenshots}/conflict.png` });
  await save(page, "Save anyway");
  assert.equal(await stored("limits/rate"), "mine");
}

async function aRevertRestoresADeletedKeyOrAFolder(page) {
  const revertTo = message => page.locator("#history li", { hasText: message }).getByRole("button").click();
  await press(page, "Delete", "Delete key");
  await shows(page, "#key", "does not exist");
  await revertTo("faster");
  await save(page, "Revert");
  assert.equal(await stored("limits/rate"), "theirs");
  await api("PUT", "keys/limits/burst", "5");
  await page.goto(`${url}#/history?prefix=limits/`);
  await shows(page, "#history", "limits/burst");
  await revertTo("first");
  await page.locator("summary", { hasText: "limits/rate" }).click();
  await shows(page, "#review ins", "100");
  await api("PUT", "keys/limits/late", "1");
  await press(page, "Revert 2 keys");
  await shows(page, "[role=alert]", "nothing was reverted");
  await save(page, "Revert 3 keys");
  assert.equal(await stored("limits/rate"), "100");
  assert.equal((await entries("limits/")).length, 1);
}

async function oddKeysCanBeToldApartAndEdited(page) {
  for (const key of ["odd/", "odd/ ", "odd//a", "odd/a\u202Eb"]) await api("PUT", `keys/${encodeURIComponent(key)}`, "\0\0");
  await page.goto(`${url}#/keys?prefix=odd/`);
  await shows(page, "#key-count", "3 keys");
  assert.deepEqual(await page.locator("#keys td a").allInnerTexts(), ["odd/", "␣", "/", "a‹U+202E›b"]);
  await page.getByRole("link", { name: "␣" }).click();
  await shows(page, "#key", "Size");
  await press(page, "Show values");
  await shows(page, "#key pre", "00 00");
  await page.goto(`${url}#/new?prefix=..`);
  await page.fill("textarea", "dots");
  await press(page, "Review");
  await save(page);
  assert.deepEqual((await entries(".")).map(each => [each.key, each.size]), [["..", 4]]);
}

async function aDiffShowsTheChangeInALongLine(page) {
  const line = middle => "a".repeat(60_000) + middle + "z".repeat(200);
  await api("PUT", "keys/compact", line("old"));
  await visit(page, "compact");
  await review(page, line("new"));
  await shows(page, "ins", /^\+ ‹59,970 equal characters›a{30}newz{30}‹170 equal characters›$/);
  await press(page, "Back", "Discard");
}

async function aHeldEnterDeletesNothingAndAStagedDeletionIsNoAbsence(page) {
  await api("PUT", "keys/obsolete", "1");
  await visit(page, "obsolete");
  await page.getByRole("button", { name: "Delete" }).focus();
  await page.keyboard.down("Enter");
  await page.waitForSelector("#review input:focus");
  await page.keyboard.down("Enter");
  await page.keyboard.up("Enter");
  await page.getByLabel("Roll out in stages").check();
  await page.getByLabel("Stages, such as").fill("tag:host=n1,all");
  await page.getByLabel("Soak time").fill("1h");
  await api("PUT", "keys/obsolete", "2");
  await press(page, "Start rollout", "Start rollout anyway");
  await page.waitForSelector("#rollout");
  await page.goBack();
  await shows(page, "#key", "stable value still exists");
  await shows(page, "#history li", "n1");
  assert.deepEqual(await page.locator("main button").allInnerTexts(), ["Show values", "Delete", "Edit", "Ask again"]);
}

// DashboardIT has written both keys on both nodes while the other node was stopped.
async function aWriteThatWasLostEarlierIsShown(page) {
  await visit(page, "race");
  await shows(page, "#history li", /on n2.*Lost in a conflict: n1/);
  await api("PUT", "keys/race/equal", "later");
  const history = JSON.parse(await api("GET", "history?prefix=race"));
  assert.deepEqual(history.entries.filter(each => each.lost).map(each => each.value), ["loser"]);
}

// DashboardIT has read the key under this name.
async function theNameOfAClientStaysText(page) {
  await page.goto(`${url}#/key?name=wanted`);
  await shows(page, "#usage tr", /n1\s*<img src=x>‹U\+001B›\[2J‹U\+202E›app\s*has read this key/);
  assert.equal(await page.locator("img").count(), 0);
}

async function rollOut(page, value) {
  await visit(page, "limits/rate");
  await review(page, value);
  await page.getByLabel("Message").fill(MARKUP);
  await page.getByLabel("Roll out in stages").check();
  await page.getByLabel("Stages, such as").fill("tag:host=n1,all");
  await page.getByLabel("Soak time").fill("90m");
  await press(page, "Back", "Review", "Start rollout");
  await shows(page, "#rollout", "1 h 30 min");
  await shows(page, "#rollout", MARKUP);
}

async function aRolloutIsShownAbortedAndPromoted(page) {
  await page.goto(`${url}#/members`);
  await shows(page, "#members tr", "host=n1");
  await rollOut(page, "200");
  await page.getByTitle("n1: soaking").waitFor();
  await page.getByTitle("n2: waiting").waitFor();
  await shows(page, "#rollout", "a bad value can pass");
  await press(page, "Show values");
  await shows(page, "#changes del", "100");
  await page.screenshot({ path: `${screenshots}/rollout.png` });
  await visit(page, "limits/rate");
  await shows(page, "#key .badge", "staged");
  await press(page, "Edit");
  assert.equal(await page.inputValue("textarea"), "100", "the editor begins with the stable value");
  await press(page, "Discard");
  await page.getByRole("link", { name: "rollout", exact: true }).click();
  await press(page, "Abort", "Cancel");
  await shows(page, "button:focus", "Abort");
  await press(page, "Abort", "Abort rollout");
  await shows(page, "#rollout .badge", "aborted");
  await shows(page, "#actions tr", "Aborted by <u>who</u> (unverified)");
  assert.equal(await stored("limits/rate"), "100");
  await rollOut(page, "300");
  await press(page, "Promote");
  await shows(page, "#command", /Promote skips the remaining stages.*Approve only continues/);
  await shows(page, "button:focus", "Cancel");
  await page.getByLabel("Your name").fill("ada");
  await press(page, "Promote rollout");
  await shows(page, "#actions tr", "Promoted by ada (unverified)");
  await shows(page, "#rollout .badge", "completed");
  assert.equal(await stored("limits/rate"), "300");
}

async function aFailingCheckEndsARollout(page) {
  await api("POST", "instances", JSON.stringify({ name: "web", port: 80, check: { ttl: "1h", status: "passing" } }));
  await rollOut(page, "oops");
  await visit(page, "limits/rate");
  await shows(page, "#key .badge", "staged");
  await page.goBack();
  await api("PUT", "checks/service:web?status=critical", MARKUP);
  await shows(page, "#hosts tr", /n1.*failed.*web/);
  await shows(page, "#failure:first-of-type [role=alert]", /n1.*web/);
  await page.goto(`${url}#/services`);
  await shows(page, "#failing", MARKUP);
  await page.getByRole("link", { name: "web" }).click();
  await shows(page, "#instances", MARKUP);
  await page.goto(`${url}#/`);
  await shows(page, "#findings tr", /limits\/rate.*failed in stage 1/);
  await shows(page, "#findings tr", /critical\s*web.*1 of 1 instance is critical/);
  await shows(page, "#recent li", MARKUP);
  assert.equal(await page.locator("img, u").count(), 0);
  await page.screenshot({ path: `${screenshots}/findings.png` });
}

await open(url, { viewport: { width: 1100, height: 800 } }, async page => {
  await shows(page, "#findings", "No findings.");
  await theKeyboardCreatesAKeyAndMarkupStaysText(page);
  await anEditKeepsLineEndingsFlagsAndLifetime(page);
  await binaryValuesAndMixedLineEndingsStayIntact(page);
  await aLargeValueIsShownInParts(page);
  await aConflictKeepsTheDraftAndTheOtherWrite(page);
  await aRevertRestoresADeletedKeyOrAFolder(page);
  await aRolloutIsShownAbortedAndPromoted(page);
  await aFailingCheckEndsARollout(page);
  await aWriteThatWasLostEarlierIsShown(page);
  await theNameOfAClientStaysText(page);
  await oddKeysCanBeToldApartAndEdited(page);
  await aDiffShowsTheChangeInALongLine(page);
  await aHeldEnterDeletesNothingAndAStagedDeletionIsNoAbsence(page);
});

await open(`${readOnlyUrl}#/key?name=limits/rate`, { viewport: { width: 375, height: 740 } }, async page => {
  await shows(page, "header", "read-only");
  await shows(page, "#history li", "n1");
  assert.deepEqual(await page.locator("main button").allInnerTexts(), ["Show values", "Ask again"]);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 375);
  await page.getByRole("link", { name: "Access" }).click();
  await shows(page, "#tokens", "runs without security");
});

await open(unreadyUrl, {}, async page => {
  await shows(page, "#summary.bad", /Not ready.*--seeds/);
  await shows(page, "#findings tr", /critical\s*n3.*--seeds/);
  await shows(page, "#findings tr", /unknown\s*services/);
  for (const card of ["#deployments", "#recent"]) await shows(page, `${card} [role=alert]`, "--seeds");
  assert.doesNotMatch(await page.innerText("main"), /No deployment|No writes/);
});

await browser.close();
