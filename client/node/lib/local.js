// The files that the daemons of this host leave in their data directories.

'use strict';

const { accessSync, constants, existsSync, readdirSync } = process.getBuiltinModule('node:fs');
const { homedir } = process.getBuiltinModule('node:os');
const { basename, dirname, join, resolve } = process.getBuiltinModule('node:path');
const { Token } = require('./token.js');

const SECRET_OF_PACKAGE = '/etc/rumor/cluster.secret';
// A daemon without security leaves this file, with its port, where an older token would stop its clients.
const MARK = 'unsecured-';

/** @param {string} name */
const variable = name => process.env[name]?.trim() ?? '';

function roots() {
  const home = variable('XDG_STATE_HOME').startsWith('/') ? variable('XDG_STATE_HOME') : `${homedir()}/.local/state`;
  const defaults = [variable('STATE_DIRECTORY').split(':')[0], `${home}/rumor`, '/var/lib/rumor'];
  return variable('RUMOR_DATA_DIR') ? [resolve(variable('RUMOR_DATA_DIR'))] : defaults.filter(Boolean);
}

/** Returns the tokens and the marks. @param {string} directory @returns {string[]} */
function search(directory, depth = 2) {
  try {
    const names = readdirSync(directory).sort();
    const found = names.filter(each => each === 'local.token' || each.startsWith(MARK));
    const below = depth && !found.includes('local.token') ? names : [];
    return [
      ...found.map(each => join(directory, each)),
      ...below.flatMap(each => search(join(directory, each), depth - 1)),
    ];
  } catch {
    return [];
  }
}

/** @param {string} file */
const isToken = file => basename(file) === 'local.token';

/** @param {string} file */
function read(file) {
  try {
    const token = new Token(file);
    return token.trust.keys.length && token.node ? token : undefined;
  } catch {
    return undefined;
  }
}

/** @param {string} file @param {number} mode */
function allows(file, mode) {
  try {
    accessSync(file, mode);
    return true;
  } catch {
    return false;
  }
}

/**
 * If the daemon needs a token that this user cannot read, its error says so.
 * @param {string[]} known Files that the process has found before it changed its user or its directory.
 */
function localTokens(known = []) {
  const found = roots().flatMap(root => search(root).filter(isToken));
  return [...new Set([...found, ...known])].flatMap(file => read(file) ?? []);
}

/**
 * Returns a file that forbids a daemon without security on these ports, and the mark that would allow it.
 * @param {number[]} ports
 * @param {boolean} isAnyPort The port of the daemon is only a guess, so the tokens of other ports count too.
 */
function signOfSecurity(ports, isAnyPort) {
  const doubtful = [];
  let hasMark = false;
  for (const root of roots()) {
    const found = search(root);
    const marks = found.filter(each => !isToken(each)).map(each => basename(each));
    hasMark ||= marks.length > 0;
    const countsAll = isAnyPort && !ports.some(port => marks.includes(MARK + port));
    for (const file of found.filter(isToken)) {
      const port = read(file)?.node?.port;
      if (port === undefined) doubtful.push(file);
      else if ((countsAll || ports.includes(port)) && !marks.includes(MARK + port))
        return { file, mark: join(root, MARK + port) };
    }
  }
  if (allows(SECRET_OF_PACKAGE, constants.R_OK)) doubtful.push(SECRET_OF_PACKAGE);
  const writable = roots().find(each => allows(each, constants.W_OK)) ?? roots()[0];
  return doubtful.length && !hasMark
    ? { file: doubtful[0], mark: join(writable, MARK + Math.min(...ports)) }
    : undefined;
}

/** Whether the daemon of this token has restarted without a secret. @param {string} token */
function hasDroppedSecurity(token) {
  return !existsSync(token) && search(dirname(token), 0).some(each => !isToken(each));
}

module.exports = { hasDroppedSecurity, localTokens, signOfSecurity, variable };
