// The latest writes with a prefix, and the revert of all its keys to an earlier time.
import { useState } from "preact/hooks";
import { useAccess, useNote } from "./access.js";
import { call, keyUrl, readKey, url } from "./api.js";
import { formatTime, plural } from "./format.js";
import { History } from "./history.js";
import { useAction, useLoad } from "./hooks.js";
import { Path } from "./key-parts.js";
import { Diff, Reveal } from "./value.js";
import { Card, Confirm, Conflict, Field, KeyName, Listing, Outcome, Pending, Problem, html } from "./widgets.js";

// The review names the skipped keys, and its plan fails if they change.
const revert = parameters => call(url("v1/revert", { ...parameters, all: !parameters.prefix, skip_unknown: true }), { method: "POST" });

const dryRun = async (prefix, to) => ({ prefix, to, ...await revert({ prefix, to, dry_run: true }) });

async function readWrite(key, id, page) {
  const { entries, next } = await call(keyUrl("history", key, { page }));
  const write = entries.find(each => each.id === id);
  if (!write && !next) throw new Error("The history no longer has this value.");
  return write ?? readWrite(key, id, next);
}

function StepDiff({ step: { key, current, restored } }) {
  const result = useLoad(() => Promise.all([readKey(key, { stable: true }), restored && readWrite(key, restored)]), [current, restored]);
  return result.data ? html`<${Diff} before=${result.data[0]} after=${result.data[1]} />` : html`<${Pending} of=${result} />`;
}

function Step({ step }) {
  const [isOpen, setOpen] = useState(false);
  return html`
    <tr><td>
      <details onToggle=${event => setOpen(event.target.open)}>
        <summary><${KeyName} name=${step.key} /> <span class="badge ${step.restored ? "soft" : "bad"}">${step.action}</span></summary>
        ${isOpen && html`<${StepDiff} step=${step} />`}
      </details>
    </td></tr>`;
}

function describeSkipped({ count, keys, unnamed } = {}) {
  const names = count && `${keys.join(", ")}${count > keys.length ? ", …" : ""}`;
  return (count ? ` The revert skips ${plural(count, "key")} whose state at that time is unknown: ${names}.` : "")
    + (unnamed ? " Deleted keys can remain missing, because this node may have lost their names." : "");
}

function RevertReview({ plan, setPlan, onClose }) {
  const [note, noteFields] = useNote(...useState("")), { prefix, to, changes, count } = plan;
  async function confirm() {
    try {
      await revert({ prefix, to, plan: plan.plan, ...note });
      onClose(`This node has reverted ${plural(count, "key")}.${describeSkipped(plan.skipped)}`);
    } catch (error) {
      const current = error.status === 412 ? await dryRun(prefix, to) : plan;
      if (current.plan === plan.plan) throw error;
      setPlan({ ...current, hasConflict: true });
    }
  }
  return html`
    <${Card} id="review" title="Revert to ${formatTime(to)}" aside=${html`<p>Open a key to see its diff.</p>`}>
      ${plan.hasConflict && html`<${Conflict} key=${plan.plan}>the keys have changed, so nothing was reverted. Review the new list.<//>`}
      <${Listing} items=${changes} noun="change" columns=${[]} words=${step => [step.key, step.action]}
        row=${step => html`<${Step} key=${step.key} step=${step} />`} />
      ${count > changes.length && html`<p class="notice warm">The list omits ${plural(count - changes.length, "further key")}.</p>`}
      ${plan.skipped && html`<p class="notice warm">${describeSkipped(plan.skipped)}</p>`}
      ${!plan.atomic && html`<p class="notice warm">This revert needs several records, so it is not atomic.</p>`}
      <${Confirm} label="Revert ${plural(count, "key")}" isDangerous onConfirm=${confirm} onCancel=${() => onClose()}>${noteFields}<//>
    <//>`;
}

export function FolderHistory({ query: { prefix = "" } }) {
  const [isShown, setShown] = useState(false), [plan, setPlan] = useState(null);
  const [time, setTime] = useState(""), [outcome, setOutcome] = useState(), action = useAction();
  const mayRevert = useAccess().mayChange(prefix);
  const read = parameters => call(url("v1/history", { prefix, ...parameters }));
  const close = text => { setPlan(null); setOutcome(text); };
  const review = next => next.count ? setPlan(next)
    : close(next.skipped ? `No known value differs.${describeSkipped(next.skipped)}` : "All keys already have their values of that time.");
  const begin = to => action.handle(async () => {
    scrollTo(0, 0);
    setOutcome(null);
    review(await dryRun(prefix, new Date(to).toISOString()));
  });
  const button = (write, index) => mayRevert && index > 0 && html`
    <button class="quiet" title="Revert all to ${formatTime(write.time)}" onClick=${begin(write.time)}>Revert all to this time</button>`;
  return html`
    <div class="row"><${Path} path=${prefix} />${!plan && html`<${Reveal} isShown=${isShown} onChange=${setShown} />`}</div>
    <${Problem} error=${action.error} />
    <${Outcome} text=${outcome} />
    ${plan ? html`<${RevertReview} plan=${plan} setPlan=${review} onClose=${close} />` : html`
      ${mayRevert && html`
        <form class="row inline" onSubmit=${begin(time)}>
          <${Field} label="Revert all to a local time" type="datetime-local" step="1" required value=${time} onValue=${setTime} />
          <button aria-disabled=${action.isBusy}>Review</button>
        </form>`}
      <${History} read=${read} isShown=${isShown} showsKeys action=${button} />`}`;
}
