// Runs the Node.js client in the scenarios. The Java package dev.rumor.clients describes the protocol.
import { createInterface } from 'node:readline';
import { Rumor, RumorError, WaitError } from '../../../../../client/node/lib/client.js';

const rumor = new Rumor({ timeout: 1000 * Number(process.argv[2]) });
const handles = [];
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
    const { handle, calls } = handles[r.handle];
    return { connected: handle.connected, calls, values: isMap(handle) ? encode(handle) : {} };
  },
  read: r => encode(handles[r.handle].handle.get(r.key)),
  close: r => handles[r.handle].handle.close(),
  release: () => release(),
};

for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line);
  try {
    console.log(JSON.stringify({ ok: (await operations[request.op](request)) ?? null }));
  } catch (error) {
    if (!(error instanceof RumorError)) throw error;
    console.log(JSON.stringify({ code: error instanceof WaitError ? 'wait' : error.code, message: error.message }));
  }
}
process.exit();
