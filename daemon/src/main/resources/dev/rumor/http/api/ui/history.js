// The latest writes of a key or a folder.
import { useState } from "preact/hooks";
import { formatTime } from "./format.js";
import { useAction, useLoad } from "./hooks.js";
import { Diff, Value } from "./value.js";
import { Author, Badge, Card, Pending, Problem, html, link } from "./widgets.js";

const PAGE_WRITES = 25;

function extent({ entries, complete, begins }) {
  if (!complete) return `This node knows all writes since ${formatTime(begins)}. Older ones can exist.`;
  return entries.length ? "" : "No writes.";
}

// `read` requests a page, and `action` returns the button for a write.
export function History({ read, isShown, showsKeys, action }) {
  const first = useLoad(() => read({ limit: PAGE_WRITES }), []);
  const [longer, setLonger] = useState(), paging = useAction(), loaded = longer ?? first.data;
  async function loadOlder() {
    const page = await read({ limit: PAGE_WRITES, page: loaded.next });
    setLonger({ ...page, entries: [...loaded.entries, ...page.entries] });
  }
  function item(write, index, writes) {
    const previous = writes.slice(index + 1).find(each => each.key === write.key);
    return html`
      <li key="${write.id} ${write.key}">
        <div class="row">
          <p>
            ${showsKeys && html`<a href=${link("key", { name: write.key })}>${write.key}</a>${" "}`}
            ${write.deleted && html`<${Badge} state="deleted" />${" "}`}
            <bdi class=${!write.message && "soft"}>${write.message ?? "No message"}</bdi><br />
            <span class="soft small" title=${write.id}><${Author} of=${write} /> on ${write.node}, ${formatTime(write.time)}</span>
          </p>
          ${action(write, index)}
        </div>
        ${isShown && (previous ? html`<${Diff} before=${previous} after=${write} />` : html`<${Value} content=${write} />`)}
        ${write.follows_gap && html`<p class="warm small">This node can lack writes directly before this one.</p>`}
      </li>`;
  }
  return html`
    <${Card} id="history" title="History" aside=${loaded && html`<p>${extent(loaded)}</p>`}>
      <${Pending} of=${first} />
      <ol class="history">${loaded?.entries.map(item)}</ol>
      <${Problem} error=${paging.error} />
      ${loaded?.next && html`<p><button onClick=${paging.handle(loadOlder)}>Show older writes</button></p>`}
    <//>`;
}
