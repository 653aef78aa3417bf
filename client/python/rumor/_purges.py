"""Sends the purges of one cache. Concurrent ones share a request, and a purge is repeated until it is stored."""

import copy
import json
import math
import threading
import time
from collections.abc import Callable, Collection
from concurrent.futures import Future, InvalidStateError
from contextlib import suppress

from ._http import Http, target
from ._results import RumorError, WaitError, answer_of, handled
from ._sockets import Limit
from ._stream import BRIEF_SECONDS, log
from ._threads import new_thread

MAX_KEYS = 4096
MAX_CHARACTERS = 500_000
MAX_OPEN_REQUESTS = 64
# A request waits at most this long for the one before it.
SPACING_SECONDS = 0.25
# The daemon's wait outlasts the lease of a silent process, and its answer arrives before the deadline of the caller.
MIN_WAIT_SECONDS = 9.5
ANSWER_SECONDS = 0.5
# After this time without the daemon, callers no longer wait for it, so that they cannot use up the workers.
MAX_OUTAGE_SECONDS = 5.0
REFUSALS = ("denied", "invalid", "needs_upgrade")

# Has the error, or None if the purge is confirmed.
Outcome = Future[RumorError | None]


class _Batch:
    def __init__(self) -> None:
        # None stands for all keys.
        self.keys: set[str] | None = set()
        self._characters = 0
        # With their deadlines.
        self.callers: dict[Outcome, float] = {}

    def __bool__(self) -> bool:
        return self.keys != set()

    def add(self, keys: Collection[str] | None) -> None:
        if keys is not None and self.keys is not None:
            self._characters += sum(map(len, set(keys) - self.keys))
            self.keys.update(keys)
        if keys is None or len(self.keys or ()) > MAX_KEYS or self._characters > MAX_CHARACTERS:
            self.keys = None

    def answer(self, error: RumorError | None) -> None:
        while self.callers:
            with suppress(InvalidStateError):  # the caller has left
                self.callers.popitem()[0].set_result(copy.copy(error))


class Purges:
    """Belongs to one process. Each request has a thread, and at most one further thread waits for its turn."""

    def __init__(self, http: Http, name: str, unreachable_since: Callable[[], float]) -> None:
        """The stream of the caches notices an outage before the first purge does."""
        self._http, self._name, self._unreachable_since = http, name, unreachable_since
        self._changed = threading.Condition()
        self._queue = _Batch()
        self._open: set[_Batch] = set()
        self._has_sender = False
        self._last_request = self._last_answer = self._next_attempt = -math.inf
        self._pause = 0.0
        # Since the last answer: the start of the outage, and the newest error.
        self._outage: tuple[float, RumorError] | None = None

    def add(self, keys: Collection[str] | None, deadline: float) -> Outcome:
        """Cancel the result if you stop waiting for it."""
        outcome = Outcome()
        with self._changed:
            self._http.if_open()
            self._queue.add(keys)
            self._queue.callers[outcome] = deadline
            if not self._fails_at_once():
                self._next_attempt = -math.inf
            has_sender = self._wake_sender()
        if not has_sender:
            self.flush(min(deadline, time.monotonic() + BRIEF_SECONDS))
        return outcome

    def flush(self, deadline: float) -> None:
        """Stores the queue without waiting for confirmations. An open request may not have reached the daemon."""
        with self._changed:
            batch, self._queue = self._queue, _Batch()
            for each in self._open:
                batch.add(each.keys)
            self._open.clear()
            self._changed.notify_all()
        while batch:
            error = self._send(batch, 0.001, Limit(BRIEF_SECONDS, deadline))
            if error and not isinstance(error, WaitError):
                if error.code not in REFUSALS and time.monotonic() + 0.2 < deadline:
                    time.sleep(0.1)
                    continue
                lost = "a clear" if batch.keys is None else f"the purge of {len(batch.keys)} keys"
                log.error("the cache '%s' has lost %s: %s", self._name, lost, error)
            batch.answer(error)
            return

    def timeout(self, within: float) -> RumorError:
        cause = f": {outage[1]}" if (outage := self._outage) else ""
        return RumorError(f"the purge of '{self._name}' is not confirmed after {within} s{cause}", "outcome_unknown")

    def _fails_at_once(self) -> bool:
        if self._outage and time.monotonic() > self._outage[0] + MAX_OUTAGE_SECONDS:
            self._queue.answer(self._outage[1])
            return True
        return False

    def _wake_sender(self) -> bool:
        self._changed.notify_all()
        if self._queue and not self._has_sender:
            try:
                new_thread("purge", self._run).start()
            except RuntimeError:  # some versions of Python start no thread during the exit
                return False
            self._has_sender = True
        return True

    def _delay(self) -> float:
        if len(self._open) >= MAX_OPEN_REQUESTS:
            return SPACING_SECONDS
        return max(self._next_attempt, self._last_request + SPACING_SECONDS if self._open else 0) - time.monotonic()

    def _run(self) -> None:
        with self._changed:
            while self._queue and (delay := self._delay()) > 0:
                self._changed.wait(delay)
            batch, self._queue, self._has_sender = self._queue, _Batch(), False
            if not batch:
                return
            self._open.add(batch)
            sent = self._last_request = time.monotonic()
        wait = max(MIN_WAIT_SECONDS, max(batch.callers.values(), default=0) - sent - ANSWER_SECONDS)
        error = self._send(batch, wait, Limit.total(wait + ANSWER_SECONDS))
        if not self._http.is_inherited:
            with self._changed:
                self._settle(batch, sent, error)
                self._wake_sender()

    def _settle(self, batch: _Batch, sent: float, error: RumorError | None) -> None:
        is_flushed = batch not in self._open
        self._open.discard(batch)
        if not error or isinstance(error, WaitError) or is_flushed:
            self._outage, self._last_answer, self._pause, self._next_attempt = None, time.monotonic(), 0, -math.inf
            batch.answer(error)
            return
        if not self._pause:
            log.warning("the cache '%s' repeats a purge until it is stored: %s", self._name, error)
        self._pause = min(1, 2 * self._pause) or 0.1
        self._next_attempt = time.monotonic() + self._pause
        # A key that the daemon never accepts must not block the others.
        self._queue.add(None if error.code == "invalid" else batch.keys)
        if error.code in REFUSALS:
            self._outage = None
            batch.answer(error)
        else:
            began = max(min(sent, self._unreachable_since()), self._last_answer)
            self._outage = self._outage[0] if self._outage else began, error
            self._queue.callers |= {each: end for each, end in batch.callers.items() if not each.done()}
            self._fails_at_once()

    def _send(self, batch: _Batch, wait: float, limit: Limit) -> RumorError | None:
        action, keys = ("clear", None) if batch.keys is None else ("purge", sorted(batch.keys))
        url = target(f"/v1/caches/{self._name}/{action}", within=f"{round(wait * 1000)}ms")
        body = json.dumps(keys, ensure_ascii=False).encode() if keys else b""
        try:
            handled(answer_of(self._http.request("POST", url, body, limit)[1]))
        except RumorError as error:
            return error
        except Exception as error:
            return RumorError(f"the purge has failed: {error!r}", "outcome_unknown")
        return None
