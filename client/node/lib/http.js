// Connections to the daemon. No request is sent twice.

'use strict';

const { once } = process.getBuiltinModule('node:events');
const { Agent, ClientRequest } = process.getBuiltinModule('node:http');
const net = process.getBuiltinModule('node:net');
const timers = process.getBuiltinModule('node:timers/promises');
const tls = process.getBuiltinModule('node:tls');
const { isDeepStrictEqual } = process.getBuiltinModule('node:util');
const { asRumorError, closedError, RumorError } = require('./results.js');
const { portOf } = require('./settings.js');
const { Token, Unproved } = require('./token.js');
const { keepAlive, onAbort } = require('./waits.js');

/** @typedef {{ deadline?: number, waits?: boolean, signal?: AbortSignal }} Limits */

// The oldest daemon that this client can use. Each request states it, so an older daemon refuses before it acts.
const RELEASE = '0.8';
// The daemon closes a connection that is idle for 30 s. A write at that moment would have an unknown outcome.
const MAX_IDLE_MS = 10_000;
const MAX_IDLE_CONNECTIONS = 64;
// A TLS handshake costs as much as 20 requests, so a burst mostly waits for connections that become free.
const MAX_HANDSHAKES = 2;
// A timer can fire this much before its time.
const TIMER_ERROR_MS = 50;
// A call ends less than a second after `within`. In this time, the daemon's report of a failed wait can arrive.
const GRACE_MS = 900;
// A program starts without a lease, and ends without the daemon's answer, after this time.
const BRIEF_MS = 1000;

/** @type {Set<Connection>} */
const opening = new Set();

/** The pause before a further attempt, after this pause or after 0. @param {number} pause */
const nextPause = pause => Math.min(1000, 2 * pause) || 100;

/** The time for the next step of a call. @param {number} deadline by `performance.now` @param {number} timeout */
const left = (deadline, timeout) => Math.max(0, Math.ceil(Math.min(timeout, deadline - performance.now())));

/** @param {string} path @param {Record<string, unknown>} parameters */
function target(path, parameters = {}) {
  const query = Object.entries({ ...parameters, requires: RELEASE }).flatMap(([name, values]) =>
    [values ?? []].flat().map(value => `${name}=${encodeURIComponent(String(value))}`),
  );
  return `${encodeURIComponent(path).replaceAll('%2F', '/')}?${query.join('&')}`;
}

/** @param {string} id */
const processTarget = id => target(`/v1/processes/${id}`);

/** @param {AbortSignal} signal */
const abortedWrite = signal =>
  new RumorError('the write was aborted, but the daemon may have stored it', 'outcome_unknown', {
    cause: signal.reason,
  });

/** The refusal of a daemon that has not stated its release, and so may not know the parameter `requires`. */
class UnknownRelease extends RumorError {}

class Connection {
  /** @type {Token | undefined} */
  token;
  idleSince = 0;
  willClose = false;
  #agent = new Agent({ keepAlive: true, maxSockets: 1 });

  /** @param {URL} url @param {import('node:net').Socket} socket */
  constructor(url, socket) {
    this.url = url;
    this.host = url.host;
    this.socket = socket
      .setNoDelay()
      .unref()
      .on('error', () => {}); // each request gets the error too
    this.#agent.createConnection = () => socket;
  }

  /**
   * @param {URL} url @param {number} timeout @param {import('node:tls').ConnectionOptions} [secure]
   * @param {(error: NodeJS.ErrnoException) => string} [explain] Describes a certificate that is not trusted.
   */
  static async open(url, timeout, secure, explain = String) {
    const address = { host: url.hostname.replace(/^\[|\]$/g, ''), port: portOf(url) };
    // The last option outweighs NODE_TLS_REJECT_UNAUTHORIZED.
    const socket = secure ? tls.connect({ ...address, ...secure, rejectUnauthorized: true }) : net.connect(address);
    const connection = new Connection(url, socket);
    opening.add(connection);
    const opened = once(socket, secure ? 'secureConnect' : 'connect').finally(() => opening.delete(connection));
    await connection.limit(timeout, opened).catch(error => {
      const isRefused = 'authorizationError' in socket && socket.authorizationError && !(error instanceof Unproved);
      throw isRefused ? new Unproved(explain(error)) : error;
    });
    return connection;
  }

  /**
   * Any user can listen on a free port, so a daemon gets a token only after it has proved itself.
   * @param {URL} url @param {number} timeout @param {Token} token
   */
  static async prove(url, timeout, token) {
    const connection = await Connection.open(url, timeout, token.tls(), error => token.explain(error)).catch(error => {
      if (!/^(ERR_SSL_|EPROTO|ECONNRESET)/.test(error.code)) throw error;
      const isPlain = /wrong.version.number|record.layer.failure/i.test(error.message);
      throw new Unproved(
        isPlain ? 'it does not use encryption, which a token needs' : `TLS has failed: ${error.message}`,
      );
    });
    connection.token = token;
    // The daemon knows only some of its names, but accepts each name without a dot.
    connection.host = 'rumor';
    return connection;
  }

  /** @template T @param {number} timeout @param {Promise<T>} step */
  limit(timeout, step) {
    const timer = setTimeout(() => this.socket.destroy(new Error(`no answer within ${timeout} ms`)), timeout).unref();
    return step.finally(() => clearTimeout(timer));
  }

  /**
   * Returns the response before its body is read. Throws the error of the daemon.
   * @param {string} method @param {string} target @param {string | Uint8Array} [body]
   */
  async send(method, target, body, accept = '*/*') {
    const token = this.token ? { authorization: `Bearer ${this.token.bearer}` } : {};
    const headers = { host: this.host, accept, 'user-agent': 'rumor-node', ...token };
    const path = this.url.pathname.replace(/\/+$/, '') + target;
    /** @type {import('node:http').IncomingMessage} */
    const response = await new Promise((resolve, reject) => {
      // Packages for proxies replace `http.request`, and its agent. Only this socket may get the token.
      const request = new ClientRequest({ agent: this.#agent, method, path, headers }, resolve);
      request.on('error', reject).on('socket', socket => {
        socket.unref(); // the agent has undone it
        if (socket === this.socket) request.end(body);
        else request.destroy(new Error('a package has replaced the connection; exempt the client from it'));
      });
    });
    const status = response.statusCode ?? 0;
    this.willClose = response.headers.connection === 'close';
    if (status < 300 || status === 424) return response; // the body of 424 is the result of a failed wait
    const text = Buffer.concat(await response.toArray()).toString();
    const { detail, code } = text.startsWith('{') ? JSON.parse(text) : {};
    if (!detail || !code) throw new Error(`status ${status} is no answer of a daemon`);
    if ((status === 400 || status === 404) && !response.headers['rumor-release'])
      throw new UnknownRelease(detail, code);
    const lacksToken = status === 401 && !this.token;
    throw new RumorError(lacksToken ? `${this.url.origin} requires a token; set RUMOR_TOKEN_FILE` : detail, code);
  }

  /** The file can be rotated. Returns false if the proof of this connection does not cover the new token. */
  renewToken() {
    if (!this.token) return true;
    const { file, trust } = this.token;
    try {
      this.token = new Token(file);
    } catch {
      return false; // the next connection reports it
    }
    return isDeepStrictEqual(this.token.trust, trust);
  }

  /** @param {unknown} error @param {string} code */
  failure(error, code) {
    return asRumorError(this.socket.errored ?? error, `the connection to ${this.url.origin} has failed`, code);
  }
}

class Http {
  isClosed = false;
  /** @type {Connection[]} */
  #idle = [];
  #handshakes = 0;
  /** @type {{ resolve(value?: unknown): void, reject(error: unknown): void }[]} */
  #waiting = [];
  /** @type {((timeout: number) => Promise<Connection>) | undefined} Verifies the last daemon again, without a file. */
  #reopen;

  /** @param {import('./settings.js').Settings} settings @param {number} timeout */
  constructor(settings, timeout) {
    this.settings = settings;
    this.timeout = timeout;
  }

  /**
   * With `waits`, the daemon gets the time until the deadline as the parameter `within`.
   * @param {string} method @param {string} target @param {string | Uint8Array} [body] @param {Limits} limits
   */
  async request(method, target, body, { deadline = Infinity, waits = false, signal } = {}) {
    const connection = await (signal ? this.#acquireUnlessAborted(deadline, signal) : this.#acquire(deadline));
    const forget = onAbort(signal, () => connection.socket.destroy());
    const timeout = deadline === Infinity ? this.timeout : Infinity;
    if (waits) target += `&within=${Math.max(1, left(deadline - GRACE_MS, Infinity))}ms`;
    try {
      const response = await connection.limit(left(deadline, timeout), connection.send(method, target, body));
      const data = Buffer.concat(await connection.limit(left(deadline, timeout), response.toArray()));
      this.#release(connection, true);
      return { response, data };
    } catch (error) {
      // The read of an absent key is common, and leaves the connection intact.
      this.#release(connection, method === 'GET' && error instanceof RumorError && error.code === 'not_known');
      if (signal?.aborted) throw method === 'GET' ? signal.reason : abortedWrite(signal);
      const code = method === 'GET' ? 'unreachable' : 'outcome_unknown';
      throw connection.failure(await this.checkRelease(error, deadline), code);
    } finally {
      forget();
    }
  }

  /** Without this request, waits count the process until its lease has expired. @param {string} id */
  async endProcess(id) {
    const deadline = performance.now() + BRIEF_MS;
    await keepAlive(this.request('DELETE', processTarget(id), undefined, { deadline })).catch(() => {});
  }

  /**
   * Waits before a further attempt. An unanswered TCP handshake keeps the program alive, so attempts that overlap could
   * prevent its exit for ever.
   * @param {number} ms @param {AbortSignal} [signal]
   */
  async pause(ms, signal) {
    /** @param {Connection} each */
    const isUnanswered = each => each.socket.connecting && this.settings.urls.some(url => url.href === each.url.href);
    do await timers.setTimeout(ms, undefined, { signal, ref: false }).catch(() => {});
    while (!signal?.aborted && [...opening].some(isUnanswered));
  }

  /**
   * Reaches a daemon although the credentials are unreadable, or make the handshake fail. Ignores the answer.
   * @param {string} target @param {number} deadline
   */
  async callWithoutCredentials(target, deadline) {
    const connection = await this.#reopen?.(left(deadline, Infinity)).catch(() => undefined);
    if (!connection) return;
    connection.token = undefined;
    await connection.limit(left(deadline, Infinity), connection.send('POST', target)).catch(() => {});
    connection.socket.destroy();
  }

  /** @param {Connection} connection @param {boolean} isIntact */
  #release(connection, isIntact) {
    connection.idleSince = performance.now();
    const isLast = !isIntact || connection.willClose || this.isClosed;
    if (isLast || this.#idle.length >= MAX_IDLE_CONNECTIONS) connection.socket.destroy();
    else this.#idle.push(connection);
    this.#waiting.shift()?.resolve();
  }

  /** Returns the error to report. @param {unknown} error */
  async checkRelease(error, deadline = Infinity) {
    if (!(error instanceof UnknownRelease)) return error;
    const version = await this.#version(deadline).catch(() => undefined);
    // A proxy can have removed the header.
    if (version && version.localeCompare(RELEASE, 'en', { numeric: true }) >= 0) return error;
    const runs = version ? `Rumor ${version}` : `a release of Rumor before ${RELEASE}`;
    const message = `the daemon runs ${runs}, but this client needs ${RELEASE} or newer; upgrade the daemon first`;
    return new RumorError(message, 'needs_upgrade');
  }

  /** @param {number} deadline @returns {Promise<string | undefined>} */
  async #version(deadline) {
    const connection = await this.connect(deadline);
    try {
      const status = connection.send('GET', '/v1/status').then(response => response.toArray());
      return JSON.parse(Buffer.concat(await connection.limit(left(deadline, this.timeout), status)).toString()).version;
    } finally {
      connection.socket.destroy();
    }
  }

  /** @param {number} deadline @param {AbortSignal} signal @returns {Promise<Connection>} */
  #acquireUnlessAborted(deadline, signal) {
    return new Promise((resolve, reject) => {
      signal.throwIfAborted();
      const forget = onAbort(signal, () => reject(signal.reason));
      void this.#acquire(deadline)
        .then(connection => (signal.aborted ? this.#release(connection, true) : resolve(connection)), reject)
        .finally(forget);
    });
  }

  /** @param {number} deadline */
  async #acquire(deadline) {
    let connection;
    while (!(connection = this.#reuse()) && this.#handshakes >= MAX_HANDSHAKES) {
      await this.#awaitTurn(deadline);
    }
    if (connection) return connection;
    this.#handshakes++;
    try {
      return await this.connect(deadline);
    } catch (error) {
      // Otherwise each of them would add a timeout. But the deadline of this call is not theirs.
      if (left(deadline, Infinity) > TIMER_ERROR_MS) for (const each of this.#waiting.splice(0)) each.reject(error);
      throw error;
    } finally {
      this.#handshakes--;
      this.#waiting.shift()?.resolve();
    }
  }

  /** @param {number} deadline */
  #awaitTurn(deadline) {
    /** @type {NodeJS.Timeout | undefined} */
    let timer;
    return new Promise((resolve, reject) => {
      const waiter = { resolve, reject };
      this.#waiting.push(waiter);
      if (deadline === Infinity) return;
      timer = setTimeout(
        () => {
          this.#waiting = this.#waiting.filter(each => each !== waiter);
          reject(new RumorError(`cannot connect to ${this.settings.urls[0].origin} in time`, 'unreachable'));
        },
        left(deadline, Infinity),
      ).unref();
    }).finally(() => clearTimeout(timer));
  }

  #reuse() {
    for (let connection; (connection = this.#idle.pop()); connection.socket.destroy()) {
      const isOpen = connection.socket.writable && performance.now() - connection.idleSince < MAX_IDLE_MS;
      if (isOpen && connection.renewToken()) return connection;
    }
  }

  async connect(deadline = Infinity) {
    const problems = [];
    for (const url of this.settings.urls) {
      try {
        return await this.#connect(url, deadline);
      } catch (error) {
        if (error instanceof RumorError) throw error;
        const { code, message } = /** @type {NodeJS.ErrnoException} */ (error);
        problems.push(
          code === 'ECONNREFUSED'
            ? `${url.origin} refuses the connection; is the daemon running, and has it --http?`
            : `cannot ${error instanceof Unproved ? 'verify' : 'connect to'} ${url.origin}: ${message}`,
        );
      }
    }
    throw new RumorError(problems.join('; '), 'unreachable');
  }

  /** @param {URL} url @param {number} deadline */
  async #connect(url, deadline) {
    const { settings, timeout } = this;
    let failure;
    for (const token of settings.tokensToProve(url)) {
      try {
        const connection = await Connection.prove(url, left(deadline, timeout), token);
        settings.remember(token);
        this.#reopen = limit => Connection.prove(url, limit, token);
        return connection;
      } catch (error) {
        if (!(error instanceof Unproved) || settings.needsProof(url)) throw error;
        failure ??= error.message;
      }
    }
    const before = failure ? `${failure}; ` : '';
    const token = settings.tokenFile ? new Token(settings.tokenFile) : undefined;
    const servername = net.isIP(url.hostname) || url.hostname.startsWith('[') ? undefined : url.hostname;
    const secure = url.protocol === 'https:' ? { ...settings.tls(), servername } : undefined;
    /** @param {Error} error */
    const explain = error =>
      `${before}its certificate is not trusted for this host: ${error.message}; check RUMOR_TLS_CA`;
    const connection = await Connection.open(url, left(deadline, timeout), secure, explain);
    const refusal = !secure && settings.refusalOfPlain(connection.socket);
    if (refusal) {
      connection.socket.destroy();
      throw new Unproved(before + refusal);
    }
    this.#reopen = limit => Connection.open(url, limit, secure && { ...secure, cert: undefined, key: undefined });
    connection.token = token;
    return connection;
  }

  /** Only the last acknowledgements may follow `close`. */
  ifOpen() {
    if (this.isClosed) throw closedError();
    if (this.settings.hasNoCluster) {
      throw new RumorError("this request needs a daemon, but RUMOR_URL or the option url is 'none'", 'invalid');
    }
    return this;
  }

  close() {
    this.isClosed = true;
    for (const each of this.#idle.splice(0)) each.socket.destroy();
  }
}

module.exports = { BRIEF_MS, Connection, GRACE_MS, Http, nextPause, processTarget, target };
