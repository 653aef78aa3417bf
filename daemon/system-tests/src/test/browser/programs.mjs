// Requests and programs with which a test changes the cluster behind the dashboard.
import assert from "node:assert/strict";

/** Returns the JSON of the response. */
export async function api(url, method, path, body) {
  const answer = await fetch(`${url}v1/${path}`, { method, body, headers: { accept: "application/json", connection: "close" } });
  const text = await answer.text();
  assert.ok(answer.ok, text);
  return JSON.parse(text);
}

/**
 * Runs a consumer or a watch with a name, and returns the function that ends it.
 *
 * @param {string} program such as `consumers/purge` or `watches/app`
 * @param {string} stream the rest of the path, with the query
 * @param {(line: object) => string | undefined} fail returns the reason of a failure
 */
export async function run(url, program, stream, fail = () => undefined) {
  const abort = new AbortController();
  const answer = await fetch(`${url}v1/${program}/${stream}`, { method: "POST", signal: abort.signal });
  assert.ok(answer.ok, program);
  async function follow() {
    let rest = "", reason;
    for await (const text of answer.body.pipeThrough(new TextDecoderStream())) {
      const lines = (rest + text).split("\n");
      rest = lines.pop();
      for (const line of lines) {
        const event = JSON.parse(line || "{}"), process = answer.headers.get("rumor-process");
        reason ??= await fail(event);
        // An empty line gets an empty acknowledgement, which is a sign of life.
        if (line && !event.ack) continue;
        const query = new URLSearchParams({ process, ...(line && reason && { outcome: "failed", reason }) });
        await fetch(`${url}v1/${program}/ack?${query}`, { method: "POST", body: event.ack ?? "", headers: { connection: "close" } });
        if (line) reason = undefined;
      }
    }
  }
  follow().catch(error => { if (!abort.signal.aborted) throw error; });
  return () => abort.abort();
}

/** Repeats a question until its answer is true. */
export async function until(page, isTrue) {
  for (const end = Date.now() + 60_000; !await isTrue(); await page.waitForTimeout(100)) assert.ok(Date.now() < end, String(isTrue));
}
