// A running call of the function that loads a value. Concurrent misses share it.

'use strict';

const { AsyncLocalStorage } = process.getBuiltinModule('node:async_hooks');

/** @typedef {Set<Needs>} Needs Stands for a load, and contains the loads that it waits for. */

/** @type {import('node:async_hooks').AsyncLocalStorage<Needs>} */
const caller = new AsyncLocalStorage();
let running = 0;

class Load {
  /** @type {Needs} */
  #needs = new Set();
  /** @type {(result: Promise<unknown>) => void} */
  #settle = () => {};
  #result = new Promise(resolve => (this.#settle = resolve));

  /** Whether this load waits for the caller, who therefore must not wait for it. */
  wouldDeadlock() {
    const own = caller.getStore();
    if (!own) return false;
    const reached = new Set([this.#needs]);
    for (const each of reached) for (const next of each) reached.add(next);
    return reached.has(own);
  }

  async join() {
    const own = caller.getStore()?.add(this.#needs);
    try {
      return await this.#result;
    } finally {
      own?.delete(this.#needs);
    }
  }

  /** @param {() => Promise<unknown>} action */
  run(action) {
    const result = this.join();
    running++;
    // Before Node.js 24, the storage slows each promise of the program while it is enabled.
    this.#settle(caller.run(this.#needs, action).finally(() => --running || caller.disable()));
    return result;
  }
}

module.exports = { Load };
