// The Node.js client of Rumor. types.d.ts describes it.
//
// The modules are CommonJS, which `import`, `require` and Jest can all load. They take the modules of Node.js from
// `getBuiltinModule`, because a bundle in the format of ES modules has no `require` for them.

'use strict';

const { isUtf8 } = process.getBuiltinModule('node:buffer');
const { inspect } = process.getBuiltinModule('node:util');
const { consume } = require('./consumer.js');
const { GRACE_MS, Http, target } = require('./http.js');
const { content, handled, notText, RumorError, stored, WaitError } = require('./results.js');
const { Settings } = require('./settings.js');
const { watch } = require('./watch.js');

/** @import { Data, Options, Rumor as Api, WaitOptions } from './types.js' */

/** @implements {Api} */
class Rumor {
  /** @type {import('./stream.js').Context} */
  #context;

  /** @param {Options} options */
  constructor(options = {}) {
    if (typeof options !== 'object' || options instanceof URL)
      throw new TypeError('pass options, as in new Rumor({ url })');
    const { timeout = 10_000, logger = console } = options;
    this.#context = { http: new Http(new Settings(options), checked('timeout', timeout)), logger, streams: new Set() };
  }

  /** @type {Api['broadcast']} */
  async broadcast(topic, payload, options = {}) {
    return this.#write('POST', '/v1/broadcast', data(payload), options, { topic: text('a topic', topic) });
  }

  /** @type {Api['broadcastMany']} */
  async broadcastMany(records, options = {}) {
    const batch = Array.from(records, ([topic, payload]) => ({
      topic: text('a topic', topic),
      ...(typeof data(payload) === 'string'
        ? { payload }
        : { payload_base64: Buffer.from(payload).toString('base64') }),
    }));
    return this.#write('POST', '/v1/broadcasts', JSON.stringify(batch), options);
  }

  /** @type {Api['set']} */
  async set(key, value, options = {}) {
    return this.#writeKey('PUT', key, data(value), options);
  }

  /** @type {Api['delete']} */
  async delete(key, options = {}) {
    return this.#writeKey('DELETE', key, undefined, options);
  }

  /** @param {string} key @param {{ binary?: boolean }} options @returns {Promise<any>} */
  async get(key, { binary } = {}) {
    try {
      const { data } = await this.#context.http.ifOpen().request('GET', target(keyPath(key)));
      if (!binary && !isUtf8(data)) throw notText(key);
      return binary ? data : data.toString();
    } catch (error) {
      if (error instanceof RumorError && error.code === 'not_known') return;
      throw error;
    }
  }

  /** @type {Api['list']} */
  async list(prefix = '', { binary } = {}) {
    const { data } = await this.#context.http
      .ifOpen()
      .request('GET', target('/v1/keys', { prefix: text('a prefix', prefix) }));
    const lines = data.toString().split('\n').filter(Boolean);
    return new Map(lines.map(line => JSON.parse(line)).map(line => [line.key, content(line, 'value', !!binary)]));
  }

  /** @type {Api['consume']} */
  async consume(topics, callback, options) {
    return consume(
      this.#context,
      [topics].flat().map(each => text('a topic', each)),
      callback,
      { ...options },
    );
  }

  /** @type {Api['watch']} */
  async watch(prefix, options = {}) {
    return watch(this.#context, text('a prefix', prefix), options);
  }

  async close() {
    await Promise.all([...this.#context.streams].map(each => each.close()));
    this.#context.http.close();
  }

  /** @param {string} method @param {string} path @param {Data | undefined} body @param {WaitOptions} options */
  async #write(method, path, body, { wait, within }, more = {}) {
    const waits = wait !== undefined || within !== undefined;
    const deadline = waits ? deadlineOf(within ?? 5000) : Infinity;
    const answer = await this.#json(method, target(path, { wait, ...more }), body, deadline, waits);
    return wait === 'handled' ? handled(answer) : stored(answer);
  }

  /** @param {string} method @param {string} key @param {Data | undefined} value @param {WaitOptions} options */
  async #writeKey(method, key, value, options) {
    if (options.wait !== 'handled') return this.#write(method, keyPath(key), value, options);
    const deadline = deadlineOf(options.within ?? 60_000);
    const { id } = stored(await this.#json(method, target(keyPath(key)), value, deadline, false));
    const answer = await this.#json('GET', target(`/v1/handling/${id}`), undefined, deadline, true).catch(error => {
      throw new WaitError(`${id} is stored, but its wait has failed: ${error.message}`, id);
    });
    return handled(answer);
  }

  /**
   * @param {string} method @param {string} url @param {Data | undefined} body
   * @param {number} deadline @param {boolean} waits
   */
  async #json(method, url, body, deadline, waits) {
    const { data } = await this.#context.http.ifOpen().request(method, url, body, deadline, waits);
    try {
      const answer = JSON.parse(data.toString());
      if (answer.id) return answer;
    } catch {
      // The error below applies to each other body.
    }
    throw new RumorError(`${inspect(data.toString('utf8', 0, 80))} is no answer of a daemon`, 'outcome_unknown');
  }
}

/** UTF-8 would replace a lone surrogate silently. @param {string} name @param {unknown} value */
function text(name, value) {
  if (typeof value === 'string' && value.isWellFormed()) return value;
  throw new TypeError(
    `${name} must be a string without lone surrogates, not ${inspect(value, { maxStringLength: 80 })}`,
  );
}

/** @param {Data} value */
const data = value => (value instanceof Uint8Array ? value : text('a payload or value that is no Uint8Array', value));

/** @param {string} key */
const keyPath = key => `/v1/keys/${text('a key', key)}`;

/** @param {number} within */
const deadlineOf = within => performance.now() + checked('within', within) + GRACE_MS;

/** @param {string} name @param {number} ms */
function checked(name, ms) {
  if (typeof ms === 'number' && ms >= 1 && ms <= 86_400_000) return Math.round(ms);
  throw new RangeError(`${name} must be 1 to 86400000 milliseconds, not ${inspect(ms)}`);
}

module.exports = { Rumor, RumorError, WaitError };
