import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { now } from '../lib/lease.js';
import { CURRENT, until } from './fake-daemon.mjs';
import { daemon, DENIED, rumor, runProgram, useClient, warnings } from './fixture.mjs';

const OLD = () => 'old';
const NEW = () => 'new';

const opened = () => daemon.requests.filter(each => each.path.endsWith('/records'));

/** A load that ends when the test says so. */
function slowLoad() {
  /** @type {(value: string) => void} */
  let finish = () => {};
  const value = new Promise(resolve => (finish = resolve));
  return { load: () => value, finish };
}

/** Returns a cache whose leases only the test grants. @param {import('../lib/types.js').CacheOptions} [options] */
async function connect(options) {
  daemon.grants = false;
  const rows = rumor.cache('rows', { ttl: 86_400_000, ...options });
  const stream = await daemon.nextStream();
  /** Returns when the client has handled the lines. @param {object[]} lines */
  async function send(...lines) {
    stream.send(...lines, { topic: 'cache.other', payload: 'key', ack: 'last' });
    while (!(await daemon.nextAck())[0].endsWith('last'));
  }
  const grant = () => send({ current_until: now() + 600_000 });
  await grant();
  return { rows, stream, send, grant };
}

/** @param {import('node:test').TestContext} context @param {number} ms */
function suspend(context, ms) {
  const wall = Date.now;
  context.mock.method(Date, 'now', () => wall() + ms);
}

test('keeps each result, but no error', async () => {
  const { rows } = await connect();
  assert.equal(await rows.get(7, key => typeof key), 'number');
  assert.deepEqual([await rows.get('7', NEW), await rows.get(7n, NEW)], ['number', 'number']);
  await rows.get('absent', () => undefined);
  assert.equal(await rows.get('absent', NEW), undefined);
  await assert.rejects(
    rows.get('key', () => BigInt('x')),
    SyntaxError,
  );
  assert.equal(await rows.get('key', NEW), 'new');
  assert.deepEqual(rows.stats, { hits: 3, misses: 4, bypassed: 0, unconfirmed: 0, size: 3 });
});

test('limits the number and the age of values', async context => {
  const { rows } = await connect({ maxEntries: 2, ttl: 200_000 });
  for (const key of ['a', 'b', 'a', 'c']) await rows.get(key, OLD);
  assert.deepEqual([await rows.get('a', NEW), await rows.get('b', NEW), rows.stats.size], ['old', 'new', 2]);
  suspend(context, 201_000);
  assert.deepEqual([await rows.get('a', NEW), rows.connected], ['new', true]);
});

test('checks names, options and keys', async () => {
  for (const name of ['', '..', 'a/b', 'a\n', 'a'.repeat(65)]) assert.throws(() => rumor.cache(name), /1 to 64/);
  /** @type {any[]} */
  const options = [{ ttl: 0 }, { maxEntries: 1.5 }, { serveStale: 'no' }, { max: 1 }];
  for (const each of options) assert.throws(() => rumor.cache('rows', each), new RegExp(Object.keys(each)[0]));
  const rows = rumor.cache('rows');
  assert.equal(rumor.cache('rows', { ttl: 300_000 }), rows);
  assert.throws(() => rumor.cache('rows', { ttl: 1 }), /already has the options/);
  for (const key of /** @type {any[]} */ ([undefined, null, 1.5, 2 ** 53, true, {}, Buffer.from('a')])) {
    for (const call of [rows.get(key, OLD), rows.purge(key), rows.purge(['a', key])])
      await assert.rejects(call, /a key must be/);
  }
  // @ts-expect-error: the second key would be lost
  await assert.rejects(rows.purge('a', 'b'), /an array of keys/);
  process.env.RUMOR_NODE = 'n1,n2';
  await rumor.close();
  useClient({ url: undefined });
  assert.throws(() => rumor.cache('rows'), /only one/);
});

test('a record purges its key, and all others clear the cache', async () => {
  const { rows, send } = await connect();
  const topic = 'cache.rows';
  for (const [line, size] of /** @type {[object, number][]} */ ([
    [{ topic, payload: 'a' }, 1],
    [{ topic: 'cache.rows2', payload: 'a' }, 2],
    [{ topic, payload: '' }, 0],
    [{ topic, payload_base64: '/w==' }, 0],
    [{ gap: {} }, 0],
  ])) {
    for (const key of ['a', 'b']) await rows.get(key, OLD);
    await send({ ...line, ack: '1' });
    assert.equal(rows.stats.size, size);
  }
});

test('concurrent misses share a load, but not after a purge', async () => {
  const { rows, send } = await connect();
  const [first, second] = [slowLoad(), slowLoad()];
  const before = [rows.get('a', first.load), rows.get('a', assert.fail)];
  await send({ topic: 'cache.rows', payload: 'a', ack: '1' });
  const after = [rows.get('a', second.load)];
  first.finish('old');
  assert.deepEqual(await Promise.all(before), ['old', 'old']);
  after.push(rows.get('a', assert.fail));
  second.finish('new');
  assert.deepEqual([...(await Promise.all(after)), await rows.get('a', assert.fail)], ['new', 'new', 'new']);
});

test('a load that hangs does not block its key', async context => {
  const { rows } = await connect();
  const { load, finish } = slowLoad();
  const hung = rows.get('a', load);
  suspend(context, 11_000);
  assert.deepEqual([await rows.get('a', NEW), await rows.get('a', assert.fail)], ['new', 'new']);
  finish('old');
  assert.deepEqual([await hung, await rows.get('a', assert.fail)], ['old', 'new']);
});

test('a load may read its own key, and two loads each other', async () => {
  const { rows } = await connect();
  assert.equal(await rows.get('a', () => rows.get('a', OLD)), 'old');
  assert.equal(await rows.get('b', () => setImmediate().then(() => rows.get('b', OLD))), 'old');
  const other = rumor.cache('other');
  daemon.grants = true;
  await until(() => other.connected);
  const crossed = [
    rows.get('c', () => setImmediate().then(() => other.get('c', OLD))),
    other.get('c', () => setImmediate().then(() => rows.get('c', OLD))),
  ];
  assert.deepEqual(await Promise.all(crossed), ['old', 'old']);
});

test('loads share the load of a third key', async () => {
  const { rows } = await connect();
  const { load, finish } = slowLoad();
  const reads = [rows.get('a', () => rows.get('c', load)), rows.get('b', () => rows.get('c', assert.fail))];
  finish('shared');
  assert.deepEqual(await Promise.all(reads), ['shared', 'shared']);
});

test('without a lease, it neither reads, stores nor shares', async context => {
  const { rows, grant } = await connect();
  await rows.get('a', OLD);
  suspend(context, 601_000);
  const { load, finish } = slowLoad();
  const bypassing = rows.get('a', load);
  assert.deepEqual([await rows.get('a', NEW), rows.connected, rows.stats.bypassed], ['new', false, 2]);
  assert.match(String(rows.error), /no lease/);
  await grant();
  finish('old');
  await bypassing;
  assert.deepEqual([rows.stats.size, rows.connected, rows.error], [0, true, undefined]);
});

test('a renewal keeps the values, but a lapse without a read drops them and their loads', async context => {
  const { rows, grant } = await connect();
  await rows.get('a', OLD);
  await grant();
  assert.equal(await rows.get('a', NEW), 'old');
  const { load, finish } = slowLoad();
  const overtaken = rows.get('b', load);
  suspend(context, 601_000);
  await grant();
  finish('old');
  await overtaken;
  assert.deepEqual([await rows.get('a', NEW), await rows.get('b', NEW)], ['new', 'new']);
});

test('a new connection empties the cache', async () => {
  const { rows, stream } = await connect();
  await rows.get('a', OLD);
  daemon.grants = true;
  stream.end();
  await daemon.nextStream();
  await until(() => rows.connected);
  assert.deepEqual([await rows.get('a', NEW), daemon.ended], ['new', []]);
  assert.equal(opened()[1].query.get('process'), 'process-1');
});

test('it ends its process and begins another if the daemon stops or removes it', async () => {
  const rows = rumor.cache('rows');
  for (const code of ['stopped', 'condition_failed']) {
    (await daemon.nextStream()).send({ error: 'the end', code });
    await until(() => daemon.ended.shift());
  }
  await until(() => opened().length === 3 && rows.connected);
  assert.deepEqual(
    opened().map(each => each.query.get('process')),
    [null, null, null],
  );
});

test('all caches share a stream, which a further cache replaces', async () => {
  const caches = ['a', 'b'].map(name => rumor.cache(name));
  await until(() => caches.every(each => each.connected));
  const third = rumor.cache('c');
  assert.deepEqual([third.connected, caches[0].connected], [false, true]);
  await until(() => third.connected && daemon.ended.length);
  const many = Array.from({ length: 30 }, (_, index) => rumor.cache(`n${index}`));
  await until(() => many[0].connected);
  assert.ok(rumor.cache('last').connected);
  assert.deepEqual(
    opened().map(({ path, query }) => `${path} ${query.get('cache')} ${query.getAll('topics')}`),
    ['cache.a,cache.b', 'cache.a,cache.b,cache.c', 'cache.*'].map(each => `/v1/consumers/caches/records true ${each}`),
  );
});

test('with serveStale, it bypasses only until the first lease', async context => {
  const early = rumor.cache('rows', { ttl: 86_400_000, serveStale: true });
  await early.get('a', () => 'early');
  const { rows, send, grant } = await connect({ serveStale: true });
  await rows.get('a', OLD);
  suspend(context, 601_000);
  await rows.get('b', OLD);
  await send({ current_until: now() - 1 });
  assert.deepEqual([await rows.get('a', NEW), await rows.get('b', NEW), rows.connected], ['old', 'old', false]);
  await grant();
  assert.equal(await rows.get('a', NEW), 'new');
  const { path, query } = opened()[0];
  assert.deepEqual(
    [path, query.get('temporary'), query.has('cache')],
    ['/v1/consumers/caches.stale/records', 'true', false],
  );
});

test('with serveStale, a replaced stream is no outage', async () => {
  const { rows } = await connect({ serveStale: true });
  await rows.get('a', OLD);
  rumor.cache('other', { serveStale: true });
  await until(() => daemon.ended.length);
  assert.equal(await rows.get('a', NEW), 'new');
});

test('errors of the stream are logged once, and only after a read', async () => {
  daemon.refusal = DENIED;
  const rows = rumor.cache('rows');
  await until(() => opened().length >= 2);
  assert.deepEqual([warnings, rows.error?.code], [[], 'denied']);
  assert.equal(await rows.get('a', NEW), 'new');
  const count = opened().length;
  await until(() => opened().length >= count + 2);
  assert.deepEqual(warnings, ['rumor: the caches: no right']);
});

test('close gives up the lease, and caches then bypass', async () => {
  const { rows } = await connect({ serveStale: true });
  await rows.get('a', OLD);
  await rumor.close();
  assert.deepEqual([await rows.get('a', NEW), await rumor.cache('late').get('a', NEW)], ['new', 'new']);
  await assert.rejects(rows.purge('a'), { code: 'stopped' });
  await until(() => daemon.ended.length);
  assert.deepEqual([rows.connected, rows.stats.size], [false, 0]);
});

test('caches and flags let a program exit, which gives up their leases', async () => {
  daemon.firstLines = [CURRENT, { ack: '1' }];
  await runProgram(`
    const rows = rumor.cache('rows');
    await rumor.flags('f/', { name: 'w', defaults: { a: 1 } });
    while (!rows.connected) await new Promise(resolve => setTimeout(resolve, 5));`);
  assert.equal(daemon.ended.length, 2);
});

test('a daemon that hangs does not keep a program alive', async () => {
  daemon.streamDelay = 600_000;
  daemon.holdsPurges = true;
  const { stderr } = await runProgram(`await rumor.cache('rows').purge('a', { within: 500 }).catch(() => {});`);
  assert.match(stderr, /could not store the purge of 1 of its keys/);
});

test('a host that drops packets does not keep a program alive', async context => {
  // The system ignores further connections when the backlog of this listener is full.
  const listener = new Worker(
    `
    const server = require('node:net').createServer().listen({ host: '127.0.0.1', port: 0, backlog: 1 }, () => {
      require('node:worker_threads').parentPort.postMessage(server.address().port);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    });`,
    { eval: true },
  );
  context.after(() => listener.terminate());
  const [port] = await once(listener, 'message');
  const { stderr } = await runProgram(`
    const unanswered = new Rumor({ url: 'http://127.0.0.1:${port}', timeout: 2000 });
    for (const name of ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h']) {
      unanswered.flags('f/', { name, defaults: { a: 1 } });
      await unanswered.cache(name).purge('key', { within: 300 }).catch(() => {});
    }`);
  assert.match(stderr, /the cache 'h' could not store/);
});

test('without a cluster, a cache is local', async () => {
  useClient({ url: 'none' });
  const rows = rumor.cache('rows');
  await rows.get('a', OLD);
  assert.deepEqual([await rows.get('a', NEW), rows.connected], ['old', true]);
  await rows.purge('a');
  assert.equal(await rows.get('a', NEW), 'new');
  await rows.clear();
  assert.equal(rows.stats.size, 0);
});
