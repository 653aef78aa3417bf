// Connections to the daemon. No request is sent twice.

import { once } from 'node:events';
import { Agent, ClientRequest } from 'node:http';
import net from 'node:net';
import tls from 'node:tls';
import { isDeepStrictEqual } from 'node:util';
import { asRumorError, RumorError } from './results.js';
import { portOf } from './settings.js';
import { Token, Unproved } from './token.js';

// The oldest daemon that this client can use. Each request states it, so an older daemon refuses before it acts.
const RELEASE = '0.8';
// The daemon closes a connection that is idle for 30 s. A write at that moment would have an unknown outcome.
const MAX_IDLE_MS = 10_000;
const MAX_IDLE_CONNECTIONS = 64;
// A TLS handshake costs as much as 20 requests, so a burst mostly waits for connections that become free.
const MAX_HANDSHAKES = 2;

/** @param {string} path @param {Record<string, unknown>} parameters */
export function target(path, parameters = {}) {
  const query = Object.entries({ ...parameters, requires: RELEASE }).flatMap(([name, values]) =>
    [values ?? []].flat().map(value => `${name}=${encodeURIComponent(String(value))}`),
  );
  return `${encodeURIComponent(path).replaceAll('%2F', '/')}?${query.join('&')}`;
}

/** The refusal of a daemon that has not stated its release, and so may not know the parameter `requires`. */
class UnknownRelease extends RumorError {}

export class Connection {
  /** @type {Token | undefined} */
  token;
  idleSince = 0;
  willClose = false;
  #agent = new Agent({ keepAlive: true, maxSockets: 1 });

  /** @param {URL} url @param {net.Socket} socket */
  constructor(url, socket) {
    this.url = url;
    this.host = url.host;
    this.socket = socket.setNoDelay().on('error', () => {}); // each request gets the error too
    this.#agent.createConnection = () => socket;
  }

  /**
   * @param {URL} url @param {number} timeout @param {tls.ConnectionOptions} [secure]
   * @param {(error: NodeJS.ErrnoException) => string} [explain] Describes a certificate that is not trusted.
   */
  static async open(url, timeout, secure, explain = String) {
    const address = { host: url.hostname.replace(/^\[|\]$/g, ''), port: portOf(url) };
    // The last option outweighs NODE_TLS_REJECT_UNAUTHORIZED.
    const socket = secure ? tls.connect({ ...address, ...secure, rejectUnauthorized: true }) : net.connect(address);
    const connection = new Connection(url, socket);
    await connection.limit(timeout, once(socket, secure ? 'secureConnect' : 'connect')).catch(error => {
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
    const timer = setTimeout(() => this.socket.destroy(new Error(`no answer within ${timeout} ms`)), timeout);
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

export class Http {
  isClosed = false;
  /** @type {Connection[]} */
  #idle = [];
  #handshakes = 0;
  /** @type {{ resolve(value?: unknown): void, reject(error: unknown): void }[]} */
  #waiting = [];

  /** @param {import('./settings.js').Settings} settings @param {number} timeout */
  constructor(settings, timeout) {
    this.settings = settings;
    this.timeout = timeout;
  }

  /** @param {string} method @param {string} target @param {string | Uint8Array} [body] */
  async request(method, target, body, wait = 0) {
    const connection = await this.#acquire();
    try {
      const response = await connection.limit(this.timeout + wait, connection.send(method, target, body));
      const data = Buffer.concat(await connection.limit(this.timeout, response.toArray()));
      this.#release(connection, true);
      return { response, data };
    } catch (error) {
      // The read of an absent key is common, and leaves the connection intact.
      this.#release(connection, method === 'GET' && error instanceof RumorError && error.code === 'not_known');
      throw connection.failure(await this.checkRelease(error), method === 'GET' ? 'unreachable' : 'outcome_unknown');
    }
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
  async checkRelease(error) {
    if (!(error instanceof UnknownRelease)) return error;
    const version = await this.#version().catch(() => undefined);
    // A proxy can have removed the header.
    if (version && version.localeCompare(RELEASE, 'en', { numeric: true }) >= 0) return error;
    const runs = version ? `Rumor ${version}` : `a release of Rumor before ${RELEASE}`;
    const message = `the daemon runs ${runs}, but this client needs ${RELEASE} or newer; upgrade the daemon first`;
    return new RumorError(message, 'needs_upgrade');
  }

  /** @returns {Promise<string | undefined>} */
  async #version() {
    const connection = await this.connect();
    try {
      const status = connection.send('GET', '/v1/status').then(response => response.toArray());
      return JSON.parse(Buffer.concat(await connection.limit(this.timeout, status)).toString()).version;
    } finally {
      connection.socket.destroy();
    }
  }

  async #acquire() {
    let connection;
    while (!(connection = this.#reuse()) && this.#handshakes >= MAX_HANDSHAKES) {
      await new Promise((resolve, reject) => this.#waiting.push({ resolve, reject }));
    }
    if (connection) return connection;
    this.#handshakes++;
    try {
      return await this.connect();
    } catch (error) {
      // Otherwise each of them would add a timeout.
      for (const each of this.#waiting.splice(0)) each.reject(error);
      throw error;
    } finally {
      this.#handshakes--;
      this.#waiting.shift()?.resolve();
    }
  }

  #reuse() {
    for (let connection; (connection = this.#idle.pop()); connection.socket.destroy()) {
      const isOpen = connection.socket.writable && performance.now() - connection.idleSince < MAX_IDLE_MS;
      if (isOpen && connection.renewToken()) return connection;
    }
  }

  async connect() {
    const problems = [];
    for (const url of this.settings.urls) {
      try {
        return await this.#connect(url);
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

  /** @param {URL} url */
  async #connect(url) {
    const { settings, timeout } = this;
    let failure;
    for (const token of settings.tokensToProve(url)) {
      try {
        const connection = await Connection.prove(url, timeout, token);
        settings.remember(token);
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
    const connection = await Connection.open(url, timeout, secure, explain);
    const refusal = !secure && settings.refusalOfPlain(connection.socket);
    if (refusal) {
      connection.socket.destroy();
      throw new Unproved(before + refusal);
    }
    connection.token = token;
    return connection;
  }

  /** Only the last acknowledgements may follow `close`. */
  ifOpen() {
    if (this.isClosed) throw new RumorError('the client is closed', 'stopped');
    return this;
  }

  close() {
    this.isClosed = true;
    for (const each of this.#idle.splice(0)) each.socket.destroy();
  }
}
