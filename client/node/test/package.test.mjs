// Uses the packed package as applications do, outside the checkout. The installation needs no registry.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { chmodSync, cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, beforeEach, test } from 'node:test';
import { promisify } from 'node:util';
import { CURRENT, until } from './fake-daemon.mjs';
import { daemon, directory } from './fixture.mjs';

const CLIENT = join(import.meta.dirname, '..');
const TOOLS = join(CLIENT, 'node_modules');
const { PATH } = process.env;
const home = mkdtempSync(join(tmpdir(), 'rumor-application-'));

/** @param {string} program @param {string[]} parameters */
function run(program, ...parameters) {
  const env = { ...process.env, PATH, HOME: home, RUMOR_URL: daemon?.url };
  return promisify(execFile)(program, parameters, { cwd: home, env, timeout: 600_000 }).catch(error => {
    throw new Error(`${error.message}\n${error.stdout}`);
  });
}

/** @param {string} name @param {string[]} parameters */
const tool = (name, ...parameters) => run(join(TOOLS, '.bin', name), ...parameters);

/** @param {string} file @param {string} content */
const save = (file, content) => writeFileSync(join(home, file), content);

/** @param {string} file @param {string} [content] */
function node(file, content) {
  if (content) save(file, content);
  return run(process.execPath, file);
}

before(async () => {
  chmodSync(home, 0o755);
  save('package.json', '{}');
  await run('npm', 'pack', '--offline', CLIENT);
  await run('tar', '-czf', 'lru-cache.tgz', '-C', TOOLS, 'lru-cache');
  const packages = readdirSync(home).filter(each => each.endsWith('.tgz'));
  await run('npm', 'install', '--offline', '--no-audit', ...packages);
});

beforeEach(() => {
  daemon.firstLines = [CURRENT, { key: 'f/limit', value: '5' }, { ack: '0' }];
});

after(() => rmSync(home, { recursive: true }));

test('import and require get the same classes', async () => {
  const { stdout, stderr } = await node(
    'both.mjs',
    `
    import { createRequire } from 'node:module';
    import { Rumor, RumorError, WaitError } from 'rumor-client';
    const required = createRequire(import.meta.url)('rumor-client');
    console.log(...[Rumor, RumorError, WaitError].map(each => each === required[each.name]));`,
  );
  assert.deepEqual([stdout, stderr], ['true true true\n', '']);
});

test('only caches need a dependency', async () => {
  const copy = join(directory, 'client');
  cpSync(join(home, 'node_modules/rumor-client'), copy, { recursive: true });
  const program = `
    const { Rumor } = require(${JSON.stringify(copy)});
    new Rumor().flags('f/', { name: 'w', defaults: { limit: 1 } }).then(flags => console.log(flags.get('limit')));`;
  assert.equal((await node('bare.js', program)).stdout, '5\n');
});

test('Jest loads it, also with fake timers', async () => {
  save(
    'shop.test.js',
    `
    const { Rumor } = require('rumor-client');
    const options = { name: 'w', defaults: { limit: 1 } };

    test('with fake timers', async () => {
      jest.useFakeTimers({ now: 0 });
      const rumor = new Rumor({ url: 'none' });
      const rows = rumor.cache('rows', { ttl: 3_600_000 });
      await rows.get('a', () => rows.get('a', () => 1));
      expect(await rows.get('a', () => 2)).toBe(1);
      await rows.purge('a');
      expect(await rows.get('a', () => 3)).toBe(3);
      jest.advanceTimersByTime(3_700_000);
      expect(await rows.get('a', () => 4)).toBe(4);
      const flags = await rumor.flags('f/', options);
      flags.override({ limit: 2 })[Symbol.dispose]();
      expect(flags.get('limit')).toBe(1);
      await rumor[Symbol.asyncDispose]();
      expect(jest.getTimerCount()).toBe(0);
      jest.useRealTimers();
    });

    test('with a daemon', async () => {
      const rumor = new Rumor();
      expect((await rumor.flags('f/', options)).get('limit')).toBe(5);
      await rumor.set('key', Buffer.from('value'));
      await rumor.cache('rows').purge('a');
      await rumor.close();
    }, 600_000);`,
  );
  assert.match((await tool('jest', '--runInBand', '--cacheDirectory', 'jest')).stderr, /2 passed, 2 total/);
});

for (const [module, file, output] of [
  ['commonjs', 'typed.ts', 'typed.js'],
  ['node16', 'typed.cts', 'typed.cjs'],
  ['nodenext', 'typed.mts', 'typed.mjs'],
]) {
  test(`TypeScript with ${module} has its types and 'await using', without disposables in its lib`, async () => {
    save(
      file,
      `
      import { Rumor } from 'rumor-client';

      async function main() {
        await using rumor = new Rumor();
        {
          await using watch = await rumor.watch('f/', { name: 'w' });
          await using flags = await rumor.flags('f/', { name: 'w', defaults: { limit: 1, checkout: true } });
          const limit: number = flags.get('limit');
          const text: string | undefined = watch.get('limit');
          const length: number = await rumor.cache('rows').get('key', async key => key.length);
          console.log(limit, text, length, flags.get('checkout') === false);
          await using consumer = await rumor.consume('news', String, { name: 'c', onGap() {} });
          // @ts-expect-error: the flag is a boolean
          const checkout: string = flags.get('checkout');
          // @ts-expect-error: the values are strings
          await rumor.cache<string>('rows').get('key', () => 1);
          // @ts-expect-error: binary values are no strings
          const bytes: string | undefined = await rumor.get('key', { binary: true });
        }
        return rumor;
      }
      main().then(rumor => rumor.get('key')).catch(error => console.log(error.code));`,
    );
    const types = ['--typeRoots', join(TOOLS, '@types'), '--types', 'node'];
    await tool('tsc', '--strict', '--module', module, '--target', 'es2020', '--lib', 'es2020', ...types, file);
    assert.equal((await node(output)).stdout, '5 5 3 false\nstopped\n');
    await until(() => daemon.ended.length >= 3);
  });
}

/** Runs a bundle of this code in a directory without packages. @param {string} format @param {string} code */
async function bundle(format, code) {
  save('entry.mjs', `import { Rumor } from 'rumor-client'; ${code}.then(console.log);`);
  const file = join(directory, format === 'esm' ? 'bundle.mjs' : 'bundle.cjs');
  await tool('esbuild', 'entry.mjs', '--bundle', '--platform=node', `--format=${format}`, `--outfile=${file}`);
  return (await node(file)).stdout;
}

test('a bundle contains the dependency, and needs no require for the client itself', async () => {
  assert.equal(await bundle('cjs', `new Rumor({ url: 'none' }).cache('rows').get('key', String)`), 'key\n');
  assert.equal(await bundle('esm', `new Rumor().set('key', '').then(result => result.id)`), 'n1~a/1\n');
});

/** Evaluates a module five times, and the client too, as a development server does. @param {string} statement */
async function reload(statement) {
  save(
    'shared.js',
    `
    const { Rumor } = require('rumor-client');
    async function start() {
      const rumor = new Rumor();
      const rows = rumor.cache('rows');
      await rumor.consume('news', String, { name: 'c', onGap() {} });
      await rumor.watch('f/', { name: 'w' });
      await rumor.flags('f/', { name: 'w', defaults: { limit: 1 } });
      while (!rows.connected) await new Promise(resolve => setTimeout(resolve, 5));
    }
    module.exports = ${statement};`,
  );
  const { stderr } = await node(
    'server.js',
    `
    (async () => {
      for (let edit = 0; edit < 5; edit++) {
        for (const file in require.cache) delete require.cache[file];
        await require('./shared.js');
      }
      process.exit();
    })();`,
  );
  return stderr;
}

test('a hot reload warns once about each kind of copy', async () => {
  const copies = (await reload('start()')).match(/(?<=has opened ).*(?= 3 times)/g);
  assert.deepEqual(copies?.sort(), ['the caches', "the consumer 'c'", "the flags of 'f/'", "the watch of 'f/'"]);
});

test('the recipe of that warning leaves one copy', async () => {
  assert.equal(await reload('globalThis.shared ??= start()'), '');
  assert.equal(daemon.requests.filter(each => each.query.has('pid')).length, 4);
});

test('a worker keeps its token after it has changed its user and its directory', async () => {
  writeFileSync(join(home, 'web.token'), 'bearer secret\n', { mode: 0o600 });
  await node(
    'worker.mjs',
    `
    import { chmodSync } from 'node:fs';
    import { Rumor } from 'rumor-client';
    const rumor = new Rumor({ tokenFile: 'web.token' });
    if (process.getuid() === 0) process.setuid(65534);
    else chmodSync('web.token', 0);
    process.chdir('/');
    await rumor.flags('f/', { name: 'w', defaults: { limit: 1 } });
    await rumor.set('key', 'value');`,
  );
  assert.deepEqual([...new Set(daemon.requests.map(each => each.authorization))], ['Bearer secret']);
  assert.equal(daemon.ended.length, 1);
});
