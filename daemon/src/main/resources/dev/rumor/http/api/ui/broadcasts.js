// The records, and how fast they spread to the members.
import { useState } from "preact/hooks";
import { useAccess } from "./access.js";
import { useCluster } from "./cluster.js";
import { RecordLink, Results } from "./handling.js";
import { ClusterMap } from "./map.js";
import { Delivery, Rate, Spread } from "./plots.js";
import { Broadcast, Records } from "./records.js";
import { Card, html } from "./widgets.js";

export function Broadcasts() {
  const cluster = useCluster(), { mayBroadcast } = useAccess(), [sent, setSent] = useState();
  return cluster && html`
    <div class="overview">
      <${ClusterMap} cluster=${cluster} />
      <div class="side">
        ${mayBroadcast && html`<${Broadcast} sent=${sent} onSent=${setSent} />`}<${Records} count=${cluster.records} />
      </div>
      ${sent?.consumers?.length > 0 && html`
        <${Card} id="handling" title="At the end of the wait" wide aside=${html`<p>Present results: <${RecordLink} id=${sent.id} /></p>`}>
          <${Results} handling=${sent} />
        <//>`}
      ${cluster.receipts && html`<${Spread} />`}
      <${Rate} wide=${!cluster.receipts} />
      ${cluster.receipts && html`<${Delivery} />`}
    </div>`;
}
