// Sends the last requests of a program that exits without `close`: the ends of its processes, and its queued purges.
//
// The event loop does not run during the event 'exit'. So a worker thread sends the requests, and this thread blocks.

'use strict';

const { existsSync } = process.getBuiltinModule('node:fs');
const { join } = process.getBuiltinModule('node:path');
const { Worker } = process.getBuiltinModule('node:worker_threads');

// The worker needs time for its start, and a second for its requests.
const LIMIT_MS = 2000;

/**
 * @typedef {object} LastRequest
 * @property {import('./settings.js').Settings} settings
 * @property {string} method
 * @property {string} url
 * @property {string} [body]
 * @property {() => void} [onFailure]
 */

/** @type {Set<() => LastRequest | undefined>} */
const owners = new Set();

/** Returns a function that undoes it. @param {() => LastRequest | undefined} stop */
function atExit(stop) {
  if (!owners.size) process.on('exit', sendAll);
  owners.add(stop);
  return () => {
    owners.delete(stop);
    if (!owners.size) process.off('exit', sendAll);
  };
}

function sendAll() {
  const all = [...owners].flatMap(stop => stop() ?? []);
  // The worker sets the number of each request that succeeds, and the last one at its end.
  const done = new Int32Array(new SharedArrayBuffer(4 * (all.length + 1)));
  try {
    const file = join(__dirname, 'exit-worker.js');
    if (all.length && existsSync(file)) {
      const requests = all.map(({ settings, method, url, body }) => ({ copy: settings.copy(), method, url, body }));
      // The worker must not load the modules that the options of the program name.
      new Worker(file, { workerData: { requests, done }, execArgv: [], env: {} });
      Atomics.wait(done, all.length, 0, LIMIT_MS);
    }
  } catch {
    // A bundler can have moved this file, or permissions can forbid workers. The leases then expire.
  }
  all.forEach((each, index) => Atomics.load(done, index) || each.onFailure?.());
}

module.exports = { atExit };
