// A server that answers as a test says, for the cases that a real daemon shows only by chance.

import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';

export const CURRENT = { current: true };

/** @template T @param {() => T} condition @returns {Promise<NonNullable<T>>} */
export async function until(condition) {
  for (const deadline = performance.now() + 60_000; performance.now() < deadline; await setTimeout(5)) {
    const result = condition();
    if (result) return result;
  }
  throw new Error(`${condition} has not come true`);
}

export class FakeDaemon {
  url = '';
  /** @type {{ query: URLSearchParams, body: string, authorization?: string, port?: number }[]} */
  requests = [];
  /** @type {[number, unknown][]} The status and the body for each next request that is no stream. 0 closes the connection. */
  answers = [];
  /** @type {[string, string | null][]} */
  acks = [];
  /** @type {unknown[]} */
  firstLines = [CURRENT];
  /** @type {{ send(...lines: unknown[]): void, end(): void, isOpen(): boolean }[]} */
  streams = [];
  streamDelay = 0;
  /** @type {Record<string, string>} */
  headers = { 'rumor-release': '0.8' };

  #server = createServer(async (request, response) => {
    const { pathname, searchParams: query } = new URL(request.url ?? '', this.url);
    const body = await text(request);
    this.requests.push({ query, body, authorization: request.headers.authorization, port: request.socket.remotePort });
    if (/\/(records|keys)$/.test(pathname)) {
      await setTimeout(this.streamDelay);
      response.writeHead(200, { 'rumor-process': 'process-1' });
      /** @param {unknown[]} lines */
      const send = (...lines) => response.write(lines.map(line => `${line && JSON.stringify(line)}\n`).join(''));
      send(...this.firstLines);
      return this.streams.push({ send, end: () => response.end(), isOpen: () => !response.destroyed });
    }
    const [status, answer] = this.answers.shift() ?? [200, { id: 'n1~a/1' }];
    if (!status) return response.destroy();
    response.writeHead(status, this.headers).end(typeof answer === 'string' ? answer : JSON.stringify(answer));
    if (pathname.endsWith('/ack') && body) this.acks.push([body, query.get('outcome')]);
  });

  async start() {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    this.url = `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (this.#server.address()).port}`;
    return this;
  }

  nextAck = () => until(() => this.acks.shift());
  nextStream = () => until(() => this.streams.shift());
  close = () => this.#server.close().closeAllConnections();
}
