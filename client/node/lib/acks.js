// Sends acknowledgements and signs of life, also while an async callback runs.

'use strict';

const { now } = require('./lease.js');
const { asRumorError } = require('./results.js');

/** @import { RumorError } from './results.js' */
/** @typedef {{ outcome: string, reason: string, key?: string[] } | undefined} Failure */

const MAX_IDS = 1000;
const SIGN_OF_LIFE_MS = 2000;

/** Belongs to one connection of a stream. The next connection repeats the lines that remain unacknowledged. */
class Acks {
  /** @type {RumorError | undefined} */
  error;
  /** @type {[string, Failure][]} The daemon pauses at 65,536 unacknowledged records. */
  #queue = [];
  /** @type {Promise<void> | undefined} */
  sending;
  /** Ends the pause before a callback is repeated. */
  over = new AbortController();
  #isSignDue = false;
  #hasEnded = false;
  #timer = setTimeout(() => {
    this.#isSignDue = true;
    this.sending ??= this.#sendAll();
  }, SIGN_OF_LIFE_MS).unref();

  /**
   * @param {(body: string, failure: Failure, time?: number) => Promise<unknown>} send
   * @param {() => void} onSent @param {(error: RumorError) => Promise<void>} onUnheard @param {boolean} onlyNewest
   */
  constructor(send, onSent, onUnheard, onlyNewest) {
    this.send = send;
    this.onSent = onSent;
    this.onUnheard = onUnheard;
    this.onlyNewest = onlyNewest;
  }

  /** @param {string} ack @param {Failure} [failure] */
  add(ack, failure) {
    if (this.error) return;
    if (this.onlyNewest) this.#queue.length = 0;
    this.#queue.push([ack, failure]);
    this.sending ??= this.#sendAll();
  }

  async end() {
    this.#hasEnded = true;
    clearTimeout(this.#timer);
    await this.sending;
  }

  /** Signs of life continue after an error, because a callback can delay the next connection for any time. */
  async #sendAll() {
    await undefined; // the caller adds the other lines of its batch
    while (this.#queue.length || (this.#isSignDue && !this.#hasEnded)) {
      try {
        await this.#sendBatch();
      } catch (cause) {
        const error = asRumorError(cause, 'cannot acknowledge', 'unreachable');
        if (this.error) await this.onUnheard(error);
        this.error ??= error;
        this.#queue.length = 0;
        this.over.abort();
      }
    }
    this.sending = undefined;
    this.onSent();
  }

  /** A request for a lease replaces the one that waits. So only one in each interval has the time. */
  async #sendBatch() {
    const failure = this.#queue[0]?.[1];
    const limit = Math.min(failure?.outcome === 'retrying' ? 1 : MAX_IDS, this.#queue.length);
    let count = 0;
    while (count < limit && isSame(this.#queue[count][1], failure)) count++;
    const ids = this.#queue.splice(0, count).map(([ack]) => ack);
    const isDue = this.#isSignDue;
    this.#isSignDue = false;
    try {
      await this.send(ids.join(' '), failure, isDue ? now() : undefined);
    } finally {
      if (isDue && !this.#hasEnded) this.#timer.refresh();
    }
  }
}

/** @param {Failure} one @param {Failure} other */
const isSame = (one, other) => one?.outcome === other?.outcome && one?.reason === other?.reason;

module.exports = { Acks, SIGN_OF_LIFE_MS };
