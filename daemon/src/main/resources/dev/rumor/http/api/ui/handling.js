// The results of the consumers for one record. Hosts that do not differ share a row.
import { useAccess } from "./access.js";
import { call } from "./api.js";
import { number, plural } from "./format.js";
import { usePoll } from "./hooks.js";
import { Hosts, State, byName } from "./jobs.js";
import { Card, Foreign, Listing, Pending, html, link } from "./widgets.js";

const COLUMNS = ["Consumer", "Hosts", "Result", "Reply"];

// Waiting cannot change these states.
const FINAL = ["handled", "failed", "skipped", "lost", "removed"];

// The worst comes first.
const TONES = ["bad", "warm", "new", "good"];

const toneOf = ({ state }) => ({ handled: "good", waiting: "new", unknown: "warm" })[state] ?? "bad";

export const RecordLink = ({ id }) => html`<a href=${link("record", { id })} title="Show who has handled this record">${id}</a>`;

// Only `handled` means success: all known hosts can have handled a record while other consumers are unknown.
export function verdict({ handled, hosts, handled_hosts, consumers }) {
  const share = `${number.format(handled_hosts)} of ${plural(hosts, consumers.every(each => each.host) ? "host" : "known host")}`;
  if (handled) return `handled on ${share}`;
  return handled_hosts < hosts ? `handled on only ${share}` : `handled on ${share}, but other consumers may lack it`;
}

function groups(results) {
  const byKey = Map.groupBy(results, each => JSON.stringify([each.name, each.state, each.description, each.reply]));
  return [...byKey]
    .map(([key, all]) => ({ ...all[0], key, hosts: new Set(all.map(each => each.host)), processes: all.reduce((sum, each) => sum + each.processes, 0) }))
    .sort((a, b) => TONES.indexOf(toneOf(a)) - TONES.indexOf(toneOf(b)) || byName(a.name, b.name) || b.hosts.size - a.hosts.size);
}

const row = group => html`
  <tr key=${group.key}>
    <td><${Foreign} text=${group.name || "unknown"} /></td>
    <td>
      <${Hosts} names=${group.hosts} />
      ${group.processes > group.hosts.size && html`<p class="soft small">${number.format(group.processes)} processes</p>`}
    </td>
    <td><${State} of=${group} tone=${toneOf(group)} /></td>
    <td class="reply">${group.reply && html`<pre class="value" tabindex="0"><${Foreign} text=${group.reply} /></pre>`}</td>
  </tr>`;

const words = group => [group.name, group.description, group.reply, ...group.hosts];

// A result without a host says that the node may not know all consumers.
export function Results({ handling }) {
  const { secured, isAdmin } = useAccess(), known = handling.consumers.filter(each => each.host);
  if (!handling.consumers.length) return html`<p id="verdict" class="notice warm" role="status">No present consumer has a result for this record.</p>`;
  return html`
    <p id="verdict" class="notice ${handling.handled ? "good" : "bad"}" role="status">The record is ${verdict(handling)}.</p>
    ${handling.consumers.map(each => !each.host && html`<p class="notice warm"><${Foreign} text=${each.description} /></p>`)}
    ${known.length > 0 && html`<${Listing} items=${groups(known)} noun="result" columns=${COLUMNS} words=${words} row=${row} />`}
    ${secured && !isAdmin && html`<p class="soft small">Replies need the right to read the topic.</p>`}`;
}

// The id comes from a link, and must not select another route.
async function readHandling(id) {
  if (!/^(?!\.\.?\/)[^/]+\/\w+$/.test(id)) throw new Error("invalid id: a record has an id such as n1~k3f9x2/ebnjl7dk1z40");
  return call(`v1/handling/${id.split("/").map(encodeURIComponent).join("/")}`);
}

export function Record({ query: { id = "" } }) {
  const result = usePoll(() => readHandling(id), [id],
    { isCostly: true, until: ({ consumers }) => consumers.every(each => FINAL.includes(each.state)) });
  return html`
    <h2 class="heading"><a href=${link("broadcasts")}>Broadcasts</a><span class="soft"> / </span><${Foreign} text=${id} /></h2>
    <${Card} id="handling" title="Consumers of this record" aside=${html`<button class="quiet" onClick=${result.reload}>Refresh</button>`}>
      <${Pending} of=${result} />
      ${result.data && html`<${Results} handling=${result.data} />`}
    <//>`;
}
