// Passes records to a callback, and acknowledges each one after the callback has finished.

'use strict';

const { setTimeout } = process.getBuiltinModule('node:timers/promises');
const { inspect } = process.getBuiltinModule('node:util');
const { checkCallback } = require('./checks.js');
const { content, printable, RumorError } = require('./results.js');
const { describe, Handle, Stream } = require('./stream.js');

/**
 * @import { Acks } from './acks.js'
 * @import { Json } from './results.js'
 * @import { Consumer, ConsumeOptions } from './types.js'
 */

// Before a failed callback is repeated. Each further pause is twice as long.
const FIRST_PAUSE_MS = 1000;
const MAX_PAUSE_MS = 60_000;

/**
 * @param {import('./stream.js').Context} context
 * @param {string[]} topics
 * @param {(payload: any, record: { id: string, topic: string }) => unknown} callback
 * @param {ConsumeOptions<boolean>} options
 * @returns {Promise<Consumer>}
 */
async function consume(context, topics, callback, { name, onGap, durable = false, binary = false, signal }) {
  checkCallback('the callback', callback);
  checkCallback('onGap', onGap);
  if (typeof name !== 'string' || !topics.length)
    throw new TypeError("a consumer needs a name and a topic; '*' matches all");
  const label = `the consumer '${name}'`;
  let owesGap = false;
  let daemonSaysCurrent = false;
  let pause = 0;

  const stream = new Stream(context, {
    label,
    signal,
    path: `/v1/consumers/${name}`,
    /** @returns {Promise<import('node:http').IncomingMessage>} */
    open(connection) {
      daemonSaysCurrent = false;
      return stream.begin(connection, '/records', { topics, temporary: !durable, current: true });
    },
    handle(line, acks) {
      if ('error' in line) throw ended(new RumorError(line.error, line.code));
      if ('current' in line) daemonSaysCurrent = true;
      if ('gap' in line || 'topic' in line || owesGap) return pass(line, acks);
      updateCurrent();
    },
  });

  function updateCurrent() {
    if (!daemonSaysCurrent || stream.isCurrent) return;
    stream.isReady = stream.isCurrent = true;
    stream.lastError = undefined;
    stream.changed();
  }

  /** Repeats until it succeeds, or until the connection is over. @param {Json} line @param {Acks} acks */
  async function pass(line, acks) {
    while (!acks.over.signal.aborted) {
      try {
        if ('gap' in line || owesGap) {
          [stream.isCurrent, owesGap] = [false, true];
          await onGap();
          owesGap = false;
        }
        if ('topic' in line) await callback(content(line, 'payload', binary), { id: line.id, topic: line.topic });
        pause = 0;
        updateCurrent();
        if ('ack' in line) acks.add(line.ack);
        return;
      } catch (cause) {
        const isRecord = !owesGap;
        fail(line, cause, acks);
        if (isRecord && !durable) {
          [owesGap, line] = [true, {}];
        } else {
          pause = Math.min(MAX_PAUSE_MS, 2 * pause) || FIRST_PAUSE_MS;
          await setTimeout(pause, undefined, { signal: acks.over.signal }).catch(() => {});
        }
      }
    }
  }

  /** @param {Json} line @param {unknown} cause @param {Acks} acks */
  function fail(line, cause, acks) {
    stream.isCurrent = false;
    const reason = describe(cause);
    if (owesGap) {
      if ('gap' in line) acks.add(line.ack, { outcome: 'retrying', reason });
      return stream.report(new RumorError(`onGap has failed: ${reason}`, 'failed', { cause }));
    }
    acks.add(line.ack, { outcome: durable ? 'retrying' : 'failed', reason });
    stream.lastError = new RumorError(`the callback has failed: ${reason}`, 'failed', { cause });
    // The line `current` can be behind this record, which must not prevent the start.
    stream.isReady ||= durable;
    stream.changed();
    // The indentation keeps the stack readable, and lets no line of a message pass for an entry of the log.
    const details = inspect(cause).split('\n').map(printable).join('\n  ');
    context.logger.warn(`rumor: ${label} has failed to handle ${printable(line.id)}: ${details}`);
  }

  /** @param {RumorError} error */
  function ended(error) {
    if (error.code === 'condition_failed') {
      stream.report(error);
      stream.stop();
    }
    return error;
  }

  await stream.start();
  return new Handle(stream);
}

module.exports = { consume };
