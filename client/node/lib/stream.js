// The common part of consumers and watches: a loop that reads lines and reconnects.

import { setImmediate, setTimeout } from 'node:timers/promises';
import { inspect, types } from 'node:util';
import { Acks } from './acks.js';
import { asRumorError, RumorError } from './results.js';

/**
 * @import { IncomingMessage } from 'node:http'
 * @import { Failure } from './acks.js'
 * @import { Connection, Http } from './http.js'
 * @import { Json } from './results.js'
 * @typedef {{ http: Http, logger: { warn(message: string): void }, streams: Set<Stream> }} Context
 *
 * @typedef {object} Reader The part in which a consumer and a watch differ.
 * @property {string} label
 * @property {boolean} [onlyNewestAck]
 * @property {(connection: Connection, process?: string) => Promise<IncomingMessage>} open
 * @property {(body: string, failure: Failure, process?: string) => ReturnType<Http['request']>} acknowledge
 * @property {(line: Json, acks: Acks) => Promise<void> | undefined} handle
 */

// An idle stream has an empty line every 2 s.
const MIN_READ_MS = 10_000;
// Callbacks that never wait would otherwise keep the event loop from the acknowledgements.
const MAX_TURN_MS = 10;

export class Stream {
  isCurrent = false;
  /** @type {RumorError | undefined} */
  lastError;
  /** Wakes `start`. */
  changed = () => {};
  #closed = new AbortController();
  /** @type {{ connection: Connection, acks: Acks, isHandling: boolean, isOver: boolean } | undefined} */
  #session;
  /** @type {string | undefined} */
  #process;
  /**
   * The daemon takes a closed connection for the end of the process. So it stays open until it has a successor.
   * @type {Connection | undefined}
   */
  #accepted;
  #running = Promise.resolve();

  /** @param {Context} context @param {Reader} reader */
  constructor(context, reader) {
    if (context.http.ifOpen().settings.namesSeveral) {
      throw new TypeError(`${reader.label} belongs to one daemon, so RUMOR_NODE must name only one`);
    }
    this.context = context;
    this.reader = reader;
  }

  get #isClosed() {
    return this.#closed.signal.aborted;
  }

  get connected() {
    const session = this.#session;
    if (!session || session.isOver || !session.connection.socket.writable) return false;
    return this.isCurrent && !this.#isClosed && !session.acks.problem();
  }

  get error() {
    return (this.#isClosed ? undefined : this.#session?.acks.problem()) ?? this.lastError;
  }

  async start() {
    const { timeout } = this.context.http;
    const deadline = performance.now() + timeout;
    this.context.streams.add(this);
    this.#running = this.#run();
    while (!(this.isCurrent && this.#session && !(this.reader.onlyNewestAck && this.#session.acks.sending))) {
      const isRefused = this.lastError?.code === 'invalid' || this.lastError?.code === 'needs_upgrade';
      if (this.#isClosed || isRefused || performance.now() > deadline) {
        const cause = this.error ?? new RumorError(`it is not ready after ${timeout} ms`, 'unreachable');
        this.stop();
        throw new RumorError(`cannot start ${this.reader.label}: ${cause.message}`, cause.code, { cause });
      }
      const changed = new Promise(resolve => (this.changed = () => resolve(undefined)));
      await within(deadline - performance.now(), changed).catch(() => {});
    }
  }

  /** The wait has a limit, because the running callback can be the caller. */
  async close() {
    const session = this.#session;
    this.stop();
    if (!session) return;
    await Promise.race([this.#running, setTimeout(this.context.http.timeout, undefined, { ref: false })]);
    session.connection.socket.destroy();
  }

  stop() {
    this.#closed.abort();
    this.changed();
    const session = this.#session;
    if (session && !session.isHandling) void session.acks.end().then(() => session.connection.socket.destroy());
  }

  /** @param {RumorError} error */
  report(error) {
    if (error.message !== this.lastError?.message)
      this.context.logger.warn(`rumor: ${this.reader.label}: ${error.message}`);
    this.lastError = error;
    this.changed();
  }

  async #run() {
    for (let pause = 0; !this.#isClosed;) {
      const error = await this.#follow().catch(cause => asRumorError(cause, 'the stream has failed', 'unreachable'));
      pause = pause && !this.isCurrent ? Math.min(1000, 2 * pause) : 100;
      this.isCurrent = false;
      if (!this.#isClosed) this.report(error);
      await setTimeout(pause * (1 - Math.random() / 2), undefined, { signal: this.#closed.signal }).catch(() => {});
    }
    this.#accepted?.socket.destroy();
    this.context.streams.delete(this);
  }

  /** Returns the reason for the end of the connection. */
  async #follow() {
    const connection = await this.context.http.connect();
    const timeout = Math.max(this.context.http.timeout, MIN_READ_MS);
    const sent = performance.now();
    let acks;
    try {
      const response = await connection.limit(timeout, this.reader.open(connection, this.#process));
      this.#accepted?.socket.destroy();
      this.#accepted = connection;
      const process = (this.#process = response.headers['rumor-process']?.toString());
      acks = new Acks(
        (body, failure) => this.reader.acknowledge(body, failure, process),
        () => this.changed(),
        !!this.reader.onlyNewestAck,
      );
      acks.accepted(sent, response);
      this.#session = { connection, acks, isHandling: false, isOver: false };
      await this.#read(batches(response, timeout), this.#session);
      return acks.error ?? new RumorError('the daemon has ended the stream', 'unreachable');
    } catch (error) {
      return connection.failure(await this.context.http.checkRelease(error), 'unreachable');
    } finally {
      if (this.#session) this.#session.isOver = true;
      await acks?.end();
      this.#session = undefined;
      if (connection !== this.#accepted) connection.socket.destroy();
    }
  }

  /** @param {AsyncIterable<Json[]>} batches @param {{ acks: Acks, isHandling: boolean }} session */
  async #read(batches, session) {
    let drainUntil = Infinity;
    for await (const lines of batches) {
      let turnEnd = performance.now() + MAX_TURN_MS;
      session.isHandling = true;
      for (const line of lines) {
        if (this.#isClosed) return;
        // After a takeover, an acknowledgement can fail first, and only the last line forbids a new connection.
        if (session.acks.error && !('error' in line)) continue;
        const pending = this.reader.handle(line, session.acks);
        if (pending) await pending;
        if (performance.now() > turnEnd) turnEnd = await setImmediate().then(() => performance.now() + MAX_TURN_MS);
      }
      session.isHandling = false;
      if (session.acks.error) drainUntil = Math.min(drainUntil, performance.now() + 1000);
      if (this.#isClosed || performance.now() > drainUntil) return;
    }
  }
}

/** The part of a stream that the application sees. */
export class Handle {
  #stream;

  /** @param {Stream} stream */
  constructor(stream) {
    this.#stream = stream;
  }

  get connected() {
    return this.#stream.connected;
  }

  get error() {
    return this.#stream.error;
  }

  close() {
    return this.#stream.close();
  }
}

/**
 * Returns the complete lines of each read, of JSON lines or of an event stream. Other lines become {}.
 * @param {IncomingMessage} response @param {number} timeout
 */
async function* batches(response, timeout) {
  const chunks = response.setEncoding('utf8')[Symbol.asyncIterator]();
  for (let rest = '', chunk; !(chunk = await within(timeout, chunks.next())).done;) {
    const lines = `${rest}${chunk.value}`.split('\n');
    rest = lines.pop() ?? '';
    yield lines.map(line => (/^(data: )?\{/.test(line) ? JSON.parse(line.slice(line.indexOf('{'))) : {}));
  }
}

/** Unlike `Connection.limit`, it leaves the socket open. @template T @param {number} timeout @param {Promise<T>} step */
function within(timeout, step) {
  /** @type {Promise<T>} */
  const limited = new Promise((resolve, reject) => {
    const timer = globalThis.setTimeout(() => reject(new Error(`no answer within ${timeout} ms`)), timeout);
    void step.then(resolve, reject).finally(() => clearTimeout(timer));
  });
  return limited;
}

/** The daemon keeps 200 characters of a reason. @param {unknown} error */
export function describe(error) {
  const text = error instanceof RumorError ? error.message : types.isNativeError(error) ? `${error}` : inspect(error);
  return text.slice(0, 200).toWellFormed();
}

/** A call of a generator function does nothing, so it must not count as a success. @param {string} name @param {unknown} callback */
export function checkCallback(name, callback) {
  if (typeof callback !== 'function' || types.isGeneratorFunction(callback)) {
    throw new TypeError(`${name} must be a function without yield, not ${inspect(callback)}`);
  }
}
