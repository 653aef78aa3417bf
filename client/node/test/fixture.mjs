// Gives each test of a file a fake daemon, and a client of it.

import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach } from 'node:test';
import { promisify } from 'node:util';
import { Rumor } from '../lib/client.js';
import { FakeDaemon } from './fake-daemon.mjs';

/** @type {[number, object]} */
export const DENIED = [403, { code: 'denied', detail: 'no right' }];

export let directory = '';
/** @type {FakeDaemon} */
export let daemon;
/** @type {import('../lib/types.js').Rumor} */
export let rumor;
/** @type {string[]} */
export let warnings;

/** Replaces the client. @param {import('../lib/types.js').Options} [options] */
export function useClient(options) {
  rumor = new Rumor({ url: daemon.url, timeout: 60_000, logger: { warn: text => warnings.push(text) }, ...options });
}

/** Runs a program with a client `rumor` to its end. @param {string} code */
export function runProgram(code) {
  const program = `
    import { Rumor } from '${new URL('../lib/client.js', import.meta.url)}';
    const rumor = new Rumor({ url: '${daemon.url}', timeout: 600_000 });
    ${code}`;
  const options = { env: process.env, timeout: 60_000 };
  return promisify(execFile)(process.execPath, ['--input-type=module', '-e', program], options);
}

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'rumor-'));
  process.env = { RUMOR_DATA_DIR: directory };
  // The host of the test can have the secret of a real daemon.
  writeFileSync(join(directory, 'unsecured-1'), '');
  daemon = await new FakeDaemon().start();
  warnings = [];
  useClient();
});

afterEach(async () => {
  await rumor.close();
  daemon.close();
  rmSync(directory, { recursive: true });
});
