// The worker thread of exit.js.

import { workerData } from 'node:worker_threads';
import { BRIEF_MS, Http } from './http.js';
import { Settings } from './settings.js';

/** @type {{ endings: import('./exit.js').Ending[], done: Int32Array }} */
const { endings, done } = workerData;

const deadline = performance.now() + BRIEF_MS;

try {
  for (const { source, process: id } of endings) {
    process.env = source.env;
    await new Http(new Settings(source.options), BRIEF_MS).endProcess(id, deadline);
  }
} finally {
  Atomics.store(done, 0, 1);
  Atomics.notify(done, 0);
}
