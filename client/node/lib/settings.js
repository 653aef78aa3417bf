// Finds the daemon and the credentials, from options and from the environment.

'use strict';

const { resolve } = process.getBuiltinModule('node:path');
const { hasDroppedSecurity, localTokens, signOfSecurity, variable } = require('./local.js');
const { contents, read, Token } = require('./token.js');

/** @param {URL} url */
const portOf = url => Number(url.port) || (url.protocol === 'https:' ? 443 : 80);

/** @param {URL} url */
const isLoopback = url => /^(localhost|127(\.\d+){3}|\[::1\])$/.test(url.hostname);

/** The program can change its directory later. @param {string} file */
const absolute = file => (file && typeof file === 'string' ? resolve(file) : file);

class Settings {
  tokenFile = '';
  files = { cert: '', key: '', ca: '' };
  hasCredentials = false;
  hasUrl = false;
  guessesPort = false;
  namesSeveral = false;
  /** @type {URL[]} */
  urls = [];
  /** @type {string[]} */
  localFiles = [];
  env = { ...process.env };
  /** The file of the local token whose daemon has last proved itself. */
  #proved = '';

  /** @param {import('./types.js').Options} options */
  constructor({ url, tokenFile, caFile }) {
    url ||= variable('RUMOR_URL');
    this.hasNoCluster = url === 'none';
    if (this.hasNoCluster) return;
    this.tokenFile = absolute(tokenFile || variable('RUMOR_TOKEN_FILE'));
    const files = ['CERT', 'KEY', 'CA'].map(each => (tokenFile ? '' : absolute(variable(`RUMOR_CLIENT_${each}`))));
    if (files.some(Boolean) && (this.tokenFile || !files.every(Boolean))) {
      throw new TypeError('set either RUMOR_TOKEN_FILE, or all of RUMOR_CLIENT_CERT, _KEY and _CA');
    }
    this.files = { cert: files[0], key: files[1], ca: absolute(caFile || files[2] || variable('RUMOR_TLS_CA')) };
    this.hasCredentials = Boolean(this.tokenFile || this.files.cert);
    const nodes = variable('RUMOR_NODE');
    this.hasUrl = Boolean(url);
    this.guessesPort = url ? Boolean(variable('RUMOR_DATA_DIR')) : !nodes;
    this.urls = url
      ? [parseUrl(url)]
      : (nodes ? nodes.split(',') : localNodes()).map(each => parseNode(each, this.hasCredentials));
    this.namesSeveral = !url && nodes.includes(',');
    const exposed = this.tokenFile && this.urls.find(each => each.protocol === 'http:' && !isLoopback(each));
    if (exposed)
      throw new TypeError(`${exposed.origin} would get the token unencrypted; use https:// on the same port`);
    this.#readCredentials();
  }

  /** The program can drop its privileges before its first request. */
  #readCredentials() {
    if (!this.hasCredentials) this.localFiles = localTokens().map(each => each.file);
    for (const file of [this.tokenFile, ...Object.values(this.files)].filter(Boolean)) {
      try {
        read(file, 'credential');
      } catch {
        // The file can appear later. Until then, each request reports it.
      }
    }
  }

  /** Returns data that can be passed to another thread. */
  copy() {
    return { fields: { ...this, urls: this.urls.map(String) }, contents };
  }

  /** Also gives this thread the environment of the original. @param {{ fields: any, contents: Map<string, string> }} copy */
  static restore({ fields, contents: original }) {
    process.env = fields.env;
    original.forEach((content, file) => contents.set(file, content));
    return Object.assign(new Settings({ url: 'none' }), fields, { urls: fields.urls.map(parseUrl) });
  }

  /** @param {string} subject */
  requireOneDaemon(subject) {
    if (this.namesSeveral) throw new TypeError(`${subject} belongs to one daemon, so RUMOR_NODE must name only one`);
  }

  /** Returns the tokens that the daemon can get by a proof. It accepts TLS at an http:// URL too. @param {URL} url */
  tokensToProve(url) {
    if (!this.hasCredentials) {
      /** Each token of another daemon costs a handshake. @param {Token} token */
      const rank = token => (token.file === this.#proved ? 0 : token.node?.port === portOf(url) - 100 ? 1 : 2);
      return localTokens(this.localFiles).sort((first, second) => rank(first) - rank(second));
    }
    if (!this.tokenFile || url.protocol === 'http:' || this.#usesCaFile(url)) return [];
    const token = new Token(this.tokenFile);
    return token.trust.keys.length || token.trust.authorities || !this.hasUrl ? [token] : [];
  }

  /** Only the user can choose something else: plain HTTP, or a certificate for the host, as a proxy has. @param {URL} url */
  needsProof(url) {
    return Boolean(this.tokenFile) && !this.hasUrl && !this.#usesCaFile(url);
  }

  /** RUMOR_TLS_CA is also a setting of the daemon of this host, whose certificate rarely names loopback. @param {URL} url */
  #usesCaFile(url) {
    return Boolean(this.files.ca) && (this.hasUrl || !isLoopback(url));
  }

  /** @param {Token} token */
  remember(token) {
    if (!this.hasCredentials) this.#proved = token.file;
  }

  /** Returns the reason not to use a daemon without security. @param {import('node:net').Socket} socket */
  refusalOfPlain({ localAddress, remoteAddress = '' }) {
    if (this.hasCredentials) return; // only an http:// URL leads here
    /** @param {string} file @param {string} remedy */
    const reason = (file, remedy) =>
      `${file} belongs to a daemon with security; any user can open a free port, so start that daemon,` +
      ` or set RUMOR_TOKEN_FILE, or, if you trust this one, ${remedy}`;
    if (this.#proved && !hasDroppedSecurity(this.#proved)) return reason(this.#proved, 'restart this program');
    if (remoteAddress !== localAddress && !remoteAddress.startsWith('127.')) return;
    const ports = this.urls.map(portOf).flatMap(port => (this.hasUrl ? [port, port - 100] : [port - 100]));
    const sign = signOfSecurity(ports, this.guessesPort);
    return sign && reason(sign.file, `create the file ${sign.mark}`);
  }

  /** Reads the files again, because they can be rotated. */
  tls() {
    const files = Object.entries(this.files).filter(([, file]) => file);
    return Object.fromEntries(files.map(([option, file]) => [option, read(file, 'certificate')]));
  }
}

/** @param {string} text */
function parseUrl(text) {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url && /^https?:$/.test(url.protocol) && !url.search && !url.username) return url;
  throw new TypeError(`'${text}' is no URL of a daemon, such as http://127.0.0.1:7500`);
}

/** @param {string} node @param {boolean} hasCredentials */
function parseNode(node, hasCredentials) {
  const [, host, port = 7400] = node.trim().match(/^([\w.-]+|\[[\w:.]+\])(?::(\d+))?$/) ?? [];
  if (!host) throw new TypeError(`RUMOR_NODE contains '${node}', which is not HOST or HOST:PORT`);
  const isPlain = !hasCredentials && isLoopback(parseUrl(`http://${host}`));
  return parseUrl(`${isPlain ? 'http' : 'https'}://${host}:${Number(port) + 100}`);
}

/** A daemon with a secret often listens on another address than loopback. Its token names that address. */
function localNodes() {
  const meant = localTokens()
    .filter(({ node }) => node?.port === 7400 || variable('RUMOR_DATA_DIR'))
    .map(({ node }) => `${node?.host}:${node?.port}`);
  const node = new Set(meant).size === 1 ? meant[0] : '127.0.0.1:7400';
  return [...new Set([node.replace(/.*:/, '127.0.0.1:'), node])];
}

module.exports = { portOf, Settings };
