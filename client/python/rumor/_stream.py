"""The common part of consumers and watches: a thread that reads lines and reconnects, also after a fork."""

import asyncio
import atexit
import concurrent.futures
import inspect
import json
import logging
import os
import random
import threading
import time
from abc import ABC, abstractmethod
from collections.abc import Iterator
from contextlib import closing, suppress
from http.client import HTTPResponse

from ._acks import Acks, Failure
from ._http import Connection, Http, close_inherited_sockets
from ._results import Json, RumorError

log = logging.getLogger("rumor")
# An idle stream has an empty line every 2 s.
MIN_READ_SECONDS = 10

_running: "dict[int, Stream]" = {}


class Stream(ABC):
    _only_newest_ack = False

    def __init__(self, http: Http, label: str, loop: asyncio.AbstractEventLoop | None, is_durable: bool) -> None:
        if http.settings.names_several:
            raise ValueError(f"{label} belongs to one daemon, so RUMOR_NODE must name only one")
        self._http, self._label, self._loop = http.if_open(), label, loop
        # The event loop of the parent does not run in a child.
        self._follows_fork = not is_durable and not loop
        self._reset(is_child=False)

    def _reset(self, is_child: bool) -> None:
        self._process: str | None = None
        self._acks: Acks | None = None
        # The daemon takes a closed connection for the end of the process. So it stays open until it has a successor.
        self._accepted: Connection | None = None
        self._error: RumorError | None = None
        self._is_current = False
        self._has_inherited_data = is_child
        self._closed = threading.Event()
        # Wakes the thread that waits for the start.
        self._changed = threading.Event()
        self._thread = threading.Thread(target=self._run, name="rumor-stream", daemon=True)

    @abstractmethod
    def _open(self, connection: Connection, timeout: float) -> HTTPResponse: ...

    @abstractmethod
    def _acknowledge(self, body: str, failure: Failure) -> HTTPResponse: ...

    @abstractmethod
    async def _handle(self, lines: list[Json], acks: Acks) -> None:
        """Serves both threads and asyncio: without an event loop, it never suspends."""

    @abstractmethod
    def _check_end(self, line: Json) -> None: ...

    @property
    def connected(self) -> bool:
        """False while this process may miss changes. Do not trust a cache then."""
        acks = self._acks
        return acks is not None and not acks.problem() and self._is_current and not self._closed.is_set()

    @property
    def error(self) -> RumorError | None:
        """The reason why it is not connected, or why a watch has refused the newest values."""
        acks = self._acks
        return (acks.problem() if acks else None) or self._error

    def close(self) -> None:
        """Waits for a running callback and its acknowledgement, unless the caller would block that callback."""
        self._stop()
        with suppress(RuntimeError):
            if asyncio.get_running_loop() is self._loop:
                return
        if self._acks and threading.current_thread() is not self._thread:
            self._thread.join(self._http.timeout)

    def _stop(self) -> None:
        self._closed.set()
        self._changed.set()
        if acks := self._acks:
            acks.end()

    def _start(self) -> None:
        _running[id(self)] = self
        self._thread.start()
        try:
            if not self._await_current(time.monotonic() + self._http.timeout):
                error = self.error or RumorError(f"it is not ready after {self._http.timeout} s", "unreachable")
                raise RumorError(f"cannot start {self._label}: {error}", error.code) from error
        except BaseException:
            self._stop()
            raise

    def _await_current(self, deadline: float) -> bool:
        while not ((acks := self._acks) and self._is_current and not (self._only_newest_ack and acks.queue)):
            is_refused = (error := self._error) and error.code in ("invalid", "needs_upgrade")
            if is_refused or self._closed.is_set() or not self._changed.wait(deadline - time.monotonic()):
                return False
            self._changed.clear()
        return True

    def _run(self) -> None:
        pause = 0.0
        while not self._closed.wait(pause * random.uniform(0.5, 1)):
            try:
                connection = self._http.connect()
                try:
                    self._follow(connection)
                finally:
                    if connection is not self._accepted:
                        connection.close()
            except BaseException as cause:
                pause = min(1, 2 * pause) if pause and not self._is_current else 0.1
                self._is_current = False
                if not self._closed.is_set():
                    self._report(cause if isinstance(cause, RumorError) else RumorError(repr(cause), "unreachable"))
        self._keep(None)
        _running.pop(id(self), None)

    def _keep(self, connection: Connection | None) -> None:
        if self._accepted:
            self._accepted.close()
        self._accepted = connection

    def _report(self, error: RumorError, cause: BaseException | None = None) -> None:
        if str(error) != str(self._error):
            log.warning("%s: %s", self._label, error, exc_info=cause)
        self._error = error
        self._changed.set()

    def _follow(self, connection: Connection) -> None:
        sent = time.monotonic()
        with connection.errors("unreachable"):
            with self._http.release_check():
                response = self._open(connection, max(self._http.timeout, MIN_READ_SECONDS))
            self._process = response.getheader("Rumor-Process")
            self._keep(connection)
            acks = Acks(
                self._acknowledge,
                lambda: connection.interrupt() if self._closed.is_set() else None,
                self._changed.set,
                self._only_newest_ack,
            )
            acks.accepted(sent, response)
            acks.thread.start()
            self._acks = acks
            try:
                self._read(_batches(response), acks)
            except BaseException as cause:
                acks.error = cause if isinstance(cause, RumorError) else RumorError(repr(cause), "unreachable")
                raise
            finally:
                acks.is_callback_running = False
                acks.end()
                acks.thread.join()
                self._acks = None

    def _read(self, batches: Iterator[list[Json]], acks: Acks) -> None:
        drain_until = None
        for lines in batches:
            if not acks.error:
                acks.is_callback_running = True
                self._dispatch(lines, acks)
                acks.is_callback_running = False
            if lines:
                self._check_end(lines[-1])
            # After a takeover, an acknowledgement can fail first, and only the last line forbids a new connection.
            drain_until = drain_until or (time.monotonic() + 1 if acks.error else None)
            if self._closed.is_set() or (drain_until and time.monotonic() > drain_until):
                break
        raise acks.error or RumorError("the daemon has ended the stream", "unreachable")

    def _dispatch(self, lines: list[Json], acks: Acks) -> None:
        with closing(self._handle(lines, acks)) as work:
            if not self._loop:
                with suppress(StopIteration):
                    work.send(None)
                return
            if not self._loop.is_closed():
                future = asyncio.run_coroutine_threadsafe(work, self._loop)
                # A loop that has stopped can run again, unless the program is ending.
                while self._loop.is_running() or not (self._loop.is_closed() or self._closed.is_set()):
                    if concurrent.futures.wait([future], timeout=0.5).done:
                        future.result()
                        return
            self._stop()

    async def _finish(self, result: object) -> None:
        """Completes the call of a callback. An awaitable that nobody awaits must not count as a success."""
        if inspect.isawaitable(result):
            if not self._loop:
                raise TypeError("an async callback needs AsyncRumor")
            await result

    def _check_callback(self, name: str, callback: object) -> None:
        if not callable(callback) or inspect.isgeneratorfunction(callback) or inspect.isasyncgenfunction(callback):
            raise TypeError(f"{name} must be a function without yield, not {callback!r}")
        if inspect.iscoroutinefunction(callback) and not self._loop:
            raise TypeError(f"{name} is async, so it needs AsyncRumor")


def _batches(response: HTTPResponse) -> Iterator[list[Json]]:
    """Returns the complete lines of each read, of JSON lines or of an event stream. Other lines become {}."""
    rest = b""
    while data := response.read1(1 << 16):
        *lines, rest = (rest + data).split(b"\n")
        texts = (line.removeprefix(b"data: ") for line in lines)
        yield json.loads(b"[%b]" % b",".join(each if each.startswith(b"{") else b"{}" for each in texts))


def describe(error: BaseException) -> str:
    """The daemon keeps 200 characters of a reason."""
    text = str(error) if isinstance(error, RumorError) else f"{type(error).__name__}: {error}".removesuffix(": ")
    return text[:200].encode(errors="replace").decode()


def close_streams(http: Http | None = None) -> None:
    streams = [each for each in list(_running.values()) if http in (None, each._http)]
    for each in streams:
        each._stop()
    for each in streams:
        each.close()


def _continue_in_child() -> None:
    """Returns when the daemon counts the child, because a worker serves requests right after its fork."""
    close_inherited_sockets()
    inherited, began = list(_running.values()), time.monotonic()
    _running.clear()
    for each in inherited:
        continues = each._follows_fork and not each._closed.is_set()
        each._reset(is_child=True)
        if continues:
            _running[id(each)] = each
            each._thread.start()
        else:
            each._error = RumorError(f"{each._label} stays with the parent process", "stopped")
    for each in list(_running.values()):
        each._await_current(began + each._http.timeout)


atexit.register(close_streams)
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_continue_in_child)
