"""The values of one cache in one process, and the loads that may still fill it."""

import threading
import time
import weakref
from collections.abc import Callable, Container, Iterable, Iterator, MutableMapping
from concurrent.futures import Future
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass
from typing import Any

from . import _lease
from ._process import process_id

# After this time, one of the waiting callers loads too. So a load that hangs does not block its key.
MAX_SHARE_SECONDS = 10.0

# Has a hit, the exception of the load, or None if its caller was cancelled.
Load = Future["Lookup | Exception | None"]

clock = time.monotonic
_is_loading = ContextVar("rumor_is_loading", default=False)


@dataclass(frozen=True)
class CacheStats:
    """The counts of this process. A read without a lease is `bypassed`, and a purge that has raised `unconfirmed`."""

    hits: int
    misses: int
    bypassed: int
    unconfirmed: int
    size: int


@dataclass(eq=False, slots=True)
class Term:
    """A time in which the caches with these names get each purge. No value outlasts its term."""

    names: Container[str] = ()
    # In seconds. Only the thread of the stream extends it, and each thread can end it.
    until: float = 0
    is_ended: bool = False

    def is_valid(self) -> bool:
        return _lease._seconds() < self.until and not self.is_ended


@dataclass(eq=False)
class _Permit:
    """Allows the misses of a key to fill it, until the store drops it."""

    store: "Store"
    key: str
    load: Load | None = None
    load_began: float = 0


@dataclass(eq=False, slots=True)
class Lookup:
    """A hit, a miss or a bypassed read. The store keeps its values as hits."""

    is_hit: bool
    value: Any = None
    _ttl: float = 0
    _permit: _Permit | None = None

    def fill(self, value: object) -> None:
        """Stores the value of a miss once, unless a purge or a lapse of the lease has overtaken the lookup."""
        permit, self._permit = self._permit, None
        if permit:
            permit.store.put(permit, value)


_NO_TERM = Term()


def _expiry(key: str, hit: Lookup, stored: float) -> float:
    return stored + hit._ttl


class Store:
    def __init__(self, name: str, max_entries: int, ttl: float, newest_term: Callable[[], Term]) -> None:
        # Only caches need this library.
        from cachetools import TLRUCache

        self._create: Callable[[], MutableMapping[str, Lookup]] = lambda: TLRUCache(max_entries, _expiry, clock)
        self._name, self._ttl, self._newest_term, self._process = name, ttl, newest_term, process_id()
        self._term = _NO_TERM
        # The finalizer of a value can use the cache.
        self.lock = threading.RLock()
        self._hits = self._misses = self._bypassed = self.unconfirmed = 0
        self.remove(None)

    def lookup(self, key: str, count: int = 1) -> Lookup:
        with self.lock:
            # A hit is too short for the calls of `_is_usable`.
            if (self._term.is_ended or _lease._seconds() >= self._term.until) and not self._is_usable():
                self._bypassed += count
                return Lookup(False)
            try:
                hit = self._entries[key]
            except KeyError:
                self._misses += count
                return Lookup(False, _permit=self._permits.setdefault(key, _Permit(self, key)))
            self._hits += count
            return hit

    def put(self, permit: _Permit, value: object) -> None:
        if self._process == process_id():
            with self.lock:
                if self._is_usable() and self._permits.get(permit.key) is permit:
                    self._entries[permit.key] = Lookup(True, value, self._ttl)

    def remove(self, keys: Iterable[str] | None) -> None:
        """None stands for all keys."""
        with self.lock:
            if keys is None:
                self._permits = weakref.WeakValueDictionary[str, _Permit]()
                self._entries = self._create()
            for key in keys or ():
                self._permits.pop(key, None)
                self._entries.pop(key, None)

    def stats(self) -> CacheStats:
        with self.lock:
            self._is_usable()
            return CacheStats(self._hits, self._misses, self._bypassed, self.unconfirmed, len(self._entries))

    def _is_usable(self) -> bool:
        term = self._newest_term()
        if not (term.is_valid() and self._name in term.names):
            term = _NO_TERM
        if term is not self._term:
            self.remove(None)
            self._term = term
        return term is not _NO_TERM


class Miss:
    """A `get` without a value. It waits for `other_loads`, and then has a hit in `found`, or runs its own load."""

    def __init__(self, store: Store, key: str, found: Lookup) -> None:
        self._store, self._key, self.found = store, key, found
        self._own: Load | None = None

    def other_loads(self) -> Iterator[Load]:
        """Wait for each at most MAX_SHARE_SECONDS. Raises the exception of a shared load."""
        is_first = True
        while self.found._permit and (other := self._join()):
            yield other
            outcome = other.result() if other.done() else None
            if isinstance(outcome, Exception):
                raise outcome
            # The first value counts only if it was stored. A later load is new enough, and ends a flood of purges.
            if outcome and not is_first:
                self.found = outcome
            is_first = False

    def _join(self) -> Load | None:
        with self._store.lock:
            self.found = self._store.lookup(self._key, count=0)
            if not (permit := self.found._permit):
                return None
            if not permit.load:
                permit.load = Future()
                permit.load.set_running_or_notify_cancel()  # a waiter cannot cancel it any more
            elif _is_loading.get():  # two loads could wait for each other
                return None
            elif time.monotonic() < permit.load_began + MAX_SHARE_SECONDS:
                return permit.load
            self._own, permit.load_began = permit.load, time.monotonic()
            return None

    @contextmanager
    def loading(self) -> Iterator[Lookup]:
        """Run the load in this block, and put its value into the result."""
        result, token = Lookup(True), _is_loading.set(True)
        outcome: Lookup | Exception | None = None
        permit = self.found._permit
        try:
            yield result
            self.found.fill(result.value)
            outcome = result
        except Exception as error:
            outcome = error
            raise
        finally:
            with suppress(ValueError):  # the collector ends an abandoned coroutine in another context
                _is_loading.reset(token)
            if permit and self._own and self._store._process == process_id():
                with self._store.lock:
                    if permit.load is self._own:
                        permit.load = None
                        self._own.set_result(outcome)
