// One page of the keys and subfolders of a folder.
import { useState } from "preact/hooks";
import { useAccess } from "./access.js";
import { call, url } from "./api.js";
import { formatSize, formatTime, plural, shorten } from "./format.js";
import { usePoll } from "./hooks.js";
import { LostWrite, Path, Receipts, folderOf, useLostWrites } from "./key-parts.js";
import { Reveal } from "./value.js";
import { Age, Badge, Pending, Search, Table, html, link } from "./widgets.js";

const PREVIEW_CHARACTERS = 200;

const FolderRow = ({ entry, parent }) => html`
  <tr><td colspan="5"><a class="folder" href=${link("keys", { prefix: entry.folder })}>${entry.folder.slice(parent.length)}</a></td></tr>`;

const KeyRow = ({ entry, parent, isShown, lost }) => html`
  <tr>
    <td>
      <a href=${link("key", { name: entry.key })}>${entry.key.slice(parent.length) || entry.key}</a>${" "}
      ${entry.staged && html`<${Badge} state="staged" />`}
      ${entry.expires && html`<span class="badge soft" title=${formatTime(entry.expires)}>expires</span>`}
      <${LostWrite} lost=${lost} winner=${entry} isShown=${isShown} />
    </td>
    <td>
      ${entry.preview === undefined
        ? html`<span class="soft">${formatSize(entry.size)}${isShown && ", not text"}</span>`
        : html`<div class="text mono">${shorten(entry.preview, PREVIEW_CHARACTERS)}</div>`}
    </td>
    <td class="soft"><${Age} time=${entry.time} /></td>
    <td class="soft">${entry.node}${entry.while_up && ", while it is up"}</td>
    <td class="soft">${!entry.staged && html`<${Receipts} id=${entry.id} />`}</td>
  </tr>`;

function count(entries) {
  const folders = entries.filter(entry => entry.folder).length, keys = entries.length - folders;
  return [folders && plural(folders, "folder"), keys && plural(keys, "key")].filter(Boolean).join(", ") || "No keys";
}

export function Folder({ query }) {
  const [prefix, setPrefix] = useState(query.prefix ?? "");
  const [starts, setStarts] = useState([]);
  const [isShown, setShown] = useState(false);
  const target = url("v1/folders", { prefix, from: starts.at(-1), preview: isShown && PREVIEW_CHARACTERS + 1 });
  const result = usePoll(() => call(target), [target]), page = result.data, parent = folderOf(prefix);
  const lostWrite = useLostWrites(prefix, !starts.length && page);
  const isPaged = Boolean(starts.length || page?.next);
  function search(text) {
    setPrefix(text);
    setStarts([]);
    history.replaceState(null, "", link("keys", { prefix: text }));
  }
  return html`
    <div class="row">
      <${Path} path=${parent} />
      <a class="button" href=${link("history", { prefix })}>History</a>
      ${useAccess().mayCreateIn(parent) && html`
        <button class="main" aria-keyshortcuts="n" onClick=${() => location.assign(link("new", { prefix: parent }))}>New key</button>`}
    </div>
    <section id="keys" aria-label="Keys">
      <div class="row">
        <${Search} id="prefix" label="Keys that begin with" maxlength="512" value=${prefix} onValue=${search} />
        <${Reveal} isShown=${isShown} onChange=${setShown} />
      </div>
      <${Pending} of=${result} />
      ${page?.entries.length > 0 && html`
        <${Table} columns=${["Name", isShown ? "Value" : "Size", "Changed", "Written on", "Stored by"]}>
          ${page.entries.map(entry => entry.folder
            ? html`<${FolderRow} key=${entry.folder} entry=${entry} parent=${parent} />`
            : html`<${KeyRow} key=${entry.key} entry=${entry} parent=${parent} isShown=${isShown} lost=${lostWrite(entry)} />`)}
        <//>`}
      <div class="row">
        ${isPaged && html`
          <button disabled=${!starts.length} onClick=${() => setStarts(starts.slice(0, -1))}>Previous</button>
          <button disabled=${!page?.next} onClick=${() => setStarts([...starts, page.next])}>Next</button>`}
        <p id="key-count" class="soft small" role="status">${page && count(page.entries)}${page && isPaged && ` on page ${starts.length + 1}`}</p>
      </div>
    </section>`;
}
