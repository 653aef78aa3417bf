// The latest writes of a key or a folder.
import { useState } from "preact/hooks";
import { formatTime } from "./format.js";
import { useAction, usePoll } from "./hooks.js";
import { Diff, Value } from "./value.js";
import { Author, Badge, Card, KeyLink, Pending, Problem, Refresh, html } from "./widgets.js";

const PAGE_WRITES = 25;

export function extent({ entries, complete, begins }) {
  if (!complete) return `This node knows all writes since ${formatTime(begins)}. Older ones can exist.`;
  return entries.length ? "" : "No writes.";
}

// `read` requests a page, and `action` returns the button for a write. Without `every`, the user refreshes the list.
export function History({ read, isShown, showsKeys, action, every }) {
  const first = usePoll(() => read({ limit: PAGE_WRITES }), [], { every, until: () => !every });
  const [longer, setLonger] = useState(), paging = useAction(), loaded = longer ?? first.data;
  const refresh = (longer || !every) && html`
    <p><${Refresh} of=${{ at: longer?.at ?? first.at, reload: () => { setLonger(); first.reload(); } }} /></p>`;
  async function loadOlder() {
    const page = await read({ limit: PAGE_WRITES, page: loaded.next });
    setLonger({ ...page, at: longer?.at ?? first.at, entries: [...loaded.entries, ...page.entries] });
  }
  function item(write, index, writes) {
    const previous = writes.slice(index + 1).find(each => each.key === write.key);
    const next = writes.slice(0, index).findLast(each => each.key === write.key);
    return html`
      <li key="${write.id} ${write.key}">
        <div class="row">
          <p>
            ${showsKeys && html`<${KeyLink} name=${write.key} />${" "}`}
            ${write.deleted && html`<${Badge} state="deleted" />${" "}`}
            ${write.revert && html`<${Badge} state="revert" />${" "}`}
            <bdi class=${!write.message && "soft"}>${write.message ?? "No message"}</bdi><br />
            <span class="soft small" title=${write.id}><${Author} of=${write} /> on ${write.node}, <time>${formatTime(write.time)}</time></span>
          </p>
          ${action(write, index)}
        </div>
        ${write.late && html`<p class="warm small">This write arrived late, and may have restored a deleted key.</p>`}
        ${write.lost && html`
          <p class="lost notice bad">Lost in a conflict: ${next?.node ?? "another node"} replaced this write before it had received it.</p>`}
        ${isShown && (previous ? html`<${Diff} before=${previous} after=${write} />` : html`<${Value} content=${write} />`)}
        ${write.follows_gap && html`<p class="warm small">This node can lack writes directly before this one.</p>`}
      </li>`;
  }
  return html`
    <${Card} id="history" title="History" aside=${refresh}>
      <${Pending} of=${first} />
      <ol class="history">${loaded?.entries.map(item)}</ol>
      ${loaded && extent(loaded) && html`<p class="soft small">${extent(loaded)}</p>`}
      <${Problem} error=${paging.error} />
      ${loaded?.next && html`<p><button onClick=${paging.handle(loadOlder)}>Show older writes</button></p>`}
    <//>`;
}
