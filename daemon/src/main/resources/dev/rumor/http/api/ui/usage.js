// The clients that use keys: a summary for each row of a folder, and the details of one key.
import { useEffect, useState } from "preact/hooks";
import { call, keyUrl, url } from "./api.js";
import { list, number, plural, withVisibleControls } from "./format.js";
import { isOld, usePoll } from "./hooks.js";
import { Age, Badge, Card, Foreign, KeyName, Listing, Pending, Refresh, html } from "./widgets.js";

// Each question goes to all members.
const POLL = { every: 30_000, isCostly: true };
const TYPING_MS = 500;
// The hosts of a stage usually fail for the same reason.
const MAX_EXPLAINED_HOSTS = 3;
const KINDS = { read: "has read", poll: "polls", watch: "watches", command: "watches" };

const hasFailed = client => client?.command?.state === "failed";
const canHaveMore = host => host.state !== "complete" || host.truncated;

// One question for all rows. It waits until the user has stopped typing the prefix. `version` changes with the values.
export function usePrefixUsage(prefix, version) {
  const [settled, setSettled] = useState(prefix);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(prefix), TYPING_MS);
    return () => clearTimeout(timer);
  }, [prefix]);
  const result = usePoll(() => call(url("v1/usage", { prefix: settled })), [settled], { ...POLL, version });
  return prefix.startsWith(settled) ? result : {};
}

// `name` is a key or a folder that the answer covers.
export function UsageSummary({ of, of: { data, error }, name, isFolder }) {
  const isUnknown = error || isOld(of);
  if (isUnknown || !data) return html`<span class="usage soft" title=${error?.message}>${isUnknown ? "unknown" : "…"}</span>`;
  const uses = ({ key, prefix }) => key === name || prefix && name.startsWith(key) || isFolder && key.startsWith(name);
  const users = data.hosts.filter(host => host.clients.some(uses));
  const failed = users.filter(host => host.clients.some(client => uses(client) && hasFailed(client)));
  const unknown = data.hosts.filter(host => canHaveMore(host) && !host.clients.some(uses));
  const count = (hosts, tone, text) => hosts.length > 0 && html`<span class=${tone} title=${list(hosts.map(host => host.name))}>${text}</span>`;
  const parts = [
    count(users, "", plural(users.length, "host")),
    count(failed, "bad", `${number.format(failed.length)} failed`),
    count(unknown, "warm", users.length ? `${number.format(unknown.length)} unknown` : `unknown on ${plural(unknown.length, "host")}`),
  ].filter(Boolean);
  return html`<span class="usage soft">${parts.length ? parts.map((part, k) => [k > 0 && ", ", part]) : "no users"}</span>`;
}

// The output can quote a value, so it is folded while the values are hidden.
const Output = ({ command, isShown }) => html`
  ${command.output && html`
    <details open=${isShown}>
      <summary class="soft small">Last lines of the output</summary>
      <pre class="value" tabindex="0">${withVisibleControls(command.output.replaceAll("\r\n", "\n"))}</pre>
    </details>`}
  ${command.output_hidden && html`
    <p class="soft small">To see the output, you need the right admin, or the watcher must use
      ${" "}<code>--share-output</code> and you need the right to get its whole prefix.</p>`}`;

// The failure of a rollout is still shown after the command has applied the stable values.
const Failure = ({ command, isShown }) => html`
  <tr class="details"><td colspan="4">
    <p class="bad">${command.state !== "failed" && "Earlier failure: "}<${Foreign} text=${command.reason} /></p>
    <${Output} command=${command} isShown=${isShown} />
  </td></tr>`;

const scope = ({ key, prefix }) => !prefix ? "this key" : key ? html`the prefix <${KeyName} name=${key} />` : "all keys";

// A host compares its clients with its own value, which can differ from that of the page. Of a watcher, it knows only
// what it has sent: the program can be frozen, or can refuse the value.
function receivedState({ received, write, kind, command }, shownWrite) {
  if (!["current", "staged"].includes(received)) return received;
  if (write !== shownWrite) return "other value";
  const isConfirmed = command ? command.state === "applied" : kind !== "watch";
  return isConfirmed || received === "staged" ? received : "sent";
}

const clientRow = ({ host, client, client: { command }, received }, isShown) => html`
  <tr>
    <td>${host.name}</td>
    <td>
      ${client.name ? html`<${Foreign} text=${client.name} />` : html`<i>(no name)</i>`}
      <p class="soft small">
        ${KINDS[client.kind]} ${scope(client)}${["read", "poll"].includes(client.kind) && html`, <${Age} time=${client.last_read} />`}
      </p>
    </td>
    <td><${Badge} state=${received} /><p class="soft mono">${client.write}</p></td>
    <td>${command && html`
      <${Badge} state=${command.state} isUnproven=${!["current", "staged"].includes(received)} /><p class="soft mono"><${Foreign} text=${command.program} /></p>`}</td>
  </tr>
  ${command?.reason && html`<${Failure} command=${command} isShown=${isShown} />`}`;

const unknownRow = ({ host }) => html`
  <tr>
    <td>${host.name}</td>
    <td colspan="3"><${Badge} state="unknown" /> ${host.reason || "the member has more clients than fit into its answer"}</td>
  </tr>`;

function Users({ hosts, write, isShown }) {
  const known = hosts.flatMap(host => host.clients.map(client => ({ host, client, received: receivedState(client, write) })));
  const rows = [...known.sort((a, b) => hasFailed(b.client) - hasFailed(a.client)), ...hosts.filter(canHaveMore).map(host => ({ host }))];
  if (!rows.length) return html`<p class="empty">No program has used this key in the last 30 days.</p>`;
  const others = hosts.filter(host => !host.clients.length && !canHaveMore(host)).map(host => host.name);
  const words = ({ host, client, received }) => [host.name, ...client ? [client.name, received, client.command?.state] : ["unknown"]];
  return html`
    <${Listing} items=${rows} noun="client" columns=${["Host", "Client", "Received", "Command"]} words=${words}
      row=${each => each.client ? clientRow(each, isShown) : unknownRow(each)} />
    ${others.length > 0 && html`<p class="soft small">Not used on ${list(others)}.</p>`}`;
}

// `write` is the id of the value that the page shows; empty if the key does not exist.
export function Usage({ name, write, isShown }) {
  const result = usePoll(() => call(keyUrl("usage", name)), [name], { ...POLL, version: write });
  return html`
    <${Card} id="usage" title="Used by" aside=${html`<p><${Refresh} of=${result} label="Ask again" /></p>`}>
      <${Pending} of=${result} />
      ${result.data && html`<${Users} hosts=${result.data.hosts} write=${write} isShown=${isShown} />`}
    <//>`;
}

function commonPrefix(keys) {
  const characters = [...keys[0]];
  for (const key of keys) while (!key.startsWith(characters.join(""))) characters.pop();
  return characters.join("");
}

// A rollout does not contain the output of its failed commands, so the page asks the hosts in `names`.
export function FailedCommands({ keys, names, isShown }) {
  const result = usePoll(() => call(url("v1/usage", { prefix: commonPrefix(keys) })), [names], POLL);
  const uses = ({ key, prefix }) => keys.some(each => prefix ? each.startsWith(key) : each === key);
  function explain(host) {
    const failed = host.clients.filter(client => client.command?.reason && uses(client));
    if (!failed.length && canHaveMore(host)) {
      return html`<p class="soft small">The output of ${host.name} is unknown${host.reason && `: ${host.reason}`}.</p>`;
    }
    return failed.map(({ command }) => html`
      <p>Latest failure of <code><${Foreign} text=${command.program} /></code> on ${host.name}:${" "}
        <${Foreign} text=${command.reason} /></p>
      <${Output} command=${command} isShown=${isShown} />`);
  }
  return html`
    <${Pending} of=${result} />
    ${result.data?.hosts.filter(host => names.includes(host.name)).slice(0, MAX_EXPLAINED_HOSTS).map(explain)}`;
}
