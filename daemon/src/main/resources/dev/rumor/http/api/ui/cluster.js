// The state of the cluster and the delivery of records, from the stream /v1/watch.
import { useLayoutEffect, useState } from "preact/hooks";
import { formatDuration, list, number, plural } from "./format.js";
import { isOld, useStream } from "./hooks.js";

export const WINDOW_MS = 120_000;
const MAX_SILENCE_MS = 5000;
const MAX_SPREADS = 40;
const MAX_DELIVERIES = 1000;
const MAX_PULSES = 80;

export const spreads = new Map();   // id to the latest event about this record
export const rates = [];            // { at, stored }
export const deliveries = [];       // { id, at, half, all }; `all` is missing until all members have the record
export const pulses = [];           // { id, at, name, delay } for each member that has just stored a record
export const activity = new Map();  // name to the time at which the member last sent or stored a record

let cluster = null;
let updatedAt = 0;
let frame = 0;
const listeners = new Set();

export function redraw() {
  frame ||= requestAnimationFrame(time => {
    frame = 0;
    listeners.forEach(listener => listener(time));
  });
}

setInterval(() => Math.abs(Date.now() - updatedAt) > 1000 && redraw(), 1000);

// Returns the latest state or null, and draws the component again after each event.
export function useCluster() {
  const [, listener] = useState();
  useLayoutEffect(() => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  }, []);
  return cluster;
}

export const useClusterStream = () => useStream(() => "v1/watch", { cluster: onCluster, spread: onSpread, refused: onRefused }, []);

function onRefused(error) {
  if (error.status === 403) dispatchEvent(new CustomEvent("unauthorized", { detail: error.message }));
}

// The node sends its state about twice per second, even if the state has not changed.
function onCluster(state) {
  cluster = state;
  updatedAt = Date.now();
  const at = performance.now();
  if (!rates.length || at - rates.at(-1).at > 300) rates.push({ at, stored: state.stored });
  for (const [samples, ms] of [[rates, WINDOW_MS], [deliveries, WINDOW_MS], [pulses, 1000]]) {
    while (samples.length && at - samples[0].at > ms) samples.shift();
  }
  redraw();
}

function onSpread(spread) {
  const { id } = spread, at = performance.now(), known = spreads.get(id)?.stored_after_ms ?? {};
  spreads.set(id, spread);
  if (spreads.size > MAX_SPREADS) spreads.delete(spreads.keys().next().value);
  Object.keys(spread.stored_after_ms).filter(name => name !== cluster.name && !(name in known)).forEach((name, k) => {
    activity.set(name, at);
    if (pulses.length < MAX_PULSES) pulses.push({ id, at, name, delay: Math.min(400, k * 45) });
  });
  const times = Object.values(spread.stored_after_ms).sort((a, b) => a - b);
  const total = times.length + missingMembers(spread).length, half = Math.ceil(total / 2);
  if (times.length >= half && total > 1) {
    let delivery = deliveries.find(each => each.id === id);
    if (!delivery) deliveries.push(delivery = { id, at, half: times[half - 1] });
    if (times.length === total) delivery.all ??= times.at(-1);
    if (deliveries.length > MAX_DELIVERIES) deliveries.shift();
  }
  redraw();
}

export const missingMembers = s => cluster.members.filter(m => m.state === "active" && !(m.name in s.stored_after_ms)).map(m => m.name);

/** @returns {import("./hooks.js").Result} */
export const clusterResult = () => ({ data: cluster ?? undefined, at: updatedAt, maxAge: MAX_SILENCE_MS });

export const isOutdated = () => isOld(clusterResult());

export const absentMembers = () => cluster?.members.filter(m => m.reachability === "absent").map(m => m.name) ?? [];

// `readiness` is the result of a poll of /ready. A node that has not reached its cluster knows only itself as a member.
export function clusterSummary({ data, error }) {
  if (cluster && isOutdated()) return [`${cluster.name} has not responded for ${formatDuration(Math.abs(Date.now() - updatedAt))}. This page shows its last known state.`, "bad stale"];
  if (error?.code === "not_ready") return [`Not ready: ${error.message}. This page can be incomplete.`, "bad stale"];
  if (error && !(error.status < 500)) return [error.message, "bad stale"];
  if (!cluster || !data && !error) return ["connecting to the node …", ""];
  const absent = absentMembers();
  const lagging = cluster.members.filter(m => m.lagging && m.reachability !== "absent").map(m => m.name);
  const parts = [];
  if (absent.length) parts.push(`${list(absent)} ${absent.length === 1 ? "is" : "are"} absent`);
  if (lagging.length) parts.push(`${list(lagging)} ${lagging.length === 1 ? "is" : "are"} behind`);
  if (2 * absent.length >= cluster.members.length) return [`${parts.join("; ")}. Without a majority, this page can be outdated.`, "bad stale"];
  if (parts.length) return [parts.join("; ") + ".", absent.length ? "bad" : "warm"];
  if (cluster.members.length === 1) return [`${cluster.name} is the only member and has ${plural(cluster.records, "record")}.`, ""];
  return [`All ${number.format(cluster.members.length)} members are reachable. ${cluster.name} has ${plural(cluster.records, "record")}.`, ""];
}

export function describeMember(m) {
  if (m.reachability === "absent") return "absent";
  if (m.state === "joining") return "joining";
  if (m.lagging) return "behind";
  return { self: "this node", connected: "connected", indirect: "connected to other members" }[m.reachability];
}
