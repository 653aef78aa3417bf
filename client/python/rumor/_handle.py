"""Gives each process its own stream, and closes the streams with their client or at the exit."""

import atexit
import os
import threading
import time
from functools import cache
from typing import Any, Generic, TypeVar

from ._http import Http
from ._process import PerProcess, after_fork
from ._results import RumorError
from ._runtimes import forks_without_hooks, in_each_uwsgi_worker, is_subprocess, leave_loop_of_parent, soon_in_child
from ._stream import BRIEF_SECONDS, Stream

S = TypeVar("S", bound=Stream)

_open: "dict[int, Handle[Any]]" = {}


class Handle(Generic[S]):
    """The common part of consumers, watches, flags and caches."""

    def __init__(self, http: PerProcess[Http], first: S) -> None:
        self._http = http
        self._streams = PerProcess[S](lambda parent: parent.successor(http.get()) if parent else first)
        first.on_end = lambda: _open.pop(id(self), None)
        _open[id(self)] = self
        if forks_without_hooks():
            in_each_uwsgi_worker(self._use)

    @property
    def connected(self) -> bool:
        """True only while no wait can have succeeded without this process. Do not trust your data otherwise."""
        return self._use().connected

    @property
    def error(self) -> RumorError | None:
        """The reason why it is not connected, or why it has refused the newest values."""
        return self._use().error

    def close(self) -> None:
        """Waits for a running callback and its acknowledgement, unless the caller would block that callback."""
        _close([self])

    def _use(self) -> S:
        stream = self._streams.get()
        stream.begin()
        return stream

    def _start(self) -> None:
        self._streams.get().start()

    def _finish(self, deadline: float) -> None:
        self._streams.get().await_end(deadline)


def _close(handles: list[Handle[Any]]) -> None:
    deadline = time.monotonic() + BRIEF_SECONDS
    for each in handles:
        each._streams.get().stop()
    for each in handles:
        each._finish(deadline)


def close_all(http: PerProcess[Http] | None = None) -> None:
    _close([each for each in list(_open.values()) if http in (None, each._http)])


@cache
def close_at_abrupt_exit() -> None:
    """The workers of multiprocessing, Celery and RQ end with `os._exit`, and their leases would delay all purges."""
    exit_now = os._exit

    def close_and_exit(status: int) -> None:
        try:
            # The caller can be a signal handler, or a watchdog whose program hangs with a lock.
            if any(each._streams.is_created() for each in list(_open.values())):
                closing = threading.Thread(target=close_all, name="rumor-exit", daemon=True)
                closing.start()
                closing.join(2 * BRIEF_SECONDS)
        finally:
            exit_now(status)

    os._exit = close_and_exit  # type: ignore[assignment]


def _continue_callbacks() -> None:
    """Other streams begin at their first use, but a program with callbacks may never call the client again."""
    if _open and not is_subprocess():
        leave_loop_of_parent()
        inherited = [(each, each._streams.newest) for each in _open.values()]
        if handles := [each for each, stream in inherited if stream.has_callbacks and stream.follows_fork]:
            soon_in_child(lambda: [each._use() for each in handles])


atexit.register(close_all)
after_fork(_continue_callbacks)
