// Keeps the values of a prefix in memory.

'use strict';

const { isDeepStrictEqual } = process.getBuiltinModule('node:util');
const { checkCallback } = require('./checks.js');
const { target } = require('./http.js');
const { now } = require('./lease.js');
const { content, RumorError } = require('./results.js');
const { describe, Handle, Stream } = require('./stream.js');

/**
 * @import { IncomingMessage } from 'node:http'
 * @import { Acks } from './acks.js'
 * @import { Json } from './results.js'
 * @import { Watch, WatchOptions } from './types.js'
 */

// A watch without a name gets no lease. It is connected for this time after a request that the daemon has answered.
const MAX_SILENCE_MS = 20_000;

/**
 * @param {import('./stream.js').Context} context @param {string} prefix @param {WatchOptions<any>} options
 * @returns {Promise<Watch<any>>}
 */
async function watch(context, prefix, { name, onChange = () => {}, binary = false, signal }) {
  checkCallback('onChange', onChange);
  const isNamed = name !== undefined;
  /** @type {Map<string, Json>} */
  const pending = new Map();
  /** @type {Map<string, any> | undefined} */
  let visible;

  const stream = new Stream(context, {
    label: `the watch of '${prefix}'`,
    onlyNewestAck: true,
    signal,
    path: `/v1/watches/${name}`,
    /** @returns {Promise<IncomingMessage>} */
    open: connection =>
      isNamed
        ? stream.begin(connection, '/keys', { prefix })
        : noteContact(
            connection.send('GET', target('/v1/keys', { prefix, suffixes: true }), undefined, 'text/event-stream'),
          ),
    poll: isNamed
      ? undefined
      : () => noteContact(context.http.request('GET', target('/v1/access')).then(({ response }) => response)),
    handle(line, acks) {
      if (applyChange(pending, line)) return;
      if (isNamed ? 'ack' in line : 'cursor' in line || 'cursor_suffix' in line) return apply(line.ack, acks);
    },
  });

  /** @param {Promise<IncomingMessage>} request */
  async function noteContact(request) {
    const { lease } = stream;
    const sent = now();
    const response = await request;
    const isCutOff = 'rumor-out-of-contact' in response.headers;
    lease.until = isCutOff ? 0 : sent + MAX_SILENCE_MS;
    lease.reason = isCutOff
      ? 'the daemon is out of contact with its cluster'
      : `the daemon has not answered for ${MAX_SILENCE_MS / 1000} s`;
    lease.isAnswered = true;
    return response;
  }

  /** @param {string} ack @param {Acks} acks */
  async function apply(ack, acks) {
    let failure;
    try {
      const values = new Map(
        [...pending].map(([key, line]) => [key.slice(prefix.length), content(line, 'value', binary)]),
      );
      if (!isDeepStrictEqual(values, visible)) await onChange(new Map(values));
      visible = values;
      stream.lastError = undefined;
    } catch (cause) {
      failure = { outcome: 'failed', reason: describe(cause) };
      stream.report(new RumorError(`the new values are refused: ${failure.reason}`, 'failed', { cause }));
    }
    if (isNamed) acks.add(ack, failure);
    stream.isReady = stream.isCurrent = visible !== undefined;
    stream.changed();
  }

  await stream.start();
  return new Values(stream, () => visible ?? new Map());
}

/** Returns whether the line is a change. @param {Map<string, Json>} lines By key. @param {Json} line */
function applyChange(lines, line) {
  if ('error' in line) throw new RumorError(line.error, line.code ?? 'unreachable');
  if (line.reset) lines.clear();
  else if (line.deleted) lines.delete(line.key);
  else if ('key' in line) lines.set(line.key, line);
  else return false;
  return true;
}

/** A change replaces the whole map, so an iterator has the values of one moment. @implements {Watch<any>} */
class Values extends Handle {
  #current;

  /** @param {Stream} stream @param {() => Map<string, any>} current */
  constructor(stream, current) {
    super(stream);
    this.#current = current;
  }

  get size() {
    return this.#current().size;
  }
  /** @param {string} key */
  get(key) {
    return this.#current().get(key);
  }
  /** @param {string} key */
  has(key) {
    return this.#current().has(key);
  }
  keys() {
    return this.#current().keys();
  }
  values() {
    return this.#current().values();
  }
  entries() {
    return this.#current().entries();
  }
  [Symbol.iterator]() {
    return this.entries();
  }

  /** @param {(value: any, key: string, map: this) => void} action @param {unknown} [self] */
  forEach(action, self) {
    for (const [key, value] of this) action.call(self, value, key, this);
  }
}

module.exports = { applyChange, watch };
