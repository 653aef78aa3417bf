// Requests to the node. All URLs are relative, because a proxy can serve the page below a path.

const RECONNECT_MS = 2000;
const TIMEOUT_MS = 60_000;

// The token is not a cookie, because a browser would send a cookie to all ports of this host.
export const token = sessionStorage.getItem("token");

let clockOffset = 0;

// The time of the node, to about a second. The clock of the browser can be wrong.
export const nodeTime = () => Date.now() + clockOffset;

// Omits empty parameters.
export function url(path, parameters = {}) {
  const query = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value)).toString();
  return query ? `${path}?${query}` : path;
}

// A proxy that rewrites paths would normalise some keys and thus address another key.
export function keyUrl(route, key, parameters) {
  if (location.pathname !== "/" && /\/\/|\/\.\.?(\/|$)/.test(`/${key}`)) {
    throw new Error("A proxy can change this key in a URL. Open the dashboard without the proxy, or use the command line.");
  }
  // A browser removes the segments `.` and `..`, also if their dots are encoded.
  const separator = /^\.\.?$/.test(key) ? "%2F" : "/";
  return url(`v1/${route}${separator}${encodeURIComponent(key)}`, parameters);
}

// Throws an error with a sentence for the user, and with `status` and `code` if the node has answered.
export async function request(target, options) {
  // The page must not count as a user of the keys that it shows, or a rollout would choose its host as a canary.
  const headers = { accept: "application/json", "rumor-inspect": "true", ...options.headers, ...(token && { authorization: `Bearer ${token}` }) };
  const doubt = options.method && !target.startsWith("v1/after/") ? " It may or may not have stored the change." : "";
  const answer = await fetch(target, { signal: AbortSignal.timeout(TIMEOUT_MS), ...options, headers }).catch(() => {
    throw new Error(`The node does not respond.${doubt}`);
  });
  clockOffset = Date.parse(answer.headers.get("date")) - Date.now() || clockOffset;
  // With status 424, the write is stored, and the body is the result of its failed wait.
  if (answer.ok || answer.status === 424) return answer;
  const { detail = `The response has status ${answer.status}.${doubt}`, code } = await answer.json().catch(() => ({}));
  if (answer.status === 401) dispatchEvent(new CustomEvent("unauthorized", { detail: token ? detail : "" }));
  throw Object.assign(new Error(detail), { status: answer.status, code });
}

export const call = async (target, options = {}) => (await request(target, options)).json();

// On a node that is not ready, the request could wait, and occupy one of the few connections of the browser.
export const callIfReady = path => request("ready", {}).then(answer => answer.text()).then(() => call(path));

// Returns null if the key does not exist.
export async function readKey(key, parameters) {
  try {
    return await call(keyUrl("keys", key, parameters));
  } catch (error) {
    if (error.code === "not_known") return null;
    throw error;
  }
}

// Everything about a key except its value; null if the key does not exist.
export async function readEntry(key, parameters) {
  const { entries: [first] } = await call(url("v1/folders", { prefix: key, limit: 1, ...parameters }));
  return first?.key === key ? first : null;
}

// Replaces EventSource, which can send neither a token nor a body. `handlers` has a function for each event name,
// and `refused` for an error that ends the stream. Optionally, `body` returns the cursor for each connection, `opened`
// follows each connection, and `failed` gets each refusal that can pass.
export async function follow(target, handlers, signal) {
  let lastId = "";
  while (!signal.aborted) {
    try {
      const body = handlers.body?.();
      const headers = { accept: "text/event-stream", ...(lastId && !body && { "last-event-id": lastId }) };
      const answer = await request(target, { headers, signal, ...(body && { method: "POST", body }) });
      handlers.opened?.();
      for await (const { id, event = "message", data } of events(answer)) {
        lastId = id ?? lastId;
        if (data) handlers[event]?.(JSON.parse(data));
      }
    } catch (error) {
      if (error.status < 500) return handlers.refused?.(error);
      if (error.status) handlers.failed?.(error);
    }
    await new Promise(resume => setTimeout(resume, RECONNECT_MS));
  }
}

async function* events(answer) {
  const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const texts = (rest + chunk.value).split("\n\n");
    rest = texts.pop();
    for (const text of texts) yield Object.fromEntries(text.split("\n").map(line => line.split(/: (.*)/s)));
  }
}
