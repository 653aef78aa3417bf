// The change that each job has installed. Hosts that do not differ share a row.
import { call, url } from "./api.js";
import { number, plural } from "./format.js";
import { usePoll } from "./hooks.js";
import { Age, Card, Foreign, Listing, Pending, Refresh, html, link } from "./widgets.js";

// Each question goes to all members that have a job or a consumer.
export const POLL = { every: 10_000, isCostly: true };

const COLUMNS = ["Job", "Hosts", "Installed", "State"];
const MAX_NAMED_HOSTS = 6;

export const isUnknown = each => each.state === "unknown";
export const byName = new Intl.Collator("en", { numeric: true }).compare;
export const byUrgency = (a, b) => b.needs_attention - a.needs_attention || isUnknown(b) - isUnknown(a);
export const toneOf = each => each.needs_attention ? "bad" : { unknown: "warm", running: "good" }[each.state] ?? "soft";

export function summary(all, noun) {
  const problems = all.filter(each => each.needs_attention).length, unknown = all.filter(isUnknown).length;
  return [
    plural(all.length, noun),
    problems && `${number.format(problems)} ${problems === 1 ? "needs" : "need"} attention`,
    unknown && `${number.format(unknown)} unknown`,
  ].filter(Boolean).join(", ");
}

// A host can have lost the message of a change that the others still know.
function groups(jobs) {
  const byKey = new Map();
  for (const job of jobs) {
    const key = JSON.stringify([job.name, job.installed?.id, job.description]);
    const group = byKey.get(key) ?? { ...job, key, hosts: new Set() };
    if (job.installed?.message) group.installed = job.installed;
    group.hosts.add(job.host);
    byKey.set(key, group);
  }
  return [...byKey.values()].sort((a, b) => byUrgency(a, b) || byName(a.name, b.name) || b.hosts.size - a.hosts.size);
}

export function Hosts({ names }) {
  const links = [...names].sort(byName).map(name => html`<a href=${link("member", { name })}>${name}</a> `);
  return links.length > MAX_NAMED_HOSTS ? html`<details><summary>${plural(links.length, "host")}</summary>${links}</details>` : links;
}

const Change = ({ of }) => html`
  <${Foreign} text=${of.message || "no message"} /> ${of.staged && html`<span class="badge warm">staged</span>`}
  <p class="soft small"><code>${of.id}</code> <${Age} time=${of.time} /></p>`;

// The state of a job or of a result, with the part of its description that adds something.
export const State = ({ of, tone }) => html`
  <span class="badge ${tone}">${of.state}</span>
  ${of.description !== of.state && html`<p class="small"><${Foreign} text=${of.description.replace(`${of.state}: `, "")} /></p>`}`;

const row = group => html`
  <tr key=${group.key}>
    <td><${Foreign} text=${group.name || "unknown"} /></td>
    <td><${Hosts} names=${group.hosts} /></td>
    <td>${group.installed ? html`<${Change} of=${group.installed} />` : "unknown"}</td>
    <td><${State} of=${group} tone=${toneOf(group)} /></td>
  </tr>`;

const words = group => [group.name, group.description, group.installed?.message, ...group.hosts];

export function Jobs({ host }) {
  const result = usePoll(() => call(url("v1/jobs", { host })), [host], POLL), jobs = result.data?.jobs;
  const aside = html`<p>${jobs && summary(jobs, "job")}<${Refresh} of=${result} /></p>`;
  return html`
    <${Card} id="jobs" title=${host ? `Jobs of ${host}` : "Jobs"} aside=${aside}>
      <${Pending} of=${result} />
      ${jobs && html`<${Listing} items=${groups(jobs)} noun="job" columns=${COLUMNS} words=${words} row=${row} />`}
    <//>`;
}
