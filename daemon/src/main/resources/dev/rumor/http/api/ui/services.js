// The services, their instances and their checks.
import { call } from "./api.js";
import { pairs } from "./format.js";
import { usePoll } from "./hooks.js";
import { Badge, Card, Listing, Pending, Tags, html, link } from "./widgets.js";

const STATUSES = ["critical", "warning", "passing"];

const isStated = check => check.kind === "stated";

// The API calls an instance without a check passing, because clients may use it.
const statusOf = ({ status, checks }) => status === "passing" && checks.every(isStated) ? "no checks" : status;

const Check = ({ check }) => html`
  <p><${Badge} state=${check.status} isUnproven=${isStated(check)} /> ${check.name || check.id}
    ${isStated(check) && html` <span class="soft">(stated, not checked)</span>`}</p>
  <pre class="soft">${check.output || check.notes}</pre>`;

const counts = ({ critical, warning, passing, unchecked }) =>
  Object.entries({ critical, warning, passing: passing - unchecked, "with no checks": unchecked });

const serviceRow = service => html`
  <tr key=${service.name}>
    <td><a href=${link("service", { name: service.name })}>${service.name}</a></td>
    <td>${counts(service).map(([state, count]) => count > 0 && html`<${Badge} state=${state} count=${count} />`)}</td>
  </tr>`;

const failingRow = check => html`
  <tr><td><${Check} check=${check} /></td><td>${check.member}</td><td>${check.service_id || "(all)"}</td></tr>`;

const instanceRow = instance => html`
  <tr key="${instance.member} ${instance.id}">
    <td>${instance.id} <span class="soft">on</span> ${instance.member} ${instance.external && html`<${Tags} tags=${["external"]} />`}</td>
    <td><${Badge} state=${statusOf(instance)} isUnproven=${instance.member_absent} />${instance.member_absent && html`<${Badge} state="absent" />`}</td>
    <td class="mono">${instance.address.includes(":") ? `[${instance.address}]` : instance.address}:${instance.port}</td>
    <td><${Tags} tags=${[...instance.tags, ...pairs(instance.meta)]} /></td>
    <td>${instance.checks.map(check => html`<${Check} check=${check} />`)}</td>
  </tr>`;

export function Services() {
  const result = usePoll(() => call("v1/health"), []);
  const { services, failing, isolated, truncated } = result.data ?? {};
  return html`
    ${isolated && html`<p class="notice warm stale">This node is isolated, so the health can be outdated.</p>`}
    ${truncated && html`<p class="notice warm">This page lists only 500 services, among them the failing ones, and 500 failing checks.</p>`}
    <${Card} id="services" title="Services">
      <${Pending} of=${result} />
      ${services && html`
        <${Listing} items=${services} noun="service" columns=${["Service", "Instances"]} words=${each => [each.name]} row=${serviceRow} />`}
    <//>
    ${failing?.length > 0 && html`
      <${Card} id="failing" title="Failing checks">
        <${Listing} items=${failing} noun="check" columns=${["Check", "Node", "Instance"]} words=${Object.values} row=${failingRow} />
      <//>`}`;
}

export function Service({ query: { name = "" } }) {
  const result = usePoll(() => call(`v1/services/${encodeURIComponent(name)}`), []);
  const instances = result.data?.toSorted((a, b) => STATUSES.indexOf(a.status) - STATUSES.indexOf(b.status));
  return html`
    <h2 class="heading"><a href=${link("services")}>Services</a><span class="soft"> / </span>${name}</h2>
    <${Card} id="instances" title="Instances">
      <${Pending} of=${result} />
      ${instances && html`
        <${Listing} items=${instances} noun="instance" columns=${["Instance", "Status", "Address", "Tags", "Checks"]}
          words=${each => [each.id, each.member, statusOf(each), each.address, ...each.tags]} row=${instanceRow} />`}
    <//>`;
}
