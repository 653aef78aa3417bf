// The Node.js client of Rumor in `trial client-rate`. ConsumingProgram.java describes the input and output.
import { createInterface } from 'node:readline';
import { Rumor } from '../../../../../client/node/lib/client.js';

for await (const line of createInterface({ input: process.stdin })) {
  const [url, tokenFile, caFile, name, topic, count] = line.split('\t');
  const rumor = new Rumor({ url, tokenFile, caFile, timeout: 300_000 });
  let index = 0;
  await new Promise((resolve, reject) => {
    const handle = payload => {
      if (parseInt(payload.slice(0, 8), 16) !== index) reject(new Error(`expected record ${index}, but got ${payload}`));
      if (++index === Number(count)) resolve();
    };
    rumor.consume(topic, handle, { onGap: () => reject(new Error('a gap')), name, durable: true }).catch(reject);
  });
  await rumor.close();
  console.log('done');
}
