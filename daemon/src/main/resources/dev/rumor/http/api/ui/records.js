// Broadcasts a record, and follows its result.
import { useState } from "preact/hooks";
import { nodeTime, request, url } from "./api.js";
import { missingMembers, spreads, useCluster } from "./cluster.js";
import { formatDuration, list, plural } from "./format.js";
import { RecordLink, Results, useHandling, verdict } from "./handling.js";
import { isCurrent, useAction } from "./hooks.js";
import { Receipts } from "./key-parts.js";
import { Card, Pending, Refresh, html } from "./widgets.js";

function progress(sent, cluster) {
  if (sent.consumers?.length === 0) return "is stored, but no consumer reads its topic";
  if (sent.consumers) return `is ${sent.handled ? "" : "stored, and "}${verdict(sent)}`;
  // In a large cluster, the stream reports only this node.
  if (!cluster.receipts) return html`is stored by: <${Receipts} id=${sent.id} time=${sent.time} />`;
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

// Whether the goal of a failed wait has been reached since. The stream reports the members that store a record.
function hasRecovered(sent, present) {
  if (sent.consumers) return isCurrent(present) && present.data?.handled;
  return spreads.has(sent.id) && !missingMembers(spreads.get(sent.id)).length;
}

export function Broadcast() {
  const cluster = useCluster(), action = useAction(), [sent, setSent] = useState();
  const present = useHandling(sent?.hasFailed && sent.consumers?.length > 0 && sent.id);
  // The removal of all consumers repairs nothing.
  const handling = present.data?.consumers.length ? present.data : sent;
  const hasFailed = sent?.hasFailed && !hasRecovered(sent, present);
  async function send(event) {
    const { payload, topic, wait, within } = event.target.elements, body = payload.value;
    const target = url("v1/broadcast",
      { topic: topic.value, wait: wait.value !== "local" && wait.value, within: wait.value === "handled" && within.value });
    setSent(null);
    const answer = await request(target, { method: "POST", body, headers: { "content-type": "application/octet-stream" } });
    setSent({ ...await answer.json(), hasFailed: !answer.ok, time: new Date(nodeTime()).toISOString() });
    // The user can have begun the next record during the wait. The field is required, so a second Enter sends nothing.
    if (payload.value === body) payload.value = "";
  }
  return html`
    <${Card} id="broadcast-form" title="Broadcast a record" wide
        aside=${html`<p class="shortcuts"><kbd>b</kbd> to write, <kbd>Enter</kbd> to send</p>`}>
      <form onSubmit=${action.handle(send)}>
        <textarea id="payload" aria-label="Text" aria-keyshortcuts="b" rows="1" placeholder="hello" spellcheck=${false} required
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
      <p id="result" class=${(action.error || hasFailed) && "bad"} role="status">
        ${action.error?.message ?? (sent
          ? html`${hasFailed && "The wait has failed. "}<b><${RecordLink} id=${sent.id} /></b> ${progress(handling, cluster)}`
          : action.isBusy && "Waiting …")}
      </p>
    <//>
    ${handling?.consumers?.length > 0 && html`
      <${Card} id="handling" title=${handling === sent ? "At the end of the wait" : "Present results"} wide
          aside=${sent.hasFailed && html`<p><${Refresh} of=${present} /></p>`}>
        ${(present.data || present.error) && html`<${Pending} of=${present} />`}
        <${Results} handling=${handling} isPresent=${handling !== sent} />
      <//>`}`;
}
