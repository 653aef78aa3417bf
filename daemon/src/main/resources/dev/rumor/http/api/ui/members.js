// The members with their addresses, tags and versions.
import { call } from "./api.js";
import { describeMember, useCluster } from "./cluster.js";
import { pairs, plural } from "./format.js";
import { usePoll } from "./hooks.js";
import { Badge, Card, Listing, Pending, Tags, html } from "./widgets.js";

const COLUMNS = ["Name", "State", "Reachability", "Addresses", "Tags", "Version"];

const row = member => html`
  <tr key=${member.name}>
    <td>${member.name}</td>
    <td class="soft">${member.state}${member.ephemeral && ", ephemeral"}</td>
    <td>
      <${Badge} state=${describeMember(member)} />
      ${member.lagging && html`<p class="warm small">lacks records of this node</p>`}
    </td>
    <td class="mono">${member.addresses.join(", ")}</td>
    <td><${Tags} tags=${pairs(member.tags)} /></td>
    <td>${member.version}${member.holds_back && html`<p class="warm small">holds back the cluster version</p>`}</td>
  </tr>`;

const words = member => [member.name, member.state, describeMember(member), member.version, ...member.addresses, ...pairs(member.tags)];

const byName = new Intl.Collator("en", { numeric: true }).compare;
const isAbsent = member => member.reachability === "absent";
const absentFirst = (a, b) => isAbsent(b) - isAbsent(a) || byName(a.name, b.name);

export function Members() {
  const result = usePoll(() => call("v1/members"), []);
  const lagging = new Set(useCluster()?.members.filter(each => each.lagging).map(each => each.name));
  const members = result.data?.map(each => ({ ...each, lagging: lagging.has(each.name) })).sort(absentFirst);
  return html`
    <${Card} id="members" title="Members"
        aside=${members && html`<p>${plural(members.length, "member")}, cluster version ${members[0]?.cluster_version}</p>`}>
      <${Pending} of=${result} />
      ${members && html`<${Listing} items=${members} noun="member" columns=${COLUMNS} words=${words} row=${row} />`}
    <//>`;
}
