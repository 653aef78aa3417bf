"""The Python client of NATS JetStream in `trial client-rate`. ConsumingProgram.java describes the input and output.

The server pushes the records, because `fetch` starts a timer for each one and is slower.
"""

import asyncio
import itertools
import sys

import nats


async def consume(url, stream, name, count, _batch, records_per_ack):
    indexes, done = itertools.count(), asyncio.get_running_loop().create_future()

    async def handle(message):
        index = next(indexes)
        if int(message.data[:8], 16) != index:
            done.set_exception(ValueError(f"expected record {index}, but got {message.data}"))
        if index + 1 == count:
            done.set_result(message)
        elif (index + 1) % records_per_ack == 0:
            await message.ack()

    connection = await nats.connect(url)
    jetstream = connection.jetstream()
    config = (await jetstream.consumer_info(stream, name)).config
    await jetstream.subscribe_bind(stream, config, name, cb=handle, manual_ack=True)
    await (await done).ack_sync(timeout=300)
    await connection.close()


for line in sys.stdin:
    url, stream, name, *numbers = line.split("\t")
    asyncio.run(consume(url, stream, name, *map(int, numbers)))
    print("done", flush=True)
