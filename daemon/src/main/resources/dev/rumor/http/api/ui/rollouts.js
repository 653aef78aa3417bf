// The list of rollouts, and one rollout as a picture of its hosts.
import { useState } from "preact/hooks";
import { useAccess, useNote } from "./access.js";
import { call, readKey, url } from "./api.js";
import { formatDuration, number, plural } from "./format.js";
import { useLoad, usePoll } from "./hooks.js";
import { Diff, Reveal, Value } from "./value.js";
import { Age, Author, Badge, Card, Confirm, Facts, Field, KeyLink, KeyName, Listing, Pending, Tiles, html, link, tone } from "./widgets.js";

const POLL_MS = 1000;
const MAX_NAMED_HOSTS = 40;
const MAX_NAMED_KEYS = 3;
const HOST_STATES = ["failed", "silent", "soaking", "healthy", "waiting"];
const COMMANDS = {
  Abort: "All hosts return to the stable values.",
  Resume: "This node takes over the rollout and continues it.",
  Promote: "The new values become stable on all hosts at once, without the remaining stages and their checks.",
};

const path = id => `v1/rollouts/${encodeURIComponent(id)}`;

export function rolloutTitle({ keys, hidden_keys }) {
  const names = keys.slice(0, MAX_NAMED_KEYS).map(key => html`<${KeyName} name=${key} />`), more = keys.length - names.length;
  const parts = [...names, more && plural(more, "more key"), hidden_keys && plural(hidden_keys, "hidden key")];
  return parts.filter(Boolean).map((part, k) => [k > 0 && ", ", part]);
}

const ending = ({ state }) => state === "completed"
  ? "The new values became the stable values, for all hosts."
  : "The new values did not become stable. The hosts return to the stable values.";

const rolloutRow = rollout => html`
  <tr key=${rollout.id}>
    <td><a href=${link("rollout", { id: rollout.id })}>${rolloutTitle(rollout)}</a><p class="soft small">${rollout.message}</p></td>
    <td><${Badge} state=${rollout.state} /></td>
    <td>stage ${rollout.stage} of ${rollout.stages.length}</td>
    <td><${Author} of=${rollout} /></td>
    <td class="soft"><${Age} time=${rollout.started} /></td>
  </tr>`;

const hostRow = host => html`
  <tr key=${host.name}>
    <td>${host.name}</td><td class="soft">stage ${host.stage}</td><td><${Badge} state=${host.state} /> ${host.reason}</td>
  </tr>`;

export function Rollouts() {
  const result = usePoll(() => call("v1/rollouts"), []), access = useAccess();
  return html`
    <${Card} id="rollouts" title="Rollouts"
        aside=${access.mayCreateIn("") && html`<p>To start one, edit a <a href=${link("keys")}>key</a> and choose “Roll out in stages”.</p>`}>
      <${Pending} of=${result} />
      ${result.data && html`
        <${Listing} items=${result.data} noun="rollout" columns=${["Keys", "State", "Progress", "Author", "Started"]}
          words=${each => [each.id, each.state, each.author, each.message, ...each.keys]} row=${rolloutRow} />`}
      ${!access.mayGet("") && html`<p class="soft small">Your token can hide the rollouts of other keys.</p>`}
    <//>`;
}

function Stage({ rollout, stage, position }) {
  const selector = /^\d+$/.test(stage.selector) ? plural(Number(stage.selector), "host") : stage.selector;
  const counts = HOST_STATES.filter(state => stage[state]).map(state => `${number.format(stage[state])} ${state}`);
  return html`
    <li aria-current=${!rollout.ended && position === rollout.stage ? "step" : null}>
      <p><b>Stage ${position}</b> <span class="badge soft">${selector}</span></p>
      <p class="soft small">${counts.join(", ") || "no further hosts"}</p>
      <${Tiles} hosts=${rollout.hosts.filter(host => host.stage === position)} isDense=${stage.members > MAX_NAMED_HOSTS} />
    </li>`;
}

function StagedDiff({ change }) {
  const stable = useLoad(() => readKey(change.key, { stable: true }), [change.key]);
  return stable.data === undefined ? html`<${Pending} of=${stable} />` : html`<${Diff} before=${stable.data} after=${change} />`;
}

// After the end, the stable value can be another one than the rollout was meant to replace, so there is no diff.
function Changes({ rollout }) {
  const result = useLoad(() => call(url(path(rollout.id), { values: true })), []);
  const row = change => html`
    <tr key=${change.key}><td>
      <${KeyLink} name=${change.key} />
      ${rollout.ended ? html`<${Value} content=${change} />` : html`<${StagedDiff} change=${change} />`}
    </td></tr>`;
  return html`
    <${Card} id="changes" title="New values">
      <${Pending} of=${result} />
      ${result.data && html`<${Listing} items=${result.data.changes} noun="key" columns=${[]} words=${each => [each.key]} row=${row} />`}
    <//>`;
}

const Progress = ({ rollout }) => html`
  <${Card} id="rollout" title="Progress" aside=${html`<span role="status"><${Badge} state=${rollout.state} /></span>`}>
    ${rollout.reason && html`<p class="notice ${tone(rollout.state)}">${rollout.reason}</p>`}
    ${rollout.ended && html`<p>${ending(rollout)} This was their last state:</p>`}
    ${!rollout.has_gates && !rollout.ended && html`
      <p class="notice warm">No selected host is known to have a health check or another gate, so a bad value can pass all stages.</p>`}
    <ol class="stages">${rollout.stages.map((stage, k) => html`<${Stage} rollout=${rollout} stage=${stage} position=${k + 1} />`)}</ol>
    <${Facts} facts=${{
      Message: rollout.message,
      Author: html`<${Author} of=${rollout} />`,
      Started: html`<${Age} time=${rollout.started} />`,
      Ended: rollout.ended && html`<${Age} time=${rollout.ended} />`,
      "Soak time": formatDuration(rollout.soak_ms),
      "Tolerated silent hosts": rollout.tolerate > 0 && rollout.tolerate,
      "Advanced by": rollout.advancing_member,
      Id: html`<code>${rollout.id}</code>`,
    }} />
  <//>`;

export function Rollout({ query: { id = "" } }) {
  const [isShown, setShown] = useState(false), [command, setCommand] = useState(null);
  const [tolerate, setTolerate] = useState("");
  const { mayChange } = useAccess(), [{ author }] = useNote();
  const result = usePoll(() => call(path(id)), [], { every: POLL_MS }), rollout = result.data;
  if (!rollout) return html`<${Pending} of=${result} />`;
  const mayControl = !rollout.ended && !rollout.hidden_keys && rollout.keys.every(mayChange);
  const hosts = rollout.hosts.toSorted((a, b) => HOST_STATES.indexOf(a.state) - HOST_STATES.indexOf(b.state));
  async function send() {
    await call(url(`${path(id)}/${command.toLowerCase()}`, { author, tolerate: command === "Resume" && tolerate }), { method: "POST" });
    setCommand(null);
    result.reload();
  }
  return html`
    <div class="row">
      <h2 class="heading"><a href=${link("rollouts")}>Rollouts</a><span class="soft"> / </span>${rolloutTitle(rollout)}</h2>
      <div class="row">
        <${Reveal} isShown=${isShown} onChange=${setShown} />
        ${mayControl && html`
          ${rollout.state === "paused" && html`<button onClick=${() => setCommand("Resume")}>Resume</button>`}
          <button onClick=${() => setCommand("Promote")}>Promote</button>
          <button class="danger" onClick=${() => setCommand("Abort")}>Abort</button>`}
      </div>
    </div>
    <${Pending} of=${result} />
    ${command && html`
      <${Card} key=${command} title=${command}>
        <${Confirm} label="${command} rollout" isDangerous=${command !== "Resume"} onConfirm=${send} onCancel=${() => setCommand(null)}>
          <p>${COMMANDS[command]}</p>
          ${command === "Resume" && html`
            <${Field} label="Tolerated silent hosts" type="number" min="0" placeholder=${rollout.tolerate}
              value=${tolerate} onValue=${setTolerate} />`}
        <//>
      <//>`}
    <${Progress} rollout=${rollout} />
    ${isShown && html`<${Changes} rollout=${rollout} />`}
    <${Card} id="hosts" title=${rollout.ended ? "Hosts at the end" : "Hosts"}>
      <${Listing} items=${hosts} noun="host" columns=${["Host", "Stage", "State"]} words=${Object.values} row=${hostRow} />
    <//>`;
}
