// Delivers the purges of one cache. Concurrent ones travel together, and failed ones are repeated until they are stored.

'use strict';

const { atExit } = require('./exit.js');
const { BRIEF_MS, GRACE_MS, nextPause, target } = require('./http.js');
const { asRumorError, notHandled, parseAnswer, RumorError } = require('./results.js');
const { ALL } = require('./store.js');
const { keepAlive, onAbort } = require('./waits.js');

/** @typedef {{ batch: Batch, deadline: number, end(error?: unknown): void }} Caller */

const MAX_KEYS = 4096;
const MAX_CHARACTERS = 500_000;
// A request that waits for a silent process delays the next one by this time.
const SPACING_MS = 250;
// The daemon answers this much before the deadline, so that the caller learns which hosts are missing.
const ANSWER_MS = 500;
const MIN_WAIT_MS = 9500;
// After an outage of this length, callers no longer wait, because they would use up the workers of the application.
const PATIENCE_MS = 5000;
const REFUSALS = ['denied', 'invalid', 'needs_upgrade'];

/** The keys of one request. It becomes a clear if a request cannot carry them. */
class Batch {
  /** @type {Set<string>} */
  keys = new Set();
  /** @type {Set<Caller>} */
  callers = new Set();
  #characters = 0;

  get isClear() {
    return this.keys.has(ALL);
  }

  /** Stops reading when it has become a clear. @param {Iterable<string>} keys */
  add(keys) {
    for (const key of keys) {
      if (this.isClear) break;
      if (!this.keys.has(key)) this.#characters += key.length;
      const isFull = this.keys.add(key).size > MAX_KEYS || this.#characters > MAX_CHARACTERS;
      if (isFull || key === ALL || !key.isWellFormed()) this.keys = new Set([ALL]);
    }
    return this;
  }

  /** @param {Batch} other */
  takeOver(other) {
    this.add(other.keys);
    for (const caller of other.callers) this.callers.add(Object.assign(caller, { batch: this }));
  }

  /** @param {unknown} [error] */
  endCallers(error) {
    for (const caller of this.callers) caller.end(error);
  }
}

class Purges {
  #queue = new Batch();
  /** @type {Set<Batch>} */
  #open = new Set();
  #lastStart = 0;
  #lastAnswer = 0;
  /** @type {{ since: number, error: RumorError } | undefined} Since the last answer. */
  #outage;
  #pause = 0;
  #isPausing = false;
  #isClosed = false;
  /** @type {NodeJS.Timeout | undefined} */
  #timer;
  /** @type {(() => void) | undefined} */
  #forgetExit;

  /**
   * @param {import('./stream.js').Context} context @param {string} name
   * @param {import('./feed.js').Feed} feed notices an outage before the first purge does
   */
  constructor(context, name, feed) {
    this.context = context;
    this.name = name;
    this.feed = feed;
  }

  /**
   * Resolves when the daemon has confirmed the keys. They stay in the queue if the caller stops waiting.
   * @param {Iterable<string>} keys @param {number} within @param {AbortSignal | undefined} signal
   */
  async deliver(keys, within, signal) {
    const batch = this.#queue.add(keys);
    /** @type {Caller} */
    const caller = { batch, deadline: performance.now() + within, end() {} };
    const ended = new Promise((resolve, reject) => (caller.end = error => (error ? reject(error) : resolve(error))));
    batch.callers.add(caller);
    const timer = setTimeout(() => {
      const reason = this.#outage?.error.message ?? 'the daemon has not answered';
      caller.end(this.#unconfirmed(`${reason}, and ${within} ms have passed`, 'outcome_unknown'));
    }, within);
    const forget = onAbort(signal, () =>
      caller.end(this.#unconfirmed('its wait was aborted', 'outcome_unknown', signal?.reason)),
    );
    this.#failFast();
    this.#sendWhenDue();
    try {
      await ended;
    } finally {
      clearTimeout(timer);
      forget();
      caller.batch.callers.delete(caller);
    }
  }

  /** @param {string} reason @param {string} code @param {unknown} [cause] */
  #unconfirmed(reason, code, cause) {
    return new RumorError(`the purge of the cache '${this.name}' is unconfirmed: ${reason}`, code, { cause });
  }

  #failFast() {
    if (!this.#outage) return;
    const { since, error } = this.#outage;
    if (this.#isClosed || REFUSALS.includes(error.code) || performance.now() - since > PATIENCE_MS) {
      this.#queue.endCallers(this.#unconfirmed(error.message, error.code, error));
    }
  }

  #sendWhenDue() {
    clearTimeout(this.#timer);
    if (this.#isClosed) return;
    if (!this.#queue.keys.size && !this.#open.size) return (this.#forgetExit = void this.#forgetExit?.());
    this.#forgetExit ??= atExit(() => this.#requestAtExit());
    if (!this.#queue.keys.size || this.#isPausing) return;
    const time = performance.now();
    const delay = this.#open.size ? this.#lastStart + SPACING_MS - time : 0;
    if (delay > 0) return void (this.#timer = setTimeout(() => this.#sendWhenDue(), delay).unref());
    let wait = MIN_WAIT_MS;
    for (const { deadline } of this.#queue.callers) wait = Math.max(wait, Math.ceil(deadline - time - ANSWER_MS));
    void this.#sendQueue(wait, wait + GRACE_MS).then(isStored => (isStored ? this.#sendWhenDue() : this.#repeat()));
  }

  /** Returns whether the daemon has stored the keys. @param {number} wait @param {number} timeout */
  async #sendQueue(wait, timeout) {
    const batch = this.#queue;
    const start = (this.#lastStart = performance.now());
    this.#queue = new Batch();
    this.#open.add(batch);
    try {
      const { url, body } = this.#request(batch, wait);
      const { response, data } = await this.context.http.request('POST', url, body, { deadline: start + timeout });
      this.#noteAnswer(batch, parseAnswer(data), response.statusCode === 424);
      return true;
    } catch (cause) {
      const error = asRumorError(cause, 'the request has failed', 'outcome_unknown');
      const began = Math.max(Math.min(start, this.feed.unreachableSince), this.#lastAnswer);
      this.#outage = { since: this.#outage?.since ?? began, error };
      // The daemon can have a lower limit for payloads than this client.
      this.#queue.takeOver(error.code === 'too_large' ? batch.add([ALL]) : batch);
      this.#failFast();
      return false;
    } finally {
      this.#open.delete(batch);
    }
  }

  /** @param {Batch} batch @param {import('./results.js').Json} answer @param {boolean} isUnconfirmed */
  #noteAnswer(batch, answer, isUnconfirmed) {
    batch.endCallers(isUnconfirmed ? notHandled(answer) : undefined);
    this.#lastAnswer = performance.now();
    this.#outage = undefined;
    this.#pause = 0;
  }

  async #repeat() {
    if (this.#isPausing || this.#isClosed) return;
    this.#isPausing = true;
    await this.context.http.pause((this.#pause = nextPause(this.#pause)));
    this.#isPausing = false;
    this.#sendWhenDue();
  }

  /** @param {Batch} batch @param {number} wait */
  #request({ isClear, keys }, wait) {
    const url = target(`/v1/caches/${this.name}/${isClear ? 'clear' : 'purge'}`, { within: `${wait}ms` });
    return { url, body: isClear ? undefined : JSON.stringify([...keys]) };
  }

  /** The keys of an open request may not be stored either. Returns the action for a failure of the last request. */
  #prepareLastRequest() {
    for (const { keys } of this.#open) this.#queue.add(keys);
    const lost = this.#queue.isClear ? 'a clear' : `the purge of ${this.#queue.keys.size} of its keys`;
    return () =>
      this.context.logger.warn(
        `rumor: the cache '${this.name}' could not store ${lost}; other processes can keep old values until they expire`,
      );
  }

  /** @returns {import('./exit.js').LastRequest} */
  #requestAtExit() {
    const onFailure = this.#prepareLastRequest();
    return { settings: this.context.http.settings, method: 'POST', ...this.#request(this.#queue, 1), onFailure };
  }

  async close() {
    this.#isClosed = true;
    const onFailure = this.#prepareLastRequest();
    if (this.#queue.keys.size && !(await keepAlive(this.#sendQueue(BRIEF_MS - ANSWER_MS, BRIEF_MS)))) onFailure();
    this.#forgetExit?.();
  }
}

module.exports = { Batch, Purges };
