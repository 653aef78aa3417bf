// Limits waits, and keeps the program alive during them.
//
// No socket of the client keeps the program alive, because caches and flags must not prevent its exit.

'use strict';

const LONGEST_TIMER_MS = 2 ** 31 - 1;

/** The program does not exit before the step has ended. @template T @param {Promise<T>} step */
function keepAlive(step) {
  const timer = setInterval(() => {}, LONGEST_TIMER_MS);
  return step.finally(() => clearInterval(timer));
}

/** Ends the wait, but not the step. @template T @param {number} timeout @param {Promise<T>} step @returns {Promise<T>} */
function within(timeout, step) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`no answer within ${timeout} ms`)), timeout).unref();
    void step.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** Keeps the program alive for a limited time, and ignores the outcome. @param {number} timeout @param {Promise<unknown>} step */
const awaitBriefly = (timeout, step) => keepAlive(within(timeout, step)).catch(() => {});

/** Returns a function that undoes it. @param {AbortSignal | undefined} signal @param {() => void} action */
function onAbort(signal, action) {
  if (signal?.aborted) action();
  signal?.addEventListener('abort', action);
  return () => signal?.removeEventListener('abort', action);
}

module.exports = { awaitBriefly, keepAlive, onAbort, within };
