// What needs attention: the findings of `rumor doctor`, failed rollouts and failing services.
import { useState } from "preact/hooks";
import { useAccess } from "./access.js";
import { call, callIfReady, nodeTime } from "./api.js";
import { isOutdated } from "./cluster.js";
import { number, plural } from "./format.js";
import { isCurrent, useClock, usePoll } from "./hooks.js";
import { rolloutTitle } from "./rollouts.js";
import { Badge, Card, Listing, Pending, Table, html, link } from "./widgets.js";

// Each poll of the doctor asks all members.
const POLL = { every: 5000 };
const SEVERITIES = ["critical", "unknown", "warning"];
const COLUMNS = ["Severity", "Subject", "Problem and remedy"];
const FIRST_ROWS = 8;
const ROLLOUT_AGE_MS = 86_400_000;

const ofMember = finding => ({
  ...finding, subject: finding.member,
  href: finding.kind === "consumer" ? link("consumers", { host: finding.member }) : link("member", { name: finding.member }),
});

function ofRollouts(all) {
  const failed = all.filter(each => each.state === "failed");
  // Several attempts with the same keys are one problem.
  const isRepeated = rollout => rollout.keys.every(key => failed.some(each => each.started > rollout.started && each.keys.includes(key)));
  const hasFailed = each => each.state === "failed" && nodeTime() - Date.parse(each.ended) < ROLLOUT_AGE_MS && !each.corrected && !isRepeated(each);
  return all.filter(each => each.state === "paused" || hasFailed(each)).map(each => ({
    severity: "warning", kind: "rollout", subject: each.keys.join(" "), label: rolloutTitle(each), href: link("rollout", { id: each.id }),
    message: `${each.state} in stage ${each.stage}${each.reason ? `: ${each.reason}` : ""}`,
    remedy: each.state === "paused" ? `${each.awaits_approval ? "approve" : "resume"} or abort it` : "correct the value, and roll it out again",
  }));
}

const ofServices = ({ services }) => services.filter(each => each.critical > 0).map(({ name, critical, warning, passing }) => ({
  severity: warning + passing > 0 ? "warning" : "critical", kind: "service", subject: name, href: link("service", { name }),
  message: `${number.format(critical)} of ${plural(critical + warning + passing, "instance")} ${critical === 1 ? "is" : "are"} critical`,
  remedy: "read the output of its checks",
}));

// A list that cannot be loaded must not look like a list without problems.
const rowsOf = ({ data, error }, view, convert) => error
  ? [{ severity: "unknown", kind: "unknown", subject: view, href: link(view), message: error.message, remedy: "open the dashboard of another member" }]
  : data ? convert(data) : [];

const row = finding => html`
  <tr>
    <td><${Badge} state=${finding.severity} /></td>
    <td><a href=${finding.href}>${finding.label ?? finding.subject}</a><p class="soft small">${finding.kind.replace("_", " ")}</p></td>
    <td>${finding.message}<p class="soft small">${finding.remedy}</p></td>
  </tr>`;

export function Findings({ rollouts }) {
  const { mayGet, mayDiscoverAny, mayDiscoverAll } = useAccess(), [showsAll, setShowsAll] = useState(false);
  const doctor = usePoll(() => call("v1/doctor"), [], POLL), report = doctor.data;
  const services = usePoll(async () => mayDiscoverAny && callIfReady("v1/health"), [], POLL);
  const all = [...report?.findings.map(ofMember) ?? [], ...rowsOf(rollouts, "rollouts", ofRollouts), ...rowsOf(services, "services", ofServices)]
    .sort((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity));
  const seesAll = mayGet("") && mayDiscoverAll;
  const isComplete = !isOutdated() && [doctor, rollouts, services].every(isCurrent);
  useClock();
  return html`
    <${Card} id="findings" title="Findings" wide
        aside=${!isOutdated() && isCurrent(doctor) && html`<p>${number.format(report.answered)} of ${plural(report.members, "member")} answered</p>`}>
      <${Pending} of=${doctor} />
      ${!all.length ? isComplete ? html`<p class="good">No findings${!seesAll && " that you may see"}.</p>`
          : report && html`<p class="empty">The present findings are not known.</p>`
        : showsAll ? html`<${Listing} items=${all} noun="finding" columns=${COLUMNS} words=${each => [each.severity, each.kind, each.subject, each.message]} row=${row} />`
        : html`<${Table} columns=${COLUMNS}>${all.slice(0, FIRST_ROWS).map(row)}<//>`}
      ${all.length > FIRST_ROWS && html`
        <p><button class="quiet" onClick=${() => setShowsAll(!showsAll)}>${showsAll ? "Show fewer" : `Show all ${number.format(all.length)}`}</button></p>`}
      ${!seesAll && html`<p class="soft small">Your token can hide rollouts and services.</p>`}
    <//>`;
}
