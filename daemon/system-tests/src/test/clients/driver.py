"""Runs the Python client in the scenarios. The Java package dev.rumor.clients describes the protocol."""

import asyncio
import inspect
import json
import sys
import threading
from collections.abc import Mapping

from rumor import AsyncRumor, Rumor, RumorError, WaitError

IS_ASYNC = sys.argv[1] == "asyncio"
rumor = (AsyncRumor if IS_ASYNC else Rumor)(timeout=int(sys.argv[2]))
released = threading.Event()
handles = []


def decode(text):
    return bytes.fromhex(text[4:]) if text.startswith("hex:") else text


def encode(value):
    if isinstance(value, Mapping):
        return {key: encode(each) for key, each in value.items()}
    return "hex:" + value.hex() if isinstance(value, bytes) else value


def callback(calls):
    def refuse(value):
        for each in value.values() if isinstance(value, Mapping) else [value]:
            if encode(each).startswith("bad"):
                raise ValueError(f"cannot use {each}")

    def plain(value="GAP"):
        calls.append(encode(value))
        if value == "hold":
            released.wait()
        refuse(value)

    async def on_loop(value="GAP"):
        await asyncio.sleep(0)
        calls.append(encode(value))
        while value == "hold" and not released.is_set():
            await asyncio.sleep(0.01)
        refuse(value)

    return on_loop if IS_ASYNC else plain


async def done(result):
    return await result if inspect.isawaitable(result) else result


async def write(method, request, *arguments):
    within = request["within"] / 1000 if request["wait"] else None
    result = await done(method(*arguments, wait=request["wait"], within=within))
    return {"id": result.id, "hosts": result.hosts, "processes": result.processes}


async def keep(handle, calls):
    handles.append((await done(handle), calls))
    return len(handles) - 1


async def run(request):
    binary, calls = request.get("binary", False), []
    match request:
        case {"op": "broadcast", "topic": topic, "payload": payload}:
            return await write(rumor.broadcast, request, topic, decode(payload))
        case {"op": "batch", "records": records}:
            return await write(rumor.broadcast_many, request, [(topic, decode(each)) for topic, each in records])
        case {"op": "set", "key": key, "value": value}:
            return await write(rumor.set, request, key, decode(value))
        case {"op": "delete", "key": key}:
            return await write(rumor.delete, request, key)
        case {"op": "get", "key": key}:
            return encode(await done(rumor.get(key, binary=binary)))
        case {"op": "list", "prefix": prefix}:
            return encode(await done(rumor.list(prefix, binary=binary)))
        case {"op": "consume", "topics": topics, "name": name}:
            call, durable = callback(calls), request.get("durable", False)
            return await keep(rumor.consume(topics, call, on_gap=call, name=name, durable=durable, binary=binary), calls)
        case {"op": "watch", "prefix": prefix, "name": name}:
            return await keep(rumor.watch(prefix, name=name, on_change=callback(calls), binary=binary), calls)
        case {"op": "state", "handle": number}:
            handle, calls = handles[number]
            values = handle if isinstance(handle, Mapping) else {}
            return {"connected": handle.connected, "calls": list(calls), "values": encode(values)}
        case {"op": "read", "handle": number, "key": key}:
            return encode(handles[number][0].get(key))
        case {"op": "close", "handle": number}:
            return await done(handles[number][0].close())
        case {"op": "release"}:
            return released.set()
    raise ValueError(f"unknown request: {request}")


async def main():
    while line := await asyncio.to_thread(sys.stdin.buffer.readline):
        try:
            answer = {"ok": await run(json.loads(line))}
        except RumorError as error:
            answer = {"code": "wait" if isinstance(error, WaitError) else error.code, "message": str(error)}
        print(json.dumps(answer), flush=True)


asyncio.run(main())
