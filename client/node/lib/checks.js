// Checks the arguments of the application.

'use strict';

const { inspect, types } = process.getBuiltinModule('node:util');

const DAY_MS = 86_400_000;

/** @param {unknown} value */
const shown = value => inspect(value, { maxStringLength: 80, maxArrayLength: 10, depth: 0 });

/** UTF-8 would replace a lone surrogate silently. @param {string} name @param {unknown} value */
function text(name, value) {
  if (typeof value === 'string' && value.isWellFormed()) return value;
  throw new TypeError(`${name} must be a string without lone surrogates, not ${shown(value)}`);
}

/** @param {string} name @param {number} ms */
function duration(name, ms, max = DAY_MS) {
  if (typeof ms === 'number' && ms >= 1 && ms <= max) return Math.round(ms);
  throw new RangeError(`${name} must be 1 to ${max} milliseconds, not ${shown(ms)}`);
}

/** @param {string} owner @param {unknown} name */
function checkName(owner, name) {
  if (typeof name === 'string' && /^(?!\.+$)[\w.-]{1,64}$/.test(name)) return;
  throw new TypeError(
    `the name of ${owner} must have 1 to 64 letters, digits, dots, dashes and underscores, and not only dots;` +
      ` it is ${shown(name)}`,
  );
}

/** A call of a generator function does nothing, so it must not count as a success. @param {string} name @param {unknown} callback */
function checkCallback(name, callback) {
  if (typeof callback !== 'function' || types.isGeneratorFunction(callback)) {
    throw new TypeError(`${name} must be a function without yield, not ${shown(callback)}`);
  }
}

/** @param {AbortSignal | undefined} signal */
function checkSignal(signal) {
  if (signal === undefined || typeof signal?.throwIfAborted === 'function') return signal;
  throw new TypeError(`signal must be an AbortSignal, not ${shown(signal)}`);
}

module.exports = { checkCallback, checkName, checkSignal, DAY_MS, duration, shown, text };
