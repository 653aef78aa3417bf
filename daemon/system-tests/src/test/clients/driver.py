"""Runs the Python client in the scenarios. The Java package dev.rumor.clients describes the protocol."""

import asyncio
import inspect
import json
import sys
import threading
import time
import traceback
from collections.abc import Mapping
from concurrent.futures import Future
from contextlib import ExitStack

from rumor import AsyncRumor, Rumor, RumorError, WaitError

IS_ASYNC = sys.argv[1] == "asyncio"
rumor = (AsyncRumor if IS_ASYNC else Rumor)(timeout=int(sys.argv[2]))
released = threading.Event()
handles = []
pending = []
caches = {}
held = set()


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


def loader(value):
    def steps():
        if str(value).startswith("bad"):
            raise ValueError(f"cannot use {value}")
        if str(value).startswith("hold"):
            held.add(value)
        while value in held:
            yield 0.01

    def plain(_):
        for pause in steps():
            time.sleep(pause)
        return value

    async def on_loop(_):
        for pause in steps():
            await asyncio.sleep(pause)
        return value

    return on_loop if IS_ASYNC else plain


def open_cache(request):
    options = {"max_entries": request.get("maxEntries"), "serve_stale": request.get("serveStale")}
    options["ttl"] = request["ttl"] / 1000 if "ttl" in request else None
    cache = rumor.cache(request["cache"], **{key: each for key, each in options.items() if each is not None})
    caches[request["cache"]] = cache, request["within"] / 1000


async def use_cache(request, cache, within):
    match request:
        case {"op": "load", "key": key, "value": value}:
            load = loader(value)
            return [await done(cache.get(key, load)) for _ in range(request.get("times", 1))][-1]
        case {"op": "purge", "keys": keys}:
            return await done(cache.purge(*keys, within=within) if keys else cache.purge([], within=within))
        case {"op": "purge", "count": count}:
            return await done(cache.purge(range(count), within=within))
        case {"op": "clear"}:
            return await done(cache.clear(within=within))
    stats = {name: getattr(cache.stats, name) for name in ("hits", "misses", "bypassed", "unconfirmed", "size")}
    return {**stats, "connected": cache.connected}


def begin(request):
    if IS_ASYNC:
        return asyncio.create_task(answer(request))
    future = Future()
    threading.Thread(target=lambda: future.set_result(asyncio.run(answer(request))), daemon=True).start()
    return future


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
        case {"op": "flag", "handle": number, "key": key}:
            return handles[number][0][key]
        case {"op": "close", "handle": number}:
            return await done(handles[number][0].close())
        case {"op": "release"}:
            return released.set()
        case {"op": "begin", "request": inner}:
            pending.append(begin(inner))
            return len(pending) - 1
        case {"op": "answer", "number": number}:
            return pending[number].result() if pending[number].done() else None
        case {"op": "flags", "prefix": prefix, "name": name, "defaults": defaults}:
            return await keep(rumor.flags(prefix, name=name, defaults=defaults), calls)
        case {"op": "override", "handle": number, "values": values}:
            block = ExitStack()
            block.enter_context(handles[number][0].override(values))
            return await keep(block, calls)
        case {"op": "error"}:
            return str((caches[request["cache"]] if "cache" in request else handles[request["handle"]])[0].error)
        case {"op": "cache"}:
            return open_cache(request)
        case {"cache": name}:
            return await use_cache(request, *caches[name])
        case {"op": "held", "value": value}:
            return value in held
        case {"op": "finish", "value": value}:
            return held.discard(value)
        case {"op": "end"}:
            return await done(rumor.close())
    raise ValueError(f"unknown request: {request}")


async def answer(request):
    try:
        return {"ok": await run(request)}
    except RumorError as error:
        return {"code": "wait" if isinstance(error, WaitError) else error.code, "message": str(error)}
    except Exception as error:
        traceback.print_exc()
        return {"message": str(error)}


async def main():
    while line := await asyncio.to_thread(sys.stdin.buffer.readline):
        print(json.dumps(await answer(json.loads(line))), flush=True)


asyncio.run(main())
