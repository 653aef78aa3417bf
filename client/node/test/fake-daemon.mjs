// A server that answers as a test says, for the cases that a real daemon shows only by chance.

import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';

const STORED = { id: 'n1~a/1' };
export const CURRENT = { current: true };
/** @type {[number, unknown]} An answer whose body never ends, although a byte arrives every 50 ms. */
export const TRICKLE = [-1, ''];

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
  /** @type {{ path: string, query: URLSearchParams, body: string, authorization?: string, port?: number }[]} */
  requests = [];
  /** @type {[number, unknown][]} The status and the body for each next request that is no stream. 0 closes the connection. */
  answers = [];
  /** @type {[number, unknown][]} The same for acknowledgements with ids. A sign of life must not take them. */
  answersToIds = [];
  /** @type {[string, string | null][]} */
  acks = [];
  /** @type {unknown[]} */
  firstLines = [CURRENT];
  /** @type {{ send(...lines: unknown[]): void, end(): void, isOpen(): boolean }[]} */
  streams = [];
  streamDelay = 0;
  /** @type {[number, unknown] | undefined} The answer to all requests. */
  refusal;
  /** Whether a purge waits until the test answers it. */
  holdsPurges = false;
  /** @type {{ keys: string[] | 'all', within: number, answer(status?: number, body?: object): void }[]} */
  purges = [];
  /** Whether each request with a time gets a lease, which outlasts the test. */
  grants = true;
  /** @type {[string, boolean][]} The ended processes, and whether the newest stream was still open. */
  ended = [];
  /** @type {FakeDaemon['streams'][0] | undefined} */
  #newest;
  /** @type {Record<string, string>} */
  headers = { 'rumor-release': '0.8' };

  #server = createServer(async (request, response) => {
    const { pathname, searchParams: query } = new URL(request.url ?? '', this.url);
    const body = await text(request);
    const { authorization } = request.headers;
    this.requests.push({ path: pathname, query, body, authorization, port: request.socket.remotePort });
    /** @param {number} status @param {unknown} answer */
    const respond = (status, answer) =>
      void (status
        ? response.writeHead(status, this.headers).end(typeof answer === 'string' ? answer : JSON.stringify(answer))
        : response.destroy());
    if (this.refusal) return respond(...this.refusal);
    if (this.holdsPurges && pathname.startsWith('/v1/caches/')) {
      const keys = pathname.endsWith('/clear') ? 'all' : JSON.parse(body);
      const within = parseInt(query.get('within') ?? '');
      return void this.purges.push({
        keys,
        within,
        answer: (status = 201, answer = STORED) => respond(status, answer),
      });
    }
    if (/\/(records|keys)$/.test(pathname)) {
      await setTimeout(this.streamDelay, undefined, { ref: false });
      response.writeHead(200, pathname === '/v1/keys' ? {} : { 'rumor-process': 'process-1' });
      /** @param {unknown[]} lines */
      const send = (...lines) =>
        response.writableEnded || response.write(lines.map(line => `${line && JSON.stringify(line)}\n`).join(''));
      send(...this.firstLines);
      this.streams.push((this.#newest = { send, end: () => response.end(), isOpen: () => !request.socket.destroyed }));
      return this.#grant(query);
    }
    if (pathname.startsWith('/v1/processes/')) this.ended.push([pathname.split('/')[3], !!this.#newest?.isOpen()]);
    const hasIds = pathname.endsWith('/ack') && body;
    if (hasIds) this.acks.push([body, query.get('outcome')]);
    const [status, answer] = (hasIds ? this.answersToIds : this.answers).shift() ?? [200, STORED];
    if (status === TRICKLE[0]) {
      for (; !response.destroyed; await setTimeout(50)) response.write(' ');
      return;
    }
    respond(status, answer);
    if (status) this.#grant(query);
  });

  /** @param {URLSearchParams} query */
  #grant(query) {
    if (this.grants && query.has('time')) this.#newest?.send({ current_until: Number(query.get('time')) + 600_000 });
  }

  async start() {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    this.url = `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (this.#server.address()).port}`;
    return this;
  }

  nextAck = () => until(() => this.acks.shift());
  nextPurge = () => until(() => this.purges.shift());
  nextStream = () => until(() => this.streams.shift());
  close = () => this.#server.close().closeAllConnections();
}
