// The parts that several views use. Preact inserts every interpolated string as text, never as markup.
import htm from "htm";
import { h } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { url } from "./api.js";
import { formatAge, formatDuration, formatTime, number, plural, withVisibleControls } from "./format.js";
import { isOld, useAction, useClock, useFocus } from "./hooks.js";

const PAGE_ROWS = 100;

const TONES = {
  passing: "good", healthy: "good", completed: "good", connected: "good", "this node": "good", heard: "good",
  tested: "good", applied: "good", current: "good", active: "good",
  running: "new", soaking: "new", staged: "new", joining: "new", pending: "new",
  warning: "warm", paused: "warm", silent: "warm", behind: "warm", suspected: "warm", broken: "warm", unknown: "warm",
  untested: "warm", "other value": "warm", outdated: "warm", orphaned: "warm",
  critical: "bad", failed: "bad", absent: "bad", deleted: "bad", lost: "bad", revoked: "bad",
};
const SYMBOLS = { good: "✓", new: "◐", warm: "?", bad: "✕", soft: "○" };

export const html = htm.bind(h);

export const link = (view, parameters) => url(`#/${view}`, parameters).replaceAll("%2F", "/");

export const tone = state => TONES[state] ?? "soft";

export const Card = ({ id, title, aside, wide, children }) => html`
  <section id=${id} class=${wide && "wide"} aria-label=${title}>
    <div class="head"><h2>${title}</h2>${aside}</div>
    ${children}
  </section>`;

// A key or a part of it. Different keys must look different, and right-to-left parts must stay in their order.
export const KeyName = ({ name }) => name.split("/").map((part, k) =>
  html`${k > 0 && "/"}<bdi>${withVisibleControls(part).replace(/^\s+|\s+$|\s{2,}/g, spaces => "␣".repeat(spaces.length))}</bdi>`);

// Text of another program, which can contain any character.
export const Foreign = ({ text }) => html`<bdi>${withVisibleControls(text)}</bdi>`;

export const KeyLink = ({ name, label }) => html`<a href=${link("key", { name })}><${KeyName} name=${label || name} /></a>`;

// `isUnproven` keeps a success from being green.
export const Badge = ({ state, count, isUnproven }) => html`<span class="badge ${isUnproven && tone(state) === "good" ? "soft" : tone(state)}">${count} ${state}</span>`;

export const Tags = ({ tags }) => tags.map(tag => html`<span class="badge soft">${tag}</span>`);

export const Age = ({ time }) => html`<time datetime=${time} title=${formatTime(time)}>${formatAge(time)}</time>`;

export const Author = ({ of }) => of.author
  ? html`<bdi>${of.author}</bdi>${!of.author_verified && html`<span class="soft"> (unverified)</span>`}`
  : html`<span class="soft">unknown author</span>`;

export const Problem = ({ error }) => error && html`<p class="notice bad" role="alert">${withVisibleControls(error.message)}</p>`;

export const Outcome = ({ text }) => text && html`<p id="outcome" class="notice good" role="status">${text}</p>`;

// Takes the focus, so that a second Enter cannot overwrite the other change unseen.
export function Conflict({ children }) {
  const notice = useRef();
  useLayoutEffect(() => notice.current.focus(), []);
  return html`<p ref=${notice} class="notice bad" role="alert" tabindex="-1">Conflict: ${children}</p>`;
}

const ageOf = result => `${formatDuration(Math.max(1000, Math.abs(Date.now() - result.at))).replace(/\.\d/, "")} ago`;

/**
 * Says why data is missing or not current. The class `stale` takes the green from the parent of this element.
 *
 * @param {{ of: import("./hooks.js").Result }} props
 */
export function Pending({ of }) {
  useClock();
  const age = of.data !== undefined && `This is the last known state, from ${ageOf(of)}.`;
  if (of.error) return html`<p class="notice bad stale" role="alert">${withVisibleControls(of.error.message)}${age && html`<br />${age}`}</p>`;
  if (!age) return html`<p class="empty loading">Loading …</p>`;
  if (isOld(of)) return html`<p class="notice warm stale">${age}</p>`;
  return of.isSuperseded && html`<p class="stale gone">This is the state before the latest change.</p>`;
}

/**
 * The age of data that is loaded rarely, and the button that loads it now.
 *
 * @param {{ of: import("./hooks.js").Result & { reload: () => void }, label?: string }} props
 */
export function Refresh({ of, label = "Refresh" }) {
  useClock();
  return html`${of.at && html`<span class="age">asked ${ageOf(of)}</span>`} <button class="quiet" onClick=${of.reload}>${label}</button>`;
}

export const Field = ({ label, onValue, ...input }) => html`
  <label class="field">
    <span>${label}</span>
    <input autocomplete="off" autocapitalize="off" spellcheck=${false} onInput=${e => onValue(e.target.value)} ...${input} />
  </label>`;

export const Search = ({ label, onValue, ...input }) => html`
  <input type="search" aria-label=${label} placeholder=${label} aria-keyshortcuts="/" autocomplete="off"
    autocapitalize="off" spellcheck=${false} onInput=${e => onValue(e.target.value)} ...${input} />`;

export const Facts = ({ facts }) => html`
  <dl class="facts">
    ${Object.entries(facts).map(([name, value]) => value && html`<div key=${name}><dt>${name}</dt><dd>${value}</dd></div>`)}
  </dl>`;

export const Table = ({ columns, children }) => html`
  <table>
    <thead><tr>${columns.map(name => name && html`<th scope="col">${name}</th>`)}</tr></thead>
    <tbody>${children}</tbody>
  </table>`;

// Unlike `disabled`, `aria-disabled` leaves the focus on the button.
export function Pager({ onPrevious, onNext, children }) {
  const turn = change => event => {
    if (!change) return;
    const section = event.target.closest("section");
    if (section.getBoundingClientRect().top < 0) section.scrollIntoView();
    change();
  };
  return html`
    <div class="row pager">
      ${children}
      <button type="button" class="quiet" aria-disabled=${!onPrevious} onClick=${turn(onPrevious)}>Previous</button>
      <button type="button" class="quiet" aria-disabled=${!onNext} onClick=${turn(onNext)}>Next</button>
    </div>`;
}

// A table with a filter and pages. `words` returns the texts of an item that the filter searches.
export function Listing({ items, noun, columns, words, row }) {
  const [filter, setFilter] = useState("");
  const [wanted, setStart] = useState(0);
  const found = items.filter(item => words(item).join(" ").toLowerCase().includes(filter.trim().toLowerCase()));
  const start = wanted < found.length ? wanted : 0, end = Math.min(found.length, start + PAGE_ROWS);
  return html`
    ${(items.length > 5 || filter) && html`
      <${Search} label=${`Filter ${noun}s`} value=${filter} onValue=${text => { setFilter(text); setStart(0); }} />`}
    ${found.length > PAGE_ROWS && html`
      <${Pager} onPrevious=${start > 0 && (() => setStart(start - PAGE_ROWS))} onNext=${end < found.length && (() => setStart(end))}>
        <p class="soft small" role="status">${number.format(start + 1)} to ${number.format(end)} of ${number.format(found.length)}</p>
      <//>`}
    ${found.length
      ? html`<${Table} columns=${columns}>${found.slice(start, end).map(row)}<//>`
      : html`<p class="empty">${items.length ? `No ${noun} matches the filter.` : `No ${noun}s.`}</p>`}`;
}

// A picture of hosts. Symbols and shapes repeat the meaning of the colours.
export const Tiles = ({ hosts, isDense }) => html`
  <div class="tiles ${isDense ? "dense" : ""}" role="img" aria-label=${plural(hosts.length, "host")}>
    ${hosts.map(({ name, state }) => html`
      <span class="tile ${tone(state)}" title="${name}: ${state}">${!isDense && `${SYMBOLS[tone(state)]} ${name}`}</span>`)}
  </div>`;

// The last step before a change.
export function Confirm({ label, isDangerous, onConfirm, onCancel, cancelLabel = "Cancel", children }) {
  const action = useAction();
  // A request that is under way cannot be taken back, and its result must be shown.
  const cancel = () => action.isBusy || onCancel();
  function onKey(event) {
    if (event.key === "Escape") cancel();
    // The Enter that has opened the form can still be down.
    if (event.key === "Enter" && event.repeat) event.preventDefault();
  }
  return html`
    <form ref=${useFocus()} onSubmit=${action.handle(onConfirm)} onKeyDown=${onKey}>
      ${children}
      <${Problem} error=${action.error} />
      <div class="row">
        <button class="main ${isDangerous ? "danger" : ""}" aria-disabled=${action.isBusy}>${label}</button>
        <button type="button" aria-disabled=${action.isBusy} onClick=${cancel}>${cancelLabel}</button>
      </div>
    </form>`;
}
