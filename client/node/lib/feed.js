// The stream that brings the purges of several caches, and their lease.

'use strict';

const { now } = require('./lease.js');
const { RumorError } = require('./results.js');
const { ALL } = require('./store.js');
const { Stream } = require('./stream.js');

/**
 * @import { Acks } from './acks.js'
 * @import { Json } from './results.js'
 * @import { Store } from './store.js'
 */

const MAX_TOPICS = 32;
// A program creates most caches at its start, and each further one needs a new stream.
const JOIN_MS = 50;

class Feed {
  /** @type {Map<string, Store>} By topic. */
  #stores = new Map();
  /** @type {Stream | undefined} */
  #stream;
  #hasAllTopics = false;
  /** @type {NodeJS.Timeout | undefined} */
  #timer;
  #isRead = false;
  #unlogged = '';

  /** @param {import('./stream.js').Context} context @param {boolean} servesStale */
  constructor(context, servesStale) {
    this.context = context;
    this.servesStale = servesStale;
  }

  /** @param {string} name @param {Store} store */
  add(name, store) {
    this.context.http.settings.requireOneDaemon('a cache');
    this.#stores.set(`cache.${name}`, store);
    if (this.#hasAllTopics) store.source = this.#stream;
    else this.#timer ??= setTimeout(() => this.#replaceStream(), JOIN_MS).unref();
  }

  get unreachableSince() {
    return this.#stream?.unreachableSince ?? Infinity;
  }

  /** A program that only purges needs no right to read, so errors are logged only after this call. */
  noteRead() {
    if (!this.#isRead && this.#unlogged && !this.#stream?.connected) this.context.logger.warn(this.#unlogged);
    this.#isRead = true;
  }

  #replaceStream() {
    this.#timer = undefined;
    this.#hasAllTopics = this.#stores.size > MAX_TOPICS;
    const topics = this.#hasAllTopics ? 'cache.*' : [...this.#stores.keys()];
    const parameters = { topics, current: true, ...(this.servesStale ? { temporary: true } : { cache: true }) };
    /** @type {Stream} */
    const stream = new Stream(this.context, {
      label: this.servesStale ? 'the caches with serveStale' : 'the caches',
      path: `/v1/consumers/${this.servesStale ? 'caches.stale' : 'caches'}`,
      isBackground: true,
      warn: message => (this.#isRead ? this.context.logger.warn(message) : void (this.#unlogged = message)),
      open: connection => stream.begin(connection, '/records', parameters),
      handle: (line, acks) => this.#handle(stream, line, acks),
    });
    // Purges succeed without this process until the new stream begins. Only an outage justifies old values.
    const mayMissPurges = this.#stream?.connected;
    for (const store of this.#stores.values()) {
      store.source = stream;
      if (mayMissPurges) store.servesStale = false;
    }
    this.#stream?.stop();
    this.#stream = stream;
    stream.launch();
  }

  /** @param {Stream} stream @param {Json} line @param {Acks} acks */
  #handle(stream, line, acks) {
    if ('error' in line) {
      stream.needsNewProcess = line.code === 'condition_failed' || (line.code === 'stopped' && !this.servesStale);
      throw new RumorError(line.error, line.code);
    }
    if ('gap' in line) this.#clear();
    else if ('topic' in line) this.#stores.get(line.topic)?.purge(line.payload ?? ALL);
    else if (line.current_until > now()) this.#beforeLease(stream);
    if ('ack' in line) acks.add(line.ack);
    stream.isCurrent = true;
    stream.lastError = undefined;
  }

  /** The stream still shows the earlier lease, so this finds each lapse, also one without a read. @param {Stream} stream */
  #beforeLease(stream) {
    if (!stream.connected) this.#clear();
    for (const store of this.#stores.values()) store.servesStale = this.servesStale && store.source === stream;
  }

  #clear() {
    for (const store of this.#stores.values()) store.purge(ALL);
  }

  /** The client closes the stream together with its others. */
  close() {
    clearTimeout(this.#timer);
  }
}

module.exports = { Feed };
