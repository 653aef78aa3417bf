// The parts that the views of folders and keys share.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { call, nodeTime, url } from "./api.js";
import { list, plural, shorten } from "./format.js";
import { isOld, usePoll, useStream } from "./hooks.js";
import { KeyName, html, link } from "./widgets.js";

const RECEIPTS_MS = 5000;
// Unless a client waits, the hosts confirm a write only after a second or two, so until then a count would mislead.
const NEW_WRITE_MS = 3000;
const NEW_WRITE_POLL_MS = 400;
const MAX_FOLLOWED_BYTES = 4 << 20;

export const folderOf = key => key.slice(0, key.lastIndexOf("/") + 1);

export function Path({ path, isKey }) {
  const parts = path.split("/"), name = parts.pop();
  const label = part => part ? html`<${KeyName} name=${part} />` : html`<i>(no name)</i>`;
  return html`
    <h2 class="heading">
      <a href=${link("keys")}>Keys</a>
      ${parts.map((part, k) => html`
        <span class="soft"> / </span><a href=${link("keys", { prefix: `${parts.slice(0, k + 1).join("/")}/` })}>${label(part)}</a>`)}
      ${(name || isKey) && html`<span class="soft"> / </span>${label(name)}`}
    </h2>`;
}

// While the element is on the screen, asks which hosts have stored the write of this `time`, until all have.
export function Receipts({ id, time }) {
  const element = useRef(), [isVisible, setVisible] = useState(false);
  useLayoutEffect(() => {
    const observer = new IntersectionObserver(changes => setVisible(changes.at(-1).isIntersecting));
    observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  const isNew = Math.abs(nodeTime() - Date.parse(time)) < NEW_WRITE_MS;
  const result = usePoll(() => isVisible ? call(`v1/status/${id}`) : null, [id, isVisible],
    { every: isNew ? NEW_WRITE_POLL_MS : RECEIPTS_MS, until: receipts => !receipts?.missing.length });
  const { data, error } = result, isUnknown = error || isOld(result), isMissing = data?.missing.length > 0;
  return html`
    <span ref=${element} class="hosts ${isMissing && !isNew ? "warm" : ""}" title=${error?.message}>
      ${isUnknown ? "unknown" : !data ? "…" : isMissing && isNew ? "spreading …" : storedBy(data)}
    </span>`;
}

function storedBy({ stored, active, missing }) {
  if (missing.length) return `${stored} of ${plural(active, "host")}, not ${list(missing)}`;
  return active === 1 ? "1 host" : `all ${plural(active, "host")}`;
}

// Returns a function that finds the write that a value has replaced unseen. The stream of a prefix reports this.
// It begins with all values, so the page follows it only if `page` proves that they are few.
export function useLostWrites(prefix, page) {
  const [conflicts, setConflicts] = useState(new Map());
  const bytes = page && !page.next ? page.entries.reduce((sum, entry) => sum + (entry.size ?? Infinity), 0) : Infinity;
  const isSmall = bytes <= MAX_FOLLOWED_BYTES;
  const conflict = event => setConflicts(known => new Map(known).set(event.conflict.key, event));
  useStream(() => isSmall && url("v1/keys", { prefix, suffixes: true }), { conflict }, [prefix, isSmall]);
  return entry => conflicts.get(entry.key)?.conflict.id === entry.id && conflicts.get(entry.key).lost;
}

export function LostWrite({ lost, winner, isShown }) {
  if (!lost) return null;
  const replaced = lost.deleted ? "a deletion" : isShown && lost.value !== undefined ? shorten(lost.value) : "a value";
  return html`<p class="lost bad small">conflict: replaced ${replaced} from ${lost.node}, which ${winner.node} had not received</p>`;
}
