// The first view: the findings, the running deployments, the recent changes and the members.
import { useAccess } from "./access.js";
import { callIfReady, url } from "./api.js";
import { useCluster } from "./cluster.js";
import { Findings } from "./findings.js";
import { extent } from "./history.js";
import { isCurrent, usePoll } from "./hooks.js";
import { ClusterMap } from "./map.js";
import { RolloutList } from "./rollouts.js";
import { Age, Author, Badge, Card, Foreign, KeyLink, Pending, html, link } from "./widgets.js";

const ROLLOUTS_POLL = { every: 5000 };
// The node reads the history of all keys for each request.
const HISTORY_POLL = { every: 10_000, isCostly: true };
const MAX_WRITES = 100;
const MAX_CHANGES = 8;
const MAX_NAMED_KEYS = 3;

// The node omits the keys that the token may not get, so an empty result does not mean that nothing has happened.
function KeyCard({ result, noun, view, children, ...card }) {
  const { mayGet, mayGetAny } = useAccess();
  return html`
    <${Card} ...${card} aside=${mayGetAny && html`<p><a href=${link(view)}>All ${noun}</a></p>`}>
      ${!mayGetAny ? html`<p class="empty">To see ${noun}, your token needs the right <code>get</code>.</p>` : html`
        <${Pending} of=${result} />
        ${children}
        ${!mayGet("") && html`<p class="soft small">Your token can hide the ${noun} of other keys.</p>`}`}
    <//>`;
}

function Deployments({ result }) {
  const open = result.data?.filter(each => !each.ended), scope = useAccess().mayGet("") ? "" : " of your keys";
  return html`
    <${KeyCard} id="deployments" title="Running deployments" wide result=${result} noun="rollouts" view="rollouts">
      ${open?.length ? html`<${RolloutList} rollouts=${open} />`
        : isCurrent(result) && html`<p class="empty">No deployment${scope} is running.</p>`}
    <//>`;
}

const writtenKey = (write, k) => [
  k > 0 && ", ",
  html`<${KeyLink} name=${write.key} />`,
  ["deleted", "revert", "lost"].map(state => write[state] && html` <${Badge} state=${state} />`),
];

// `isCut` means that the next page of the history can have further keys of this change.
function Change({ writes, isCut }) {
  const [first] = writes, more = writes.length - MAX_NAMED_KEYS;
  const rest = more > 0 ? ` and ${isCut ? "at least " : ""}${more} more` : isCut && " and possibly more";
  return html`
    <li><div>
      <p>${writes.slice(0, MAX_NAMED_KEYS).map(writtenKey)}${rest}</p>
      ${first.message && html`<p class="text"><${Foreign} text=${first.message} /></p>`}
      <p class="soft small"><${Author} of=${first} /> on ${first.node}, <${Age} time=${first.time} /></p>
    </div></li>`;
}

// The writes of one record are one change, so that a deployment of several keys does not fill the list.
function Changes({ page }) {
  const ids = [...new Set(page.entries.map(write => write.id))], cutId = page.next && page.entries.at(-1).id;
  const note = page.next || ids.length > MAX_CHANGES ? "The history has older changes." : extent(page);
  return html`
    <ol class="history">
      ${ids.slice(0, MAX_CHANGES).map(id => html`
        <${Change} key=${id} writes=${page.entries.filter(write => write.id === id)} isCut=${id === cutId} />`)}
    </ol>
    ${note && html`<p class="soft small">${note}</p>`}`;
}

export function Overview() {
  const cluster = useCluster(), { mayGetAny } = useAccess();
  const read = target => () => mayGetAny ? callIfReady(target) : null;
  const rollouts = usePoll(read("v1/rollouts"), [mayGetAny], ROLLOUTS_POLL);
  const history = usePoll(read(url("v1/history", { limit: MAX_WRITES })), [mayGetAny], HISTORY_POLL);
  return html`
    <div class="overview">
      <${Findings} rollouts=${rollouts} />
      <${Deployments} result=${rollouts} />
      <${KeyCard} id="recent" title="Recent changes" result=${history} noun="changes" view="history">
        ${history.data && html`<${Changes} page=${history.data} />`}
      <//>
      ${cluster && html`<${ClusterMap} cluster=${cluster} />`}
    </div>`;
}
