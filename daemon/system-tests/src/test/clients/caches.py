"""Python and Django in `trial caches`. CacheProgram.java describes the input and output."""

import asyncio
import gc
import inspect
import sys
import threading
import time

import cachetools
from rumor import AsyncRumor, Rumor, RumorError

KIND, NAME, CAPACITY, TTL = sys.argv[1], sys.argv[2], 200_000, 3_600
loads = 0


def load(key):
    global loads
    loads += 1
    return {"id": key}


async def load_async(key):
    return load(key)


async def done(result):
    return await result if inspect.isawaitable(result) else result


def own_caches():
    rows = (AsyncRumor if KIND == "asyncio" else Rumor)().cache(NAME, max_entries=CAPACITY, ttl=TTL)
    usual, lock = cachetools.TTLCache(CAPACITY, TTL), threading.Lock()

    def get(key, load):
        try:
            with lock:
                return usual[key]
        except KeyError:
            return usual.setdefault(key, load(key))

    async def get_async(key, load):
        try:
            with lock:
                return usual[key]
        except KeyError:
            return usual.setdefault(key, await load(key))

    return rows, {"rumor": rows.get, "usual": get_async if KIND == "asyncio" else get}


def django_caches():
    import django
    from django.conf import settings
    from django.core.cache import caches

    common = {"LOCATION": NAME, "TIMEOUT": TTL, "OPTIONS": {"MAX_ENTRIES": CAPACITY}}
    backends = {"rumor": "rumor.django.RumorCache", "usual": "django.core.cache.backends.locmem.LocMemCache"}
    settings.configure(CACHES={name: {"BACKEND": each, **common} for name, each in backends.items()})
    django.setup()

    def reader(cache):
        def get(key, load):
            if cache.get(key) is None:
                cache.set(key, load(key))

        return get

    return None, {name: reader(caches[name]) for name in backends}


async def hits(which, size, count):
    get, keys = readers[which], [f"row:{k * 7_919 % int(size)}" for k in range(int(size))]
    keys *= max(1, int(count) // len(keys))
    while True:
        before, start = loads, time.perf_counter_ns()
        if KIND == "asyncio":
            for key in keys:
                await get(key, load_async)
        else:
            for key in keys:
                get(key, load)
        if loads == before:
            return (time.perf_counter_ns() - start) / len(keys)


async def connect():
    while rows and not rows.connected:
        await asyncio.sleep(0.01)
    return 0


async def purge(count):
    start = time.perf_counter()
    await done(rows.purge((f"row:{k}" for k in range(int(count))), within=300))
    return 1_000 * (time.perf_counter() - start)


async def fail(first, end):
    for k in range(int(first), int(end)):
        try:
            await done(rows.purge(f"row:{k}"))
            sys.exit("a purge has succeeded without a daemon")
        except RumorError:
            pass
    gc.collect()
    with open("/proc/self/status") as status:
        return next(int(line.split()[1]) for line in status if line.startswith("VmRSS:")) * 1_024


async def main():
    global rows, readers
    rows, readers = django_caches() if KIND == "django" else own_caches()
    while line := await asyncio.to_thread(sys.stdin.readline):
        name, *arguments = line.split()
        print(await {"connect": connect, "hits": hits, "purge": purge, "fail": fail}[name](*arguments), flush=True)


asyncio.run(main())
