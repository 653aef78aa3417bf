// The Node.js service of FrameworksIT. The Java package dev.rumor.frameworks describes its requests.
import { createServer } from 'node:http';
import { LRUCache } from 'lru-cache';
import pg from 'pg';
import { Rumor, RumorError } from '../../../../../client/node/lib/client.js';

function localCache() {
  const values = new LRUCache({ max: 1000, fetchMethod: (key, _old, { context: load }) => load(key) });
  return { get: (key, load) => values.fetch(key, { context: load }), purge: async key => values.delete(key) };
}

const rows = process.env.CACHE === 'local' ? localCache() : new Rumor().cache('rows');
const database = new pg.Pool({ max: 3 });

function read(row, request) {
  return rows.get(row, async () => {
    const result = await database.query('select load_row($1) as version', [row]);
    return `${result.rows[0].version} ${request}`;
  });
}

async function save(row, version) {
  await database.query('update rows set version = $1 where id = $2', [version, row]);
  try {
    await rows.purge(row);
    return 'confirmed';
  } catch (error) {
    if (!(error instanceof RumorError)) throw error;
    console.error(new Date(), error.message);
    return 'unconfirmed';
  }
}

// Any other error ends the process, so that the test notices it.
const server = createServer(async (request, response) => {
  const [, row, number] = request.url.split('/');
  response.end(await (request.method === 'POST' ? save : read)(row, number));
}).listen(Number(process.env.PORT));

process.once('SIGTERM', () => server.close(() => database.end()));
