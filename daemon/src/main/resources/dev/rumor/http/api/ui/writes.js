// Sends a draft to the node. Each request fails with status 412 if the key no longer has the base value of the draft.
import { call, keyUrl, nodeTime, readEntry, readKey, url } from "./api.js";
import { toBytes } from "./content.js";

// The stable value with its flags, which only the listing has; null if the key does not exist.
export async function readBase(key) {
  const [value, entry] = await Promise.all([readKey(key, { stable: true }), readEntry(key, { stable: true })]);
  if (value?.id !== entry?.id) throw new Error("The key has changed while the page was reading it. Try again.");
  return value && { ...value, flags: entry.flags };
}

// A write replaces the lifetime and the flags, so it must repeat them.
function attributes({ base, ttl, keepsLifetime }) {
  const kept = keepsLifetime ? base : null;
  const rest = kept?.expires && `${Math.max(1, Date.parse(kept.expires) - nodeTime())}ms`;
  return { ttl: ttl.trim() || rest, while_up: kept?.while_up, flags: base?.flags };
}

export async function write(draft, note) {
  const { kind, key, base, content } = draft;
  const headers = base ? { "if-match": `"${base.id}"` } : { "if-none-match": "*" };
  if (kind === "delete") return call(keyUrl("keys", key, note), { method: "DELETE", headers });
  if (kind === "set") return call(keyUrl("keys", key, { ...attributes(draft), ...note }), { method: "PUT", headers, body: toBytes(content) });
  // The comparison finds a write before the dry run, and the plan finds a later one.
  const { plan } = await call(keyUrl("revert", key, { to: content.id, dry_run: true }), { method: "POST" });
  if ((await readEntry(key, { stable: true }))?.id !== base?.id) throw Object.assign(new Error("The key has changed."), { status: 412 });
  return call(keyUrl("revert", key, { to: content.id, plan, ...note }), { method: "POST" });
}

export function startRollout({ key, base, content: { value, value_base64, deleted } }, { message, author }, plan) {
  const change = { key, value, value_base64, deleted, ...(base ? { if_match: base.id } : { if_absent: true }) };
  const body = JSON.stringify({ changes: [change], ...plan, tolerate: Number(plan.tolerate), message });
  return call(url("v1/rollouts", { author }), { method: "POST", headers: { "content-type": "application/json" }, body });
}
