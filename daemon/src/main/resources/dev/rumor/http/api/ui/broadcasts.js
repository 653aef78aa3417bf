// The records, and how fast they spread to the members.
import { useAccess } from "./access.js";
import { useCluster } from "./cluster.js";
import { ClusterMap } from "./map.js";
import { Delivery, Rate, Spread } from "./plots.js";
import { RecordList } from "./record-list.js";
import { Broadcast } from "./records.js";
import { html } from "./widgets.js";

export function Broadcasts({ query }) {
  const cluster = useCluster(), { mayBroadcast } = useAccess();
  return cluster && html`
    <div class="overview">
      ${mayBroadcast && html`<${Broadcast} />`}
      <${ClusterMap} cluster=${cluster} />
      <${RecordList} query=${query} />
      ${cluster.receipts && html`<${Spread} />`}
      <${Rate} wide=${!cluster.receipts} />
      ${cluster.receipts && html`<${Delivery} />`}
    </div>`;
}
