// The list of rollouts, and one rollout as a picture of its hosts.
import { useState } from "preact/hooks";
import { useAccess } from "./access.js";
import { call, nodeTime, readKey, url } from "./api.js";
import { formatDuration, formatTime, number, plural } from "./format.js";
import { useLoad, usePoll } from "./hooks.js";
import { Command, CommandButtons, rolloutPath } from "./rollout-commands.js";
import { FailedCommands } from "./usage.js";
import { Diff, Reveal, Value } from "./value.js";
import {
  Age, Author, Badge, Card, Facts, Foreign, KeyLink, KeyName, Listing, Outcome, Pending, Table, Tiles, html, link, tone,
} from "./widgets.js";

const POLL_MS = 1000;
const OUTPUT_AGE_MS = 3_600_000;
const MAX_NAMED_HOSTS = 40;
const MAX_NAMED_KEYS = 3;
const HOST_STATES = ["failed", "silent", "soaking", "healthy", "waiting", "skipped"];
const ROLES = {
  user: "user", member: "member", unknown: "usage unknown", absent: "absent at the start", maintenance: "in maintenance", left: "has left",
};
const ACTIONS = { approve: "Approved", promote: "Promoted", abort: "Aborted", resume: "Resumed", undo: "Undone" };
const COVERAGE = {
  untested: "The key has users, and none has tested the new value.",
  unknown: "No user is known, but some hosts could not say whether they use the key.",
  unused: "No program uses the key.",
  tested: "A program has received the new value, and a gate has passed afterwards.",
  unchanged: "The key already had this value.",
};

// The rollout does not wait for these hosts, whatever their state says.
const withShownState = host => ["absent", "maintenance", "left"].includes(host.role) && host.state !== "failed" ? { ...host, state: "skipped" } : host;

export function rolloutTitle({ keys, hidden_keys }) {
  const names = keys.slice(0, MAX_NAMED_KEYS).map(key => html`<${KeyName} name=${key} />`), more = keys.length - names.length;
  const parts = [...names, more && plural(more, "more key"), hidden_keys && plural(hidden_keys, "hidden key")];
  return parts.filter(Boolean).map((part, k) => [k > 0 && ", ", part]);
}

const shownState = ({ state, undone }) => undone ? "undone" : state;

const ending = ({ state, undone }) => state === "completed"
  ? `The new values became the stable values, for all hosts.${undone ? " An undo has restored the earlier values since." : ""}`
  : "The new values did not become stable. The hosts return to the stable values.";

const rolloutRow = rollout => html`
  <tr key=${rollout.id}>
    <td>
      <a href=${link("rollout", { id: rollout.id })}>${rolloutTitle(rollout)}</a>
      ${rollout.state === "failed" && html`<p class="bad small text"><${Foreign} text=${rollout.reason} /></p>`}
      <p class="soft small">${rollout.message}</p>
    </td>
    <td><${Badge} state=${shownState(rollout)} /></td>
    <td>stage ${rollout.stage} of ${rollout.stages.length}${rollout.awaits_approval && html`<p class="warm small">needs approval</p>`}</td>
    <td><${Author} of=${rollout} /></td>
    <td class="soft"><${Age} time=${rollout.started} /></td>
  </tr>`;

const hostRow = host => html`
  <tr key=${host.name}>
    <td>${host.name}</td>
    <td class="soft">${ROLES[host.role]}</td>
    <td class="soft">stage ${host.stage}</td>
    <td><${Badge} state=${host.state} /> <${Foreign} text=${host.reason} /></td>
  </tr>`;

export const RolloutList = ({ rollouts }) => html`
  <${Listing} items=${rollouts} noun="rollout" columns=${["Keys", "State", "Progress", "Author", "Started"]}
    words=${each => [each.id, shownState(each), each.author, each.message, ...each.keys]} row=${rolloutRow} />`;

export function Rollouts() {
  const result = usePoll(() => call("v1/rollouts"), []), access = useAccess();
  return html`
    <${Card} id="rollouts" title="Rollouts"
        aside=${access.mayCreateIn("") && html`<p>To start one, edit a <a href=${link("keys")}>key</a> and choose “Roll out in stages”.</p>`}>
      <${Pending} of=${result} />
      ${result.data && html`<${RolloutList} rollouts=${result.data} />`}
      ${!access.mayGet("") && html`<p class="soft small">Your token can hide the rollouts of other keys.</p>`}
    <//>`;
}

function Stage({ rollout, stage, position }) {
  const selector = /^\d+$/.test(stage.selector) ? plural(Number(stage.selector), "host") : stage.selector;
  const hosts = rollout.hosts.filter(host => host.stage === position).map(withShownState);
  const count = state => hosts.filter(host => host.state === state).length;
  const counts = HOST_STATES.filter(count).map(state => `${number.format(count(state))} ${state}`);
  return html`
    <li aria-current=${!rollout.ended && position === rollout.stage ? "step" : null}>
      <p>
        <b>Stage ${position}</b> <span class="badge soft">${selector}</span>
        ${rollout.approve_after?.includes(position) && html`<span class="badge soft">then approval</span>`}
      </p>
      <p class="soft small">${counts.join(", ") || "no further hosts"}</p>
      <${Tiles} hosts=${hosts} isDense=${stage.members > MAX_NAMED_HOSTS} />
    </li>`;
}

function StagedDiff({ change }) {
  const stable = useLoad(() => readKey(change.key, { stable: true }), [change.key]);
  return stable.data === undefined ? html`<${Pending} of=${stable} />` : html`<${Diff} before=${stable.data} after=${change} />`;
}

// After the end, the stable value can be another one than the rollout was meant to replace, so there is no diff.
function Changes({ rollout }) {
  const result = useLoad(() => call(url(rolloutPath(rollout.id), { values: true })), []);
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

function Failure({ rollout, isShown }) {
  const names = rollout.hosts.filter(host => host.state === "failed").map(host => host.name);
  return html`
    <${Card} id="failure" title="Failed in stage ${rollout.stage}">
      <p class="notice bad" role="alert"><${Foreign} text=${rollout.reason} /></p>
      ${nodeTime() - Date.parse(rollout.ended) > OUTPUT_AGE_MS
        ? html`<p class="soft small">Hosts keep the output of a failed command only for an hour.</p>`
        : rollout.keys.length > 0 && html`<${FailedCommands} keys=${rollout.keys} names=${names} isShown=${isShown} />`}
    <//>`;
}

const Progress = ({ rollout }) => html`
  <${Card} id="rollout" title="Progress" aside=${html`<span role="status"><${Badge} state=${shownState(rollout)} /></span>`}>
    ${rollout.reason && !rollout.awaits_approval && rollout.state !== "failed" && html`
      <p class="notice ${tone(rollout.state)}"><${Foreign} text=${rollout.reason} /></p>`}
    ${rollout.waiting_for && html`
      <p id="waiting" class=${rollout.awaits_approval && "notice warm"}>Waiting for <${Foreign} text=${rollout.waiting_for} />.</p>`}
    ${rollout.state === "completed" && rollout.untested_keys > 0 && html`
      <p class="notice warm">${plural(rollout.untested_keys, "key")} with users changed without a test.</p>`}
    ${rollout.ended && html`<p>${ending(rollout)} This was the last state of the hosts:</p>`}
    ${!rollout.has_gates && !rollout.ended && html`
      <p class="notice warm">No selected host is known to have a health check or another gate, so a bad value can pass all stages.</p>`}
    <ol class="stages">${rollout.stages.map((stage, k) => html`<${Stage} rollout=${rollout} stage=${stage} position=${k + 1} />`)}</ol>
    <${Facts} facts=${{
      Message: rollout.message,
      Author: html`<${Author} of=${rollout} />`,
      Started: html`<${Age} time=${rollout.started} />`,
      Ended: rollout.ended && html`<${Age} time=${rollout.ended} />`,
      "Soak time": formatDuration(rollout.soak_ms),
      Remaining: !rollout.ended && rollout.remaining_ms > 0 && `at least ${formatDuration(rollout.remaining_ms)}`,
      Deadline: !rollout.ended && rollout.deadline && formatTime(rollout.deadline),
      Services: rollout.services.join(", "),
      "Untested keys": rollout.allow_untested && "allowed",
      "Tolerated silent hosts": rollout.tolerate > 0 && rollout.tolerate,
      "Advanced by": rollout.advancing_member,
      Id: html`<code>${rollout.id}</code>`,
    }} />
  <//>`;

const actionRow = ({ action, author, verified, time }) => html`
  <tr>
    <td>${ACTIONS[action] ?? action} by <${Author} of=${{ author, author_verified: verified }} /></td>
    <td class="soft"><time datetime=${time}>${formatTime(time)}</time></td>
  </tr>`;

const coverageRow = ({ key, state }) => html`
  <tr key=${key}><td><${KeyLink} name=${key} /></td><td><${Badge} state=${state} /> <span class="soft">${COVERAGE[state]}</span></td></tr>`;

const sortedByState = (items, states) => items.toSorted((a, b) => states.indexOf(a.state) - states.indexOf(b.state));

export function Rollout({ query: { id = "" } }) {
  const [isShown, setShown] = useState(false), [command, setCommand] = useState(null), [outcome, setOutcome] = useState();
  const result = usePoll(() => call(rolloutPath(id)), [], { every: POLL_MS }), rollout = result.data;
  if (!rollout) return html`<${Pending} of=${result} />`;
  function close(text) {
    setCommand(null);
    setOutcome(text);
    result.reload();
  }
  return html`
    <div class="row">
      <h2 class="heading"><a href=${link("rollouts")}>Rollouts</a><span class="soft"> / </span>${rolloutTitle(rollout)}</h2>
      <div class="row">
        <${Reveal} isShown=${isShown} onChange=${setShown} />
        ${!outcome && html`<${CommandButtons} rollout=${rollout} onChoose=${setCommand} />`}
      </div>
    </div>
    <${Pending} of=${result} />
    ${rollout.state === "failed" && html`<${Failure} rollout=${rollout} isShown=${isShown} />`}
    ${command ? html`<${Command} key=${command} name=${command} rollout=${rollout} onClose=${close} />` : html`<${Outcome} text=${outcome} />`}
    <${Progress} rollout=${rollout} />
    ${rollout.actions?.length > 0 && html`
      <${Card} id="actions" title="Actions">
        <${Table} columns=${["Action", "Time"]}>${rollout.actions.map(actionRow)}<//>
      <//>`}
    ${isShown && html`<${Changes} rollout=${rollout} />`}
    ${rollout.coverage.length > 0 && html`
      <${Card} id="coverage" title="Keys">
        <${Listing} items=${sortedByState(rollout.coverage, Object.keys(COVERAGE))} noun="key" columns=${["Key", "Test"]}
          words=${Object.values} row=${coverageRow} />
      <//>`}
    <${Card} id="hosts" title=${rollout.ended ? "Hosts at the end" : "Hosts"}>
      <${Listing} items=${sortedByState(rollout.hosts.map(withShownState), HOST_STATES)} noun="host"
        columns=${["Host", "Role", "Stage", "State"]} words=${Object.values} row=${hostRow} />
    <//>`;
}
