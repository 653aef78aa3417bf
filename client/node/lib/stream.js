// The common part of consumers, watches, caches and flags: a loop that reads lines and reconnects.

'use strict';

const { setImmediate } = process.getBuiltinModule('node:timers/promises');
const { inspect, types } = process.getBuiltinModule('node:util');
const { Acks, SIGN_OF_LIFE_MS } = require('./acks.js');
const { checkSignal } = require('./checks.js');
const { countCopy } = require('./copies.js');
const { atExit } = require('./exit.js');
const { BRIEF_MS, nextPause, processTarget, target } = require('./http.js');
const { Lease, now } = require('./lease.js');
const { asRumorError, RumorError } = require('./results.js');
const { awaitBriefly, keepAlive, onAbort, within } = require('./waits.js');

/**
 * @import { IncomingMessage } from 'node:http'
 * @import { Connection, Http } from './http.js'
 * @import { Json } from './results.js'
 * @typedef {{ http: Http, logger: { warn(message: string): void }, streams: Set<Stream> }} Context
 * @typedef {Pick<Stream, 'connected' | 'error' | 'close'>} Status
 *
 * @typedef {object} Reader The part in which the kinds of streams differ.
 * @property {string} label
 * @property {boolean} [onlyNewestAck]
 * @property {boolean} [isBackground] The program starts and exits without regard to the stream.
 * @property {AbortSignal} [signal] Closes the stream.
 * @property {(message: string) => void} [warn] Replaces the logger for the errors of the stream.
 * @property {string} path Of the consumer or of the watch with a name.
 * @property {(connection: Connection) => Promise<IncomingMessage>} open
 * @property {() => Promise<unknown>} [poll] Replaces the signs of life.
 * @property {(line: Json, acks: Acks) => Promise<void> | void} handle
 */

// An idle stream has an empty line every 2 s.
const MIN_READ_MS = 10_000;
// Callbacks that never wait would otherwise keep the event loop from the acknowledgements.
const MAX_TURN_MS = 10;
const BACKGROUND_START_MS = 5000;
const MAX_REASON_CHARACTERS = 200;

class Stream {
  /** Whether the start can return. */
  isReady = false;
  /** Whether the data of the program is as new as the lines that were read. */
  isCurrent = false;
  lease = new Lease();
  /** The process ends with this connection, and the next connection begins another. */
  needsNewProcess = false;
  #hasFailed = false;
  #isLapseLogged = false;
  #nextAnonymousCall = 0;
  /** @type {Promise<void> | undefined} */
  #ending;
  /** @type {RumorError | undefined} */
  lastError;
  /** Since this time, no attempt has reached the daemon. */
  unreachableSince = Infinity;
  /** Wakes `start`. */
  changed = () => {};
  #isClosed = false;
  /** Ends the pause before the next connection. */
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
    context.http.ifOpen().settings.requireOneDaemon(reader.label);
    this.context = context;
    this.reader = reader;
  }

  get connected() {
    return this.isConnectedAt(now());
  }

  /** @param {number} time */
  isConnectedAt(time) {
    const session = this.#session;
    if (!session || session.isOver || !session.connection.socket.writable) return false;
    return this.isCurrent && !this.#isClosed && !session.acks.error && time < this.lease.until;
  }

  get error() {
    if (!this.#session || this.#isClosed) return this.lastError;
    return this.#session.acks.error ?? this.lastError ?? this.lease.problem();
  }

  /** Connects, and keeps reconnecting until it is closed. */
  launch() {
    this.context.streams.add(this);
    this.#running = this.reader.isBackground ? this.#run() : keepAlive(this.#run());
  }

  /** Returns when the daemon counts the process. A stream in the background also returns without that. */
  async start() {
    const { label, isBackground, signal } = this.reader;
    checkSignal(signal)?.throwIfAborted();
    const timeout = isBackground ? BACKGROUND_START_MS : this.context.http.timeout;
    const deadline = performance.now() + timeout;
    this.launch();
    while (!this.#isCounted()) {
      const isRefused = this.lastError?.code === 'invalid' || this.lastError?.code === 'needs_upgrade';
      if (this.#isClosed || isRefused || (isBackground && this.#hasFailed) || performance.now() > deadline) {
        const cause = this.error ?? new RumorError(`it is not ready after ${timeout} ms`, 'unreachable');
        if (isBackground && !this.#isClosed) return this.isReady ? undefined : this.report(cause);
        this.stop();
        signal?.throwIfAborted();
        await awaitBriefly(BRIEF_MS, this.#running);
        throw new RumorError(`cannot start ${label}: ${cause.message}`, cause.code, { cause });
      }
      await this.#awaitChange(deadline);
    }
    const end = Math.min(performance.now() + BRIEF_MS, isBackground ? deadline : Infinity);
    while (!this.lease.isAnswered && !this.#isClosed && performance.now() < end) await this.#awaitChange(end);
    signal?.throwIfAborted();
  }

  #isCounted() {
    const acks = this.#session?.acks;
    return this.isReady && acks && !(this.reader.onlyNewestAck && (acks.sending || acks.error));
  }

  /** @param {number} deadline */
  async #awaitChange(deadline) {
    const changed = new Promise(resolve => (this.changed = () => resolve(undefined)));
    await awaitBriefly(deadline - performance.now(), changed);
  }

  /** The wait has a limit, because the running callback can be the caller. */
  async close() {
    const session = this.#session;
    this.stop();
    await awaitBriefly(session && !this.reader.isBackground ? this.context.http.timeout : BRIEF_MS, this.#running);
    session?.connection.socket.destroy();
  }

  stop() {
    this.#isClosed = true;
    this.#closed.abort();
    this.changed();
    const session = this.#session;
    session?.acks.over.abort();
    if (!session || session.isHandling) return;
    void session.acks
      .end()
      .then(() => this.#endProcess())
      .then(() => session.connection.socket.destroy());
  }

  /** `connected` is false by now. */
  async #endProcess() {
    if (this.#process) await (this.#ending ??= this.context.http.endProcess(this.#process));
  }

  async #forgetProcess() {
    await this.#endProcess();
    this.#process = this.#ending = undefined;
    this.needsNewProcess = false;
  }

  /** Without a connection, the daemon is probably down, and would only delay the exit. */
  #stopAtExit() {
    this.#isClosed = true;
    if (!this.#session || !this.#process) return;
    return { settings: this.context.http.settings, method: 'DELETE', url: processTarget(this.#process) };
  }

  /** The daemon counts a process that it refuses, but only if its id arrives. @param {RumorError} error */
  async #stayCounted(error) {
    const mayBeUnheard = ['denied', 'unreachable', 'outcome_unknown'].includes(error.code);
    if (!mayBeUnheard || !this.#process || performance.now() < this.#nextAnonymousCall) return;
    this.#nextAnonymousCall = performance.now() + SIGN_OF_LIFE_MS;
    const url = target(`${this.reader.path}/ack`, { process: this.#process });
    await this.context.http.callWithoutCredentials(url, performance.now() + MIN_READ_MS / 2);
  }

  /** @param {Connection} connection @param {string} path @param {Record<string, unknown>} parameters @param {string} [body] */
  begin(connection, path, parameters, body) {
    const own = { process: this.#process, time: now(), pid: process.pid };
    const response = connection.send('POST', target(this.reader.path + path, { ...parameters, ...own }), body);
    // A program that exits before it has the id of its process cannot give up its lease.
    void awaitBriefly(BRIEF_MS, response);
    return response;
  }

  /** @param {string} body @param {import('./acks.js').Failure} failure @param {number} [time] */
  #acknowledge(body, failure, time) {
    // The daemon keeps no more of a reason.
    const reason = failure?.reason.slice(0, MAX_REASON_CHARACTERS).toWellFormed();
    const url = target(`${this.reader.path}/ack`, { process: this.#process, ...failure, reason, time });
    return this.context.http.request('POST', url, body);
  }

  /** A lease covers the lines before it, so it must wait for their callbacks. @param {Json} line */
  #noteLease(line) {
    this.lease.note(line);
    const problem = this.lease.problem();
    if (problem && !this.#isLapseLogged) this.#warn(problem);
    this.#isLapseLogged = !!problem;
    this.changed();
  }

  /** @param {RumorError} error */
  report(error) {
    if (error.message !== this.lastError?.message) this.#warn(error);
    this.lastError = error;
    this.changed();
  }

  /** @param {RumorError} error */
  #warn(error) {
    const message = `rumor: ${this.reader.label}: ${error.message}`;
    if (this.reader.warn) this.reader.warn(message);
    else this.context.logger.warn(message);
  }

  async #run() {
    const registrations = [
      atExit(() => this.#stopAtExit()),
      countCopy(this.context, this.reader),
      onAbort(this.reader.signal, () => void this.close()),
    ];
    for (let pause = 0; !this.#isClosed;) {
      const accepted = this.#accepted;
      const error = await this.#follow().catch(cause => asRumorError(cause, 'the stream has failed', 'unreachable'));
      pause = nextPause(this.isCurrent ? 0 : pause);
      this.isReady = this.isCurrent = false;
      if (this.#isClosed) break;
      this.#hasFailed = true;
      const isAbsent = error.code === 'unreachable';
      this.unreachableSince = isAbsent ? Math.min(this.unreachableSince, performance.now()) : Infinity;
      this.report(error);
      if (this.needsNewProcess) await this.#forgetProcess();
      if (this.#accepted === accepted) await this.#stayCounted(error);
      await this.context.http.pause(pause * (1 - Math.random() / 2), this.#closed.signal);
    }
    await this.#endProcess();
    for (const forget of registrations) forget();
    this.#accepted?.socket.destroy();
    this.context.streams.delete(this);
  }

  /** Returns the reason for the end of the connection. */
  async #follow() {
    const connection = await this.context.http.connect();
    const timeout = Math.max(this.context.http.timeout, MIN_READ_MS);
    this.lease = new Lease();
    let acks;
    try {
      const response = await connection.limit(timeout, this.reader.open(connection));
      this.#accepted?.socket.destroy();
      this.#accepted = connection;
      this.unreachableSince = Infinity;
      this.#process = response.headers['rumor-process']?.toString();
      acks = new Acks(
        this.reader.poll ?? ((body, failure, time) => this.#acknowledge(body, failure, time)),
        () => this.changed(),
        error => this.#stayCounted(error),
        !!this.reader.onlyNewestAck,
      );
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
        if ('current_until' in line || 'no_lease' in line) this.#noteLease(line);
        if (performance.now() > turnEnd) turnEnd = await setImmediate().then(() => performance.now() + MAX_TURN_MS);
      }
      session.isHandling = false;
      if (session.acks.error) drainUntil = Math.min(drainUntil, performance.now() + 1000);
      if (this.#isClosed || performance.now() > drainUntil) return;
    }
  }
}

/** The part of a stream that the application sees. */
class Handle {
  #stream;

  /** @param {Status} stream */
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

  [Symbol.asyncDispose]() {
    return this.close();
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

/** @param {unknown} error */
function describe(error) {
  const isError = error instanceof Error || types.isNativeError(error);
  const text = error instanceof RumorError ? error.message : isError ? `${error}` : inspect(error);
  return text.slice(0, MAX_REASON_CHARACTERS).toWellFormed();
}

module.exports = { describe, Handle, Stream };
