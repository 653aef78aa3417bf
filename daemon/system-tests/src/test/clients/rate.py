"""The Python client of Rumor in `trial client-rate`. ConsumingProgram.java describes the input and output."""

import itertools
import sys
import threading

from rumor import Rumor


def consume(url, token_file, ca_file, name, topic, count):
    indexes, done, problems = itertools.count(), threading.Event(), []

    def fail(problem="a gap"):
        problems.append(problem)
        done.set()

    def handle(payload):
        index = next(indexes)
        if int(payload[:8], 16) != index:
            fail(f"expected record {index}, but got {payload}")
        if index + 1 == count:
            done.set()

    with Rumor(url, token_file=token_file, ca_file=ca_file, timeout=300) as rumor:
        rumor.consume(topic, handle, on_gap=fail, name=name, durable=True)
        done.wait()
    if problems:
        sys.exit(problems[0])


for line in sys.stdin:
    *texts, count = line.split("\t")
    consume(*texts, int(count))
    print("done", flush=True)
