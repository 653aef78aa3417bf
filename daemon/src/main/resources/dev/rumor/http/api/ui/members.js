// The members with their addresses, tags and versions, and the evidence about one member.
import { call } from "./api.js";
import { describeMember, useCluster } from "./cluster.js";
import { formatDuration, formatTime, pairs, plural } from "./format.js";
import { usePoll } from "./hooks.js";
import { Age, Badge, Card, Facts, Listing, Pending, Table, Tags, html, link } from "./widgets.js";

const COLUMNS = ["Name", "State", "Reachability", "Addresses", "Tags", "Version"];

const MemberLink = ({ name }) => html`<a href=${link("member", { name })}>${name}</a>`;

function describeFault({ disk, too_small, behind_ms }) {
  const cause = [disk && `disk ${disk}`, too_small && "heap too small"].filter(Boolean).join(" and ") || "catching up";
  return behind_ms === undefined ? cause : `${cause}, ${behind_ms ? formatDuration(behind_ms) : "not"} behind`;
}

const row = member => html`
  <tr key=${member.name}>
    <td><${MemberLink} name=${member.name} /></td>
    <td class="soft">
      ${member.state}${member.ephemeral && ", ephemeral"}
      ${member.fault && html`<p class="bad small">${describeFault(member.fault)}</p>`}
    </td>
    <td>
      <${Badge} state=${describeMember(member)} />
      ${member.lagging && html`<p class="warm small">lacks records of this node</p>`}
    </td>
    <td class="mono">${member.addresses.join(", ")}</td>
    <td><${Tags} tags=${pairs(member.tags)} /></td>
    <td>${member.version}${member.holds_back && html`<p class="warm small">holds back the cluster version</p>`}</td>
  </tr>`;

const words = member => [member.name, member.state, describeMember(member), member.fault && describeFault(member.fault),
  member.version, ...member.addresses, ...pairs(member.tags)];

const byName = new Intl.Collator("en", { numeric: true }).compare;
const isAbsent = member => member.reachability === "absent";
const faultsFirst = (a, b) => isAbsent(b) - isAbsent(a) || !a.fault - !b.fault || byName(a.name, b.name);

export function Members() {
  const result = usePoll(() => call("v1/members"), []);
  const lagging = new Set(useCluster()?.members.filter(each => each.lagging).map(each => each.name));
  const members = result.data?.map(each => ({ ...each, lagging: lagging.has(each.name) })).sort(faultsFirst);
  return html`
    <${Card} id="members" title="Members"
        aside=${members && html`<p>${plural(members.length, "member")}, cluster version ${members[0]?.cluster_version}</p>`}>
      <${Pending} of=${result} />
      ${members && html`<${Listing} items=${members} noun="member" columns=${COLUMNS} words=${words} row=${row} />`}
    <//>`;
}

const CHANGES = {
  unreachable: "became unreachable",
  stopped: "announced its stop",
  reachable: "became reachable again",
  absent: "became absent",
  present: "became present again",
};

const observerRow = observer => html`
  <tr key=${observer.name}>
    <td><${MemberLink} name=${observer.name} /></td>
    <td><${Badge} state=${observer.state} /></td>
    <td>${observer.last_heard ? html`<${Age} time=${observer.last_heard} />` : "never"}</td>
    <td>${observer.round_trip_us ? `${(observer.round_trip_us / 1000).toFixed(2)} ms` : "unknown"}</td>
  </tr>`;

const linkRow = pair => html`
  <tr key=${pair.join(" ")}>${pair.map(name => html`<td><${MemberLink} name=${name} /></td>`)}</tr>`;

const facts = member => ({
  Reachability: html`<${Badge} state=${member.suspected ? "suspected" : describeMember(member)} />`,
  Addresses: member.addresses.join(", "),
  Version: member.version,
  "Recent absences": `${member.recent_absences}${member.flapping ? ", flapping" : ""}`,
  "Remains absent for": member.held_absent_ms > 0 && formatDuration(member.held_absent_ms),
  "Flapping members in the cluster": member.flapping_members.join(", "),
});

const Evidence = ({ member }) => html`
  <${Card} id="observers" title="Observers">
    ${member.observers.length
      ? html`<${Listing} items=${member.observers} noun="observer" columns=${["Observer", "Contact", "Last heard", "Round trip"]}
          words=${each => [each.name, each.state]} row=${observerRow} />`
      : html`<p class="empty">No observers. They need another reachable member.</p>`}
  <//>
  <${Card} id="member-changes" title="Recent changes">
    ${member.changes.length
      ? html`
        <${Table} columns=${["Time", "Change"]}>
          ${[...member.changes].reverse().map(each => html`<tr><td>${formatTime(each.time)}</td><td>${CHANGES[each.kind] ?? each.kind}</td></tr>`)}
        <//>`
      : html`<p class="empty">No changes since the start of this node.</p>`}
  <//>
  <${Card} id="broken-links" title="Broken links in the cluster">
    <${Listing} items=${member.broken_links} noun="broken link" columns=${["Member", "Cannot connect to"]} words=${pair => pair} row=${linkRow} />
  <//>`;

export function Member({ query: { name = "" } }) {
  const result = usePoll(() => call(`v1/members/${encodeURIComponent(name)}`), [name]), member = result.data;
  return html`
    <${Pending} of=${result} />
    ${member && html`
      <${Card} id="member" title=${`Member ${name}`}><${Facts} facts=${facts(member)} /><//>
      <${Evidence} member=${member} />`}`;
}
