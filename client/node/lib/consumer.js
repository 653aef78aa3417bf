// Passes records to a callback, and acknowledges each one after the callback has finished.

import { inspect } from 'node:util';
import { target } from './http.js';
import { content, RumorError } from './results.js';
import { checkCallback, describe, Handle, Stream } from './stream.js';

/**
 * @import { Acks } from './acks.js'
 * @import { Json } from './results.js'
 * @import { Consumer, ConsumeOptions } from './types.js'
 */

/**
 * @param {import('./stream.js').Context} context
 * @param {string[]} topics
 * @param {(payload: any, record: { id: string, topic: string }) => unknown} callback
 * @param {ConsumeOptions<boolean>} options
 * @returns {Promise<Consumer>}
 */
export async function consume(context, topics, callback, { name, onGap, durable = false, binary = false }) {
  checkCallback('the callback', callback);
  checkCallback('onGap', onGap);
  if (typeof name !== 'string' || !topics.length)
    throw new TypeError("a consumer needs a name and a topic; '*' matches all");
  const path = `/v1/consumers/${name}`;
  const label = `the consumer '${name}'`;
  let owesGap = false;
  let daemonSaysCurrent = false;

  const stream = new Stream(context, {
    label,
    open(connection, process) {
      daemonSaysCurrent = false;
      return connection.send(
        'POST',
        target(`${path}/records`, { topics, temporary: !durable, process, current: true }),
      );
    },
    acknowledge: (body, failure, process) =>
      context.http.request('POST', target(`${path}/ack`, { process, ...failure }), body),
    handle(line, acks) {
      if ('error' in line) throw ended(new RumorError(line.error, line.code));
      if ('gap' in line) return passGap(line.ack, acks);
      if ('current' in line) {
        daemonSaysCurrent = true;
        updateCurrent();
      }
      return 'topic' in line ? passRecord(line, acks) : undefined;
    },
  });

  function updateCurrent() {
    if (!daemonSaysCurrent || owesGap) return;
    stream.isCurrent = true;
    stream.lastError = undefined;
    stream.changed();
  }

  /** @param {Json} line @param {Acks} acks */
  async function passRecord(line, acks) {
    try {
      await callback(content(line, 'payload', binary), { id: line.id, topic: line.topic });
      acks.add(line.ack);
    } catch (error) {
      acks.add(line.ack, { outcome: 'failed', reason: describe(error) });
      context.logger.warn(`rumor: ${label} has failed to handle ${line.id}: ${inspect(error)}`);
    }
  }

  /** If onGap fails, the gap remains, so the next connection calls it again. @param {string} ack @param {Acks} acks */
  async function passGap(ack, acks) {
    stream.isCurrent = false;
    owesGap = true;
    try {
      await onGap();
    } catch (cause) {
      acks.add(ack, { outcome: 'retrying', reason: describe(cause) });
      throw new RumorError(`onGap has failed: ${describe(cause)}`, 'failed', { cause });
    }
    owesGap = false;
    acks.add(ack);
    updateCurrent();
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
