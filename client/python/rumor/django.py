# mypy: disable-error-code="import-not-found, import-untyped"
"""The cache backend for Django: `CACHES = {"default": {"BACKEND": "rumor.django.RumorCache", "LOCATION": "rows"}}`."""

import hashlib
import math
import pickle
import warnings
from collections.abc import Collection, Iterable, Mapping
from typing import Any, NoReturn

from asgiref.sync import sync_to_async
from django.conf import settings
from django.core.cache.backends.base import DEFAULT_TIMEOUT, BaseCache
from django.core.exceptions import ImproperlyConfigured

from . import _django_permits as permits
from ._cache import Options
from ._client import Rumor
from ._django_store import DatedCache
from ._django_transactions import ALL, awaits_purge, purge
from ._results import RumorError
from ._settings import checked_seconds
from ._store import CacheStats

__all__ = ["NotStoredWarning", "RumorCache"]

_DEFAULTS: dict[str, Any] = {
    "MAX_ENTRIES": 10_000,
    "SERVE_STALE": False,
    "WITHIN": 10,
    "URL": None,
    "TOKEN_FILE": None,
    "CA_FILE": None,
    "CULL_FREQUENCY": None,  # an option of all backends, without effect here
}

# The beginnings of the keys of the cache middleware, of cached_db sessions, and of the throttles of REST framework.
_PAGE = "views.decorators.cache.cache_"
_SESSION = "django.contrib.sessions.cached_db"
_THROTTLE = "throttle_"

_NOT_SHARED = "needs a cache that all processes share, but RumorCache keeps its values in each process"
_REMEDY = "add a Redis or database cache to CACHES for it"

# Django creates a backend for each thread, and under ASGI for each request.
_clients: dict[tuple[object, ...], Rumor] = {}


class NotStoredWarning(RuntimeWarning):
    """A `set` has only purged its key, so its caller cannot read the value back."""


class RumorCache(BaseCache):  # type: ignore[misc, unused-ignore]
    """Keeps values in each process. A `set` after a miss fills it; `delete` and any other `set` purge all processes.

    Inside a transaction, both wait for its end. An unconfirmed purge is logged and counted, and raises nothing.
    """

    def __init__(self, location: str, params: Mapping[str, Any]) -> None:
        super().__init__(params)
        options = {**_DEFAULTS, **params.get("OPTIONS", {})}
        try:
            self._within = checked_seconds("WITHIN", options["WITHIN"])
            self._cache = _open(location or "django", options)
        except (TypeError, ValueError) as error:
            raise ImproperlyConfigured(f"invalid settings of RumorCache: {error}") from error
        self._cache.add_prefix(f"{self.key_prefix}:{self.version}:")
        # A system check would come too late, because Django first imports this module while it runs the checks.
        if settings.SESSION_ENGINE == "django.contrib.sessions.backends.cache":
            backend = settings.CACHES.get(settings.SESSION_CACHE_ALIAS, {}).get("BACKEND")
            if backend == f"{type(self).__module__}.{type(self).__name__}":
                raise ImproperlyConfigured(f"the SESSION_ENGINE 'cache' {_NOT_SHARED}; use 'cached_db'")

    @property
    def stats(self) -> CacheStats:
        return self._cache.stats

    @property
    def connected(self) -> bool:
        """Whether this process holds a lease for the cache."""
        return self._cache.connected

    @property
    def error(self) -> RumorError | None:
        """The reason why it is not connected."""
        return self._cache.error

    def get(self, key: Any, default: Any = None, version: int | None = None) -> Any:
        full = self._full_key(key, version)
        if data := self._read(full):
            return pickle.loads(data)
        permits.grant(self._cache, [full])
        return default

    def get_many(self, keys: Iterable[Any], version: int | None = None) -> dict[Any, Any]:
        full = {key: self._full_key(key, version) for key in keys}
        found = {key: pickle.loads(data) for key in full if (data := self._read(full[key]))}
        permits.grant(self._cache, [full[key] for key in full if key not in found])
        return found

    def has_key(self, key: Any, version: int | None = None) -> bool:
        full = self._full_key(key, version)
        is_hit = bool(self._read(full))
        # A session does not load after this question, so its next `set` is a change.
        if not is_hit and not str(key).startswith(_SESSION):
            permits.grant(self._cache, [full])
        return is_hit

    def get_or_set(self, key: Any, default: Any, timeout: Any = DEFAULT_TIMEOUT, version: int | None = None) -> Any:
        full = self._full_key(key, version)
        if data := self._read(full):
            return pickle.loads(data)
        permit = permits.Permit(self._cache)
        value = default() if callable(default) else default
        permit.fill(full, pickle.dumps(value), self.get_backend_timeout(timeout))
        return value

    def set(self, key: Any, value: Any, timeout: Any = DEFAULT_TIMEOUT, version: int | None = None) -> None:
        self._write({key: value}, timeout, version)

    def set_many(
        self, data: Mapping[Any, Any], timeout: Any = DEFAULT_TIMEOUT, version: int | None = None
    ) -> list[Any]:
        self._write(data, timeout, version)
        return []

    def delete(self, key: Any, version: int | None = None) -> bool:
        """Returns whether this process had the key."""
        full = self._full_key(key, version)
        had_key = self._cache.store.lookup(full, count=0).is_hit
        self._purge([full])
        return had_key

    def delete_many(self, keys: Iterable[Any], version: int | None = None) -> None:
        self._purge([self._full_key(key, version) for key in keys])

    def clear(self) -> None:
        permits.revoke_all(self._cache)
        self._purge([ALL])

    def close(self, **kwargs: object) -> None:
        """Celery calls this between tasks. The connection stays open."""
        permits.end_scope()

    def add(self, *args: object, **kwargs: object) -> NoReturn:
        raise NotImplementedError(f"add() {_NOT_SHARED}; use get_or_set() to fill, and for a lock {_REMEDY}")

    def incr(self, *args: object, **kwargs: object) -> NoReturn:
        raise NotImplementedError(f"a counter {_NOT_SHARED}; {_REMEDY}")

    def touch(self, *args: object, **kwargs: object) -> NoReturn:
        raise NotImplementedError(f"touch() {_NOT_SHARED}; give the timeout to set(), or use delete()")

    def incr_version(self, *args: object, **kwargs: object) -> NoReturn:
        raise NotImplementedError(f"a change of a key's version {_NOT_SHARED}; use delete()")

    # The inherited coroutines would use add(), count in this process, or purge each key in a request of its own.

    async def aget_many(self, *args: Any, **kwargs: Any) -> Any:
        return await sync_to_async(self.get_many)(*args, **kwargs)

    async def aget_or_set(self, *args: Any, **kwargs: Any) -> Any:
        return await sync_to_async(self.get_or_set)(*args, **kwargs)

    async def ahas_key(self, *args: Any, **kwargs: Any) -> Any:
        return await sync_to_async(self.has_key)(*args, **kwargs)

    async def aset_many(self, *args: Any, **kwargs: Any) -> Any:
        return await sync_to_async(self.set_many)(*args, **kwargs)

    async def adelete_many(self, *args: Any, **kwargs: Any) -> None:
        await sync_to_async(self.delete_many)(*args, **kwargs)

    async def aincr(self, *args: object, **kwargs: object) -> NoReturn:
        self.incr()

    async def aincr_version(self, *args: object, **kwargs: object) -> NoReturn:
        self.incr_version()

    def _full_key(self, key: Any, version: int | None) -> str:
        if str(key).startswith(_SESSION):
            # The key of a session is a credential, and each host stores the purged keys in its log.
            key = _SESSION + hashlib.sha256(ascii(key).encode()).hexdigest()
        return str.__str__(self.make_and_validate_key(key, version))

    def _read(self, key: str) -> bytes | None:
        if awaits_purge(self._cache, key):
            self._cache.store.count_bypass()
            return None
        found = self._cache._lookup(key)
        if not found.is_hit:
            return None
        permits.take(self._cache, key)  # a `set` after a hit is a change
        data: bytes = found.value
        return data

    def _write(self, values: Mapping[Any, Any], timeout: Any, version: int | None) -> None:
        expiry, changed = self.get_backend_timeout(timeout), {}
        for key, value in values.items():
            name, full = str(key), self._full_key(key, version)
            if name.startswith(_THROTTLE) and isinstance(value, list):
                raise NotImplementedError(f"a throttle {_NOT_SHARED}; {_REMEDY}")
            permit = permits.take(self._cache, full)
            # The cache middleware only fills, but also without a miss of the same key.
            if not permit and name.startswith(_PAGE):
                if not permits.is_in_request():
                    continue
                permit = permits.Permit(self._cache)
            if permit:
                permit.fill(full, pickle.dumps(value), expiry)
            else:
                changed[full] = name
        self._purge(changed)
        if not all(name.startswith(_SESSION) for name in changed.values()):
            warnings.warn(
                "set() without a miss of its key purges the key and stores nothing; use delete() after a change, and a"
                " Redis or database cache for data that has no other source",
                NotStoredWarning,
                stacklevel=3,
            )

    def _purge(self, keys: Collection[str]) -> None:
        for key in keys:
            permits.take(self._cache, key)
        if keys:
            purge(self._cache, keys, self._within)


def _open(name: str, options: Mapping[str, Any]) -> DatedCache:
    if unknown := sorted(options.keys() - _DEFAULTS.keys()):
        raise ValueError(f"unknown option {unknown[0]}; the options are {', '.join(_DEFAULTS)}")
    url, token_file, ca_file = address = options["URL"], options["TOKEN_FILE"], options["CA_FILE"]
    client = _clients.get(address) or _clients.setdefault(address, Rumor(url, token_file=token_file, ca_file=ca_file))
    # Each value has its own timeout, which can be longer than TIMEOUT.
    return client._caches.get(DatedCache, name, Options(int(options["MAX_ENTRIES"]), math.inf, options["SERVE_STALE"]))
