// Tests that nothing old or incomplete is green. DashboardIT starts two nodes and runs this script.
// Arguments: the URL of n1, the directory for the screenshots, and the URL of n2.
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { browser } from "./chromium.mjs";
import { greens, open, press, shows } from "./dashboard.mjs";
import { api, run, until } from "./programs.mjs";

const [, , url, screenshots, secondUrl] = process.argv;
const viewport = { width: 1280, height: 800 };
const screenshot = (page, name) => page.screenshot({ path: `${screenshots}/${name}.png` });

// Holds back the requests of the page, and returns the function that lets them pass.
async function hold(page, pattern) {
  let release;
  const released = new Promise(resolve => { release = resolve; });
  await page.route(pattern, route => released.then(() => route.continue()));
  return release;
}

async function usedByShowsNoSuccessBesideAnotherValue(page) {
  await api(url, "PUT", "keys/app/mode?wait=all", "good");
  let thaw;
  const thawed = new Promise(resolve => { thaw = resolve; });
  const stop = await run(secondUrl, "watches/app", "keys?prefix=app/", event => event.value === "bad" ? thawed : undefined);
  await page.goto(`${secondUrl}#/key?name=app/mode`);
  await shows(page, "#usage tr", /current.*applied/s);
  await until(page, async () => (await greens(page, "#usage")).join() === "current,applied");
  const release = await hold(page, /v1\/usage/);
  const { id } = await api(url, "PUT", "keys/app/mode", "bad");
  await shows(page, "#key", id);
  await shows(page, "#usage tr", "other value");
  assert.deepEqual(await greens(page, "#usage"), [], "the answer belongs to the previous value");
  await screenshot(page, "usage-other-value");
  release();
  await shows(page, "#usage tr", /sent.*pending/s);
  assert.deepEqual(await greens(page, "#usage"), [], "the program is frozen");
  thaw("no such mode");
  await shows(page, "#usage", /sent.*failed.*no such mode/s);
  assert.deepEqual(await greens(page, "#usage"), [], "the program has refused the value");
  await screenshot(page, "usage-refused");
  stop();
}

async function oneSlowAnswerShowsTheAgeAndCausesNoLongPause(page) {
  const stop = await run(url, "consumers/audit", "records?topics=audit");
  await page.goto(`${url}#/consumers`);
  await shows(page, "#consumers .head", /asked \d+ s ago/);
  await until(page, async () => (await greens(page, "#consumers")).includes("running"));
  const release = await hold(page, /v1\/consumers/);
  await Promise.all([page.waitForRequest(/v1\/consumers/), page.clock.fastForward(31_000)]);
  await page.clock.fastForward(20_000);
  await shows(page, "#consumers .notice", /last known state, from .* ago/);
  await shows(page, "#summary:not(.bad)", "members are reachable");
  assert.deepEqual(await greens(page, "#consumers"), []);
  await screenshot(page, "consumers-old");
  release();
  await page.locator("#consumers .notice").waitFor({ state: "detached" });
  stop();
  await shows(page, "#consumers tr", /audit.*stopped/s);
  await api(url, "DELETE", "consumers/audit");
}

async function aNewWriteIsNotReportedAsMissing(page) {
  const { id } = await api(url, "PUT", "keys/rate", "1");
  const { time } = await api(url, "GET", "keys/rate");
  // The page takes the time of the node from this header.
  let date = new Date(time).toUTCString(), receipts = { id, stored: 1, active: 2, missing: ["n2"] };
  await page.clock.setFixedTime(time);
  await page.route(/\/(ready|v1\/(?!watch))/, async route => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), date }, ...(route.request().url().includes("v1/status/") && { json: receipts }) });
  });
  await page.goto(`${url}#/key?name=rate`);
  await shows(page, "#key .hosts:not(.warm)", "spreading");
  date = new Date(Date.parse(time) + 10_000).toUTCString();
  await shows(page, "#key .hosts.warm", "1 of 2 hosts, not n2");
  receipts = { id, stored: 2, active: 2, missing: [] };
  await shows(page, "#key .hosts", "all 2 hosts");
  await page.unrouteAll({ behavior: "ignoreErrors" });
}

async function anInstanceWithoutACheckIsNotPassing(page) {
  await api(url, "POST", "instances", JSON.stringify({ name: "web", id: "bare", port: 80 }));
  await api(url, "POST", "instances", JSON.stringify({ name: "web", id: "checked", port: 81, check: { ttl: "1h", status: "passing" } }));
  await page.goto(`${url}#/services`);
  await shows(page, "#services tr", /web\s*1 passing\s*1 with no checks/);
  await page.getByRole("link", { name: "web" }).click();
  await shows(page, "#instances tr", /checked.*passing/s);
  await shows(page, "#instances tr:not(:has(.good))", /bare.*no checks/s);
  await screenshot(page, "no-checks");
}

async function anUndoneRolloutOffersNoUndoAndHistoryNamesTheRevert(page) {
  // A programmer, and the flag of Scotland.
  const emoji = "\u{1F469}\u{1F3FD}\u200D\u{1F4BB} \u{1F3F4}\u{E0067}\u{E0062}\u{E0073}\u{E0063}\u{E0074}\u{E007F}";
  await api(url, "PUT", "keys/motto?wait=all", "old");
  const { id } = await api(url, "POST", "rollouts", JSON.stringify({ changes: [{ key: "motto", value: "new" }], stages: "1,all", soak: "1h" }));
  await api(url, "POST", `rollouts/${id}/promote`);
  await page.goto(`${url}#/rollout?id=${id}`);
  await press(page, "Undo", "Undo rollout");
  await shows(page, "#rollout .badge", "undone");
  await page.reload();
  await shows(page, "#rollout .badge", "undone");
  assert.deepEqual(await page.locator("main button").allInnerTexts(), ["Show values"]);

  await api(url, "POST", "revert/motto?message=again");
  await api(url, "PUT", `keys/motto?message=${encodeURIComponent(`${emoji} a\u200Db`)}`, emoji);
  await page.goto(`${url}#/key?name=motto`);
  await shows(page, "#history li", emoji);
  const marks = await page.locator("#history li").evaluateAll(all => all.map(each => each.querySelector(".badge")?.textContent.trim() ?? ""));
  assert.deepEqual(marks, ["", "revert", "revert", "", ""]);
  await press(page, "Show values");
  await shows(page, "#history ins", `+ ${emoji}`);
  await screenshot(page, "history-revert");
  await page.goto(`${url}#/`);
  await shows(page, "#recent li", `${emoji} a‹U+200D›b`);
}

async function theFailureOfARolloutStaysWithItsKeys(page) {
  for (const key of ["shop/a", "shop/b"]) await api(url, "PUT", `keys/${key}?wait=all`, "good");
  const stop = await run(url, "watches/shop", "keys?prefix=shop/", event => event.value === "bad" ? "bad a" : undefined);
  await page.goto(`${url}#/key?name=shop/a`);
  await shows(page, "#usage tr", "applied");
  const { id } = await api(url, "POST", "rollouts", JSON.stringify({ changes: [{ key: "shop/a", value: "bad" }], stages: "all", soak: "1h" }));
  await until(page, async () => (await api(url, "GET", `rollouts/${id}`)).state === "failed");
  await until(page, async () => (await api(url, "GET", "usage/shop/a")).hosts[0].clients.some(each => each.command?.state === "applied"));
  await press(page, "Ask again");
  await shows(page, "#usage", /applied.*Earlier failure: .*bad a/s);
  await page.goto(`${url}#/key?name=shop/b`);
  await shows(page, ".heading", /b$/);
  await shows(page, "#usage tr", "applied");
  assert.doesNotMatch(await page.innerText("#usage"), /failure/);
  stop();
}

// The page reaches n1 through a relay, which then stops as a frozen daemon does.
async function aSilentNodeLeavesNothingGreen() {
  const sockets = [];
  let isFrozen = false;
  const relay = createServer(client => {
    const node = connect(new URL(url).port, "127.0.0.1");
    for (const [from, to] of [[client, node], [node, client]]) {
      sockets.push(from);
      from.on("data", bytes => isFrozen || to.write(bytes)).on("error", () => {}).on("close", () => isFrozen || to.end());
    }
  }).listen(0, "127.0.0.1");
  await once(relay, "listening");
  await open(`http://127.0.0.1:${relay.address().port}/`, { viewport }, async page => {
    await shows(page, "#findings", /2 of 2 members answered.*No findings/s);
    await until(page, async () => (await greens(page, "#map")).length > 0);
    isFrozen = true;
    await shows(page, "#summary.bad", "n1 has not responded");
    await shows(page, "#map .notice", "last known state");
    await until(page, async () => !(await greens(page, "main")).length);
    assert.doesNotMatch(await page.innerText("#findings"), /answered|No findings/);
    await shows(page, "#findings", "not known");
    await page.screenshot({ path: `${screenshots}/silent-node.png`, fullPage: true });
  });
  relay.close();
  sockets.forEach(each => each.destroy());
}

await aSilentNodeLeavesNothingGreen();
await open(secondUrl, { viewport }, usedByShowsNoSuccessBesideAnotherValue);
await open(url, { viewport }, async page => {
  await page.clock.install();
  await page.reload();
  await oneSlowAnswerShowsTheAgeAndCausesNoLongPause(page);
});
await open(url, { viewport }, aNewWriteIsNotReportedAsMissing);
await open(url, { viewport }, async page => {
  await anInstanceWithoutACheckIsNotPassing(page);
  await anUndoneRolloutOffersNoUndoAndHistoryNamesTheRevert(page);
  await theFailureOfARolloutStaysWithItsKeys(page);
});

await browser.close();
