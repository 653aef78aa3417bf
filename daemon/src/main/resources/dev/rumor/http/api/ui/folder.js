// One page of the keys and subfolders of a folder.
import { useState } from "preact/hooks";
import { useAccess } from "./access.js";
import { call, url } from "./api.js";
import { isBinary } from "./content.js";
import { formatSize, formatTime, plural, shorten } from "./format.js";
import { usePoll } from "./hooks.js";
import { LostWrite, Path, Receipts, folderOf, useLostWrites } from "./key-parts.js";
import { UsageSummary, usePrefixUsage } from "./usage.js";
import { Reveal } from "./value.js";
import { Age, Badge, KeyLink, KeyName, Pager, Pending, Search, Table, html, link } from "./widgets.js";

const PREVIEW_CHARACTERS = 200;

const FolderRow = ({ entry, parent, usage }) => html`
  <tr>
    <td colspan="5">
      <a class="folder" href=${link("keys", { prefix: entry.folder })}><${KeyName} name=${entry.folder.slice(parent.length)} /></a>
    </td>
    <td><${UsageSummary} of=${usage} name=${entry.folder} isFolder /></td>
  </tr>`;

const KeyRow = ({ entry, parent, isShown, lost, usage }) => html`
  <tr>
    <td>
      <${KeyLink} name=${entry.key} label=${entry.key.slice(parent.length)} />${" "}
      ${entry.key === parent && html`<span class="badge soft">key</span>`}
      ${entry.staged && html`<${Badge} state="staged" />`}
      ${entry.expires && html`<span class="badge soft" title=${formatTime(entry.expires)}>expires</span>`}
      <${LostWrite} lost=${lost} winner=${entry} isShown=${isShown} />
    </td>
    <td>
      ${entry.preview === undefined || isBinary({ value: entry.preview })
        ? html`<span class="soft">${formatSize(entry.size)}${isShown && ", not text"}</span>`
        : html`<div class="text mono">${shorten(entry.preview, PREVIEW_CHARACTERS)}</div>`}
    </td>
    <td class="soft"><${Age} time=${entry.time} /></td>
    <td class="soft">${entry.node}${entry.while_up && ", while it is up"}</td>
    <td class="soft">${!entry.staged && html`<${Receipts} id=${entry.id} time=${entry.time} />`}</td>
    <td><${UsageSummary} of=${usage} name=${entry.key} /></td>
  </tr>`;

function count(entries) {
  const folders = entries.filter(entry => entry.folder).length, keys = entries.length - folders;
  return [folders && plural(folders, "folder"), keys && plural(keys, "key")].filter(Boolean).join(", ") || "No keys";
}

export function Folder({ query }) {
  const [prefix, setPrefix] = useState(query.prefix ?? "");
  const [starts, setStarts] = useState(history.state?.starts ?? []);
  const [isShown, setShown] = useState(false), access = useAccess();
  const target = url("v1/folders", { prefix, from: starts.at(-1), preview: isShown && PREVIEW_CHARACTERS + 1 });
  const result = usePoll(() => call(target), [target]), page = result.data, parent = folderOf(prefix);
  const lostWrite = useLostWrites(prefix, !starts.length && page), usage = usePrefixUsage(prefix, page?.entries.map(entry => entry.id).join() ?? "");
  // The buttons remain while a page loads, so that they keep the focus.
  const [hasTurned, setTurned] = useState(false), isPaged = Boolean(hasTurned || starts.length || page?.next);
  const total = html`
    <p id="key-count" class="soft small" role="status">
      ${page && count(page.entries)}${page && isPaged && ` on page ${starts.length + 1}`}
      ${page && !access.mayGet(prefix) && ". Your token can hide other keys."}
    </p>`;
  // The browser returns to the same page after a visit to a key.
  function show(newPrefix, newStarts) {
    setTurned(newPrefix === prefix);
    setPrefix(newPrefix);
    setStarts(newStarts);
    history.replaceState({ starts: newStarts }, "", link("keys", { prefix: newPrefix }));
  }
  return html`
    <div class="row">
      <${Path} path=${parent} />
      <a class="button" href=${link("history", { prefix })}>History</a>
      ${access.mayCreateIn(parent) && html`
        <button class="main" aria-keyshortcuts="n" onClick=${() => location.assign(link("new", { prefix: parent }))}>New key</button>`}
    </div>
    <section id="keys" class=${isShown && "shown"} aria-label="Keys">
      <div class="row">
        <${Search} id="prefix" label="Filter by prefix" maxlength="512" value=${prefix} onValue=${text => show(text, [])} />
        <${Reveal} isShown=${isShown} onChange=${setShown} />
      </div>
      ${isPaged && html`
        <${Pager} onPrevious=${starts.length > 0 && (() => show(prefix, starts.slice(0, -1)))}
          onNext=${page?.next && (() => show(prefix, [...starts, page.next]))}>${total}<//>`}
      <${Pending} of=${result} />
      ${page?.entries.length > 0 && html`
        <${Table} columns=${["Name", isShown ? "Value" : "Size", "Changed", "Written on", "Stored by", "Used by"]}>
          ${page.entries.map(entry => entry.folder
            ? html`<${FolderRow} key=${entry.folder} entry=${entry} parent=${parent} usage=${usage} />`
            : html`<${KeyRow} key=${entry.key} entry=${entry} parent=${parent} isShown=${isShown} lost=${lostWrite(entry)} usage=${usage} />`)}
        <//>`}
      ${!isPaged && total}
    </section>`;
}
