// The Node.js client of NATS JetStream in `trial client-rate`. ConsumingProgram.java describes the input and output.
import { createInterface } from 'node:readline';
import { connect } from 'nats';

for await (const line of createInterface({ input: process.stdin })) {
  const [url, stream, name, ...numbers] = line.split('\t');
  const [count, batch, recordsPerAck] = numbers.map(Number);
  const connection = await connect({ servers: url });
  const consumer = await connection.jetstream().consumers.get(stream, name);
  let index = 0;
  const last = await new Promise((resolve, reject) => {
    const callback = message => {
      const start = String.fromCharCode(...message.data.subarray(0, 8));
      if (parseInt(start, 16) !== index) reject(new Error(`expected record ${index}, but got ${start}`));
      if (++index === count) resolve(message);
      else if (index % recordsPerAck === 0) message.ack();
    };
    consumer.consume({ max_messages: batch, callback }).catch(reject);
  });
  await last.ackAck({ timeout: 300_000 });
  await connection.close();
  console.log('done');
}
