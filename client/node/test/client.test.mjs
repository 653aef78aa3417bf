import assert from 'node:assert/strict';
import { getEventListeners, once } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import http from 'node:http';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { beforeEach, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { Rumor } from '../lib/client.js';
import { now } from '../lib/lease.js';
import { Settings } from '../lib/settings.js';
import { Token } from '../lib/token.js';
import { CURRENT, FakeDaemon, TRICKLE, until } from './fake-daemon.mjs';
import { daemon, directory, rumor, runProgram, useClient, warnings } from './fixture.mjs';

const LOCAL_TOKEN = `bearer secret\nserver ${'A'.repeat(43)}\nnode 127.0.0.1:`;
const options = { name: 'c', onGap() {} };
const record = (id = '1', payload = 'text') => ({ id, topic: 'news', payload, ack: id });

let tokenFile = '';

beforeEach(() => {
  tokenFile = join(directory, 'web.token');
});

test('finds the daemon', () => {
  const urls = () => new Settings({}).urls.map(String);
  assert.deepEqual(urls(), ['http://127.0.0.1:7500/']);
  assert.equal(String(new Settings({ tokenFile }).urls), 'https://127.0.0.1:7500/');
  process.env.RUMOR_NODE = 'n1, [::1]:7401';
  assert.deepEqual(urls(), ['https://n1:7500/', 'http://[::1]:7501/']);
  process.env.RUMOR_URL = 'https://rumor/below/';
  assert.deepEqual(urls(), ['https://rumor/below/']);
});

test('refuses bad settings', async () => {
  assert.throws(() => new Rumor({ url: 'localhost:7500' }), /no URL/);
  assert.throws(() => new Rumor({ url: 'http://n1:7500', tokenFile }), /unencrypted/);
  process.env.RUMOR_NODE = 'n1,n2';
  await assert.rejects(new Rumor().watch('flags/'), /only one/);
});

test('reads token files', () => {
  assert.throws(() => new Token(tokenFile), /cannot read the token file/);
  for (const text of ['\ufeffbearer a-_1\r\n', '# bearer old\nname web\n  bearer\ta-_1 # new']) {
    writeFileSync(tokenFile, text);
    assert.equal(new Token(tokenFile).bearer, 'a-_1');
  }
  writeFileSync(tokenFile, 'bearer\nkey secret\n');
  assert.throws(() => new Token(tokenFile), /no valid line 'bearer'/);
});

test('rereads a rotated token', async () => {
  useClient({ tokenFile });
  for (const bearer of ['old', 'new']) {
    writeFileSync(tokenFile, `bearer ${bearer}\n`);
    await rumor.set('key', 'value');
  }
  assert.deepEqual(
    daemon.requests.map(each => each.authorization),
    ['Bearer old', 'Bearer new'],
  );
});

test('a failed wait names the hosts', async () => {
  daemon.answers = [[424, { id: 'n1~a/7', reached: false, missing: ['n2'] }]];
  await assert.rejects(rumor.broadcast('news', '', { wait: 'all' }), {
    name: 'WaitError',
    id: 'n1~a/7',
    hosts: ['n2'],
  });
});

/** The fake daemon has no security. ClientProofIT has the tests with real daemons. @param {string} [url] */
async function write(url) {
  process.env.RUMOR_NODE = `127.0.0.1:${nodePort()}`;
  const client = new Rumor({ url, timeout: 60_000 });
  await client.set('key', 'value').finally(() => client.close());
}

const nodePort = () => Number(new URL(daemon.url).port) - 100;

test('a token needs a proof', async () => {
  process.env.RUMOR_TOKEN_FILE = tokenFile;
  writeFileSync(tokenFile, LOCAL_TOKEN);
  await assert.rejects(write(), { code: 'unreachable', message: /does not use encryption/ });
  for (const trust of ['', 'server short', 'authority AAAA']) {
    writeFileSync(tokenFile, `bearer secret\n${trust}`);
    await assert.rejects(write(), { code: 'denied', message: /no valid line 'server'/ });
  }
  assert.deepEqual(daemon.requests, []);
});

test('a local token claims its port until a mark ends the claim', async () => {
  writeFileSync(join(directory, 'local.token'), LOCAL_TOKEN + (nodePort() + 1));
  await write();
  writeFileSync(join(directory, 'local.token'), LOCAL_TOKEN + nodePort());
  const message = new RegExp(`local.token belongs .*/unsecured-${nodePort()}$`);
  for (const url of [undefined, daemon.url]) await assert.rejects(write(url), { code: 'unreachable', message });
  writeFileSync(join(directory, `unsecured-${nodePort()}`), '');
  await write();
  assert.deepEqual(
    daemon.requests.map(each => each.authorization),
    [undefined, undefined],
  );
});

test('a damaged local token claims all ports', async () => {
  writeFileSync(join(directory, 'local.token'), '');
  await write();
  rmSync(join(directory, 'unsecured-1'));
  await assert.rejects(write(), /local.token belongs to a daemon with security/);
});

test('a package for proxies cannot redirect a request', async context => {
  const proxy = await new FakeDaemon().start();
  context.after(proxy.close);
  const { request } = http;
  /** @param {http.RequestOptions} given @param {() => void} callback */
  const redirect = (given, callback) => request(proxy.url, { ...given, agent: false }, callback);
  context.mock.method(http, 'request', redirect);
  await write();
  assert.deepEqual([daemon.requests.length, proxy.requests], [1, []]);
});

test('a burst shares connections, and fails together', async () => {
  const burst = () => Promise.allSettled(Array.from({ length: 500 }, () => rumor.set('key', 'value')));
  assert.ok((await burst()).every(each => each.status === 'fulfilled'));
  assert.ok(new Set(daemon.requests.map(each => each.port)).size < 250);
  await rumor.close();
  useClient({ tokenFile });
  const errors = (await burst()).map(each => each.status === 'rejected' && each.reason.code);
  assert.deepEqual([...new Set(errors)], ['denied']);
});

test('a lost write is not repeated', async () => {
  daemon.answers = [
    [0, ''],
    [502, 'Bad Gateway'],
    [200, '<html>'],
  ];
  for (let count = 0; count < 3; count++) await assert.rejects(rumor.set('key', 'value'), { code: 'outcome_unknown' });
  assert.equal(daemon.requests.length, 3);
});

test('a lost wait keeps the id', async () => {
  daemon.answers = [
    [201, { id: 'n1~a/7' }],
    [0, ''],
  ];
  await assert.rejects(rumor.set('key', 'value', { wait: 'handled' }), { name: 'WaitError', id: 'n1~a/7' });
});

test('only the daemon says that a key is absent', async () => {
  daemon.answers = [
    [404, { code: 'not_known', detail: 'no such key' }],
    [404, 'Not Found'],
  ];
  assert.equal(await rumor.get('key'), undefined);
  await assert.rejects(rumor.get('key'), { code: 'unreachable' });
  assert.equal(daemon.requests[0].port, daemon.requests[1].port);
});

test('an old daemon gets one clear error', async () => {
  daemon.headers = {};
  /** @type {[number, unknown]} */
  const refusal = [400, { code: 'invalid', detail: "unknown parameter 'requires'" }];
  daemon.answers = [refusal, [200, { version: '0.7.0' }], refusal, [0, '']];
  const code = 'needs_upgrade';
  await assert.rejects(rumor.set('key', 'value'), { code, message: /0\.7\.0, .* 0\.8 .* upgrade the daemon first/ });
  await assert.rejects(rumor.get('key'), { code, message: /before 0\.8/ });
  assert.equal(String(daemon.requests[0].query), 'requires=0.8');
});

test('a proxy may remove the release', async () => {
  daemon.headers = {};
  daemon.answers = [
    [404, { code: 'not_known', detail: 'no such key' }],
    [200, { version: '0.10.0' }],
  ];
  assert.equal(await rumor.get('key'), undefined);
});

test('text of other hosts stays text', async () => {
  const [text, shown] = ['a\n\x1b[2J\x9b\u202e\u2028ü', 'a\\n\\u001b[2J\\u009b\\u202e\\u2028ü'];
  const consumers = [{ host: 'n2', name: 'c', state: 'removed', description: text }];
  daemon.answers = [
    [424, { id: 'n1~a/7', handled: false, hosts: 1, handled_hosts: 0, consumers }],
    [403, { code: 'denied', detail: text }],
  ];
  const message = `n1~a/7 is stored, but handled on 0 of 1 hosts: n2 c ${shown}`;
  await assert.rejects(rumor.broadcast('news', '', { wait: 'handled' }), { message });
  await assert.rejects(rumor.broadcast('news', ''), { message: shown });
});

// The timeout of the client is 60 s, so only `within` can end the calls in these tests in time.
test('within ends a call to a daemon that trickles', { timeout: 40_000 }, async () => {
  daemon.answers = [TRICKLE, TRICKLE, [201, { id: 'n1~a/7' }], TRICKLE];
  await assert.rejects(rumor.broadcast('news', '', { wait: 'handled' }), { code: 'outcome_unknown' });
  for (const code of ['outcome_unknown', 'not_reached']) {
    await assert.rejects(rumor.set('key', 'value', { wait: 'handled', within: 2000 }), { code });
  }
  assert.ok(parseInt(daemon.requests[3].query.get('within') ?? '') <= 2000);
});

test(
  'within ends a handshake and the wait for one, but not those of other calls',
  { timeout: 40_000 },
  async context => {
    /** @type {import('node:net').Socket[]} */
    const sockets = [];
    const hung = createServer(socket => sockets.push(socket)).listen(0, '127.0.0.1');
    context.after(() => hung.close());
    await once(hung, 'listening');
    const { port } = /** @type {import('node:net').AddressInfo} */ (hung.address());
    useClient({ url: `https://127.0.0.1:${port}` });
    /** @type {number[]} */
    const ended = [];
    const calls = [100, 50_000, 50_001, 1].map(within =>
      assert
        .rejects(rumor.delete('key', { wait: 'all', within }), { code: 'unreachable' })
        .then(() => ended.push(within)),
    );
    await until(() => ended.length >= 2 && sockets.length === 3);
    assert.deepEqual(ended.sort(), [1, 100]);
    sockets.forEach(each => each.destroy());
    await Promise.all(calls);
  },
);

test('checks a write before it is sent', async () => {
  // @ts-expect-error: JavaScript can pass it
  await assert.rejects(rumor.set('key', undefined), TypeError);
  await assert.rejects(rumor.set('key', '\ud800'), TypeError);
  await assert.rejects(rumor.set('key', 'value', { wait: 'handled', within: 0 }), RangeError);
  assert.deepEqual(daemon.requests, []);
});

test('acknowledges after the callback and at close', async () => {
  let mayEnd = false;
  daemon.firstLines = [CURRENT, record()];
  const consumer = await rumor.consume('news', () => until(() => mayEnd), options);
  await until(() => daemon.requests.length > 1); // a sign of life
  assert.deepEqual(daemon.acks, []);
  void setTimeout(50).then(() => (mayEnd = true));
  await consumer.close();
  assert.deepEqual(daemon.acks, [['1', null]]);
});

test('sends no sign of life before it has the id of its process', async () => {
  daemon.streamDelay = 4200;
  await rumor.consume('news', String, options);
  assert.deepEqual(
    daemon.requests.filter(each => !each.query.has('topics') && !each.query.has('process')),
    [],
  );
});

test('a failed record is followed by onGap', async () => {
  /** @type {unknown[]} */
  const calls = [];
  const onGap = () => calls.push(['gap', consumer.connected]) === 1 && AbortSignal.abort().throwIfAborted();
  /** @type {import('../lib/types.js').Consumer} */
  const consumer = await rumor.consume('news', async payload => calls.push(BigInt(payload)), { name: 'c', onGap });
  await until(() => consumer.connected);
  const binary = { id: '2', topic: 'news', payload_base64: '/w==', ack: '2' };
  (await daemon.nextStream()).send(record(), binary, record('3', '3'));
  await until(() => daemon.acks.length === 3);
  assert.deepEqual(daemon.acks, [
    ['1', 'failed'],
    ['2', 'failed'],
    ['3', null],
  ]);
  assert.deepEqual(calls, [...Array(3).fill(['gap', false]), 3n]);
  assert.deepEqual([consumer.connected, consumer.error, daemon.streams], [true, undefined, []]);
});

test('a durable consumer repeats a failed record with growing pauses', async () => {
  /** @type {number[]} */
  const times = [];
  daemon.firstLines = [CURRENT, record(), record('2')];
  const callback = () => times.push(performance.now()) <= 2 && AbortSignal.abort().throwIfAborted();
  await rumor.consume('news', callback, { name: 'c', onGap: assert.fail, durable: true });
  for (const outcome of ['retrying', 'retrying', null]) {
    const [ids, actual] = await daemon.nextAck();
    assert.deepEqual([ids[0], actual], ['1', outcome]);
  }
  assert.ok(times[2] - times[1] > 1900);
});

test('a record that always fails prevents neither start nor close', async () => {
  daemon.firstLines = [record(), CURRENT];
  const consumer = await rumor.consume('news', payload => BigInt(payload), { ...options, durable: true });
  assert.equal(consumer.connected, false);
  assert.match(String(consumer.error), /SyntaxError/);
  await consumer.close();
  assert.deepEqual([daemon.acks[0], daemon.ended], [['1', 'retrying'], [['process-1', true]]]);
});

test('a forgotten process is connected only after onGap', async () => {
  let calls = 0;
  const consumer = await rumor.consume('news', String, { name: 'c', onGap: () => assert.equal(++calls, 2) });
  daemon.firstLines = ['', '', record()];
  (await daemon.nextStream()).end();
  const stream = await daemon.nextStream();
  assert.deepEqual([await daemon.nextAck(), consumer.connected], [['1', null], false]);
  stream.send({ gap: {}, ack: 'gap' });
  for (const outcome of ['retrying', null]) {
    assert.deepEqual([await daemon.nextAck(), consumer.connected], [['gap', outcome], false]);
  }
  stream.send(CURRENT);
  await until(() => consumer.connected);
  assert.ok(daemon.requests.slice(1).every(each => each.query.get('process') === 'process-1'));
});

test('a failed onGap outlasts the connection', async () => {
  /** @type {string[]} */
  const calls = [];
  const onGap = () => calls.push('gap') && assert.ok(daemon.streams.length);
  const consumer = await rumor.consume('news', payload => calls.push(payload), { name: 'c', onGap });
  daemon.firstLines = [CURRENT, record()];
  daemon.answersToIds = [[0, '']];
  const stream = await daemon.nextStream();
  stream.send({ gap: {}, ack: 'gap' });
  assert.deepEqual([await daemon.nextAck(), consumer.connected], [['gap', 'retrying'], false]);
  stream.end();
  assert.deepEqual(await daemon.nextAck(), ['1', null]);
  assert.deepEqual([calls.slice(-3), consumer.error?.code === 'failed'], [['gap', 'gap', 'text'], false]);
});

test('is connected only until the time that the daemon states', async context => {
  daemon.grants = false;
  daemon.firstLines = [CURRENT, { no_lease: 'no\nmajority' }];
  const consumer = await rumor.consume('news', String, options);
  await until(() => consumer.error?.message === 'no lease: no\\nmajority');
  assert.deepEqual([consumer.connected, daemon.requests[0].query.get('pid')], [false, String(process.pid)]);
  (await daemon.nextStream()).send({ current_until: now() + 600_000 }, { no_lease: 'a minority' }, record());
  await daemon.nextAck();
  assert.deepEqual([consumer.connected, consumer.error], [true, undefined]);
  const afterSuspension = Date.now() + 601_000;
  context.mock.method(Date, 'now', () => afterSuspension);
  assert.deepEqual([consumer.connected, consumer.error?.message], [false, 'no lease: a minority']);
});

test('a wall clock that is set back does not prolong a lease', context => {
  const [before, wall, monotonic] = [now(), Date.now(), performance.now()];
  context.mock.method(Date, 'now', () => wall - 3_600_000);
  context.mock.method(performance, 'now', () => monotonic + 6001);
  assert.ok(now() >= before + 6000);
});

test('a lease ends with its stream', async () => {
  const consumer = await rumor.consume('news', String, options);
  await until(() => consumer.connected);
  daemon.grants = false;
  daemon.firstLines = [CURRENT, record()];
  (await daemon.nextStream()).end();
  await daemon.nextAck();
  assert.deepEqual([consumer.connected, daemon.ended], [false, []]);
});

test('a lease waits for the values before it', async () => {
  let mayEnd = false;
  daemon.grants = false;
  daemon.firstLines = [{ reset: true }, { ack: '1' }];
  const flags = await rumor.watch('f/', { name: 'w', onChange: values => until(() => !values.size || mayEnd) });
  (await daemon.nextStream()).send({ key: 'f/a', value: '1' }, { ack: '2' }, { current_until: now() + 600_000 });
  const count = daemon.requests.length;
  await until(() => daemon.requests.slice(count).some(each => each.query.has('time')));
  assert.equal(flags.connected, false);
  mayEnd = true;
  await until(() => flags.connected);
});

test('asks for leases in a steady flow of acknowledgements', async () => {
  await rumor.consume('news', String, options);
  const stream = await daemon.nextStream();
  const times = () => daemon.requests.flatMap(each => each.query.getAll('time')).map(Number);
  await until(() => (stream.send(record()), times().length >= 3));
  assert.ok(times()[2] - times()[1] > 1900);
});

test('a watch without a name depends on the contact of its daemon', async context => {
  daemon.firstLines = [{ cursor: '1' }];
  const flags = await rumor.watch('f/');
  await until(() => flags.connected);
  const later = performance.now() + 21_000;
  const clock = context.mock.method(performance, 'now', () => later);
  assert.equal(flags.connected, false);
  clock.mock.restore();
  daemon.headers = { 'rumor-out-of-contact': '5' };
  await until(() => /out of contact/.test(String(flags.error)));
  assert.equal(flags.connected, false);
});

test('close ends the process before its stream', async () => {
  await (await rumor.consume('news', String, options)).close();
  assert.deepEqual(daemon.ended, [['process-1', true]]);
});

test('a failed start ends the process', async () => {
  daemon.firstLines = [{ error: 'removed', code: 'condition_failed' }];
  await assert.rejects(rumor.consume('news', String, options), { code: 'condition_failed' });
  await until(() => daemon.ended.length);
});

test('an exit without close ends the process', async () => {
  for (const end of ['process.exit(1)', 'throw new Error()']) {
    const run = runProgram(`await rumor.consume('news', String, { name: 'c', onGap() {} }); ${end}`);
    await assert.rejects(run, { code: 1 });
    assert.equal((await until(() => daemon.ended.shift()))[0], 'process-1');
  }
});

test('keeps calling without a readable token, also during a callback', async () => {
  let mayEnd = false;
  const anonymousCalls = () =>
    daemon.requests.filter(each => !each.authorization).map(each => each.query.get('process'));
  writeFileSync(tokenFile, 'bearer valid\n');
  useClient({ tokenFile });
  daemon.firstLines = [CURRENT, record()];
  const consumer = await rumor.consume('news', () => until(() => mayEnd), options);
  rmSync(tokenFile);
  await until(() => anonymousCalls().length);
  (await daemon.nextStream()).end();
  mayEnd = true;
  await until(() => anonymousCalls().length >= 3);
  assert.deepEqual([[...new Set(anonymousCalls())], consumer.connected], [['process-1'], false]);
});

test('a refused acknowledgement does not hide a takeover', async () => {
  const consumer = await rumor.consume('news', String, { ...options, durable: true });
  daemon.answersToIds = [[404, { code: 'not_known', detail: 'no such process' }]];
  const stream = await daemon.nextStream();
  stream.send(record());
  await until(() => consumer.error?.code === 'not_known');
  stream.send({ error: 'taken over', code: 'condition_failed' });
  await until(() => consumer.error?.code === 'condition_failed');
  await until(() => daemon.ended.length);
  assert.deepEqual([daemon.streams, daemon.ended.length], [[], 1]);
});

test('keeps its connection open until it has another', async () => {
  writeFileSync(tokenFile, 'bearer valid\n');
  useClient({ tokenFile });
  await rumor.consume('news', String, options);
  const stream = await daemon.nextStream();
  rmSync(tokenFile);
  stream.send(record());
  await until(() => (stream.send(''), warnings.length));
  await setTimeout(200);
  assert.ok(stream.isOpen());
  writeFileSync(tokenFile, 'bearer valid\n');
  await until(() => !stream.isOpen());
  assert.equal(daemon.streams.length, 1);
});

test('a watch changes at once, and keeps its values after a refusal', async () => {
  /** @type {unknown[]} */
  const seen = [];
  daemon.firstLines = [{ reset: true }, { key: 'f/b', value: '1' }, { ack: '1' }];
  const flags = await rumor.watch('f/', {
    name: 'w',
    onChange: values => seen.push([...values]) && BigInt(values.get('b') ?? ''),
  });
  assert.deepEqual(daemon.acks.shift(), ['1', null]);
  const stream = await daemon.nextStream();
  for (const [value, outcome, visible] of [
    ['x', 'failed', '1'],
    ['1', null, '1'],
    ['2', null, '2'],
  ]) {
    stream.send({ key: 'f/b', deleted: true }, { key: 'f/b', value }, { ack: value });
    assert.deepEqual([await daemon.nextAck(), [...flags]], [[value, outcome], [['b', visible]]]);
  }
  assert.deepEqual(seen, [[['b', '1']], [['b', 'x']], [['b', '2']]]);
});

test('a consumer keeps the program alive, also without a daemon', async () => {
  const run = runProgram(`
    const consumer = await rumor.consume('news', () => console.log('handled') ?? void consumer.close(), { name: 'c', onGap() {} });`);
  await until(() => daemon.requests.some(each => each.path.endsWith('/ack')));
  daemon.firstLines = [CURRENT, record()];
  (await daemon.nextStream()).end();
  assert.equal((await run).stdout, 'handled\n');
});

test('an aborted signal prevents each request', async () => {
  const signal = AbortSignal.abort(new Error('too late'));
  const calls = [
    rumor.get('key', { signal }),
    rumor.list('', { signal }),
    rumor.set('key', 'value', { signal, wait: 'handled' }),
    rumor.delete('key', { signal }),
    rumor.broadcast('news', '', { signal }),
    rumor.broadcastMany([['news', '']], { signal }),
    rumor.consume('news', String, { ...options, signal }),
    rumor.watch('f/', { signal }),
    rumor.flags('f/', { name: 'w', defaults: { a: 1 }, signal }),
  ];
  await Promise.all(calls.map(each => assert.rejects(each, signal.reason)));
  // @ts-expect-error: JavaScript can pass it
  await assert.rejects(rumor.get('key', { signal: new AbortController() }), /must be an AbortSignal/);
  assert.deepEqual(daemon.requests, []);
});

test('an abort shows how far a call has come', async () => {
  /** @param {number} count @param {(signal: AbortSignal) => Promise<unknown>} call */
  function abortAtRequest(count, call) {
    const controller = new AbortController();
    void until(() => daemon.requests.length >= count).then(() => controller.abort());
    return call(controller.signal);
  }
  daemon.answers = [TRICKLE, TRICKLE, [201, { id: 'n1~a/7' }], TRICKLE];
  await assert.rejects(
    abortAtRequest(1, signal => rumor.get('key', { signal })),
    { name: 'AbortError' },
  );
  await assert.rejects(
    abortAtRequest(2, signal => rumor.set('key', '', { signal })),
    { code: 'outcome_unknown' },
  );
  await assert.rejects(
    abortAtRequest(4, signal => rumor.set('key', '', { signal, wait: 'handled' })),
    { name: 'WaitError', id: 'n1~a/7' },
  );
  daemon.firstLines = [''];
  await assert.rejects(
    abortAtRequest(5, signal => rumor.watch('f/', { signal })),
    { name: 'AbortError' },
  );
});

test('a write that is aborted during its handshake is not sent', async () => {
  const controller = new AbortController();
  const call = rumor.set('key', 'aborted', { signal: controller.signal });
  controller.abort();
  await assert.rejects(call, { name: 'AbortError' });
  await rumor.set('key', 'sent');
  assert.deepEqual(
    daemon.requests.map(each => each.body),
    ['sent'],
  );
});

test('a signal closes a consumer, and keeps no listener', async () => {
  const controller = new AbortController();
  const { signal } = controller;
  await rumor.set('key', '', { signal });
  await rumor.cache('rows').purge('key', { signal });
  await (await rumor.consume('news', String, { ...options, signal })).close();
  assert.deepEqual(getEventListeners(signal, 'abort'), []);
  const consumer = await rumor.consume('news', String, { ...options, signal });
  controller.abort();
  assert.equal(consumer.connected, false);
  await until(() => daemon.ended.length === 2);
});

test('only open copies of a stream cause a warning', async () => {
  for (let count = 0; count < 3; count++) await (await rumor.consume('news', String, options)).close();
  for (const name of ['a', 'a', 'b', 'c']) await rumor.consume('news', String, { ...options, name });
  assert.deepEqual(warnings, []);
  for (let count = 0; count < 2; count++) await rumor.consume('news', String, { ...options, name: 'a' });
  assert.match(warnings.join('\n'), /^rumor: this process has opened the consumer 'a' 3 times.*$/);
});

test('without a cluster, each request names the setting', async () => {
  process.env = { RUMOR_URL: 'none', RUMOR_NODE: 'not valid' };
  useClient({ url: undefined });
  const calls = [rumor.get('key'), rumor.set('key', ''), rumor.watch('f/'), rumor.consume('news', String, options)];
  await Promise.all(calls.map(each => assert.rejects(each, { code: 'invalid', message: /RUMOR_URL.*'none'/ })));
});
