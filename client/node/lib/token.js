// A token file, and the TLS with which a daemon proves that it may get the token.

'use strict';

const { X509Certificate } = process.getBuiltinModule('node:crypto');
const { readFileSync } = process.getBuiltinModule('node:fs');
const { asRumorError, RumorError } = require('./results.js');

/** @type {Map<string, string>} The last content of each file, for a process that has since dropped its privileges. */
const contents = new Map();

/** @param {string} file @param {string} kind */
function read(file, kind) {
  try {
    const content = readFileSync(file, 'utf8');
    contents.set(file, content);
    return content;
  } catch (error) {
    const last = /** @type {NodeJS.ErrnoException} */ (error).code === 'EACCES' && contents.get(file);
    if (last) return last;
    throw asRumorError(error, `cannot read the ${kind} file ${file}`, 'denied');
  }
}

class Token {
  /** Reads the file. @param {string} file */
  constructor(file) {
    const lines = [...read(file, 'token').matchAll(/^[\uFEFF \t]*(\w+)[ \t]+(\S+)/gm)];
    /** @param {string} name */
    const values = name => lines.filter(line => line[1] === name).map(line => line[2]);
    this.file = file;
    this.bearer = values('bearer')[0] ?? '';
    if (!/^[\w-]+$/.test(this.bearer)) {
      throw new RumorError(`the token file ${file} has no valid line 'bearer'; copy the whole file`, 'denied');
    }
    /** A daemon has one of these Ed25519 keys, or else a certificate of these authorities for this cluster. */
    this.trust = {
      keys: values('server').filter(each => /^[\w-]{43}$/.test(each)),
      authorities: values('authority')[0] ?? '',
      cluster: values('cluster')[0] ?? '',
    };
    const [, host, port] = values('node')[0]?.match(/^(.+):(\d+)$/) ?? [];
    /** The address of the daemon, if this is its local token. */
    this.node = host ? { host, port: Number(port) } : undefined;
  }

  /** The server name tells the daemon which keys the token knows. @returns {import('node:tls').ConnectionOptions} */
  tls() {
    const keys = this.trust.authorities ? [] : this.trust.keys.map(each => Buffer.from(each, 'base64url'));
    const ca = [];
    try {
      let rest = Buffer.concat([Buffer.from(this.trust.authorities, 'base64url'), ...keys.map(anchor)]);
      do {
        const certificate = new X509Certificate(rest);
        ca.push(certificate.toString());
        rest = rest.subarray(certificate.raw.length);
      } while (rest.length);
    } catch {
      const problem = `the token file ${this.file} has no valid line 'server' or 'authority'; copy the whole file`;
      throw new RumorError(problem, 'denied');
    }
    const servername = keys.length ? [...keys.map(keyId), 'key.rumor.internal'].join('.') : '';
    return { ca, servername, allowPartialTrustChain: true, checkServerIdentity: (_, peer) => this.#refusal(peer) };
  }

  /** An authority also certifies clients and other clusters. @param {import('node:tls').PeerCertificate} peer */
  #refusal({ subjectaltname = '' }) {
    // Node.js escapes each comma within a name.
    const owners = subjectaltname
      .split(', ')
      .flatMap(each => each.match(/^URI:rumor:\/\/(.+\/(?:node|client))\/[\w.-]+$/)?.[1] ?? []);
    if (!this.trust.authorities || (owners.length === 1 && owners[0] === `${this.trust.cluster}/node`)) return;
    return new Unproved(`its certificate is not for a node of cluster '${this.trust.cluster}'`);
  }

  /** Returns the cause of a failed handshake, with the remedy. @param {NodeJS.ErrnoException} error */
  explain({ code, message }) {
    const mismatch = this.node
      ? 'it is another daemon; use a token of its cluster, or set RUMOR_DATA_DIR to its data directory'
      : `${message}; if the secret or the authority was replaced, use 'rumor token --renew'`;
    const remedy =
      code === 'DEPTH_ZERO_SELF_SIGNED_CERT' && !this.trust.authorities
        ? 'it is another program, or a release before 0.8; upgrade the daemon first'
        : mismatch;
    return `its certificate is not from the cluster of ${this.file}: ${remedy}`;
  }
}

/** The listener may be another program than the daemon. */
class Unproved extends Error {}

/** @param {Buffer} key */
const keyId = key => key.toString('hex', 0, 8);

/**
 * Wraps a key in the certificate of an authority. TLS checks no signature of a certificate that it trusts.
 * @param {Buffer} key
 */
function anchor(key) {
  /** @param {string} text */
  const hex = text => Buffer.from(text, 'hex');
  const ed25519 = hex('300506032b6570');
  const name = Buffer.concat([hex('301b3119301706035504030c10'), Buffer.from(keyId(key))]);
  const versionAndSerial = hex('a003020102020101');
  const validity = der(0x30, der(0x17, Buffer.from('700101000000Z')), der(0x18, Buffer.from('99991231235959Z')));
  const publicKey = der(0x30, ed25519, der(0x03, hex('00'), key));
  const isAuthority = hex('a3133011300f0603551d130101ff040530030101ff');
  const content = der(0x30, versionAndSerial, ed25519, name, validity, name, publicKey, isAuthority);
  return der(0x30, content, ed25519, der(0x03, hex('00')));
}

/** @param {number} tag @param {Buffer[]} parts */
function der(tag, ...parts) {
  const content = Buffer.concat(parts);
  return Buffer.from([tag, ...(content.length < 128 ? [] : [0x81]), content.length, ...content]);
}

module.exports = { contents, read, Token, Unproved };
