// Node.js in `trial caches`. CacheProgram.java describes the input and output.
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { LRUCache } from 'lru-cache';
import { Rumor, RumorError } from '../../../../../client/node/lib/client.js';

const [capacity, ttl] = [200_000, 3_600_000];
const rows = new Rumor().cache(process.argv[3], { maxEntries: capacity, ttl });
const lru = new LRUCache({ max: capacity, ttl });
const usual = { get: (key, load) => lru.get(key) ?? lru.set(key, load(key)) };
let loads = 0;
const load = key => ({ key, number: ++loads });

function* numbered(first, end) {
  for (let k = first; k < end; k++) yield `row:${k}`;
}

const operations = {
  async connect() {
    while (!rows.connected) await sleep(10);
    return 0;
  },
  async hits(which, size, count) {
    const cache = which === 'rumor' ? rows : usual;
    const keys = Array.from({ length: size }, (_, k) => `row:${(k * 7_919) % size}`);
    const passes = Math.max(1, Math.floor(count / size));
    for (;;) {
      await sleep(1); // awaited hits never return to the event loop, which renews the lease
      const [before, start] = [loads, performance.now()];
      for (let pass = 0; pass < passes; pass++) {
        for (let k = 0; k < keys.length; k++) await cache.get(keys[k], load);
      }
      if (loads === before) return (1e6 * (performance.now() - start)) / (passes * size);
    }
  },
  async purge(count) {
    const start = performance.now();
    await rows.purge(numbered(0, count), { within: 300_000 });
    return performance.now() - start;
  },
  async fail(first, end) {
    for (const key of numbered(first, end)) {
      const error = await rows.purge(key).catch(thrown => thrown);
      if (!(error instanceof RumorError)) throw error ?? new Error('a purge has succeeded without a daemon');
    }
    globalThis.gc();
    return process.memoryUsage().heapUsed;
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const [name, ...words] = line.split(' ');
  console.log(await operations[name](...words.map(word => (/^\d+$/.test(word) ? Number(word) : word))));
}
