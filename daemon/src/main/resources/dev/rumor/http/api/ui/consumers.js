// The jobs and consumers of all members, or of the host in the URL.
import { useAccess } from "./access.js";
import { call, url } from "./api.js";
import { number } from "./format.js";
import { usePoll } from "./hooks.js";
import { Jobs, POLL, byName, byUrgency, isUnknown, summary, toneOf } from "./jobs.js";
import { Age, Card, Foreign, Listing, Pending, Refresh, html, link } from "./widgets.js";

const COLUMNS = ["Host", "Name", "Topics", "State", "Lag", "Last failure"];

const problemsFirst = (a, b) => byUrgency(a, b) || byName(a.host, b.host) || byName(a.name, b.name);

const Failure = ({ of }) => html`<${Foreign} text=${of.reason || "no reason"} /><p class="soft small"><${Age} time=${of.time} /></p>`;

// The description of a failing consumer would repeat its last failure.
function stateOf({ state, description, processes, processes_in_state: failing }) {
  if (state !== "failing") return description;
  return processes ? `${state} (${failing < processes ? `${failing} of ` : ""}${processes} ${processes === 1 ? "process" : "processes"})` : state;
}

const State = ({ consumer }) => html`
  <span class="badge ${toneOf(consumer)}"><${Foreign} text=${stateOf(consumer)} /></span>`;

const row = consumer => html`
  <tr key="${consumer.host} ${consumer.name}">
    <td><a href=${link("member", { name: consumer.host })}>${consumer.host}</a></td>
    <td>${consumer.name}${consumer.temporary && html`<p class="soft small">temporary</p>`}</td>
    <td>${consumer.topics.map(topic => html`<span class="badge soft"><${Foreign} text=${topic || "(empty)"} /></span>`)}</td>
    <td><${State} consumer=${consumer} /></td>
    <td class="lag">${consumer.lag === undefined ? "unknown" : number.format(consumer.lag)}</td>
    <td class="last-failure">${consumer.last_failure ? html`<${Failure} of=${consumer.last_failure} />` : isUnknown(consumer) && "unknown"}</td>
  </tr>`;

const words = consumer => [consumer.host, consumer.name, consumer.description, consumer.last_failure?.reason, ...consumer.topics];

export function Consumers({ query: { host } }) {
  const { secured, isAdmin } = useAccess();
  const result = usePoll(() => call(url("v1/consumers", { host })), [host], POLL);
  const consumers = result.data?.consumers.toSorted(problemsFirst);
  const title = host ? `Consumers of ${host}` : "Consumers";
  const aside = html`
    <p>${consumers && summary(consumers, "consumer")} ${host && html`<a href=${link("consumers")}>All hosts</a>`}
      <${Refresh} of=${result} /></p>`;
  return html`
    <${Card} id="consumers" title=${title} aside=${aside}>
      <${Pending} of=${result} />
      ${consumers && html`<${Listing} items=${consumers} noun="consumer" columns=${COLUMNS} words=${words} row=${row} />`}
      ${secured && !isAdmin && html`<p class="soft small">Your token can hide jobs and consumers.</p>`}
    <//>
    <${Jobs} host=${host} />`;
}
