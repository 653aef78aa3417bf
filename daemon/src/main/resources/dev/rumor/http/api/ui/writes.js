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

async function requireBase({ key, base }) {
  if ((await readEntry(key, { stable: true }))?.id !== base?.id) throw Object.assign(new Error("The key has changed."), { status: 412 });
}

const isCutOff = () => call("v1/status").then(status => status.isolated || "out_of_contact_ms" in status);

// A node without a majority refuses each condition, but an operator must still be able to write there. A node that
// only catches up may be about to receive a newer value.
const ifUnchanged = (draft, send, condition) => send(condition).catch(async error => {
  if (error.code !== "not_ready" || !await isCutOff()) throw error;
  await requireBase(draft);
  return send({});
});

export async function write(draft, note) {
  const { kind, key, base, content } = draft;
  const send = headers => kind === "delete"
    ? call(keyUrl("keys", key, note), { method: "DELETE", headers })
    : call(keyUrl("keys", key, { ...attributes(draft), ...note }), { method: "PUT", headers, body: toBytes(content) });
  if (kind !== "revert") return ifUnchanged(draft, send, base ? { "if-match": `"${base.id}"` } : { "if-none-match": "*" });
  // The comparison finds a write before the dry run, and the plan finds a later one.
  const { plan } = await call(keyUrl("revert", key, { to: content.id, dry_run: true }), { method: "POST" });
  await requireBase(draft);
  return call(keyUrl("revert", key, { to: content.id, plan, ...note }), { method: "POST" });
}

export function startRollout({ key, base, content: { value, value_base64, deleted } }, { message, author }, plan) {
  function send(condition) {
    const change = { key, value, value_base64, deleted, ...condition };
    const body = JSON.stringify({ changes: [change], ...plan, tolerate: Number(plan.tolerate), message });
    return call(url("v1/rollouts", { author }), { method: "POST", headers: { "content-type": "application/json" }, body });
  }
  return ifUnchanged({ key, base }, send, base ? { if_match: base.id } : { if_absent: true });
}
