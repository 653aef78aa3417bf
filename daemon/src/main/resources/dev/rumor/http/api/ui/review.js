// Shows the effect of a draft, and saves it at once or starts a rollout.
import { useState } from "preact/hooks";
import { useNote } from "./access.js";
import { call, keyUrl } from "./api.js";
import { isSame } from "./content.js";
import { formatTime } from "./format.js";
import { Diff } from "./value.js";
import { Author, Card, Confirm, Conflict, Field, KeyName, html, link } from "./widgets.js";
import { readBase, startRollout, write } from "./writes.js";

const LABELS = { set: "Save", delete: "Delete key", revert: "Revert" };
const OUTCOMES = { set: "This node has saved the value.", delete: "This node has deleted the key.", revert: "This node has reverted the key." };
const DEFAULT_PLAN = { stages: "1,10%,all", soak: "1m", tolerate: "0" };

// Sentences about the lifetime and the flags, which the diff does not show.
function effects({ kind, base, content, ttl, keepsLifetime }, isRollout) {
  if (content.deleted) return [];
  const hasLifetime = [base, content].some(each => each?.expires || each?.while_up);
  if (isRollout) {
    return [
      (hasLifetime || ttl) && "A rollout has no lifetime: the value becomes permanent.",
      base?.flags && `A rollout removes the flags ${base.flags}.`,
    ];
  }
  if (kind === "revert") return [(hasLifetime || base?.flags) && "The value gets its earlier flags and lifetime. A TTL starts anew."];
  return [
    ttl ? `The value expires after ${ttl}.` : keepsLifetime && base?.expires && `The value still expires at ${formatTime(base.expires)}.`,
    keepsLifetime && base?.while_up && `The value exists while this node is up; so far it depends on ${base.node}.`,
    !keepsLifetime && hasLifetime && "The previous lifetime is removed.",
    base?.flags && `The flags stay ${base.flags}.`,
  ];
}

function Plan({ plan, setPlan }) {
  const field = name => ({ required: true, value: plan[name], onValue: value => setPlan({ ...plan, [name]: value }) });
  return html`
    <label><input type="checkbox" checked=${Boolean(plan)} onChange=${() => setPlan(plan ? null : DEFAULT_PLAN)} /> Roll out in stages</label>
    ${plan ? html`
      <div class="row">
        <${Field} label="Stages, such as tag:canary,10%,all" ...${field("stages")} />
        <${Field} label="Soak time of each stage" ...${field("soak")} />
        <${Field} label="Tolerated silent hosts" type="number" min="0" ...${field("tolerate")} />
      </div>`
    : html`<p class="soft small">Without stages, all hosts get the change at once.</p>`}`;
}

// The author and the message of a write. A conflict is also reported without them.
async function readNote(key, id) {
  const page = await call(keyUrl("history", key, { limit: 1 })).catch(() => null);
  return page?.entries.find(each => each.id === id);
}

const OtherChange = ({ draft: { base, content, conflict: { wasAbsent, note } } }) => html`
  <${Conflict} key=${base?.id}>
    ${base ? html`
      the key ${wasAbsent ? "already exists. It was written" : "was changed"}${note?.author && html` by <${Author} of=${note} />`}
      ${` on ${base.node} at ${formatTime(base.time)}`}${note?.message && html`: “<bdi>${note.message}</bdi>”`}`
    : "the key was deleted or has expired"}
    ${isSame(base, content) ? ". This has the same result as your change." : ". Your change was not saved. Review it again."}
  <//>`;

export function Review({ draft, update, close, isShown, onSaved }) {
  const { kind, key, base, content, plan, conflict } = draft;
  const [note, noteFields] = useNote(draft.message, message => update({ message }));
  const [showsDiff, setShowsDiff] = useState(isShown || kind !== "delete");
  async function save() {
    try {
      const { id } = await (plan ? startRollout(draft, note, plan) : write(draft, note));
      close(() => plan ? location.assign(link("rollout", { id })) : onSaved(id ? OUTCOMES[kind] : "The key already has this value."));
    } catch (error) {
      if (kind === "set" && error.code === "invalid") update({ refusal: error });
      const current = error.status === 412 ? await readBase(key) : base;
      if (current?.id === base?.id) throw error;
      update({ base: current, conflict: { wasAbsent: !base, note: current && await readNote(key, current.id) } });
    }
  }
  return html`
    <${Card} id="review" title="Review" aside=${html`<p class="mono"><${KeyName} name=${key} /></p>`}>
      <${Confirm} label=${(plan ? "Start rollout" : LABELS[kind]) + (conflict ? " anyway" : "")} onConfirm=${save}
          isDangerous=${conflict || content.deleted} cancelLabel=${kind === "set" ? "Back" : "Cancel"}
          onCancel=${() => kind === "set" ? update({ content: null }) : close()}>
        ${conflict && html`<${OtherChange} draft=${draft} />`}
        ${!base && /^\s|[\s/]$/.test(key) && html`<p class="notice warm">The key ends with a slash, or has a space at one end.</p>`}
        ${showsDiff ? html`<${Diff} before=${base} after=${content} />` : html`
          <p>The key will be deleted. <button type="button" class="quiet" onClick=${() => setShowsDiff(true)}>Show its value</button></p>`}
        ${effects(draft, plan).map(sentence => sentence && html`<p class="notice warm">${sentence}</p>`)}
        ${noteFields}
        ${!plan && (base?.expires || base?.while_up)
          ? html`<p class="soft small">All hosts get the change at once, because a rollout changes only permanent values.</p>`
          : html`<${Plan} plan=${plan} setPlan=${next => update({ plan: next })} />`}
      <//>
    <//>`;
}
