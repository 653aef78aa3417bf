// A web shop with a cache of pages and a flag. Run it with `npm install && PORT=8000 node shop.mjs`.

import cluster from 'node:cluster';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { Rumor } from 'rumor-client';

const HOST = process.env.SHOP_HOST || '127.0.0.1';
const PAGES = process.env.SHOP_PAGES || join(import.meta.dirname, 'pages');

/** @type {Map<string, { page?: string }>} */
const cache = new Map();

/** @param {string} path */
const readOrigin = path => readFile(join(PAGES, path), 'utf8');

/** @param {string} path */
async function cachedPage(path) {
  // The entry exists before the origin is read. A purge during the read removes it, and the old page with it.
  const entry = cache.get(path) ?? {};
  cache.set(path, entry);
  return (entry.page ??= await readOrigin(path));
}

/** @param {ReadonlyMap<string, string>} values */
function check(values) {
  const checkout = values.get('checkout') ?? 'on';
  if (checkout !== 'on' && checkout !== 'off') throw new Error(`checkout must be on or off, not '${checkout}'`);
}

if (cluster.isPrimary) {
  // The primary chooses the port, so that it stays the same even if all workers end at once.
  const probe = createServer().listen(Number(process.env.PORT ?? 8000), HOST);
  await once(probe, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (probe.address());
  await once(probe.close(), 'close');
  for (let count = 0; count < 4; count++) cluster.fork({ PORT: port });
  cluster.on('exit', () => setTimeout(() => cluster.fork({ PORT: port }), 100));
  cluster.once('listening', () => console.log(String(port)));
} else {
  // A worker that a signal ends delays waits until its lease has expired. One that exits does not.
  for (const signal of ['SIGTERM', 'SIGINT']) process.once(signal, () => process.exit());
  const rumor = new Rumor();
  const purge = await rumor.consume('cache.*', path => cache.delete(path), {
    onGap: () => cache.clear(),
    name: 'purge',
  });
  const flags = await rumor.watch('flags/', { name: 'shop', onChange: check });

  createServer(async (request, response) => {
    if (request.url?.split('?')[0] !== '/prices') return response.writeHead(404).end('This shop has only /prices.\n');
    try {
      const page = await (purge.connected ? cachedPage('/prices') : readOrigin('/prices'));
      const body = JSON.stringify({ page, checkout: flags.get('checkout') ?? 'on', pid: process.pid });
      response.writeHead(200, { 'content-type': 'application/json' }).end(`${body}\n`);
    } catch (error) {
      console.error(error);
      response.writeHead(500).end();
    }
  }).listen(Number(process.env.PORT), HOST);
}
