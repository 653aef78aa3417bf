// The members as a ring with their connections to this node, or as tiles if a ring has no room for them.
import { activity, clusterResult, describeMember, pulses } from "./cluster.js";
import { plural } from "./format.js";
import { Badge, Card, Pending, Tiles, html } from "./widgets.js";

const MAX_IN_RING = 72;
const HIGHLIGHT_MS = 700;

export function ClusterMap({ cluster }) {
  const { members, records } = cluster;
  return html`
    <${Card} id="map" title="Cluster" aside=${html`<p>${plural(members.length, "member")}, ${plural(records, "record")}</p>`}>
      <${Pending} of=${clusterResult()} />
      <${members.length > MAX_IN_RING ? Grid : Ring} members=${members} self=${cluster.name} />
    <//>`;
}

function Grid({ members }) {
  const hosts = members.map(member => ({ name: member.name, state: describeMember(member) }));
  const states = [...new Set(hosts.map(host => host.state))];
  return html`
    <${Tiles} hosts=${hosts} isDense />
    <p>${states.map(state => html`<${Badge} state=${state} count=${hosts.filter(host => host.state === state).length} />`)}</p>`;
}

function Ring({ members, self }) {
  const count = members.length, radius = count === 1 ? 0 : count > 24 ? 160 : 132;
  const size = count > 40 ? 6 : count > 24 ? 8 : count > 12 ? 11 : 15;
  const places = new Map(members.map((member, k) => {
    const angle = -Math.PI / 2 + 2 * Math.PI * k / count;
    return [member.name, { x: radius * Math.cos(angle), y: radius * Math.sin(angle) }];
  }));
  function pathTo(name) {
    const a = places.get(self) ?? { x: 0, y: 0 }, b = places.get(name);
    return `M${a.x} ${a.y}Q${(a.x + b.x) * .28} ${(a.y + b.y) * .28} ${b.x} ${b.y}`;
  }
  return html`
    <svg viewBox="-240 -195 480 385" role="img" aria-label=${members.map(m => `${m.name}: ${describeMember(m)}`).join(", ")}>
      ${members.filter(m => m.name !== self && m.reachability !== "indirect").map(m => html`
        <path class="link ${m.reachability}" d=${pathTo(m.name)} />`)}
      ${pulses.filter(pulse => places.has(pulse.name)).map(({ id, name, delay }) => html`
        <circle key=${id + name} class="pulse" r="4" style=${{ offsetPath: `path("${pathTo(name)}")`, animationDelay: `${delay}ms` }} />`)}
      ${members.map(m => html`<${Node} key=${m.name} member=${m} size=${size} isCrowded=${count > 12} ...${places.get(m.name)} />`)}
    </svg>
    <ul class="legend" aria-hidden="true">
      <li><i />connected</li><li><i class="lag" />behind</li><li><i class="absent" />absent</li><li><i class="joining" />joining</li>
      ${members.some(m => m.reachability === "indirect") && html`<li><i class="indirect" />connected to other members</li>`}
    </ul>`;
}

function Node({ member, x, y, size, isCrowded }) {
  const { name, reachability, state, lagging } = member;
  const isNotable = !["connected", "indirect"].includes(reachability) || lagging || state === "joining";
  // The label is beside the disc, or above or below it at the top and at the bottom.
  const side = Math.abs(x) < 20 ? 0 : Math.sign(x), slope = y / (Math.hypot(x, y) || 1);
  const label = side ? [side * (size + 13), slope * (size + 8) - (slope < 0 ? 3 : -3)] : [0, y < 0 ? -size - 27 : size + 24];
  return html`
    <g class="node ${reachability} ${state} ${lagging ? "lags" : ""}" transform="translate(${x} ${y})">
      <title>${name}: ${describeMember(member)}</title>
      <circle class="halo" r=${size + 9} stroke-width="1.5" />
      <circle class="ring" r=${size + 4} />
      <circle class="held" r=${size + 4} transform="rotate(-90)" pathLength="100" stroke-dasharray="${lagging ? 70 : 110} 100" />
      <circle class="disc ${performance.now() - activity.get(name) < HIGHLIGHT_MS ? "hit" : ""}" r=${size - 1} />
      <g text-anchor=${["end", "middle", "start"][side + 1]} transform="translate(${label.join(" ")})">
        <text class="name">${(isNotable || !isCrowded) && name}</text>
        <text class="note" y="14">${isNotable && !(isCrowded && reachability === "self") && describeMember(member)}</text>
      </g>
    </g>`;
}
