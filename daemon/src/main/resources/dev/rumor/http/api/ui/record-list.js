// The latest broadcasts, the older ones on request, and the search for a topic or an id.
import { useMemo, useState } from "preact/hooks";
import { call, url } from "./api.js";
import { activity, redraw, useCluster } from "./cluster.js";
import { formatTime, shorten } from "./format.js";
import { RecordLink } from "./handling.js";
import { useAction, useLoad, useStream } from "./hooks.js";
import { Card, Foreign, Pending, Problem, Search, html, link } from "./widgets.js";

const MAX_LISTED = 200;
// A page is empty if that part of the log has only other topics and writes of keys.
const MAX_PAGES_AT_ONCE = 10;
const ID = /^[\w.-]+~[0-9a-z]{6}\/[0-9a-z]{12}$/;

/** @typedef {{ records: object[], next?: string, has_gaps?: boolean }} Page the newest record comes first */

/** @returns {Promise<Page>} */
async function readPage(topics, before) {
  const page = { records: [], next: before };
  for (let count = 0; count === 0 || count < MAX_PAGES_AT_ONCE && page.next && !page.records.length; count++) {
    const { records, next, has_gaps } = await call(url("v1/broadcasts", { topics, before: page.next }));
    Object.assign(page, { records, next, has_gaps: has_gaps || page.has_gaps });
  }
  return page;
}

// The order of the node: by number, and then by origin.
const place = record => record.id.split("/").reverse().join();

/**
 * Adds records to a page. If it gets longer than `limit`, its oldest records belong to the next page.
 *
 * @param {Page} page
 * @returns {Page}
 */
function withRecords(page, records, limit) {
  const byPlace = new Map([...page.records, ...records].map(record => [place(record), record]));
  const all = [...byPlace.keys()].sort().reverse().map(key => byPlace.get(key));
  return { ...page, records: all.slice(0, limit), next: all.length > limit ? all[limit - 1].id : page.next };
}

function shortTime(time) {
  const [day, clock] = formatTime(time).split(" ");
  return formatTime(Date.now()).startsWith(day) ? clock : `${day} ${clock.slice(0, 5)}`;
}

const item = ({ id, time, topic, payload, payload_base64, isNew }) => html`
  <li key=${id} class=${isNew && "fresh"}>
    <time datetime=${time} title=${formatTime(time)}>${shortTime(time)}</time>
    <span class="text">
      ${topic && html`<span class="topic"><${Foreign} text=${topic} /></span>`}
      ${payload === undefined ? `${payload_base64.slice(0, 60)} (not text)` : shorten(payload)}
    </span>
    <span class="id"><${RecordLink} id=${id} /></span>
  </li>`;

// Loads the latest page after the stream has opened, so that no record falls between them.
function useLatest(topics) {
  const tail = useMemo(() => ({ records: [], cursor: "now", starts: 0 }), [topics]);
  function setError(error) {
    tail.error = error;
    redraw();
  }
  function advance({ cursor, cursor_suffix }) {
    tail.cursor = cursor ?? tail.cursor + cursor_suffix;
  }
  function message(record) {
    advance(record);
    if (tail.records.push({ ...record, isNew: true }) > MAX_LISTED + 1) tail.records.shift();
    activity.set(record.node, performance.now());
    redraw();
  }
  function gap(event) {
    advance(event);
    tail.hasGaps = true;
  }
  function opened() {
    setError();
    if (tail.cursor === "now") tail.starts++;
  }
  useStream(() => url("v1/after/stream", { topics, suffixes: true }),
    { body: () => tail.cursor, message, gap, cursor: advance, opened, failed: setError, refused: setError }, [topics]);
  const first = useLoad(() => tail.starts ? readPage(topics) : undefined, [topics, tail.starts]);
  const page = first.data && withRecords({ ...first.data, has_gaps: first.data.has_gaps || tail.hasGaps }, tail.records, MAX_LISTED);
  return { data: page, error: tail.error ?? first.error, at: first.at };
}

// Enter opens an id, or selects topics.
function Find({ topics, onTopics }) {
  const [text, setText] = useState(topics);
  function submit(event) {
    event.preventDefault();
    if (ID.test(text.trim())) location.assign(link("record", { id: text.trim() })); else onTopics(text.trim());
  }
  return html`
    <form onSubmit=${submit}>
      <${Search} id="find" label="Find an id, a topic or cache.*" value=${text} onValue=${value => { setText(value); if (!value) onTopics(""); }} />
    </form>`;
}

export function RecordList({ query }) {
  useCluster();
  const [topics, setTopics] = useState(query.topics ?? "");
  const latest = useLatest(topics), [paused, setPaused] = useState(null), paging = useAction();
  const frozen = paused?.topics === topics && paused.page, page = frozen || latest.data, setFrozen = page => setPaused({ topics, page });
  // The browser returns to the same list after a visit to a record.
  function select(wanted) {
    setTopics(wanted);
    setFrozen(null);
    history.replaceState(null, "", link("broadcasts", { topics: wanted }));
  }
  // New records would push the older ones out again, so this pauses the list.
  async function loadOlder() {
    const older = await readPage(topics, page.next);
    setFrozen(withRecords({ ...older, has_gaps: older.has_gaps || page.has_gaps }, page.records, Infinity));
  }
  const pause = html`
    <p>${frozen && html`<span class="warm">New records are hidden.</span>`} <kbd class="shortcuts">p</kbd>${" "}
      <button class="quiet" id="pause" aria-keyshortcuts="p" aria-pressed=${Boolean(frozen)}
        onClick=${() => setFrozen(frozen ? null : page)}>${frozen ? "Resume" : "Pause"}</button></p>`;
  const absence = `No broadcasts${topics && " with this topic"}${page?.next ? " in the newest part of the log" : ""}.`;
  return html`
    <${Card} id="tail" title="Records" aside=${pause}>
      <${Find} topics=${topics} onTopics=${select} />
      <${Pending} of=${latest} />
      ${page?.has_gaps && html`<p class="warm small">This node has lost records of this time.</p>`}
      <ol aria-label="Records, newest first" tabindex="0">
        ${page?.records.map(item)}
        ${page?.records.length === 0 && html`<li class="empty">${absence}</li>`}
        ${page?.next && html`
          <li key="older" class="empty"><button class="quiet" aria-disabled=${paging.isBusy} onClick=${paging.handle(loadOlder)}>Show older records</button></li>`}
      </ol>
      <${Problem} error=${paging.error} />
    <//>`;
}
