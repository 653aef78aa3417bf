// The worker thread of exit.js.

'use strict';

const { workerData } = process.getBuiltinModule('node:worker_threads');
const { BRIEF_MS, Http } = require('./http.js');
const { Settings } = require('./settings.js');
const { keepAlive } = require('./waits.js');

/** @type {{ requests: { copy: ReturnType<Settings['copy']>, method: string, url: string, body?: string }[], done: Int32Array }} */
const { requests, done } = workerData;

async function sendAll() {
  const deadline = performance.now() + BRIEF_MS;
  for (const [index, { copy, method, url, body }] of requests.entries()) {
    await new Http(Settings.restore(copy), BRIEF_MS).request(method, url, body, { deadline }).then(
      () => Atomics.store(done, index, 1),
      () => {},
    );
  }
}

void keepAlive(sendAll()).finally(() => {
  Atomics.store(done, requests.length, 1);
  Atomics.notify(done, requests.length);
});
