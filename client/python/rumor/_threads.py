"""Threads that leave no lock behind in a forked child.

OpenSSL has global locks, which a thread takes in its calls and at its end. If a fork copies one while it is taken, the
child never connects.
"""

import os
import threading
import time
from collections import deque
from collections.abc import Callable

from ._process import PerProcess, process_id

MAX_END_SECONDS = 1

# A fork waits for this lock, so never hold it while you wait for the daemon.
openssl_lock = PerProcess(lambda _: threading.RLock())
# The ids of threads that Python has finished, but perhaps not yet the system.
_ending: deque[int] = deque(maxlen=64)


def new_thread(name: str, target: Callable[[], object]) -> threading.Thread:
    """It does not keep the program from exiting."""
    process = process_id()

    def run() -> None:
        target()
        # A greenlet survives a fork, but Python has forgotten it there, and would report an error at its end.
        if process != process_id() and thread not in threading.enumerate():
            threading.Event().wait()
        with openssl_lock.get():
            _ending.append(threading.get_native_id())

    thread = threading.Thread(target=run, name="rumor-" + name, daemon=True)
    return thread


def await_threads(seconds: float) -> None:
    """Prepares a fork that runs no hooks."""
    deadline = time.monotonic() + seconds
    for each in threading.enumerate():
        if each.name.startswith("rumor-") and each.is_alive():
            each.join(max(0, deadline - time.monotonic()))
    _await_ending()


def _await_ending() -> None:
    """A greenlet has the id of the thread that runs it."""
    deadline = time.monotonic() + MAX_END_SECONDS
    for each in set(_ending.copy()) - {threading.get_native_id()}:
        while os.path.exists(f"/proc/self/task/{each}") and time.monotonic() < deadline:
            time.sleep(0.001)


def _before_fork() -> None:
    openssl_lock.get().acquire()
    _await_ending()
    _ending.clear()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_before_fork, after_in_parent=lambda: openssl_lock.get().release())
