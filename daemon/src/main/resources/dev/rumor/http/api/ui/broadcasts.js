// The records, and how fast they spread to the members.
import { useAccess } from "./access.js";
import { useCluster } from "./cluster.js";
import { ClusterMap } from "./map.js";
import { Delivery, Rate, Spread } from "./plots.js";
import { Broadcast, Records } from "./records.js";
import { html } from "./widgets.js";

export function Broadcasts() {
  const cluster = useCluster(), { mayBroadcast } = useAccess();
  return cluster && html`
    <div class="overview">
      <${ClusterMap} cluster=${cluster} />
      <div class="side">${mayBroadcast && html`<${Broadcast} />`}<${Records} count=${cluster.records} /></div>
      ${cluster.receipts && html`<${Spread} />`}
      <${Rate} wide=${!cluster.receipts} />
      ${cluster.receipts && html`<${Delivery} />`}
    </div>`;
}
