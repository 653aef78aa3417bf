// The caches of a client, as the application sees them.

'use strict';

const { isDeepStrictEqual } = process.getBuiltinModule('node:util');
const { checkName, checkSignal, DAY_MS, duration, shown } = require('./checks.js');
const { Feed } = require('./feed.js');
const { now } = require('./lease.js');
const { Batch, Purges } = require('./purges.js');
const { closedError, RumorError } = require('./results.js');
const { ALL, Store } = require('./store.js');

/** @import { Cache as Api, CacheOptions, PurgeOptions } from './types.js' */

// A Map has room for about 16 million.
const MAX_ENTRIES = 10_000_000;
const WITHOUT_CLUSTER = { isConnectedAt: () => true, error: undefined };

/** @typedef {{ options: CacheOptions, store: Store, feed?: Feed, purges?: Purges, isClosed?: boolean }} Parts */

class Caches {
  /** @type {Map<string, { cache: Cache, parts: Parts }>} */
  #byName = new Map();
  #feeds;
  #isClosed = false;

  /** @param {import('./stream.js').Context} context */
  constructor(context) {
    this.context = context;
    this.#feeds = { strict: new Feed(context, false), stale: new Feed(context, true) };
  }

  /** @param {string} name @param {CacheOptions} given */
  get(name, given) {
    checkName('a cache', name);
    const options = checkOptions(given);
    const known = this.#byName.get(name) ?? this.#create(name, options);
    if (isDeepStrictEqual(known.parts.options, options)) return known.cache;
    throw new TypeError(`the cache '${name}' already has the options ${shown(known.parts.options)}`);
  }

  /** @param {string} name @param {Required<CacheOptions>} options */
  #create(name, options) {
    /** @type {Parts} */
    const parts = { options, store: new Store(options.maxEntries, options.ttl) };
    if (this.#isClosed) {
      disconnect(parts);
    } else if (this.context.http.settings.hasNoCluster) {
      parts.store.source = WITHOUT_CLUSTER;
    } else {
      parts.feed = options.serveStale ? this.#feeds.stale : this.#feeds.strict;
      parts.feed.add(name, parts.store);
      parts.purges = new Purges(this.context, name, parts.feed);
    }
    const created = { cache: new Cache(parts), parts };
    this.#byName.set(name, created);
    return created;
  }

  async close() {
    if (this.#isClosed) return;
    this.#isClosed = true;
    for (const feed of Object.values(this.#feeds)) feed.close();
    const all = [...this.#byName.values()].map(each => each.parts);
    all.forEach(disconnect);
    await Promise.all(all.map(each => each.purges?.close()));
  }
}

/** @param {Parts} parts */
function disconnect(parts) {
  parts.isClosed = true;
  parts.store.source = { isConnectedAt: () => false, error: closedError() };
  parts.store.servesStale = false;
  parts.store.purge(ALL);
}

/** @param {CacheOptions} options */
function checkOptions({ maxEntries = 10_000, ttl = 300_000, serveStale = false, ...others }) {
  const [unknown] = Object.keys(others);
  if (unknown) throw new TypeError(`a cache has the options maxEntries, ttl and serveStale, but not ${shown(unknown)}`);
  if (typeof serveStale !== 'boolean') throw new TypeError(`serveStale must be a boolean, not ${shown(serveStale)}`);
  if (!Number.isInteger(maxEntries) || maxEntries < 1 || maxEntries > MAX_ENTRIES) {
    throw new RangeError(`maxEntries must be an integer from 1 to ${MAX_ENTRIES}, not ${shown(maxEntries)}`);
  }
  return { maxEntries, ttl: duration('ttl', ttl, 365 * DAY_MS), serveStale };
}

/** @implements {Api<any>} */
class Cache {
  #parts;
  #unconfirmed = 0;

  /** @param {Parts} parts */
  constructor(parts) {
    this.#parts = parts;
  }

  /** @param {any} key @param {(key: any) => unknown} load @returns {Promise<any>} */
  async get(key, load) {
    if (typeof load !== 'function') throw new TypeError(`load must be a function, not ${shown(load)}`);
    this.#parts.feed?.noteRead();
    return this.#parts.store.get(idOf(key), key, load);
  }

  /** @param {unknown} keys @param {PurgeOptions} options */
  async purge(keys, options = {}) {
    if (typeof options !== 'object') throw new TypeError('purge takes one key or an array of keys, and then options');
    const { within = 10_000, signal } = options;
    const [limit, abort] = [duration('within', within), checkSignal(signal)];
    const ids = new Batch().add(idsOf(keys)).keys;
    if (!ids.size) return;
    const { store, purges, isClosed } = this.#parts;
    for (const id of ids) store.purge(id);
    try {
      if (isClosed) throw closedError();
      await purges?.deliver(ids, limit, abort);
    } catch (error) {
      this.#unconfirmed++;
      throw error;
    }
  }

  /** @param {PurgeOptions} [options] */
  clear(options) {
    return this.purge(ALL, options);
  }

  get stats() {
    const { hits, misses, bypassed, size } = this.#parts.store;
    return { hits, misses, bypassed, unconfirmed: this.#unconfirmed, size };
  }

  get connected() {
    return this.#parts.store.source?.isConnectedAt(now()) ?? false;
  }

  get error() {
    if (this.connected) return undefined;
    return this.#parts.store.source?.error ?? new RumorError('the cache is not connected yet', 'unreachable');
  }
}

/** @param {unknown} key */
function idOf(key) {
  if (typeof key === 'string') return key;
  if (Number.isSafeInteger(key) || typeof key === 'bigint') return String(key);
  throw new TypeError(`a key must be a string, a safe integer or a bigint, not ${shown(key)}`);
}

/** The bytes of a Buffer would pass for integer keys. @param {any} keys */
function* idsOf(keys) {
  const isMany = typeof keys === 'object' && keys?.[Symbol.iterator] && !ArrayBuffer.isView(keys);
  for (const key of isMany ? keys : [keys]) yield idOf(key);
}

module.exports = { Caches };
