// Edits a draft. A draft has the `base` value that it replaces, the fields of the form, and the new `content` once it
// is ready for the review. The review adds the `message`, the `plan` of a rollout, a `conflict` and the `refusal` of the
// node, which survive "Back".
import { useState } from "preact/hooks";
import { useAccess } from "./access.js";
import { fromBytes, fromForm, toBytes, toForm } from "./content.js";
import { formatTime, plural } from "./format.js";
import { useAction, useFocus } from "./hooks.js";
import { Review } from "./review.js";
import { Card, Field, Problem, html } from "./widgets.js";

// A draft survives a visit to another view. It can be a secret, so it stays in memory.
const drafts = new Map();

addEventListener("beforeunload", event => {
  if (drafts.size) event.preventDefault();
});

export function useDraft(name) {
  const [draft, setDraft] = useState(drafts.get(name));
  return [draft, next => {
    if (next?.kind === "set") drafts.set(name, next); else drafts.delete(name);
    setDraft(next);
  }];
}

export const newDraft = (key, base) => ({ kind: "set", key, base, ...toForm(base), ttl: "", keepsLifetime: true, message: "" });

export function Editor({ draft, setDraft, isNew, isShown, onSaved, onCancel }) {
  const update = fields => setDraft({ ...draft, ...fields });
  function close(then) {
    setDraft(null);
    then?.();
  }
  return draft.content
    ? html`<${Review} draft=${draft} update=${update} close=${close} isShown=${isShown} onSaved=${onSaved} />`
    : html`<${Form} draft=${draft} update=${update} isNew=${isNew} onCancel=${() => close(onCancel)} />`;
}

function submitOnControlEnter(event) {
  if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) event.currentTarget.requestSubmit();
}

function Form({ draft, update, isNew, onCancel }) {
  const access = useAccess(), action = useAction(), { base } = draft;
  function checkSize(size) {
    if (size <= access.max_payload) return;
    throw new Error(`The value has ${plural(size, "byte")}; the limit is ${plural(access.max_payload, "byte")} (--max-payload).`);
  }
  async function load({ target: { files: [file] } }) {
    if (!file) return;
    checkSize(file.size);
    update(toForm(fromBytes(new Uint8Array(await file.arrayBuffer()))));
  }
  function review() {
    const content = fromForm(draft);
    checkSize(toBytes(content).length);
    if (!access.mayChange(draft.key)) throw new Error("You lack the rights to set and get this key, or the node is read-only.");
    update({ content, refusal: null });
  }
  const lifetime = [base?.expires && `until ${formatTime(base.expires)}`, base?.while_up && "while its writer is up"].filter(Boolean);
  return html`
    <${Card} id="editor" title=${isNew ? "New key" : "Edit"} aside=${html`<p class="shortcuts"><kbd>Ctrl</kbd> <kbd>Enter</kbd> to review</p>`}>
      <form ref=${useFocus()} onSubmit=${action.handle(review)} onKeyDown=${submitOnControlEnter}>
        ${isNew && html`<${Field} label="Key" required value=${draft.key} onValue=${key => update({ key, base: null, conflict: null })} />`}
        <label class="field">
          <span>Value</span>
          <textarea class="mono" rows="10" spellcheck=${false} autocapitalize="off" value=${draft.text}
            onInput=${e => update({ text: e.target.value })} />
        </label>
        ${draft.format === "base64" && html`<p class="soft small">Base64 keeps binary values and mixed line endings intact.</p>`}
        <div class="row">
          <label class="field">
            <span>The input is</span>
            <select value=${draft.format} onChange=${e => update({ format: e.target.value })}>
              <option value="lf">text with LF</option><option value="crlf">text with CRLF</option><option value="base64">Base64</option>
            </select>
          </label>
          <${Field} label=${base?.expires ? "New TTL" : "TTL (optional)"} placeholder="such as 30s or 7d" value=${draft.ttl} onValue=${ttl => update({ ttl })} />
          <label class="field"><span>Load a file</span><input type="file" onChange=${action.handle(load)} /></label>
        </div>
        ${lifetime.length > 0 && html`
          <label><input type="checkbox" checked=${draft.keepsLifetime}
            onChange=${e => update({ keepsLifetime: e.target.checked })} /> Keep the lifetime: ${lifetime.join(", ")}</label>`}
        <${Problem} error=${action.error ?? draft.refusal} />
        <div class="row">
          <button class="main" aria-disabled=${action.isBusy}>Review</button>
          <button type="button" onClick=${onCancel}>Discard</button>
        </div>
      </form>
    <//>`;
}
