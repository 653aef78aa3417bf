// One record, and the results of its consumers. Hosts that do not differ share a row.
import { useAccess } from "./access.js";
import { call } from "./api.js";
import { absentMembers, useCluster } from "./cluster.js";
import { formatTime, list, number, plural } from "./format.js";
import { useLoad, usePoll } from "./hooks.js";
import { Hosts, State, byName } from "./jobs.js";
import { Receipts } from "./key-parts.js";
import { Value } from "./value.js";
import { Card, Facts, Foreign, Listing, Pending, Refresh, html, link } from "./widgets.js";

const COLUMNS = ["Consumer", "Hosts", "Result", "Reply"];

// Waiting cannot change these states.
const FINAL = ["handled", "failed", "skipped", "lost", "removed"];

// The worst comes first.
const TONES = ["bad", "warm", "new", "good"];

const toneOf = ({ state }) => ({ handled: "good", waiting: "new", unknown: "warm" })[state] ?? "bad";

export const RecordLink = ({ id }) => html`<a href=${link("record", { id })} title="Show this record, and who has handled it">${id}</a>`;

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

// A result without a host says that the node may not know all consumers. `isPresent` is false for the result of a wait.
export function Results({ handling, isPresent }) {
  const { secured, isAdmin } = useAccess(), known = handling.consumers.filter(each => each.host);
  const absent = isPresent && handling.handled ? absentMembers() : [];
  if (!handling.consumers.length) return html`<p id="verdict" class="notice warm" role="status">No consumer has a result for this record.</p>`;
  return html`
    <p id="verdict" class="notice ${handling.handled ? "good" : "bad"}" role="status">The record is ${verdict(handling)}.</p>
    ${absent.length > 0 && html`<p class="notice warm stale">A consumer may have failed and ended on an absent host: ${list(absent)}.</p>`}
    ${handling.consumers.map(each => !each.host && html`<p class="notice warm"><${Foreign} text=${each.description} /></p>`)}
    ${known.length > 0 && html`<${Listing} items=${groups(known)} noun="result" columns=${COLUMNS} words=${words} row=${row} />`}
    ${secured && !isAdmin && html`<p class="soft small">Replies need the right to read the topic.</p>`}`;
}

// The id comes from a link, and must not select another route.
async function readById(route, id) {
  if (!/^(?!\.\.?\/)[^/]+\/\w+$/.test(id)) throw new Error("invalid id: a record has an id such as n1~k3f9x2/ebnjl7dk1z40");
  return call(`v1/${route}/${id.split("/").map(encodeURIComponent).join("/")}`);
}

/**
 * Follows the results of a record until none can change. A host that returns can know further ones.
 *
 * @param {string | false | undefined} id nothing is asked without one
 */
export function useHandling(id) {
  useCluster();
  return usePoll(() => typeof id === "string" ? readById("handling", id) : null, [id, absentMembers()],
    { isCostly: true, until: handling => !handling || handling.consumers.every(each => FINAL.includes(each.state)) });
}

function Content({ record: { id, node, time, topic, payload, payload_base64 } }) {
  return html`
    <${Value} content=${{ value: payload, value_base64: payload_base64 }} />
    <${Facts} facts=${{
      Topic: topic ? html`<${Foreign} text=${topic} />` : html`<span class="soft">none</span>`,
      Time: html`<time datetime=${time}>${formatTime(time)}</time>`,
      "Broadcast on": node,
      "Stored by": html`<${Receipts} id=${id} time=${time} />`,
    }} />`;
}

export function Record({ query: { id = "" } }) {
  const record = useLoad(() => readById("records", id), [id]), result = useHandling(id);
  const hasSameError = record.error && record.error.message === result.error?.message;
  return html`
    <h2 class="heading"><a href=${link("broadcasts")}>Broadcasts</a><span class="soft"> / </span><${Foreign} text=${id} /></h2>
    ${!hasSameError && html`
      <${Card} id="record" title="Record">
        <${Pending} of=${record} />
        ${record.data && html`<${Content} record=${record.data} />`}
      <//>`}
    <${Card} id="handling" title="Consumers of this record" aside=${html`<p><${Refresh} of=${result} /></p>`}>
      <${Pending} of=${result} />
      ${result.data && html`<${Results} handling=${result.data} isPresent />`}
    <//>`;
}
