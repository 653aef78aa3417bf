"""A cache that knows when each key was last purged.

A view often reads its rows before it asks the cache, as with the template tag `cache`, and a transaction can have an
older snapshot. So a fill must be newer than the start of its request, and not only than its miss.
"""

import itertools
from collections.abc import Callable, Iterable

from ._cache import Cache, Options
from ._feed import Feed
from ._process import PerProcess
from ._store import Lookup, Store

# Keys share the slots, which bounds the memory. A collision only discards a fill.
SLOTS = 4096
# The moment of a value whose age is unknown. No fill with it succeeds.
LONG_AGO = 0

# Returns a number that is larger than all earlier ones of this process.
moment: Callable[[], int] = itertools.count(LONG_AGO + 1).__next__


class DatedStore(Store):
    def __init__(self, feed: Feed, name: str, options: Options, has_cluster: bool, prefixes: list[str]) -> None:
        self._prefixes = prefixes
        super().__init__(name, options.max_entries, options.ttl, lambda: feed._streams.get().term)
        if not has_cluster:
            # It has missed no purge, so the request that creates it can fill it.
            self._term, self._purged = self._newest_term(), [LONG_AGO] * SLOTS

    def remove(self, keys: Iterable[str] | None) -> None:
        with self.lock:
            now = moment()
            if keys is None:
                self._purged = [now] * SLOTS
            else:
                keys = [prefix + key for key in keys for prefix in self._prefixes]
                for key in keys:
                    self._purged[hash(key) % SLOTS] = now
            super().remove(keys)

    def fill(self, key: str, value: bytes, ttl: float, since: int) -> None:
        """Stores the value, unless a purge or a lapse of the lease has happened since that moment."""
        with self.lock:
            if self._is_usable() and self._purged[hash(key) % SLOTS] < since:
                self._entries[key] = Lookup(True, value, ttl)

    def count_bypass(self) -> None:
        with self.lock:
            self._bypassed += 1


class DatedCache(Cache):
    def __init__(self, feed: Feed, name: str, options: Options) -> None:
        super().__init__(feed, name, options)
        self.has_cluster = feed._http.get().settings.has_cluster
        self._prefixes = [""]
        self._stores = PerProcess[Store](lambda _: DatedStore(feed, name, options, self.has_cluster, self._prefixes))

    def add_prefix(self, prefix: str) -> None:
        """Django puts it before each key, but other programs purge the key that the application uses."""
        if prefix not in self._prefixes:
            with self.store.lock:
                self._prefixes.append(prefix)
                if self.has_cluster:
                    self.store.remove(None)  # earlier purges have lacked this prefix

    @property
    def store(self) -> DatedStore:
        store = self._stores.get()
        assert isinstance(store, DatedStore)
        return store
