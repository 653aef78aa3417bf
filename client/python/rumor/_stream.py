"""The common part of consumers and watches: a thread that reads lines and reconnects."""

import asyncio
import concurrent.futures
import copy
import inspect
import json
import logging
import os
import random
import threading
import time
from abc import ABC, abstractmethod
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import closing, suppress
from http.client import HTTPResponse
from typing import TypeVar

from ._acks import SIGN_OF_LIFE_SECONDS, Acks, Failure
from ._http import Connection, Http, target
from ._lease import Lease, now
from ._results import Json, RumorError
from ._runtimes import check_server, forks_without_hooks
from ._sockets import Limit
from ._threads import new_thread

log = logging.getLogger("rumor")
# An idle stream has an empty line every 2 s.
MIN_READ_SECONDS = 10
# A program starts without a lease, and ends without the daemon's answer, after this time.
BRIEF_SECONDS = 1
# The start of flags, and the first read in a forked child, wait this long for the values.
SETTLE_SECONDS = 5

S = TypeVar("S", bound="Stream")


class Stream(ABC):
    """Belongs to one process. A forked child gets a successor."""

    _only_newest_ack = False
    # Whether the program runs without it. Its start then never fails, and its end is brief.
    _is_optional = False
    # Whether it calls functions of the program.
    has_callbacks = True
    # Of the consumer or of the watch with a name.
    _path: str

    def __init__(self, http: Http, label: str, loop: asyncio.AbstractEventLoop | None, is_durable: bool) -> None:
        if http.settings.names_several:
            raise ValueError(f"{label} belongs to one daemon, so RUMOR_NODE must name only one")
        if http.settings.has_cluster:
            check_server(label, self.has_callbacks)
        # Without callbacks, it must not depend on an event loop, which can end.
        self._label, self._loop = label, loop if self.has_callbacks else None
        # The event loop of the parent does not run in a child.
        self.follows_fork = not is_durable and not self._loop
        self.on_end: Callable[[], object] = lambda: None
        self._reset(http.if_open())

    def successor(self: S, http: Http) -> S:
        child = copy.copy(self)
        child._reset(http)
        child._owes_gap = True
        if self._closed.is_set() or not self.follows_fork:
            child._closed.set()
            child._error = RumorError(f"{self._label} stays with the parent process", "stopped")
        return child

    def _reset(self, http: Http) -> None:
        self._http = http
        self._is_local = self._is_optional and not http.settings.has_cluster
        self._process: str | None = None
        self._acks: Acks | None = None
        # The daemon takes a closed connection for the end of the process. So it stays open until it has a successor.
        self._accepted: Connection | None = None
        self._error: RumorError | None = None
        self._lease = Lease()
        self.is_quiet = self._is_lapse_logged = False
        self._logged = ""
        self._first_pause = self._next_anonymous_call = 0.0
        # Whether the start can return, and whether the data of the program is as new as the lines that were read.
        self._is_ready = self._is_current = False
        self._owes_gap = self._has_failed = self._is_settled = False
        self._closed = threading.Event()
        # Wakes the thread that waits for the start. That thread holds the lock.
        self._changed, self._settling = threading.Event(), threading.Lock()
        # The first caller of `begin` takes this lock for ever.
        self._begun = threading.Lock()
        self._thread = new_thread("stream", self._run)

    @abstractmethod
    def _open(self, connection: Connection, limit: Limit) -> HTTPResponse: ...

    @abstractmethod
    async def _handle(self, lines: deque[Json], acks: Acks) -> float:
        """Removes the lines that are done. After a failed callback, it returns the pause before the next call.

        Serves both threads and asyncio: without an event loop, it never suspends. It must not outlast a failure,
        because that can be the cancellation with which the event loop ends.
        """

    @abstractmethod
    def _check_end(self, line: Json) -> None: ...

    @property
    def connected(self) -> bool:
        acks = self._acks
        is_current = acks is not None and not acks.error and self._is_current and now() < self._lease.until
        return (is_current or self._is_local) and not self._closed.is_set()

    @property
    def error(self) -> RumorError | None:
        acks = self._acks
        if not acks or self._closed.is_set():
            return self._error
        return acks.error or self._error or self._lease.problem()

    @property
    def _is_over(self) -> bool:
        return self._closed.is_set() or self._http.is_inherited

    def begin(self) -> None:
        """Starts the thread once, if this process can have one."""
        if not (self._begun.locked() or self._is_local or self._closed.is_set() or forks_without_hooks()):
            self._launch()

    def _launch(self) -> None:
        if self._begun.acquire(blocking=False):
            try:
                self._thread.start()
            except RuntimeError:  # the system has no thread now, so the next use tries again
                self._begun.release()
                if not self._is_optional:
                    raise

    def start(self) -> None:
        """Returns when the daemon counts this process."""
        try:
            if not self._is_local:
                self._launch()
            if self._is_optional:
                self.settle()
            elif not self._await_current(time.monotonic() + self._http.timeout, is_patient=True):
                error = self.error or RumorError(f"it is not ready after {self._http.timeout} s", "unreachable")
                raise RumorError(f"cannot start {self._label}: {error}", error.code) from error
            self._is_settled = True
        except BaseException:
            self.stop()
            self._join(BRIEF_SECONDS)
            raise

    def settle(self) -> None:
        """Waits once for the first attempt to connect, because a wait can have succeeded without this process."""
        if not self._is_settled:
            self.begin()
            if self._begun.locked() and threading.current_thread() is not self._thread:
                with self._settling:
                    if not self._is_settled:
                        self._await_current(time.monotonic() + SETTLE_SECONDS, is_patient=False)
                        self._is_settled = True

    def _await_current(self, deadline: float, is_patient: bool) -> bool:
        while not ((acks := self._acks) and self._is_ready and not (self._only_newest_ack and acks.queue)):
            is_refused = (error := self._error) and error.code in ("invalid", "needs_upgrade")
            is_hopeless = is_refused or self._closed.is_set() or (self._has_failed and not is_patient)
            if is_hopeless or not self._changed.wait(deadline - time.monotonic()):
                return False
            self._changed.clear()
        deadline = min(deadline, time.monotonic() + BRIEF_SECONDS)
        while not (self._lease.is_answered or self._closed.is_set()):
            if not self._changed.wait(deadline - time.monotonic()):
                break
            self._changed.clear()
        return True

    def stop(self) -> None:
        self._closed.set()
        self._changed.set()
        if acks := self._acks:
            acks.end()
        if not self._begun.locked():
            self.on_end()

    def await_end(self, deadline: float) -> None:
        """A callback and its acknowledgement can take longer than the deadline."""
        with suppress(RuntimeError):
            if asyncio.get_running_loop() is self._loop:
                return
        self._join(self._http.timeout if self._acks and not self._is_optional else deadline - time.monotonic())

    def _join(self, seconds: float) -> None:
        if self._thread.is_alive() and threading.current_thread() is not self._thread:
            self._thread.join(max(0, seconds))

    def _run(self) -> None:
        pause = 0.0
        while not (self._closed.wait(pause * random.uniform(0.5, 1) or self._first_pause) or self._is_over):
            accepted = self._accepted
            try:
                connection = self._http.connect(Limit(self._http.timeout))
                try:
                    self._follow(connection)
                finally:
                    if connection is not self._accepted:
                        connection.close()
            except BaseException as cause:
                pause = min(1, 2 * pause) if pause and not self._is_current else 0.1
                self._is_ready = self._is_current = False
                if not self._is_over:
                    self._report(error := _as_error(cause))
                    self._has_failed = True
                    self._changed.set()
                    if self._accepted is accepted:
                        self._stay_counted(error)
        if not self._http.is_inherited:
            self._end_process()
            self._keep(None)
            self.on_end()

    def _stay_counted(self, error: RumorError) -> None:
        """The daemon counts a process that it refuses, but only if a request with its id arrives."""
        may_be_unheard = error.code in ("denied", "unreachable", "outcome_unknown")
        if may_be_unheard and self._process and time.monotonic() >= self._next_anonymous_call:
            self._next_anonymous_call = time.monotonic() + SIGN_OF_LIFE_SECONDS
            url = target(self._path + "/ack", process=self._process)
            self._http.call_without_credentials(url, Limit.total(MIN_READ_SECONDS / 2))

    def _end_process(self) -> None:
        """Otherwise, waits would count this process until its lease has expired. `connected` is false by now."""
        process, self._process = self._process, None
        if process:
            with suppress(RumorError):
                self._http.request("DELETE", target("/v1/processes/" + process), None, Limit.total(BRIEF_SECONDS))

    def _keep(self, connection: Connection | None) -> None:
        if self._accepted:
            self._accepted.close()
        self._accepted = connection

    def _report(self, error: RumorError, cause: BaseException | None = None) -> None:
        if not self._error:
            self._logged = ""
        self._warn(error, cause)
        self._error = error
        self._changed.set()

    def _warn(self, problem: object, cause: BaseException | None = None) -> None:
        if str(problem) != self._logged and not self.is_quiet:
            self._logged = str(problem)
            log.warning("%s: %s", self._label, problem, exc_info=cause)

    def _follow(self, connection: Connection) -> None:
        def on_end() -> None:
            if self._closed.is_set() or acks.is_leaving:
                self._end_process()
                connection.interrupt()

        self._lease, limit = Lease(), Limit(max(self._http.timeout, MIN_READ_SECONDS))
        with connection.errors("unreachable"):
            with self._http.release_check(limit):
                response = self._open(connection, limit)
            self._process = response.getheader("Rumor-Process")
            self._keep(connection)
            acks = Acks(self._acknowledge, self._changed.set, self._stay_counted, on_end, self._only_newest_ack)
            acks.thread.start()
            self._acks = acks
            try:
                self._read(_batches(response), acks)
            except BaseException as cause:
                if acks.is_leaving and acks.error:
                    raise acks.error from None
                acks.error = _as_error(cause)
                raise
            finally:
                acks.is_callback_running = False
                acks.end()
                acks.thread.join()
                self._acks = None

    def _request(
        self, connection: Connection, path: str, body: bytes, limit: Limit, **parameters: object
    ) -> HTTPResponse:
        url = target(self._path + path, **parameters, process=self._process, time=now(), pid=os.getpid())
        return connection.send("POST", url, body, limit)

    def _acknowledge(self, body: str, failure: Failure, sent: int | None) -> None:
        outcome, reason, *keys = failure or (None, None)
        url = target(self._path + "/ack", process=self._process, outcome=outcome, reason=reason, key=keys, time=sent)
        self._http.request("POST", url, body.encode())

    def _note_lease(self, line: Json) -> None:
        """Call it in the order of the lines, because a lease covers the lines before it."""
        if "current_until" in line or "no_lease" in line:
            self._lease.note(line)
            problem = None if self.is_quiet else self._lease.problem()
            if problem and not self._is_lapse_logged:
                log.warning("%s: %s", self._label, problem)
            self._is_lapse_logged = problem is not None
            self._changed.set()

    def _read(self, batches: Iterator[list[Json]], acks: Acks) -> None:
        drain_until = None
        for lines in batches:
            acks.is_callback_running, rest = True, deque(lines)
            while rest and not acks.error and not self._is_over:
                if pause := self._dispatch(rest, acks):
                    acks.is_over.wait(pause)
            acks.is_callback_running = False
            if lines:
                self._check_end(lines[-1])
            # After a takeover, an acknowledgement can fail first, and only the last line forbids a new connection.
            drain_until = drain_until or (time.monotonic() + 1 if acks.error else None)
            if self._is_over or (drain_until and time.monotonic() > drain_until):
                break
        raise acks.error or RumorError("the daemon has ended the stream", "unreachable")

    def _dispatch(self, lines: deque[Json], acks: Acks) -> float:
        with closing(self._handle(lines, acks)) as work:
            if not self._loop:
                try:
                    work.send(None)
                except StopIteration as end:
                    return float(end.value)
            elif not self._loop.is_closed():
                future = asyncio.run_coroutine_threadsafe(work, self._loop)
                # A loop that has stopped can run again, unless the program is ending.
                while self._loop.is_running() or not (self._loop.is_closed() or self._is_over):
                    if concurrent.futures.wait([future], timeout=0.5).done:
                        is_interrupted = future.cancelled() or isinstance(future.exception(), KeyboardInterrupt)
                        return BRIEF_SECONDS if is_interrupted else future.result()
                    if not self._loop.is_running():
                        self._warn("its event loop is not running")
            if not self._is_over:
                self._outlive_loop(RumorError("its event loop has ended; start it in the loop that serves", "stopped"))
            return 0

    def _outlive_loop(self, error: RumorError) -> None:
        self._report(error)
        self.stop()

    def _pass_on_interrupt(self, error: BaseException) -> None:
        """Ctrl-C can hit a callback on the event loop, and must still end the program."""
        if self._loop and isinstance(error, KeyboardInterrupt):
            raise error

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


def _as_error(cause: BaseException) -> RumorError:
    return cause if isinstance(cause, RumorError) else RumorError(repr(cause), "unreachable")


def describe(error: BaseException) -> str:
    """The daemon keeps 200 characters of a reason."""
    text = str(error) if isinstance(error, RumorError) else f"{type(error).__name__}: {error}".removesuffix(": ")
    return text[:200].encode(errors="replace").decode()
