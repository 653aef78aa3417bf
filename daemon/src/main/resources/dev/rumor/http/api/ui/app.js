// The frame of the page. The fragment of the URL selects a view, as in `#/key?name=limits/rate`.
import { render } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Access, Account, SignIn } from "./access.js";
import { call, request } from "./api.js";
import { Broadcasts } from "./broadcasts.js";
import { clusterSummary, useCluster, useClusterStream } from "./cluster.js";
import { Consumers } from "./consumers.js";
import { Folder } from "./folder.js";
import { FolderHistory } from "./folder-history.js";
import { Record } from "./handling.js";
import { useEvent, usePoll } from "./hooks.js";
import { Key, NewKey } from "./key.js";
import { Member, Members } from "./members.js";
import { Overview } from "./overview.js";
import { Rollout, Rollouts } from "./rollouts.js";
import { Service, Services } from "./services.js";
import { Tokens } from "./tokens.js";
import { Pending, html, link } from "./widgets.js";

const ACCESS_MS = 10_000;
const READY_MS = 3000;

// A tab opens the first of its views.
const TABS = Object.entries({
  Overview: { "": Overview },
  Broadcasts: { broadcasts: Broadcasts, record: Record },
  Consumers: { consumers: Consumers },
  Keys: { keys: Folder, key: Key, new: NewKey, history: FolderHistory },
  Rollouts: { rollouts: Rollouts, rollout: Rollout },
  Services: { services: Services, service: Service },
  Members: { members: Members, member: Member },
  Access: { access: Tokens },
});

function Header({ tab, subject, access }) {
  const readiness = usePoll(async () => (await request("ready", {})).text(), [], { every: READY_MS });
  const cluster = useCluster(), [summary, tone] = clusterSummary(readiness);
  const title = [subject, tab, cluster?.name, "rumor"].filter(Boolean).join(" · ");
  useClusterStream();
  useLayoutEffect(() => { document.title = title; }, [title]);
  return html`
    <header>
      <div class="title">
        <h1>rumor</h1>
        ${cluster && html`
          <p class="where">cluster <b>${cluster.cluster}</b>, seen from <b id="self">${cluster.name}</b>, version ${cluster.version}</p>`}
        <${Account} access=${access} />
      </div>
      <p id="summary" class=${tone} role="status" aria-live=${tone ? "polite" : "off"}>${summary}</p>
      <nav class="tabs" aria-label="Views">
        ${TABS.map(([name, views], k) => html`
          <a href=${link(Object.keys(views)[0])} aria-current=${name === tab ? "page" : null} aria-keyshortcuts=${k + 1}>${name}</a>`)}
      </nav>
    </header>`;
}

// An element declares its key with `aria-keyshortcuts`.
function onShortcut(event) {
  const isField = element => element.matches("input, textarea, select");
  if (event.key === "Escape" && isField(event.target)) event.target.blur();
  if (event.ctrlKey || event.metaKey || event.altKey || isField(event.target)) return;
  const element = document.querySelector(`[aria-keyshortcuts="${CSS.escape(event.key)}"]`);
  if (!element) return;
  event.preventDefault();
  if (isField(element)) element.focus(); else element.click();
}

function Dashboard() {
  const [{ hash, visit }, setPlace] = useState({ hash: location.hash, visit: 0 });
  const access = usePoll(() => call("v1/access"), [], { every: ACCESS_MS });
  const main = useRef();
  useEvent("keydown", onShortcut);
  useEvent("hashchange", () => {
    main.current.focus();
    scrollTo(0, 0);
    setPlace({ hash: location.hash, visit: visit + 1 });
  });
  const [path, parameters] = hash.slice(2).split(/\?(.*)/s), query = Object.fromEntries(new URLSearchParams(parameters));
  const [tab, views] = TABS.find(([, each]) => Object.hasOwn(each, path)) ?? [];
  const view = views
    ? html`<${views[path]} key=${visit} query=${query} />`
    : html`<p class="empty">This page does not exist.</p>`;
  return html`
    <${Header} tab=${tab} subject=${query.name ?? query.id} access=${access.data} />
    <main ref=${main} tabindex="-1">
      ${access.data ? html`<${Access.Provider} value=${access.data}>${view}<//>` : html`<${Pending} of=${access} />`}
    </main>`;
}

function App() {
  const [refusal, setRefusal] = useState(null);
  useEvent("unauthorized", event => {
    // A late refusal must not remove a token that the user has entered in the meantime.
    if (refusal !== null) return;
    sessionStorage.removeItem("token");
    setRefusal(event.detail);
  });
  return refusal === null ? html`<${Dashboard} />` : html`<${SignIn} refusal=${refusal} />`;
}

render(html`<${App} />`, document.getElementById("app"));
