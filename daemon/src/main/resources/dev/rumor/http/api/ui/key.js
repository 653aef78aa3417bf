// One key with its value and history, and the page for a new key.
import { useState } from "preact/hooks";
import { useAccess } from "./access.js";
import { call, keyUrl, readEntry, readKey } from "./api.js";
import { Editor, newDraft, useDraft } from "./editor.js";
import { formatSize, formatTime } from "./format.js";
import { History } from "./history.js";
import { useAction, useLoad, usePoll } from "./hooks.js";
import { Path, Receipts } from "./key-parts.js";
import { Usage } from "./usage.js";
import { Reveal, Value, download } from "./value.js";
import { Age, Badge, Card, Facts, Outcome, Pending, Problem, html, link } from "./widgets.js";
import { readBase } from "./writes.js";

// A lost write changes the history, but not the value. Each poll transfers values, so it is rare if they are large.
const historyInterval = entry => entry?.size > 64 << 10 ? 30_000 : 3000;

function CurrentValue({ entry }) {
  const result = useLoad(() => readKey(entry.key), [entry.id]);
  return html`
    <${Pending} of=${result} />
    ${result.data && html`
      <${Value} content=${result.data} />
      <p><button class="quiet" onClick=${() => download(result.data)}>Download</button></p>`}`;
}

const facts = entry => ({
  Size: formatSize(entry.size),
  Changed: html`<${Age} time=${entry.time} />`,
  "Written on": entry.while_up ? `${entry.node}, while it is up` : entry.node,
  "Stored by": !entry.staged && html`<${Receipts} id=${entry.id} time=${entry.time} />`,
  Expires: entry.expires && formatTime(entry.expires),
  Flags: entry.flags,
  Id: html`<code>${entry.id}</code>`,
});

// A rollout leaves out its unchanged keys, unless it has no others.
function stagesKey({ keys, coverage }, name) {
  const changed = coverage.filter(each => each.state !== "unchanged").map(each => each.key);
  return (changed.length ? changed : keys).includes(name);
}

// `entry` is what this node shows. It differs from `stable` only during a rollout.
async function readState(name) {
  const [entry, rollouts] = await Promise.all([readEntry(name), call("v1/rollouts")]);
  const rollout = rollouts.find(each => !each.ended && stagesKey(each, name));
  const stable = rollout ? await readEntry(name, { stable: true }) : entry;
  return { entry, stable, rollout, isStaged: entry ? entry.staged : Boolean(stable) };
}

const OpenRollout = ({ rollout, isStaged }) => html`
  <p class="notice new">
    A <a href=${link("rollout", { id: rollout.id })}>rollout</a> of this key is ${rollout.state}.${" "}
    This node shows the ${isStaged ? "staged" : "stable"} value. Saving or deleting the key ends the rollout. To revert, abort it first.
  </p>`;

export function Key({ query: { name = "" } }) {
  const [isShown, setShown] = useState(false), [draft, setDraft] = useDraft(`key ${name}`);
  const [saves, setSaves] = useState(0), [outcome, setOutcome] = useState();
  const access = useAccess(), mayChange = access.mayChange(name), action = useAction();
  const listing = usePoll(() => readState(name), [saves]), { entry, stable, rollout, isStaged } = listing.data ?? {};
  const readHistory = parameters => call(keyUrl("history", name, parameters));
  const onSaved = text => { setOutcome(text); setSaves(saves + 1); };
  const begin = fields => action.handle(async () => {
    setOutcome(null);
    setDraft({ ...newDraft(name, await readBase(name)), ...fields });
  });
  const revert = write => mayChange && !rollout && write.id !== entry?.id && (entry || !write.deleted) && html`
    <button class="quiet" title="Revert to the write of ${formatTime(write.time)}"
      onClick=${begin({ kind: "revert", content: write })}>Revert to this</button>`;
  const absence = !access.mayGet(name) ? "You lack the right to get this key."
    : isStaged ? "The rollout has deleted this key on this node. Its stable value still exists." : "This key does not exist.";
  return html`
    <div class="row">
      <${Path} path=${name} isKey />
      ${!draft && listing.data && html`
        <div class="row">
          <${Reveal} isShown=${isShown} onChange=${setShown} />
          ${mayChange && stable && html`<button class="danger" onClick=${begin({ kind: "delete", content: { deleted: true } })}>Delete</button>`}
          ${mayChange && html`<button class="main" aria-keyshortcuts="e" onClick=${begin()}>${entry || stable ? "Edit" : "Create"}</button>`}
        </div>`}
    </div>
    <${Problem} error=${action.error} />
    <${Outcome} text=${!draft && !listing.error && outcome} />
    ${rollout && html`<${OpenRollout} rollout=${rollout} isStaged=${isStaged} />`}
    ${draft ? html`<${Editor} draft=${draft} setDraft=${setDraft} isShown=${isShown} onSaved=${onSaved} />` : html`
      <${Card} id="key" title="Value" aside=${isStaged && html`<${Badge} state="staged" />`}>
        <${Pending} of=${listing} />
        ${entry ? html`
          ${isShown ? html`<${CurrentValue} entry=${entry} />` : html`<p class="value soft">The value is hidden.</p>`}
          <${Facts} facts=${facts(entry)} />`
        : listing.data && html`<p class="empty">${absence}</p>`}
      <//>
      ${listing.data && access.mayGet(name) && html`
        <${Usage} key="usage" name=${name} write=${entry?.id ?? ""} isShown=${isShown} />
        <${History} key=${stable?.id} every=${historyInterval(stable)} read=${readHistory} isShown=${isShown} action=${revert} />`}`}`;
}

export function NewKey({ query: { prefix = "" } }) {
  const [draft, setDraft] = useDraft(`new ${prefix}`);
  return html`
    <${Path} path=${prefix} />
    <${Editor} draft=${draft ?? newDraft(prefix, null)} setDraft=${setDraft} isNew
      onSaved=${() => location.replace(link("key", { name: draft.key }))}
      onCancel=${() => location.replace(link("keys", { prefix }))} />`;
}
