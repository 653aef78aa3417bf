// Connections to the daemon. No request is sent twice.

import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import tls from 'node:tls';
import { asRumorError, RumorError } from './results.js';
import { localTokens, readBearer } from './settings.js';

// The oldest daemon that this client can use. Each request states it, so an older daemon refuses before it acts.
const RELEASE = '0.8';
// The daemon closes a connection that is idle for 30 s. A write at that moment would have an unknown outcome.
const MAX_IDLE_MS = 10_000;
const MAX_IDLE_CONNECTIONS = 16;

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
  tokenFile = '';
  idleSince = 0;
  #agent = new http.Agent({ keepAlive: true, maxSockets: 1 });

  /** @param {URL} url @param {net.Socket} socket */
  constructor(url, socket) {
    this.url = url;
    this.socket = socket.setNoDelay().on('error', () => {}); // each request gets the error too
    this.#agent.createConnection = () => socket;
  }

  /** @param {URL} url @param {number} timeout @param {tls.ConnectionOptions} [secure] */
  static async open(url, timeout, secure) {
    const port = Number(url.port) || (url.protocol === 'https:' ? 443 : 80);
    const address = { host: url.hostname.replace(/^\[|\]$/g, ''), port };
    const connection = new Connection(url, secure ? tls.connect({ ...address, ...secure }) : net.connect(address));
    await connection.limit(timeout, once(connection.socket, secure ? 'secureConnect' : 'connect'));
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
    const token = this.tokenFile ? { authorization: `Bearer ${readBearer(this.tokenFile)}` } : {};
    const headers = { host: this.url.host, accept, 'user-agent': 'rumor-node', ...token };
    const path = this.url.pathname.replace(/\/+$/, '') + target;
    /** @type {http.IncomingMessage} */
    const response = await new Promise((resolve, reject) => {
      http.request({ agent: this.#agent, method, path, headers }, resolve).on('error', reject).end(body);
    });
    const status = response.statusCode ?? 0;
    if (status < 300 || status === 424) return response; // the body of 424 is the result of a failed wait
    const text = Buffer.concat(await response.toArray()).toString();
    const { detail, code } = text.startsWith('{') ? JSON.parse(text) : {};
    if (!detail || !code) throw new Error(`status ${status} is no answer of a daemon`);
    if ((status === 400 || status === 404) && !response.headers['rumor-release'])
      throw new UnknownRelease(detail, code);
    const lacksToken = status === 401 && !this.tokenFile;
    throw new RumorError(lacksToken ? `${this.url.origin} requires a token; set RUMOR_TOKEN_FILE` : detail, code);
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

  /** @param {import('./settings.js').Settings} settings @param {number} timeout */
  constructor(settings, timeout) {
    this.settings = settings;
    this.timeout = timeout;
  }

  /** @param {string} method @param {string} target @param {string | Uint8Array} [body] */
  async request(method, target, body, wait = 0) {
    const connection = this.#reuse() ?? (await this.connect());
    try {
      const response = await connection.limit(this.timeout + wait, connection.send(method, target, body));
      const data = Buffer.concat(await connection.limit(this.timeout, response.toArray()));
      connection.idleSince = performance.now();
      const isLast = response.headers.connection === 'close' || this.isClosed;
      if (isLast || this.#idle.length >= MAX_IDLE_CONNECTIONS) connection.socket.destroy();
      else this.#idle.push(connection);
      return { response, data };
    } catch (error) {
      connection.socket.destroy();
      throw connection.failure(await this.checkRelease(error), method === 'GET' ? 'unreachable' : 'outcome_unknown');
    }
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

  #reuse() {
    for (let connection; (connection = this.#idle.pop()); connection.socket.destroy()) {
      if (connection.socket.writable && performance.now() - connection.idleSince < MAX_IDLE_MS) return connection;
    }
  }

  async connect() {
    const problems = [];
    for (const url of this.settings.urls) {
      try {
        return (await this.#connectWithLocalToken(url)) ?? (await this.#connect(url));
      } catch (error) {
        if (error instanceof RumorError) throw error;
        const { code = '', message } = /** @type {NodeJS.ErrnoException} */ (error);
        problems.push(
          code === 'ECONNREFUSED'
            ? `${url.origin} refuses the connection; is the daemon running, and has it --http?`
            : `cannot connect to ${url.origin}: ${message}${/CERT|VERIFY/.test(code) ? '; check RUMOR_TLS_CA' : ''}`,
        );
      }
    }
    throw new RumorError(problems.join('; '), 'unreachable');
  }

  /** @param {URL} url */
  async #connect(url) {
    const servername = net.isIP(url.hostname) || url.hostname.startsWith('[') ? undefined : url.hostname;
    const secure = url.protocol === 'https:' ? { ...this.settings.tls(), servername } : undefined;
    const connection = await Connection.open(url, this.timeout, secure);
    connection.tokenFile = this.settings.tokenFile;
    return connection;
  }

  /**
   * Any user can listen on a free port, so a daemon gets its token only after it has proved its certificate.
   * @param {URL} url
   */
  async #connectWithLocalToken(url) {
    const tokens = this.settings.tokenFile || this.settings.files.cert ? undefined : localTokens();
    if (!tokens?.size) return;
    // A daemon with security accepts TLS at an http:// URL too. The whole certificate is compared below.
    const connection = await Connection.open(url, this.timeout, { rejectUnauthorized: false }).catch(() => {});
    if (!connection) return;
    const certificate = /** @type {tls.TLSSocket} */ (connection.socket).getPeerCertificate();
    connection.tokenFile = tokens.get(certificate.fingerprint256) ?? '';
    if (connection.tokenFile) return connection;
    connection.socket.destroy();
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
