// Warns about streams that pile up, as they do when a development server evaluates a module again after each edit.
//
// It closes none of them, because the program can still use the data of each copy.

'use strict';

// A program can open a stream before it closes the one that it replaces.
const SUSPICIOUS_COUNT = 3;

/** @type {any} The server can have evaluated this module again too. */
const shared = globalThis;
/** @type {Map<string, number>} */
const counts = (shared[Symbol.for('rumor-client.streams')] ??= new Map());

/** Returns a function that undoes it. @param {import('./stream.js').Context} context @param {import('./stream.js').Reader} reader */
function countCopy({ http, logger }, { label, path }) {
  const id = `${http.settings.urls} ${path} ${label}`;
  const count = (counts.get(id) ?? 0) + 1;
  counts.set(id, count);
  if (count === SUSPICIOUS_COUNT) {
    logger.warn(
      `rumor: this process has opened ${label} ${count} times, and waits count each copy. If a development server` +
        ' reloads the module, create the client and its parts once: globalThis.shared ??= start()',
    );
  }
  return () => {
    const rest = (counts.get(id) ?? 1) - 1;
    if (rest) counts.set(id, rest);
    else counts.delete(id);
  };
}

module.exports = { countCopy };
