import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import http from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { Rumor } from '../lib/client.js';
import { Settings } from '../lib/settings.js';
import { Token } from '../lib/token.js';
import { CURRENT, FakeDaemon, until } from './fake-daemon.js';

const LOCAL_TOKEN = `bearer secret\nserver ${'A'.repeat(43)}\nnode 127.0.0.1:`;
const options = { name: 'c', onGap() {} };
const record = (id = '1', payload = 'text') => ({ id, topic: 'news', payload, ack: id });

let directory = '';
let tokenFile = '';
/** @type {FakeDaemon} */
let daemon;
/** @type {import('../lib/types.js').Rumor} */
let rumor;

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'rumor-'));
  tokenFile = join(directory, 'web.token');
  process.env = { RUMOR_DATA_DIR: directory };
  // The host of the test can have the secret of a real daemon.
  writeFileSync(join(directory, 'unsecured-1'), '');
  daemon = await new FakeDaemon().start();
  rumor = new Rumor({ url: daemon.url, timeout: 60_000, logger: { warn() {} } });
});

afterEach(async () => {
  await rumor.close();
  daemon.close();
  rmSync(directory, { recursive: true });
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
  rumor = new Rumor({ url: daemon.url, tokenFile });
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
  rumor = new Rumor({ url: daemon.url, tokenFile });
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

test('fails a record and continues', async () => {
  const binary = { id: '2', topic: 'news', payload_base64: '/w==', ack: '2' };
  daemon.firstLines = [CURRENT, record(), binary, record('3', '3')];
  await rumor.consume('news', async payload => BigInt(payload), options);
  await until(() => daemon.acks.length === 3);
  assert.deepEqual(daemon.acks, [
    ['1', 'failed'],
    ['2', 'failed'],
    ['3', null],
  ]);
});

test('a forgotten process is connected only after onGap', async () => {
  let calls = 0;
  const consumer = await rumor.consume('news', String, { name: 'c', onGap: () => assert.equal(++calls, 2) });
  daemon.firstLines = ['', '', record()];
  (await daemon.nextStream()).end();
  for (const outcome of ['retrying', null]) {
    const stream = await daemon.nextStream();
    assert.deepEqual([await daemon.nextAck(), consumer.connected], [['1', null], false]);
    stream.send({ gap: {}, ack: 'gap' });
    assert.deepEqual(await daemon.nextAck(), ['gap', outcome]);
    assert.equal(consumer.connected, false);
    if (!outcome) stream.send(CURRENT);
  }
  await until(() => consumer.connected);
  assert.ok(daemon.requests.slice(1).every(each => each.query.get('process') === 'process-1'));
});

test('a failed onGap outweighs the word of the daemon', async () => {
  let calls = 0;
  const consumer = await rumor.consume('news', String, { name: 'c', onGap: () => assert.equal(++calls, 2) });
  daemon.firstLines = [CURRENT, record()];
  (await daemon.nextStream()).send({ gap: {}, ack: 'gap' });
  assert.deepEqual(await daemon.nextAck(), ['gap', 'retrying']);
  assert.deepEqual([await daemon.nextAck(), consumer.connected], [['1', null], false]);
  (await daemon.nextStream()).send({ gap: {}, ack: 'gap' });
  await until(() => consumer.connected);
});

test('is cut off by silence and with its daemon', async context => {
  const consumer = await rumor.consume('news', String, options);
  assert.ok(consumer.connected);
  const later = performance.now() + 21_000;
  const clock = context.mock.method(performance, 'now', () => later);
  assert.equal(consumer.connected, false);
  clock.mock.restore();
  daemon.headers = { 'rumor-out-of-contact': '5' };
  (await daemon.nextStream()).send(record());
  await until(() => !consumer.connected);
  assert.match(String(consumer.error), /out of contact/);
});

test('a refused acknowledgement does not hide a takeover', async () => {
  const consumer = await rumor.consume('news', String, { ...options, durable: true });
  daemon.answers = [[404, { code: 'not_known', detail: 'no such process' }]];
  const stream = await daemon.nextStream();
  stream.send(record());
  await until(() => consumer.error);
  stream.send({ error: 'taken over', code: 'condition_failed' });
  await until(() => consumer.error?.code === 'condition_failed');
  assert.deepEqual(daemon.streams, []);
});

test('keeps its connection open until it has another', async () => {
  writeFileSync(tokenFile, 'bearer valid\n');
  /** @type {string[]} */
  const warnings = [];
  rumor = new Rumor({ url: daemon.url, tokenFile, timeout: 60_000, logger: { warn: text => warnings.push(text) } });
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
