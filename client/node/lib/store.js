// The values of one cache in this process, and the loads that may still add one.

'use strict';

const { now } = require('./lease.js');
const { Load } = require('./load.js');

/**
 * @import { RumorError } from './results.js'
 * @typedef {{ isConnectedAt(time: number): boolean, error: RumorError | undefined }} Source Supplies the purges.
 */

/** The purge of this key clears a cache. */
const ALL = '';
// No read joins an older load, so that one that hangs does not block its key.
const MAX_SHARE_MS = 10_000;

class Store {
  hits = 0;
  misses = 0;
  bypassed = 0;
  /** @type {Source | undefined} */
  source;
  /** Whether it is also used without a lease. */
  servesStale = false;
  /** @type {import('lru-cache').LRUCache<string, { value: unknown }>} */
  #entries;
  /** @type {Map<string, { load: Load, began: number }>} A purge removes the load of its key, which then is neither shared nor stored. */
  #loads = new Map();
  /** One reading of the clock serves the lease and the time to live. */
  #time = 0;

  /** @param {number} maxEntries @param {number} ttl */
  constructor(maxEntries, ttl) {
    // All other parts of the client work without this package.
    const { LRUCache } = require('lru-cache');
    // The option `max` would allocate memory for all entries at once.
    const limit = { maxSize: maxEntries, sizeCalculation: () => 1 };
    this.#entries = new LRUCache({ ...limit, ttl, ttlResolution: 0, perf: { now: () => this.#time } });
  }

  /** @template K @param {string} id @param {K} key @param {(key: K) => unknown} load */
  get(id, key, load) {
    if (!this.#checkLease()) {
      this.bypassed++;
      return load(key);
    }
    const entry = this.#entries.get(id);
    if (!entry) return this.#miss(id, key, load);
    this.hits++;
    return entry.value;
  }

  /** @template K @param {string} id @param {K} key @param {(key: K) => unknown} load */
  #miss(id, key, load) {
    this.misses++;
    const running = this.#loads.get(id);
    if (running && this.#time - running.began <= MAX_SHARE_MS) {
      return running.load.wouldDeadlock() ? load(key) : running.load.join();
    }
    // A slow load keeps its entry, so that it can still store its value.
    const own = Object.assign(running ?? {}, { load: new Load(), began: this.#time });
    this.#loads.set(id, own);
    return own.load.run(async () => {
      try {
        const value = await load(key);
        if (this.#checkLease() && this.#loads.get(id) === own) this.#entries.set(id, { value });
        return value;
      } finally {
        if (this.#loads.get(id) === own) this.#loads.delete(id);
      }
    });
  }

  /** Returns whether the values may be used, and otherwise drops them. */
  #checkLease() {
    this.#time = now();
    if (this.servesStale || this.source?.isConnectedAt(this.#time)) return true;
    this.purge(ALL);
    return false;
  }

  /** @param {string} id */
  purge(id) {
    if (id !== ALL) {
      this.#loads.delete(id);
      this.#entries.delete(id);
    } else if (this.#loads.size || this.#entries.size) {
      this.#loads.clear();
      this.#entries.clear();
    }
  }

  get size() {
    return this.#checkLease() ? this.#entries.size : 0;
  }
}

module.exports = { ALL, Store };
