// The Node.js client of Rumor. types.d.ts describes it.
//
// The modules are CommonJS, which `import`, `require` and Jest can all load. They take the modules of Node.js from
// `getBuiltinModule`, because a bundle in the format of ES modules has no `require` for them.

'use strict';

const { isUtf8 } = process.getBuiltinModule('node:buffer');
const { Caches } = require('./caches.js');
const { checkSignal, duration, text } = require('./checks.js');
const { consume } = require('./consumer.js');
const { flags } = require('./flags.js');
const { GRACE_MS, Http, target } = require('./http.js');
const { content, handled, notText, parseAnswer, RumorError, stored, WaitError } = require('./results.js');
const { Settings } = require('./settings.js');
const { keepAlive } = require('./waits.js');
const { watch } = require('./watch.js');

/** @import { Data, Options, Rumor as Api, WaitOptions } from './types.js' */

/** @implements {Api} */
class Rumor {
  /** @type {import('./stream.js').Context} */
  #context;
  #caches;

  /** @param {Options} options */
  constructor(options = {}) {
    if (typeof options !== 'object' || options instanceof URL)
      throw new TypeError('pass options, as in new Rumor({ url })');
    const { timeout = 10_000, logger = console } = options;
    this.#context = { http: new Http(new Settings(options), duration('timeout', timeout)), logger, streams: new Set() };
    this.#caches = new Caches(this.#context);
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

  /** @param {string} key @param {import('./types.js').ReadOptions<boolean>} options @returns {Promise<any>} */
  async get(key, { binary, signal } = {}) {
    try {
      const data = await this.#request('GET', target(keyPath(key)), undefined, { signal });
      if (!binary && !isUtf8(data)) throw notText(key);
      return binary ? data : data.toString();
    } catch (error) {
      if (error instanceof RumorError && error.code === 'not_known') return;
      throw error;
    }
  }

  /** @type {Api['list']} */
  async list(prefix = '', { binary, signal } = {}) {
    const data = await this.#request('GET', target('/v1/keys', { prefix: text('a prefix', prefix) }), undefined, {
      signal,
    });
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

  /** @type {Api['cache']} */
  cache(name, options = {}) {
    return this.#caches.get(name, options);
  }

  /** @param {string} prefix @param {import('./types.js').FlagsOptions<any>} options @returns {Promise<any>} */
  async flags(prefix, options) {
    return flags(this.#context, text('a prefix', prefix), { ...options });
  }

  async close() {
    await Promise.all([this.#caches.close(), ...[...this.#context.streams].map(each => each.close())]);
    this.#context.http.close();
  }

  [Symbol.asyncDispose]() {
    return this.close();
  }

  /** @param {string} method @param {string} path @param {Data | undefined} body @param {WaitOptions} options */
  async #write(method, path, body, { wait, within, signal }, more = {}) {
    const waits = wait !== undefined || within !== undefined;
    const deadline = waits ? deadlineOf(within ?? 5000) : Infinity;
    const answer = parseAnswer(
      await this.#request(method, target(path, { wait, ...more }), body, { deadline, waits, signal }),
    );
    return wait === 'handled' ? handled(answer) : stored(answer);
  }

  /** @param {string} method @param {string} key @param {Data | undefined} value @param {WaitOptions} options */
  async #writeKey(method, key, value, options) {
    if (options.wait !== 'handled') return this.#write(method, keyPath(key), value, options);
    const limits = { deadline: deadlineOf(options.within ?? 60_000), signal: options.signal };
    const { id } = stored(parseAnswer(await this.#request(method, target(keyPath(key)), value, limits)));
    const waiting = this.#request('GET', target(`/v1/handling/${id}`), undefined, { ...limits, waits: true });
    const answer = await waiting.then(parseAnswer).catch(error => {
      throw new WaitError(`${id} is stored, but its wait has failed: ${error?.message ?? error}`, id);
    });
    return handled(answer);
  }

  /** @param {string} method @param {string} url @param {Data | undefined} body @param {import('./http.js').Limits} limits */
  async #request(method, url, body, limits) {
    checkSignal(limits.signal);
    return (await keepAlive(this.#context.http.ifOpen().request(method, url, body, limits))).data;
  }
}

/** @param {Data} value */
const data = value => (value instanceof Uint8Array ? value : text('a payload or value that is no Uint8Array', value));

/** @param {string} key */
const keyPath = key => `/v1/keys/${text('a key', key)}`;

/** @param {number} within */
const deadlineOf = within => performance.now() + duration('within', within) + GRACE_MS;

module.exports = { Rumor, RumorError, WaitError };
