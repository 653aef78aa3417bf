// Finds the daemon and the credentials, from options and from the environment.

import { X509Certificate } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { asRumorError, RumorError } from './results.js';

/** @param {string} name */
const variable = name => process.env[name]?.trim() ?? '';

/** @param {URL} url */
const isLoopback = url => /^(localhost|127(\.\d+){3}|\[::1\])$/.test(url.hostname);

export class Settings {
  /** @param {import('./types.js').Options} options */
  constructor({ url, tokenFile, caFile }) {
    url ||= variable('RUMOR_URL');
    const nodes = variable('RUMOR_NODE');
    this.urls = url ? [parseUrl(url)] : (nodes ? nodes.split(',') : localNodes()).map(parseNode);
    this.namesSeveral = !url && nodes.includes(',');
    this.tokenFile = tokenFile || variable('RUMOR_TOKEN_FILE');
    const files = ['CERT', 'KEY', 'CA'].map(each => (tokenFile ? '' : variable(`RUMOR_CLIENT_${each}`)));
    if (files.some(Boolean) && (this.tokenFile || !files.every(Boolean))) {
      throw new TypeError('set either RUMOR_TOKEN_FILE, or all of RUMOR_CLIENT_CERT, _KEY and _CA');
    }
    this.files = { cert: files[0], key: files[1], ca: caFile || files[2] || variable('RUMOR_TLS_CA') };
    const exposed = this.tokenFile && this.urls.find(each => each.protocol === 'http:' && !isLoopback(each));
    if (exposed)
      throw new TypeError(`${exposed.origin} would get the token unencrypted; use https:// on the same port`);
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

/** @param {string} node */
function parseNode(node) {
  const [, host, port = 7400] = node.trim().match(/^([\w.-]+|\[[\w:.]+\])(?::(\d+))?$/) ?? [];
  if (!host) throw new TypeError(`RUMOR_NODE contains '${node}', which is not HOST or HOST:PORT`);
  return parseUrl(`${isLoopback(parseUrl(`http://${host}`)) ? 'http' : 'https'}://${host}:${Number(port) + 100}`);
}

/** @param {string} file @param {string} kind */
function read(file, kind) {
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    throw asRumorError(error, `cannot read the ${kind} file ${file}`, 'denied');
  }
}

/** @param {string} file */
export function readBearer(file) {
  const bearer = read(file, 'token').match(/^[\uFEFF \t]*bearer[ \t]+([\w-]+)(?!\S)/m)?.[1];
  if (bearer) return bearer;
  throw new RumorError(`the token file ${file} has no valid line 'bearer'; copy the whole file`, 'denied');
}

/** A daemon with a secret often listens on another address than loopback. Its token names that address. */
function localNodes() {
  const meant = [...localTokens().values()]
    .flatMap(file => /^node (\S+:\d+)$/m.exec(readIfAllowed(file))?.[1] ?? [])
    .filter(node => node.endsWith(':7400') || variable('RUMOR_DATA_DIR'));
  const node = new Set(meant).size === 1 ? meant[0] : '127.0.0.1:7400';
  return [...new Set([node.replace(/.*:/, '127.0.0.1:'), node])];
}

/** @param {string} file */
function readIfAllowed(file) {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}

/** Returns the tokens in the data directories of this host, by the fingerprints of the certificates of their daemons. */
export function localTokens() {
  const home = variable('XDG_STATE_HOME').startsWith('/') ? variable('XDG_STATE_HOME') : `${homedir()}/.local/state`;
  const defaults = [variable('STATE_DIRECTORY').split(':')[0], `${home}/rumor`, '/var/lib/rumor'];
  const roots = variable('RUMOR_DATA_DIR') ? [variable('RUMOR_DATA_DIR')] : defaults.filter(Boolean);
  return new Map(roots.flatMap(root => search(root, 2)));
}

/** @param {string} directory @param {number} depth @returns {[string, string][]} */
function search(directory, depth) {
  try {
    const names = readdirSync(directory);
    if (!names.includes('local.token'))
      return depth ? names.flatMap(each => search(join(directory, each), depth - 1)) : [];
    const certificate = new X509Certificate(readFileSync(join(directory, 'https.crt')));
    return [[certificate.fingerprint256, join(directory, 'local.token')]];
  } catch {
    return []; // If the daemon needs a token that this user cannot read, its error says so.
  }
}
