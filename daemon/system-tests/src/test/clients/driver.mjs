// Runs the Node.js client in the scenarios. The Java package dev.rumor.clients describes the protocol.
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { Rumor, RumorError, WaitError } from '../../../../../client/node/lib/client.js';

const rumor = new Rumor({ timeout: 1000 * Number(process.argv[2]) });
const handles = [];
const answers = [];
const caches = new Map();
const held = new Set();
let release;
const released = new Promise(resolve => (release = resolve));

const decode = text => (text.startsWith('hex:') ? Buffer.from(text.slice(4), 'hex') : text);
const isMap = value => typeof value?.get === 'function';

function encode(value) {
  if (isMap(value)) return Object.fromEntries([...value].map(([key, each]) => [key, encode(each)]));
  return Buffer.isBuffer(value) ? `hex:${value.toString('hex')}` : value;
}

// Only `hold` returns a promise, so the scenarios have both kinds of callback.
const callback = calls => (value = 'GAP') => {
  calls.push(encode(value));
  for (const each of isMap(value) ? value.values() : [value]) {
    if (encode(each).startsWith('bad')) throw new Error(`cannot use ${each}`);
  }
  return value === 'hold' ? released : undefined;
};

const waiting = ({ wait, within }) => (wait ? { wait, within } : {});
const written = ({ id, hosts, processes }) => ({ id, hosts, processes });

async function keep(start) {
  const calls = [];
  return handles.push({ handle: await start(callback(calls)), calls }) - 1;
}

const loader = value => async () => {
  if (value?.startsWith('bad')) throw new Error(`cannot use ${value}`);
  if (value?.startsWith('hold')) held.add(value);
  while (held.has(value)) await sleep(10);
  return value;
};

function* numbers(count) {
  for (let k = 0; k < count; k++) yield k;
}

const withCache = action => r => action(caches.get(r.cache).cache, { ...r, within: caches.get(r.cache).within });

const operations = {
  broadcast: r => rumor.broadcast(r.topic, decode(r.payload), waiting(r)).then(written),
  batch: r => rumor.broadcastMany(r.records.map(([topic, each]) => [topic, decode(each)]), waiting(r)).then(written),
  set: r => rumor.set(r.key, decode(r.value), waiting(r)).then(written),
  delete: r => rumor.delete(r.key, waiting(r)).then(written),
  get: ({ key, binary }) => rumor.get(key, { binary }).then(encode),
  list: ({ prefix, binary }) => rumor.list(prefix, { binary }).then(encode),
  consume: ({ topics, name, durable, binary }) =>
    keep(call => rumor.consume(topics, call, { onGap: () => call(), name, durable, binary })),
  watch: ({ prefix, name, binary }) => keep(onChange => rumor.watch(prefix, { name: name ?? undefined, onChange, binary })),
  state: r => {
    const { handle, calls, names } = handles[r.handle];
    const values = names ? new Map(names.map(key => [key, handle.get(key)])) : handle;
    return { connected: handle.connected, calls, values: isMap(values) ? encode(values) : {} };
  },
  read: r => encode(handles[r.handle].handle.get(r.key)),
  flag: r => handles[r.handle].handle.get(r.key),
  close: r => handles[r.handle].handle.close(),
  release: () => release(),
  begin: r => {
    const number = answers.push(null) - 1;
    answer(r.request).then(result => (answers[number] = result));
    return number;
  },
  answer: r => answers[r.number],
  flags: async ({ prefix, name, defaults }) =>
    handles.push({ handle: await rumor.flags(prefix, { name, defaults }), calls: [], names: Object.keys(defaults) }) - 1,
  override: r => handles.push({ handle: { close: handles[r.handle].handle.override(r.values).restore } }) - 1,
  cache: ({ op, cache, within, ...options }) => void caches.set(cache, { cache: rumor.cache(cache, options), within }),
  load: withCache(async (cache, { key, value, times = 1 }) => {
    for (let k = 1; k < times; k++) await cache.get(key, loader(value));
    return cache.get(key, loader(value));
  }),
  held: r => held.has(r.value),
  finish: r => void held.delete(r.value),
  purge: withCache((cache, { keys, count, within }) =>
    cache.purge(keys?.length === 1 ? keys[0] : (keys ?? numbers(count)), { within }),
  ),
  clear: withCache((cache, { within }) => cache.clear({ within })),
  stats: withCache(cache => ({ ...cache.stats, connected: cache.connected })),
  error: r => (r.cache ? caches.get(r.cache).cache : handles[r.handle].handle).error?.message,
  end: () => rumor.close(),
};

async function answer(request) {
  try {
    return { ok: (await operations[request.op](request)) ?? null };
  } catch (error) {
    const { code, message } = error;
    if (error instanceof RumorError) return { code: error instanceof WaitError ? 'wait' : code, message };
    console.error(error);
    return { message };
  }
}

for await (const line of createInterface({ input: process.stdin })) {
  console.log(JSON.stringify(await answer(JSON.parse(line))));
}
// Consumers and watches keep a program running. Caches and flags must not.
if (handles.some(each => !each.names)) process.exit();
