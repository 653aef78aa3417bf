// The worker thread of exit.js.

'use strict';

const { workerData } = process.getBuiltinModule('node:worker_threads');
const { BRIEF_MS, Http } = require('./http.js');
const { Settings } = require('./settings.js');

/** @type {{ endings: import('./exit.js').Ending[], done: Int32Array }} */
const { endings, done } = workerData;

const deadline = performance.now() + BRIEF_MS;

async function endAll() {
  for (const { source, process: id } of endings) {
    process.env = source.env;
    await new Http(new Settings(source.options), BRIEF_MS).endProcess(id, deadline);
  }
}

void endAll().finally(() => {
  Atomics.store(done, 0, 1);
  Atomics.notify(done, 0);
});
