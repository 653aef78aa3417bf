// The results of requests, and their errors.

'use strict';

const { inspect } = process.getBuiltinModule('node:util');

/** @import { Result } from './types.js' */
/** @typedef {Record<string, any>} Json */

// Control characters, separators of lines and paragraphs, and the characters that change the direction of text.
const CONTROLS = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;
/** @type {Record<string, string>} */
const ESCAPES = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/** Text from another host must neither control a terminal nor forge a line of a log. @param {string} text */
const printable = text =>
  text.replace(CONTROLS, each => ESCAPES[each] ?? `\\u${each.charCodeAt(0).toString(16).padStart(4, '0')}`);

class RumorError extends Error {
  name = 'RumorError';

  /** @param {string} message @param {string} code @param {ErrorOptions} [options] */
  constructor(message, code, options) {
    super(printable(String(message)), options);
    this.code = code;
  }
}

class WaitError extends RumorError {
  name = 'WaitError';

  /** @param {string} message @param {string} id @param {string[]} hosts */
  constructor(message, id, hosts = []) {
    super(message, 'not_reached');
    this.id = id;
    this.hosts = hosts;
  }
}

const closedError = () => new RumorError('the client is closed', 'stopped');

/** Reads the answer to a write. @param {Buffer} data @returns {Json} */
function parseAnswer(data) {
  try {
    const answer = JSON.parse(data.toString());
    if (answer.id) return answer;
  } catch {
    // The error below applies to each other body.
  }
  throw new RumorError(`${inspect(data.toString('utf8', 0, 80))} is no answer of a daemon`, 'outcome_unknown');
}

/** @param {Json} answer @returns {Result} */
function stored({ id, reached = true, missing = [] }) {
  if (reached) return { id, hosts: 0, processes: 0, replies: [] };
  throw new WaitError(`${id} is stored, but not yet on ${missing.join(', ') || 'enough members'}`, id, missing);
}

/** @param {Json} answer @returns {Result} */
function handled(answer) {
  if (!answer.handled) throw notHandled(answer);
  const { id, hosts, processes } = answer;
  /** @type {Json[]} */
  const results = answer.consumers;
  const replies = results.filter(each => 'reply' in each).map(({ host, reply }) => ({ host, reply }));
  return { id, hosts, processes, replies };
}

/** @param {Json} answer */
function notHandled(answer) {
  const { id, hosts } = answer;
  /** @type {Json[]} */
  const results = answer.consumers;
  const others = results.filter(each => each.state !== 'handled');
  const reasons = new Set(others.map(each => `${each.host} ${each.name} ${each.description}`.trim()));
  return new WaitError(
    `${id} is stored, but handled on ${answer.handled_hosts} of ${hosts} hosts: ` +
      ([...reasons].join('; ') || 'no consumer or watch has received it'),
    id,
    [...new Set(others.map(each => each.host).filter(Boolean))],
  );
}

/**
 * Returns the payload or the value of a line. The daemon uses Base64 only for bytes that are no UTF-8.
 * @param {Json} line @param {string} field @param {boolean} binary @returns {any}
 */
function content(line, field, binary) {
  if (field in line) return binary ? Buffer.from(line[field]) : line[field];
  if (binary) return Buffer.from(line[`${field}_base64`], 'base64');
  throw notText(line.key ?? line.id);
}

/** @param {string} subject */
function notText(subject) {
  return new RumorError(`'${subject}' is no UTF-8 text; read it with binary: true`, 'invalid');
}

/** @param {unknown} error @param {string} context @param {string} code */
function asRumorError(error, context, code) {
  if (error instanceof RumorError) return error;
  return new RumorError(`${context}: ${error instanceof Error ? error.message : error}`, code, { cause: error });
}

module.exports = {
  asRumorError,
  closedError,
  content,
  handled,
  notHandled,
  notText,
  parseAnswer,
  printable,
  RumorError,
  stored,
  WaitError,
};
