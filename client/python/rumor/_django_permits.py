# mypy: disable-error-code="import-not-found, import-untyped"
"""Remembers the misses of the calling request or task, because only a `set` after a miss is a fill."""

import math
import time
import weakref
from collections.abc import Collection
from contextvars import ContextVar
from dataclasses import dataclass, field
from itertools import islice

from asgiref.sync import SyncToAsync
from django.core.signals import request_finished, request_started
from django.urls import get_urlconf

from ._django_store import LONG_AGO, DatedCache, moment
from ._django_transactions import after_commit, transactions

MAX_PERMITS = 10_000
# Outside a request, nothing else ends a permit, and it would take a much later change for a fill.
PERMIT_SECONDS = 60.0

_IMPORTED = time.monotonic()


class Permit:
    """Allows a fill whose data is newer than the moment `since`, and has not been rolled back."""

    def __init__(self, cache: DatedCache) -> None:
        self._cache, self._is_committed = cache, False
        if (began := _scope().began) is not None:
            self._since, self.expires = began, math.inf
        else:
            # The snapshot of an open transaction can have any age.
            has_unknown_age = transactions() or (cache.has_cluster and _is_in_first_request())
            self._since = LONG_AGO if has_unknown_age else moment()
            self.expires = time.monotonic() + PERMIT_SECONDS
        if self._since != LONG_AGO:
            after_commit(self._note_commit)

    def fill(self, key: str, value: bytes, expiry: float | None) -> None:
        def store() -> None:
            if self._is_committed:
                self._cache.store.fill(key, value, math.inf if expiry is None else expiry - time.time(), self._since)

        if self._since != LONG_AGO:
            after_commit(store)

    def _note_commit(self) -> None:
        self._is_committed = True


@dataclass
class _Scope:
    """A request, or else one thread or task. Only a request has the moment at which it `began`."""

    began: int | None = None
    permits: dict[tuple[DatedCache, str], Permit] = field(default_factory=dict)


_NO_MISSES = _Scope()
_of_context = ContextVar("rumor_django_scope", default=_NO_MISSES)
# Under ASGI, a receiver of `request_started` cannot set a context variable for the view. But all tasks and threads of
# a request see the same object in a variable of asgiref.
_of_asgi = weakref.WeakKeyDictionary[object, _Scope]()


def grant(cache: DatedCache, keys: Collection[str]) -> None:
    """A repeated miss keeps the older permit, because the caller may have loaded its value in between."""
    scope = _scope()
    if scope.began is None:
        # Tasks inherit the scope, and one must not fill with the newer permit of another.
        _of_context.set(scope := _Scope(None, scope.permits.copy()))
    permits = scope.permits
    for oldest in list(islice(permits, max(0, len(permits) - MAX_PERMITS + 1))):
        permits.pop(oldest, None)
    for key in keys:
        if not (known := permits.get((cache, key))) or known.expires <= time.monotonic():
            permits[cache, key] = Permit(cache)


def take(cache: DatedCache, key: str) -> Permit | None:
    permit = _scope().permits.pop((cache, key), None)
    if not permit or permit.expires <= time.monotonic():
        return None
    permit.expires = -math.inf  # other tasks can have copies of the scope
    return permit


def revoke_all(cache: DatedCache) -> None:
    for owner, key in list(_scope().permits):
        if owner is cache:
            take(cache, key)


def is_in_request() -> bool:
    return _scope().began is not None


def end_scope(**_: object) -> None:
    if asgi := SyncToAsync.thread_sensitive_context.get(None):
        _of_asgi.pop(asgi, None)
    _of_context.set(_NO_MISSES)


def _begin_request(**_: object) -> None:
    scope = _Scope(LONG_AGO if transactions() else moment())
    if asgi := SyncToAsync.thread_sensitive_context.get(None):
        _of_asgi[asgi] = scope
    else:
        _of_context.set(scope)


def _is_in_first_request() -> bool:
    """Django imports the backend at its first use, so a request can have begun unnoticed. It has set the URLconf."""
    return time.monotonic() < _IMPORTED + PERMIT_SECONDS and get_urlconf() is not None


def _scope() -> _Scope:
    asgi = SyncToAsync.thread_sensitive_context.get(None)
    return (_of_asgi.get(asgi) if asgi else None) or _of_context.get()


request_started.connect(_begin_request)
request_finished.connect(end_scope)
