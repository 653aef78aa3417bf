// A watch with a name whose declared keys have types and defaults.

'use strict';

const { checkName, shown, text } = require('./checks.js');
const { RumorError } = require('./results.js');
const { Handle, Stream } = require('./stream.js');
const { applyChange } = require('./watch.js');

/**
 * @import { Acks } from './acks.js'
 * @import { Json } from './results.js'
 * @import { Flags as Api, FlagsOptions, FlagValue } from './types.js'
 * @typedef {Map<string, FlagValue>} Values
 */

const MAX_FLAGS = 256;
// An acknowledgement that names no key refuses all.
const MAX_NAMED_KEYS = 32;
const BOOLEANS = new Map(Object.entries({ true: true, on: true, false: false, off: false }));
const DECIMAL = /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i;
const WITHOUT_CLUSTER = { connected: true, error: undefined, close: async () => {} };

/** @type {Record<string, { form: string, parse(value: string): FlagValue | undefined }>} By the type of the default. */
const TYPES = {
  boolean: { form: 'true, false, on or off', parse: value => BOOLEANS.get(value.trim().toLowerCase()) },
  number: {
    form: 'a finite decimal number',
    parse: value => (DECIMAL.test(value.trim()) && Number.isFinite(Number(value)) ? Number(value) : undefined),
  },
  string: { form: 'UTF-8 text', parse: value => value },
};

/** @param {import('./stream.js').Context} context @param {string} prefix @param {Partial<FlagsOptions<any>>} options */
async function flags(context, prefix, { name, defaults, signal }) {
  checkName('flags', name);
  const declared = checkDefaults(defaults);
  const odd = [...declared.keys()].find(key => /[\p{L}\p{N}]$/u.test(prefix) || (prefix && key.startsWith(prefix)));
  if (odd) {
    const remedy = "end the prefix with '/', and omit it from the names";
    throw new TypeError(`the flag would have the key ${shown(prefix + odd)}; ${remedy}`);
  }
  const values = new Map(declared);
  if (context.http.settings.hasNoCluster) return new Flags(WITHOUT_CLUSTER, values, true);
  /** @type {Map<string, Json>} */
  const pending = new Map();

  /** @type {Stream} */
  const stream = new Stream(context, {
    label: `the flags of '${prefix}'`,
    path: `/v1/watches/${name}`,
    onlyNewestAck: true,
    isBackground: true,
    signal,
    open: connection => stream.begin(connection, '/keys', { prefix }, JSON.stringify([...declared.keys()])),
    handle(line, acks) {
      if ('key' in line && !declared.has(line.key.slice(prefix.length))) return;
      if (!applyChange(pending, line) && 'ack' in line) show(line.ack, acks);
    },
  });

  /** @param {string} ack @param {Acks} acks */
  function show(ack, acks) {
    /** @type {Map<string, string>} A value can be secret, so its reason does not show it. */
    const refused = new Map();
    for (const [key, fallback] of declared) {
      const { form, parse } = TYPES[typeof fallback];
      const line = pending.get(prefix + key);
      const value = !line ? fallback : 'value' in line ? parse(line.value) : undefined;
      if (value === undefined) refused.set(key, `${prefix}${key} must be ${form}`);
      else values.set(key, value);
    }
    const reason = [...refused.values()].join('; ');
    const key = refused.size > MAX_NAMED_KEYS ? [] : [...refused.keys()];
    acks.add(ack, reason ? { outcome: 'failed', reason, key } : undefined);
    stream.isReady = stream.isCurrent = true;
    if (reason) stream.report(new RumorError(reason, 'failed'));
    else stream.lastError = undefined;
  }

  await stream.start();
  return new Flags(stream, values, false);
}

/** @param {unknown} defaults @returns {Values} */
function checkDefaults(defaults) {
  const entries = typeof defaults === 'object' && !Array.isArray(defaults) ? Object.entries(defaults ?? {}) : [];
  if (!entries.length || entries.length > MAX_FLAGS) {
    throw new TypeError(`defaults must be an object with 1 to ${MAX_FLAGS} flags, but it has ${entries.length}`);
  }
  for (const [key, value] of entries) {
    if (!text('the name of a flag', key)) throw new TypeError('the name of a flag must not be empty');
    if (!TYPES[typeof value]) {
      throw new TypeError(`the default of ${shown(key)} must be a boolean, a number or a string, not ${shown(value)}`);
    }
  }
  return new Map(entries);
}

/** @implements {Api<any>} */
class Flags extends Handle {
  #values;
  #mayOverride;
  /** @type {Values[]} The newest is first. */
  #overrides = [];

  /** @param {import('./stream.js').Status} stream @param {Values} values @param {boolean} mayOverride */
  constructor(stream, values, mayOverride) {
    super(stream);
    this.#values = values;
    this.#mayOverride = mayOverride;
  }

  /** @param {string} name @returns {any} */
  get(name) {
    const value = (this.#overrides.find(each => each.has(name)) ?? this.#values).get(name);
    if (value !== undefined) return value;
    throw new RangeError(`the flag ${shown(name)} has no default; declared are ${[...this.#values.keys()].join(', ')}`);
  }

  /** @param {object} values */
  override(values) {
    if (!this.#mayOverride)
      throw new RumorError('only flags without a cluster can be overridden; set RUMOR_URL=none', 'invalid');
    const override = new Map(Object.entries(values));
    for (const [name, value] of override) {
      const type = typeof this.get(name);
      if (typeof value !== type) throw new TypeError(`the flag ${shown(name)} must be a ${type}, not ${shown(value)}`);
    }
    this.#overrides.unshift(override);
    const restore = () => void (this.#overrides = this.#overrides.filter(each => each !== override));
    return { restore, [Symbol.dispose]: restore };
  }
}

module.exports = { flags };
