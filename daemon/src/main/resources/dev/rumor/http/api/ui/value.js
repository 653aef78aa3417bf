// Shows a value, or the difference between two values.
import { structuredPatch } from "diff";
import { useMemo, useState } from "preact/hooks";
import { exists, hexDump, isBinary, isSame, toBytes } from "./content.js";
import { formatSize, plural } from "./format.js";
import { html } from "./widgets.js";

const PART_CHARACTERS = 50_000;

// The time to find a difference grows with the square of the changed lines.
const MAX_CHANGED_LINES = 500;

const asText = (content, isHex) => !exists(content) ? "" : isHex ? hexDump(toBytes(content)) : content.value;

const describe = content => exists(content) ? formatSize(toBytes(content).length) : "no value";

// An invisible character must not hide or reorder a change.
const withVisibleControls = line => line.replace(/(?!\t)[\p{Cc}\p{Cf}]/gu, character =>
  character === "\r" ? "␍" : `‹U+${character.codePointAt(0).toString(16).toUpperCase().padStart(4, "0")}›`);

export const Reveal = ({ isShown, onChange }) => html`
  <button aria-keyshortcuts="v" onClick=${() => onChange(!isShown)}>${isShown ? "Hide values" : "Show values"}</button>`;

export function download(content) {
  const href = URL.createObjectURL(new Blob([toBytes(content)], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: content.key.split("/").at(-1) || "value" }).click();
  URL.revokeObjectURL(href);
}

// The beginning of a long text, and a button for more.
function useBeginning(text) {
  const [length, setLength] = useState(PART_CHARACTERS);
  return [text.slice(0, length), text.length > length && html`
    <div class="row">
      <button type="button" class="quiet" onClick=${() => setLength(4 * length)}>Show more</button>
      <p class="warm small">${plural(text.length - length, "more character")}</p>
    </div>`];
}

export function Value({ content }) {
  const [text, more] = useBeginning(useMemo(() => asText(content, isBinary(content)), [content.value, content.value_base64]));
  return html`
    <pre class="value ${isBinary(content) ? "bytes" : ""}" tabindex="0">
      ${text || html`<span class="soft">${content.deleted ? "(deleted)" : "(empty)"}</span>`}
    </pre>
    ${more}`;
}

function compare(before, after) {
  const isHex = isBinary(before) || isBinary(after);
  let texts = [asText(before, isHex), asText(after, isHex)];
  // The missing line break at the end matters only if the other value has one.
  if (!texts.some(text => text.endsWith("\n"))) texts = texts.map(text => text && `${text}\n`);
  const patch = structuredPatch("", "", ...texts, "", "", { context: 3, maxEditLength: MAX_CHANGED_LINES });
  const lines = patch
    ? patch.hunks.flatMap(hunk => hunk.newStart > 1 ? [`@line ${hunk.newStart}`, ...hunk.lines] : hunk.lines)
    : texts.flatMap((text, k) => text ? text.split("\n").map(line => "-+"[k] + line) : []);
  const sizes = `${describe(before)} → ${describe(after)}${patch ? "" : "; too many lines differ, so all are shown as replaced"}`;
  return [lines.join("\n"), isSame(before, after) ? "The value is unchanged." : sizes];
}

export function Diff({ before, after }) {
  const inputs = [before, after].flatMap(content => [content?.value, content?.value_base64]);
  const [patch, summary] = useMemo(() => compare(before, after), inputs);
  const [text, more] = useBeginning(patch);
  const lines = useMemo(() => text.split("\n").map(line => html`
    <${{ "+": "ins", "-": "del" }[line[0]] ?? "span"}>${line[0]} ${withVisibleControls(line.slice(1))}<//>`), [text]);
  return html`${text && html`<pre class="diff" tabindex="0">${lines}</pre>`}${more}<p class="soft small">${summary}</p>`;
}
