"""Caches that are never stale after a confirmed purge."""

import asyncio
import concurrent.futures
import inspect
import re
import threading
import time
from collections.abc import Awaitable, Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from itertools import chain, islice
from typing import Any, NamedTuple, TypeVar, overload

from . import _store
from ._feed import Feed
from ._http import Http
from ._process import PerProcess
from ._purges import MAX_KEYS, Outcome, Purges
from ._results import RumorError
from ._runtimes import forks_without_hooks
from ._settings import checked_name, checked_seconds
from ._store import CacheStats, Lookup, Miss, Store
from ._threads import await_threads

Key = str | int
K = TypeVar("K", bound=Key)
V = TypeVar("V")
C = TypeVar("C", bound="BaseCache")

# The daemon takes an empty key for all keys, and UTF-8 has no surrogates.
_UNSENDABLE = re.compile(r"\A\Z|[\ud800-\udfff]")


class Options(NamedTuple):
    max_entries: int
    ttl: float
    serve_stale: bool


class BaseCache:
    def __init__(self, feed: Feed, name: str, options: Options) -> None:
        self._feed, self._name, self._options = feed, name, options
        self._stores = PerProcess[Store](
            lambda _: Store(name, options.max_entries, options.ttl, lambda: feed._streams.get().term)
        )
        self._purges = PerProcess[Purges](
            lambda _: Purges(feed._http.get(), name, lambda: feed._streams.get().unreachable_since)
        )

    @property
    def stats(self) -> CacheStats:
        return self._stores.get().stats()

    @property
    def connected(self) -> bool:
        """Whether this process holds a lease for the cache."""
        stream = self._feed._use()
        term = stream.term
        return term.is_valid() and self._name in term.names and (stream.connected or not self._options.serve_stale)

    @property
    def error(self) -> RumorError | None:
        """The reason why it is not connected."""
        return self._feed.error

    def _lookup(self, key: Key) -> Lookup:
        """For frameworks, which read and then fill, without a load."""
        found = self._stores.get().lookup(key if type(key) is str else f"{key}" if type(key) is int else _text(key))
        if not found.is_hit:
            self._feed._use().is_quiet = False
        return found

    @contextmanager
    def _purging(self, keys: list[str] | None, within: float) -> Iterator[Outcome]:
        """Wait for the outcome in this block, for at most `within`. None stands for all keys."""
        deadline = time.monotonic() + checked_seconds("within", within)
        store, outcome, is_confirmed = self._stores.get(), Outcome(), False
        store.remove(keys)
        try:
            if keys != [] and self._feed._http.get().settings.has_cluster:
                outcome = self._purges.get().add(keys, deadline)
            else:
                outcome.set_result(None)
            with suppress(asyncio.TimeoutError, concurrent.futures.TimeoutError):
                yield outcome
            if outcome.cancel():
                raise self._purges.get().timeout(within)
            if error := outcome.result():
                raise error
            is_confirmed = True
        finally:
            if not is_confirmed:
                outcome.cancel()
                with store.lock:
                    store.unconfirmed += 1
            if forks_without_hooks():
                await_threads(deadline - time.monotonic())


class Cache(BaseCache):
    """Values in the memory of this process. All threads can share it. A key is a string or an integer."""

    def get(self, key: K, load: Callable[[K], V]) -> V:
        """Returns the value from memory, or else from `load(key)`, which must not read a replica that lags."""
        found = self._lookup(key)
        if not found.is_hit:
            miss = Miss(self._stores.get(), _text(key), found)
            for other in miss.other_loads():
                concurrent.futures.wait([other], _store.MAX_SHARE_SECONDS)
            if not (found := miss.found).is_hit:
                with miss.loading() as found:
                    found.value = load(key)
                    if inspect.iscoroutine(found.value):
                        found.value.close()
                        raise TypeError("load is async, so it needs AsyncRumor")
        value: V = found.value
        return value

    def purge(self, key: Key | Iterable[Key], *more_keys: Key, within: float = 10) -> None:
        """Returns when no process can serve the old values. Otherwise it raises, at the latest after `within`.

        After a WaitError, the purge is stored. After another RumorError, the client repeats it in the background.
        """
        with self._purging(_texts(key, more_keys), within) as outcome:
            outcome.result(within)

    def clear(self, *, within: float = 10) -> None:
        """Purges all keys."""
        self.purge("", within=within)


class AsyncCache(BaseCache):
    """Has the methods of `Cache` as coroutines. It belongs to no event loop."""

    @overload
    async def get(self, key: K, load: Callable[[K], Awaitable[V]]) -> V: ...
    @overload
    async def get(self, key: K, load: Callable[[K], V]) -> V: ...
    async def get(self, key: K, load: Callable[[K], Any]) -> Any:
        """`load` runs in the task of its caller. If that task is cancelled, a caller that has waited loads again."""
        found = self._lookup(key)
        if not found.is_hit:
            miss = Miss(self._stores.get(), _text(key), found)
            for other in miss.other_loads():
                with suppress(asyncio.TimeoutError):
                    await asyncio.wait_for(asyncio.wrap_future(other), _store.MAX_SHARE_SECONDS)
            if not (found := miss.found).is_hit:
                with miss.loading() as found:
                    value = load(key)
                    found.value = await value if inspect.isawaitable(value) else value
        return found.value

    async def purge(self, key: Key | Iterable[Key], *more_keys: Key, within: float = 10) -> None:
        with self._purging(_texts(key, more_keys), within) as outcome:
            await asyncio.wait_for(asyncio.wrap_future(outcome), within)

    async def clear(self, *, within: float = 10) -> None:
        await self.purge("", within=within)


class Caches:
    """The caches of a client, by their names."""

    def __init__(self, http: PerProcess[Http]) -> None:
        self._http = http
        self._lock = PerProcess(lambda _: threading.Lock())
        self._feeds: dict[bool, Feed] = {}

    def get(self, kind: type[C], name: str, options: Options) -> C:
        checked_name("cache", name)
        if type(options.max_entries) is not int or options.max_entries < 1:
            raise ValueError(f"max_entries must be an integer of at least 1, not {options.max_entries!r}")
        if not (isinstance(options.ttl, int | float) and options.ttl > 0):
            raise ValueError(f"ttl must be a number of more than 0 seconds, not {options.ttl!r}")
        if not isinstance(options.serve_stale, bool):
            raise TypeError(f"serve_stale must be True or False, not {options.serve_stale!r}")
        with self._lock.get():
            self._http.get().if_open()
            if known := next((each.caches[name] for each in self._feeds.values() if name in each.caches), None):
                if known._options != options or not isinstance(known, kind):
                    raise ValueError(f"the cache '{name}' exists with {known._options}, not with {options}")
                return known
            if options.serve_stale not in self._feeds:
                self._feeds[options.serve_stale] = Feed(self._http, options.serve_stale)
            feed = self._feeds[options.serve_stale]
            cache = feed.caches[name] = kind(feed, name, options)
        feed._use().add_caches()
        return cache


def _text(key: object) -> str:
    """A subclass can have another text or hash."""
    if isinstance(key, str):
        return str.__str__(key)
    if isinstance(key, int) and not isinstance(key, bool):
        return int.__repr__(key)
    raise TypeError(f"a key of a cache must be str or int, not {type(key).__name__}")


def _texts(first: Key | Iterable[Key], more: Iterable[Key]) -> list[str] | None:
    """Returns None if only a clear can purge these keys."""
    is_many = isinstance(first, Iterable) and not isinstance(first, str | bytes | bytearray | memoryview)
    given: Any = first if is_many else [first]
    keys = [_text(each) for each in islice(chain(given, more), MAX_KEYS + 1)]
    return None if len(keys) > MAX_KEYS or any(map(_UNSENDABLE.search, keys)) else keys
