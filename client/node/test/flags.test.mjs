import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { until } from './fake-daemon.mjs';
import { daemon, DENIED, rumor, useClient, warnings } from './fixture.mjs';

const defaults = { checkout: true, limit: 10, motto: 'hello' };
const options = { name: 'shop', defaults };

beforeEach(() => {
  daemon.firstLines = [{ reset: true }, { ack: '0' }];
});

/** @template {Record<string, boolean | number | string>} D @param {D} declared */
async function connect(declared) {
  const flags = await rumor.flags('f/', { name: 'shop', defaults: declared });
  const stream = await daemon.nextStream();
  await daemon.nextAck();
  /** Returns the parameters of the acknowledgement. @param {object[]} lines */
  async function change(...lines) {
    stream.send(...lines, { ack: '1' });
    await daemon.nextAck();
    return /** @type {URLSearchParams} */ (daemon.requests.findLast(each => each.body === '1')?.query);
  }
  return { flags, stream, change };
}

test('declares its names, and starts with the valid values', async () => {
  daemon.firstLines = [
    { reset: true },
    { key: 'f/limit', value: '5' },
    { key: 'f/checkout', value: 'of' },
    { ack: '0' },
  ];
  const { flags } = await connect(defaults);
  await until(() => flags.connected);
  assert.deepEqual([flags.get('checkout'), flags.get('limit'), flags.get('motto')], [true, 5, 'hello']);
  assert.equal(flags.error?.message, 'f/checkout must be true, false, on or off');
  assert.deepEqual(
    [daemon.requests[0].path, daemon.requests[0].body],
    ['/v1/watches/shop/keys', '["checkout","limit","motto"]'],
  );
  // @ts-expect-error: the types know the names too
  assert.throws(() => flags.get('toString'), /declared are checkout, limit, motto/);
});

test('the default says how a value is parsed', async () => {
  const { flags, change } = await connect(defaults);
  /** @type {[keyof typeof defaults, Record<string, unknown>, string[]][]} */
  const cases = [
    ['checkout', { OFF: false, '\ufeff On\r\n': true, true: true, False: false }, ['', '1', 'yes', 'constructor']],
    [
      'limit',
      { '+7': 7, ' -1.5e2\n': -150, '.5': 0.5, 0: 0, '3.': 3 },
      ['', '0x10', '1_0', '1e999', 'NaN', 'Infinity', '٣', '1 2'],
    ],
    ['motto', { '': '', '\ufeff a\n': '\ufeff a\n' }, []],
  ];
  for (const [name, valid, invalid] of cases) {
    for (const [value, parsed] of Object.entries(valid)) {
      assert.deepEqual([(await change({ key: `f/${name}`, value })).get('outcome'), flags.get(name)], [null, parsed]);
    }
    const last = flags.get(name);
    for (const line of [...invalid.map(value => ({ value })), { value_base64: '/w==' }]) {
      assert.deepEqual([(await change({ key: `f/${name}`, ...line })).getAll('key'), flags.get(name)], [[name], last]);
    }
    await change({ key: `f/${name}`, deleted: true });
    assert.deepEqual([flags.get(name), flags.error?.code === 'failed'], [defaults[name], false]);
  }
});

test('an invalid value is refused for its key alone, and stays secret', async () => {
  const { flags, change } = await connect(defaults);
  await change({ key: 'f/limit', value: 'secret' });
  const ack = await change({ key: 'f/checkout', value: 'off' }, { key: 'f/other', value_base64: '/w==' });
  const reason = 'f/limit must be a finite decimal number';
  assert.deepEqual([ack.get('outcome'), ack.get('reason'), ack.getAll('key')], ['failed', reason, ['limit']]);
  assert.deepEqual([flags.get('checkout'), warnings], [false, [`rumor: the flags of 'f/': ${reason}`]]);
});

test('a refusal of more than 32 keys names none', async () => {
  const names = Array.from({ length: 33 }, (_, index) => `n${index}`);
  const { change } = await connect(Object.fromEntries(names.map(name => [name, 1])));
  const ack = await change(...names.map(name => ({ key: `f/${name}`, value: 'x' })));
  assert.deepEqual([ack.get('outcome'), ack.getAll('key'), ack.get('reason')?.length], ['failed', [], 200]);
});

test('an incomplete change is invisible, and the values outlast the daemon', async () => {
  const { flags, stream, change } = await connect(defaults);
  await change({ key: 'f/limit', value: '1' });
  daemon.refusal = DENIED;
  stream.send({ reset: true }, { key: 'f/limit', value: '2' });
  stream.end();
  await until(() => flags.error?.code === 'denied');
  assert.deepEqual([flags.get('limit'), flags.connected], [1, false]);
});

test('starts with the defaults after a refusal, and keeps trying', async () => {
  daemon.refusal = [400, { code: 'needs_upgrade', detail: 'too old' }];
  const flags = await rumor.flags('f/', options);
  assert.equal(flags.get('limit'), 10);
  await until(() => flags.error?.code === 'needs_upgrade' && warnings.length);
  daemon.firstLines = [{ key: 'f/limit', value: '5' }, { ack: '0' }];
  daemon.refusal = undefined;
  await until(() => flags.connected);
  assert.deepEqual([flags.get('limit'), flags.error], [5, undefined]);
});

test('starts with the defaults if the daemon hangs', async () => {
  daemon.streamDelay = 600_000;
  const flags = await rumor.flags('f/', options);
  assert.deepEqual([flags.get('limit'), flags.error?.message], [10, 'it is not ready after 5000 ms']);
});

test('checks the name and the defaults', async () => {
  const many = Object.fromEntries(Array.from({ length: 257 }, (_, index) => [index, 1]));
  for (const each of /** @type {any[]} */ ([undefined, {}, many, { '': 1 }, { a: null }, { a: 1n }, ['a']])) {
    await assert.rejects(rumor.flags('f/', { name: 'shop', defaults: each }), TypeError);
  }
  await assert.rejects(rumor.flags('f/', { name: 'a b', defaults }), /1 to 64/);
  assert.deepEqual(daemon.requests, []);
});

test('only flags without a cluster can be overridden', async () => {
  const real = await rumor.flags('f/', options);
  assert.throws(() => real.override({ limit: 1 }), /RUMOR_URL=none/);
  await rumor.close();
  useClient({ url: 'none' });
  const flags = await rumor.flags('f/', options);
  const read = () => [flags.get('checkout'), flags.get('limit')];
  const [first, second] = [flags.override({ checkout: false, limit: 1 }), flags.override({ limit: 2 })];
  assert.deepEqual([read(), flags.connected], [[false, 2], true]);
  first.restore();
  assert.deepEqual(read(), [true, 2]);
  second[Symbol.dispose]();
  // @ts-expect-error: JavaScript can pass it
  assert.throws(() => flags.override({ limit: 3, checkout: 'off' }), /must be a boolean/);
  // @ts-expect-error: JavaScript can pass it
  assert.throws(() => flags.override({ other: 1 }), /declared are/);
  assert.deepEqual(read(), [true, 10]);
});

test('a prefix without its slash, or a name with the prefix, is an error', async () => {
  await assert.rejects(rumor.flags('flags', { name: 'shop', defaults: { on: true } }), /'flagson'/);
  await assert.rejects(rumor.flags('f/', { name: 'shop', defaults: { 'f/on': true } }), /'f\/f\/on'/);
});
