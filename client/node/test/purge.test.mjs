import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { until } from './fake-daemon.mjs';
import { daemon, DENIED, rumor, runProgram, warnings } from './fixture.mjs';

const PATIENT = { within: 600_000 };
const STOPPING = { code: 'stopped', detail: 'the node stops' };

/** @type {import('../lib/types.js').Cache} */
let rows;

beforeEach(() => {
  daemon.holdsPurges = true;
  rows = rumor.cache('rows');
});

/** Answers the next request, and returns its keys. @param {number} [status] @param {object} [body] */
async function answer(status, body) {
  const purge = await daemon.nextPurge();
  purge.answer(status, body);
  return purge.keys;
}

/** Stops the monotonic clock. Returns a function that advances it. @param {import('node:test').TestContext} context */
function stopClock(context) {
  let time = performance.now();
  context.mock.method(performance, 'now', () => time);
  return (ms = 0) => void (time += ms);
}

test('acts on the own process first, and waits for the daemon', async () => {
  await until(() => rows.connected);
  for (const key of ['1', 'b', 'c']) await rows.get(key, String);
  let isConfirmed = false;
  const purged = rows.purge(new Set([1, 'b', '1']), PATIENT).then(() => (isConfirmed = true));
  assert.equal(rows.stats.size, 1);
  const request = await daemon.nextPurge();
  assert.deepEqual([request.keys, isConfirmed], [['1', 'b'], false]);
  request.answer();
  await purged;
  await rows.purge([]);
  assert.deepEqual(daemon.purges, []);
});

test('concurrent purges travel together, and do not wait for an open request', async context => {
  const advance = stopClock(context);
  const calls = [rows.purge('a', { within: 9000 }), rows.purge('b', PATIENT), rows.purge('c', { within: 60_000 })];
  const first = await daemon.nextPurge();
  advance(251);
  const second = await daemon.nextPurge();
  assert.deepEqual([first.keys, first.within, second.keys], [['a'], 9500, ['b', 'c']]);
  assert.ok(Math.abs(second.within - (600_000 - 251 - 500)) <= 1);
  second.answer();
  first.answer();
  await Promise.all(calls);
});

test('keys that a request cannot carry become a clear', async () => {
  function* endless() {
    for (let key = 0; ; key++) yield key;
  }
  const most = Array.from({ length: 4096 }, (_, index) => String(index));
  for (const keys of [endless(), '', ['a', '\ud800'], ['a'.repeat(500_000), 'b'], [...most, 'a'], most]) {
    const purged = rows.purge(keys, PATIENT);
    assert.deepEqual(await answer(), keys === most ? most : 'all');
    await purged;
  }
  const purged = rows.purge('a', PATIENT);
  await answer(413, { code: 'too_large', detail: 'the payload is too large' });
  assert.equal(await answer(), 'all');
  await purged;
});

test('a full queue becomes a clear', async context => {
  stopClock(context);
  const calls = Array.from({ length: 4098 }, (_, key) => rows.purge(key, PATIENT));
  assert.deepEqual([await answer(), await answer()], [['0'], 'all']);
  await Promise.all(calls);
});

test('a stored purge that is unconfirmed names the hosts, and is not repeated', async () => {
  const consumers = [{ host: 'n2', name: 'caches', state: 'unknown', description: 'absent' }];
  const failed = assert.rejects(rows.purge('a', PATIENT), { name: 'WaitError', hosts: ['n2'] });
  await answer(424, { id: 'n1~a/7', handled: false, hosts: 2, handled_hosts: 1, consumers });
  await failed;
  const next = rows.purge('b', PATIENT);
  assert.deepEqual([await answer(), await next, rows.stats.unconfirmed], [['b'], undefined, 1]);
});

test('a caller waits through a short outage, and takes no other answer for a confirmation', async context => {
  stopClock(context);
  const purged = rows.purge('a', PATIENT);
  const keys = [await answer(0), await answer(503, STOPPING), await answer(200, {}), await answer()];
  await purged;
  assert.deepEqual([keys, rows.stats.unconfirmed], [Array(4).fill(['a']), 0]);
});

test('after five seconds of failures, callers fail at once, and their keys are still delivered', async context => {
  const advance = stopClock(context);
  const failed = assert.rejects(rows.purge('a', PATIENT), { name: 'RumorError', code: 'stopped' });
  await answer(503, STOPPING);
  const second = await daemon.nextPurge();
  advance(5001);
  second.answer(503, STOPPING);
  await failed;
  await assert.rejects(rows.purge('b', PATIENT), /unconfirmed: the node stops/);
  assert.deepEqual([await answer(), rows.stats.unconfirmed], [['a', 'b'], 2]);
  daemon.holdsPurges = false;
  // The client can still be reading the answer.
  while (await rows.purge('c', PATIENT).catch(() => setTimeout(5, true)));
});

test('a refusal fails at once, and the keys are still delivered', async () => {
  const failed = assert.rejects(rows.purge('a', PATIENT), { code: 'denied' });
  await answer(...DENIED);
  await failed;
  assert.deepEqual(await answer(), ['a']);
});

test('within and a signal end the wait, but not the purge', async () => {
  await assert.rejects(rows.purge('a', { within: 1 }), { code: 'outcome_unknown', message: /1 ms have passed/ });
  assert.deepEqual(await answer(), ['a']);
  const controller = new AbortController();
  const aborted = rows.purge('b', { ...PATIENT, signal: controller.signal });
  controller.abort();
  await assert.rejects(aborted, { code: 'outcome_unknown', cause: controller.signal.reason });
  assert.deepEqual(await answer(), ['b']);
  await assert.rejects(rows.clear({ signal: controller.signal }), /aborted/);
  assert.deepEqual([await answer(), rows.stats.unconfirmed], ['all', 3]);
});

test('close sends the keys that may not be stored, and logs their loss', async context => {
  stopClock(context);
  const calls = ['a', 'b'].map(key => assert.rejects(rows.purge(key, PATIENT), { code: 'stopped' }));
  const open = await daemon.nextPurge();
  const closed = rumor.close();
  assert.deepEqual(await answer(503, STOPPING), ['b', 'a']);
  open.answer(503, STOPPING);
  await Promise.all([closed, ...calls]);
  assert.match(warnings.join('\n'), /^rumor: the cache 'rows' could not store the purge of 2 of its keys.*$/);
});

test('an exit sends the queued keys', async () => {
  daemon.holdsPurges = false;
  await runProgram(`for (const key of ['a', 'b']) rumor.cache('rows').purge(key); process.exit();`);
  assert.ok(daemon.requests.some(each => each.body === '["b","a"]'));
});
