// The latest writes with a prefix, and the revert of all its keys to the time of one write.
import { useState } from "preact/hooks";
import { useAccess, useNote } from "./access.js";
import { call, url } from "./api.js";
import { formatTime, plural } from "./format.js";
import { History } from "./history.js";
import { useAction } from "./hooks.js";
import { Path } from "./key-parts.js";
import { Reveal } from "./value.js";
import { Card, Confirm, Listing, Problem, html } from "./widgets.js";

export function FolderHistory({ query: { prefix = "" } }) {
  const [isShown, setShown] = useState(false), [plan, setPlan] = useState(null);
  const [note, noteFields] = useNote(), action = useAction();
  const mayRevert = useAccess().mayChange(prefix) && prefix;
  const read = parameters => call(url("v1/history", { prefix, ...parameters }));
  const revert = parameters => call(url("v1/revert", { prefix, ...parameters }), { method: "POST" });
  const dryRun = async to => ({ to, ...await revert({ to, dry_run: true }) });
  async function confirm() {
    await revert({ to: plan.to, plan: plan.plan, ...note });
    setPlan(null);
  }
  const button = (write, index) => mayRevert && index > 0 && html`
    <button class="quiet" onClick=${action.handle(async () => { scrollTo(0, 0); setPlan(await dryRun(write.time)); })}>
      Revert all to this time
    </button>`;
  return html`
    <div class="row"><${Path} path=${prefix} />${!plan && html`<${Reveal} isShown=${isShown} onChange=${setShown} />`}</div>
    <${Problem} error=${action.error} />
    ${plan ? html`
      <${Card} id="review" title="Revert to ${formatTime(plan.to)}">
        <${Listing} items=${plan.changes} noun="change" columns=${["Key", "Action"]} words=${Object.values}
          row=${change => html`<tr><td>${change.key}</td><td>${change.action}</td></tr>`} />
        ${!plan.atomic && html`<p class="notice warm">This revert needs several records, so it is not atomic.</p>`}
        <${Confirm} label="Revert ${plural(plan.count, "key")}" isDangerous onConfirm=${confirm} onCancel=${() => setPlan(null)}>
          ${noteFields}
        <//>
      <//>`
    : html`<${History} read=${read} isShown=${isShown} showsKeys action=${button} />`}`;
}
