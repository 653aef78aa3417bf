"""State that a forked child must not share with its parent: locks, threads, connections and leases."""

import os
from collections.abc import Callable
from typing import Generic, TypeVar

T = TypeVar("T")

_forks = 0


def process_id() -> int:
    """Some servers fork without the hooks of Python. With the hooks, even a reused id of an ancestor differs."""
    return os.getpid() + _forks


def _count_fork() -> None:
    global _forks
    _forks += 1 << 32


class PerProcess(Generic[T]):
    """Has one value in each process. `create` gets the inherited value, and can run in several threads at once."""

    def __init__(self, create: Callable[[T | None], T]) -> None:
        self._create = create
        self.newest = create(None)
        # The inherited values stay, because their finalizers could wait for a lock of the parent.
        self._values = {process_id(): self.newest}

    def is_created(self) -> bool:
        return process_id() in self._values

    def get(self) -> T:
        # Each hit of a cache passes here, so it saves the call of `process_id`.
        try:
            return self._values[os.getpid() + _forks]
        except KeyError:
            pass
        self.newest = self._values.setdefault(process_id(), self._create(self.newest))
        return self.newest


def after_fork(action: Callable[[], object]) -> None:
    if hasattr(os, "register_at_fork"):
        os.register_at_fork(after_in_child=action)


after_fork(_count_fork)
