# mypy: disable-error-code="import-not-found, import-untyped"
"""Delays fills and purges until the transactions of the calling thread have ended."""

import weakref
from collections.abc import Callable, Collection
from functools import partial
from typing import Any

from django.db import connections
from django.db.transaction import TransactionManagementError

from ._cache import Cache
from ._purges import MAX_KEYS
from ._results import RumorError
from ._stream import log

# As in a purge, the empty key stands for all keys.
ALL = ""

# The keys and the deadline for each cache.
Batches = dict[Cache, tuple[set[str], float]]


class _Purges:
    """The commit hook with the purges of one transaction.

    Django has no hook for a rollback, but it then drops this object, and the finalizer purges. A rollback does not undo
    a change in another database or before the transaction, and a commit that has lost its connection may have worked.
    """

    # Lets a hit skip the search for transactions, which costs more than the rest of it.
    unsent: "weakref.WeakSet[_Purges]" = weakref.WeakSet()

    def __init__(self) -> None:
        self.batches: Batches = {}
        self._send_once = weakref.finalize(self, _send, self.batches)
        self.unsent.add(self)

    def __call__(self) -> None:
        self._send_once()

    def add(self, cache: Cache, keys: Collection[str], within: float) -> None:
        batch, _ = self.batches.setdefault(cache, (set(), within))
        batch.update(keys)
        if len(batch) > MAX_KEYS:
            self.batches[cache] = {ALL}, within

    def covers(self, cache: Cache, key: str) -> bool:
        return cache in self.batches and not self.batches[cache][0].isdisjoint((key, ALL))


def transactions() -> list[Any]:
    """Returns the connections that are in a transaction.

    That of a TestCase does not count. It never commits, so a test could neither fill nor purge.
    """
    return [
        each
        for each in connections.all(initialized_only=True)
        if each.connection is not None
        and not each.autocommit
        and not (each.atomic_blocks and each.atomic_blocks[0]._from_testcase)
    ]


def after_commit(action: Callable[[], object]) -> None:
    """Acts when all open transactions have committed, and never after a rollback, also to a savepoint."""
    waiting = transactions()

    def note_commit(connection: Any) -> None:
        waiting.remove(connection)
        if not waiting:
            action()

    if not waiting:
        action()
    elif all(map(_runs_hooks, waiting)):
        for each in waiting:
            each.on_commit(partial(note_commit, each))


def purge(cache: Cache, keys: Collection[str], within: float) -> None:
    """Purges now, or at the end of each open transaction, because the change can be in any of them."""
    waiting = transactions()
    if not waiting:
        _send({cache: (set(keys), within)})
    for each in waiting:
        if not _runs_hooks(each):
            raise TransactionManagementError(
                f"cannot purge the cache after the commit, because autocommit is off for the database '{each.alias}';"
                " use atomic() with autocommit"
            )
        if not (purges := _purges_of(each)):
            # As the first hook, it runs even if another raises, and before one that starts a task. It has no savepoint.
            each.run_on_commit.insert(0, (set(), purges := _Purges(), False))
        purges.add(cache, keys, within)


def awaits_purge(cache: Cache, key: str) -> bool:
    return bool(_Purges.unsent) and any(each and each.covers(cache, key) for each in map(_purges_of, transactions()))


def _runs_hooks(connection: Any) -> bool:
    return bool(connection.in_atomic_block and connection.commit_on_exit)


def _purges_of(connection: Any) -> _Purges | None:
    return next((hook for _, hook, _ in connection.run_on_commit if isinstance(hook, _Purges)), None)


def _send(batches: Batches) -> None:
    for cache, (keys, within) in batches.items():
        try:
            cache.purge(keys, within=within)
        except RumorError as error:
            log.warning("other processes may serve old values of the cache '%s': %s", cache._name, error)
