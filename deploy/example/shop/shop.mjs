// A web shop with a cache of pages and a flag. Run it with `npm install && PORT=8000 node shop.mjs`.

import cluster from 'node:cluster';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { Rumor } from 'rumor-client';

const HOST = process.env.SHOP_HOST || '127.0.0.1';
const PAGES = process.env.SHOP_PAGES || join(import.meta.dirname, 'pages');

/** @param {string} path */
const readOrigin = path => readFile(join(PAGES, path), 'utf8');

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
  const server = createServer();
  // A worker that a signal ends delays purges until its lease has expired. One that exits does not.
  for (const signal of ['SIGTERM', 'SIGINT']) {
    process.once(signal, () => {
      server.close(() => process.exit());
      setTimeout(() => server.closeAllConnections(), 5000);
    });
  }
  const rumor = new Rumor();
  const pages = rumor.cache('pages');
  const flags = await rumor.flags('flags/', { name: 'shop', defaults: { checkout: true } });

  server.on('request', async (request, response) => {
    if (request.url?.split('?')[0] !== '/prices') return response.writeHead(404).end('This shop has only /prices.\n');
    try {
      const page = await pages.get('/prices', readOrigin);
      const body = JSON.stringify({ page, checkout: flags.get('checkout') ? 'on' : 'off', pid: process.pid });
      response.writeHead(200, { 'content-type': 'application/json' }).end(`${body}\n`);
    } catch (error) {
      console.error(error);
      response.writeHead(500).end();
    }
  });
  server.listen(Number(process.env.PORT), HOST);
}
