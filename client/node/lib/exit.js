// Tells the daemon that the processes of the open streams have ended, if the program exits without `close`.
//
// The event loop does not run during the event 'exit'. So a worker thread sends the requests, and this thread blocks.

'use strict';

const { existsSync } = process.getBuiltinModule('node:fs');
const { join } = process.getBuiltinModule('node:path');
const { Worker } = process.getBuiltinModule('node:worker_threads');

// The worker needs time for its start, and a second for its requests.
const LIMIT_MS = 2000;

/** @typedef {{ source: import('./settings.js').Settings['source'], process: string }} Ending */

/** @type {Set<() => Ending | undefined>} */
const streams = new Set();

/** Returns a function that undoes it. @param {() => Ending | undefined} stop */
function atExit(stop) {
  if (!streams.size) process.on('exit', endAll);
  streams.add(stop);
  return () => {
    streams.delete(stop);
    if (!streams.size) process.off('exit', endAll);
  };
}

function endAll() {
  const endings = [...streams].flatMap(stop => stop() ?? []);
  const done = new Int32Array(new SharedArrayBuffer(4));
  try {
    const file = join(__dirname, 'exit-worker.js');
    if (!endings.length || !existsSync(file)) return;
    // The worker must not load the modules that the options of the program name.
    new Worker(file, { workerData: { endings, done }, execArgv: [], env: {} });
    Atomics.wait(done, 0, 0, LIMIT_MS);
  } catch {
    // A bundler can have moved this file, or permissions can forbid workers. The leases then expire.
  }
}

module.exports = { atExit };
