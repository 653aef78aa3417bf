// Sends acknowledgements and signs of life, also while an async callback runs.

import { asRumorError, RumorError } from './results.js';

/** @import { IncomingMessage } from 'node:http' */
/** @typedef {{ outcome: string, reason: string } | undefined} Failure */

const MAX_IDS = 1000;
const SIGN_OF_LIFE_MS = 4000;
// The daemon forgets a process after 30 s of silence.
const MAX_SILENCE_MS = 20_000;

/** Belongs to one connection of a stream. The next connection repeats the lines that remain unacknowledged. */
export class Acks {
  /** @type {RumorError | undefined} */
  error;
  /** @type {[string, Failure][]} The daemon pauses at 65,536 unacknowledged records. */
  #queue = [];
  /** @type {Promise<void> | undefined} */
  sending;
  #heard = 0;
  #isCutOff = false;
  #timer = setInterval(() => (this.sending ??= this.#sendAll()), SIGN_OF_LIFE_MS);

  /**
   * @param {(body: string, failure: Failure) => Promise<{ response: IncomingMessage }>} send
   * @param {() => void} onSent @param {boolean} onlyNewest
   */
  constructor(send, onSent, onlyNewest) {
    this.send = send;
    this.onSent = onSent;
    this.onlyNewest = onlyNewest;
  }

  /** @param {string} ack @param {Failure} [failure] */
  add(ack, failure) {
    if (this.onlyNewest) this.#queue.length = 0;
    this.#queue.push([ack, failure]);
    this.sending ??= this.#sendAll();
  }

  /**
   * Counts from the start of the request, because this process can have been blocked before the response.
   * @param {number} sent @param {IncomingMessage} response
   */
  accepted(sent, response) {
    this.#isCutOff = 'rumor-out-of-contact' in response.headers;
    this.#heard = sent;
  }

  problem() {
    if (this.error) return this.error;
    if (performance.now() - this.#heard > MAX_SILENCE_MS) {
      return new RumorError(`the daemon has accepted no sign of life for ${MAX_SILENCE_MS / 1000} s`, 'unreachable');
    }
    return this.#isCutOff ? new RumorError('the daemon is out of contact with its cluster', 'unreachable') : undefined;
  }

  async end() {
    clearInterval(this.#timer);
    await this.sending;
  }

  /** After an error, `sending` remains set, so that nothing more is sent. */
  async #sendAll() {
    try {
      await undefined; // the caller adds the other lines of its batch
      do {
        const failure = this.#queue[0]?.[1];
        let count = 0;
        while (count < Math.min(MAX_IDS, this.#queue.length) && isSame(this.#queue[count][1], failure)) count++;
        const body = this.#queue.splice(0, count).map(([ack]) => ack);
        const sent = performance.now();
        this.accepted(sent, (await this.send(body.join(' '), failure)).response);
      } while (this.#queue.length);
      this.sending = undefined;
      this.onSent();
    } catch (error) {
      this.error = asRumorError(error, 'cannot acknowledge', 'unreachable');
    }
  }
}

/** @param {Failure} one @param {Failure} other */
const isSame = (one, other) => one?.outcome === other?.outcome && one?.reason === other?.reason;
