// One key with its value and history, and the page for a new key.
import { useState } from "preact/hooks";
import { useAccess } from "./access.js";
import { call, keyUrl, readKey, url } from "./api.js";
import { Editor, newDraft, useDraft } from "./editor.js";
import { formatSize, formatTime } from "./format.js";
import { History } from "./history.js";
import { useAction, useLoad, usePoll } from "./hooks.js";
import { LostWrite, Path, Receipts, useLostWrites } from "./key-parts.js";
import { Reveal, Value, download } from "./value.js";
import { Age, Badge, Card, Facts, Pending, Problem, html, link } from "./widgets.js";
import { readBase } from "./writes.js";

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
  "Stored by": !entry.staged && html`<${Receipts} id=${entry.id} />`,
  Expires: entry.expires && formatTime(entry.expires),
  Flags: entry.flags,
  Id: html`<code>${entry.id}</code>`,
});

function OpenRollout({ name, isStaged }) {
  const rollout = usePoll(() => call("v1/rollouts"), []).data?.find(each => !each.ended && each.keys.includes(name));
  return rollout && html`
    <p class="notice new">
      A <a href=${link("rollout", { id: rollout.id })}>rollout</a> of this key is ${rollout.state}.${" "}
      This node shows the ${isStaged ? "staged" : "stable"} value. Any other change of the key ends the rollout.
    </p>`;
}

export function Key({ query: { name = "" } }) {
  const [isShown, setShown] = useState(false), [draft, setDraft] = useDraft(`key ${name}`);
  const [saves, setSaves] = useState(0);
  const access = useAccess(), mayChange = access.mayChange(name), action = useAction();
  const listing = usePoll(() => call(url("v1/folders", { prefix: name })), [saves]);
  const entry = listing.data?.entries.find(each => each.key === name);
  const lostWrite = useLostWrites(name, listing.data);
  const readHistory = parameters => call(keyUrl("history", name, parameters));
  const begin = fields => action.handle(async () => setDraft({ ...newDraft(name, await readBase(name)), ...fields }));
  const revert = write => mayChange && write.id !== entry?.id && (entry || !write.deleted) && html`
    <button class="quiet" onClick=${begin({ kind: "revert", content: write })}>Revert to this</button>`;
  return html`
    <div class="row">
      <${Path} path=${name} />
      ${!draft && listing.data && html`
        <div class="row">
          <${Reveal} isShown=${isShown} onChange=${setShown} />
          ${mayChange && entry && html`<button class="danger" onClick=${begin({ kind: "delete", content: { deleted: true } })}>Delete</button>`}
          ${mayChange && html`<button class="main" aria-keyshortcuts="e" onClick=${begin()}>${entry ? "Edit" : "Create"}</button>`}
        </div>`}
    </div>
    <${Problem} error=${action.error} />
    <${OpenRollout} name=${name} isStaged=${entry?.staged} />
    ${draft ? html`<${Editor} draft=${draft} setDraft=${setDraft} isShown=${isShown} onSaved=${() => setSaves(saves + 1)} />` : html`
      <${Card} id="key" title="Value" aside=${entry?.staged && html`<${Badge} state="staged" />`}>
        <${Pending} of=${listing} />
        ${entry ? html`
          ${isShown ? html`<${CurrentValue} entry=${entry} />` : html`<p class="value soft">The value is hidden.</p>`}
          <${LostWrite} lost=${lostWrite(entry)} winner=${entry} isShown=${isShown} />
          <${Facts} facts=${facts(entry)} />`
        : listing.data && html`<p class="empty">${access.mayGet(name) ? "This key does not exist." : "You lack the right to get this key."}</p>`}
      <//>
      ${listing.data && html`<${History} key=${entry?.id} read=${readHistory} isShown=${isShown} action=${revert} />`}`}`;
}

export function NewKey({ query: { prefix = "" } }) {
  const [draft, setDraft] = useDraft(`new ${prefix}`);
  return html`
    <${Path} path=${prefix} />
    <${Editor} draft=${draft ?? newDraft(prefix, null)} setDraft=${setDraft} isNew
      onSaved=${() => location.replace(link("key", { name: draft.key }))}
      onCancel=${() => location.replace(link("keys", { prefix }))} />`;
}
