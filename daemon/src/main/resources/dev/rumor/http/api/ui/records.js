// Broadcasts records, and lists the latest ones.
import { useRef, useState } from "preact/hooks";
import { request, url } from "./api.js";
import { activity, missingMembers, redraw, spreads, useCluster } from "./cluster.js";
import { formatDuration, list, plural, shorten } from "./format.js";
import { RecordLink, verdict } from "./handling.js";
import { useAction, useStream } from "./hooks.js";
import { Receipts } from "./key-parts.js";
import { Card, html } from "./widgets.js";

const MAX_LISTED = 200;

function progress(sent, cluster) {
  if (sent.consumers?.length === 0) return "is stored, but no consumer reads its topic";
  if (sent.consumers) return `is ${sent.handled ? "" : "stored, and "}${verdict(sent)}`;
  // In a large cluster, the stream reports only this node.
  if (!cluster.receipts) return html`is stored by: <${Receipts} id=${sent.id} />`;
  const spread = spreads.get(sent.id);
  if (!spread) return `is stored on this node${sent.missing?.length ? `, but not yet by ${list(sent.missing)}` : ""}`;
  const times = Object.values(spread.stored_after_ms), missing = missingMembers(spread);
  return missing.length
    ? `is stored by ${plural(times.length, "member")}, but not yet by ${list(missing)}`
    : `is stored by all ${plural(times.length, "member")} after ${formatDuration(Math.max(0, ...times))}`;
}

function submitOnEnter(event) {
  if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
  event.preventDefault();
  event.target.form.requestSubmit();
}

export function Broadcast({ sent, onSent }) {
  const cluster = useCluster(), action = useAction();
  async function send(event) {
    const { payload, topic, wait, within } = event.target.elements, body = payload.value;
    const target = url("v1/broadcast",
      { topic: topic.value, wait: wait.value !== "local" && wait.value, within: wait.value === "handled" && within.value });
    onSent(null);
    const answer = await request(target, { method: "POST", body, headers: { "content-type": "application/octet-stream" } });
    onSent({ ...await answer.json(), hasFailed: !answer.ok });
    // The user can have begun the next record during the wait.
    if (payload.value === body) payload.value = "";
  }
  return html`
    <${Card} id="broadcast-form" title="Broadcast a record"
        aside=${html`<p class="shortcuts"><kbd>b</kbd> to write, <kbd>Enter</kbd> to send</p>`}>
      <form onSubmit=${action.handle(send)}>
        <textarea id="payload" aria-label="Text" aria-keyshortcuts="b" rows="1" placeholder="hello" spellcheck=${false}
          onKeyDown=${submitOnEnter} />
        <div class="row">
          <input id="topic" aria-label="Topic" placeholder="topic" maxlength="255" spellcheck=${false} autocomplete="off" />
          <select id="wait" aria-label="Wait">
            <option value="majority">wait for a majority</option>
            <option value="local">wait for this node</option>
            <option value="all">wait for all members</option>
            <option value="handled">wait until handled</option>
          </select>
          <select id="within" aria-label="Time limit of the wait">
            <option value="5s">5 s</option>
            <option value="30s">30 s</option>
          </select>
          <button class="main" aria-disabled=${action.isBusy}>Broadcast</button>
        </div>
      </form>
      <p id="result" class=${(action.error || sent?.hasFailed) && "bad"} role="status">
        ${action.error?.message ?? (sent
          ? html`${sent.hasFailed && "The wait has failed. "}<b><${RecordLink} id=${sent.id} /></b> ${progress(sent, cluster)}`
          : action.isBusy && "Waiting …")}
      </p>
    <//>`;
}

function item({ gap, id, time, topic, payload, payload_base64 }) {
  if (gap) return html`<li key=${gap.from}><time /><span class="text warm">records from ${gap.from} to ${gap.to} are not available</span></li>`;
  return html`
    <li key=${id} class="fresh">
      <time datetime=${time} title=${time}>${new Date(time).toTimeString().slice(0, 8)}</time>
      <span class="text">
        ${topic && html`<span class="topic">${topic}</span>`}
        ${payload === undefined ? `${payload_base64.slice(0, 60)} (not text)` : shorten(payload)}
      </span>
      <span class="id"><${RecordLink} id=${id} /></span>
    </li>`;
}

// Shows all records if there are few, and otherwise only new ones.
export function Records({ count }) {
  const tail = useRef({ items: [], cursor: count <= MAX_LISTED ? "start" : "now" }).current;
  const [frozen, setFrozen] = useState(null), [refusal, refused] = useState();
  function advance({ cursor, cursor_suffix }) {
    tail.cursor = cursor ?? tail.cursor + cursor_suffix;
  }
  function add(record) {
    advance(record);
    if (tail.items.unshift(item(record)) > MAX_LISTED) tail.items.pop();
    activity.set(record.node, performance.now());
    redraw();
  }
  useStream(() => "v1/after/stream?suffixes", { body: () => tail.cursor, message: add, gap: add, cursor: advance, refused }, []);
  const items = frozen ?? [...tail.items];
  const pause = html`
    <p><kbd class="shortcuts">p</kbd> <button class="quiet" id="pause" aria-keyshortcuts="p" aria-pressed=${Boolean(frozen)}
      onClick=${() => setFrozen(frozen ? null : items)}>${frozen ? "Resume" : "Pause"}</button></p>`;
  return html`
    <${Card} id="tail" title="Records" aside=${pause}>
      <ol aria-label="Records, newest first" tabindex="0">
        ${refusal || !items.length ? html`<li class="empty">${refusal?.message ?? "New broadcasts appear here."}</li>` : items}
      </ol>
    <//>`;
}
