"""Sends acknowledgements and signs of life in a thread, so that neither waits for a callback."""

import threading
import time
from collections.abc import Callable
from itertools import takewhile

from ._lease import now
from ._results import RumorError
from ._threads import new_thread

MAX_IDS = 1000
SIGN_OF_LIFE_SECONDS = 2

# The parameters "outcome" and "reason" and each "key", or None for "handled".
Failure = tuple[str, ...] | None


class Acks:
    """Belongs to one connection of a stream. The next connection repeats the lines that remain unacknowledged."""

    def __init__(
        self,
        send: Callable[[str, Failure, int | None], None],
        on_sent: Callable[[], None],
        on_unheard: Callable[[RumorError], None],
        on_end: Callable[[], None],
        only_newest: bool,
    ) -> None:
        self.error: RumorError | None = None
        self.is_callback_running = self.is_leaving = False
        # An entry stays until the daemon has accepted it. The daemon pauses at 65,536 unacknowledged records.
        self.queue: list[tuple[str, Failure]] = []
        # Ends the pause before a callback is repeated.
        self.is_over = threading.Event()
        self._send, self._on_sent, self._on_unheard, self._on_end = send, on_sent, on_unheard, on_end
        self._only_newest = only_newest
        self._next_sign = time.monotonic() + SIGN_OF_LIFE_SECONDS
        self._wake, self._is_ending = threading.Event(), False
        self.thread = new_thread("acks", self._run)

    def add(self, ack: str, failure: Failure = None) -> None:
        self.queue.append((ack, failure))
        if not self._wake.is_set():
            self._wake.set()

    def end(self) -> None:
        """The thread waits for a running callback, sends the remaining acknowledgements, and calls `on_end`."""
        self._is_ending = True
        self.is_over.set()
        self._wake.set()

    def leave(self, reason: RumorError) -> None:
        """Like `end`, but the process ends too, and the next connection begins a new one."""
        self.error, self.is_leaving = reason, True
        self.end()

    def _run(self) -> None:
        is_last = has_failed = False
        while not is_last:
            self._wake.wait(self._next_sign - time.monotonic())
            self._wake.clear()
            is_last = self._is_ending and not self.is_callback_running
            try:
                while self.queue and not has_failed:
                    self._send_batch()
                # Also after an error, because a callback can delay the next connection for any time.
                if not is_last and time.monotonic() >= self._next_sign:
                    self._request("", None)
                self._on_sent()
            except RumorError as error:
                if has_failed:
                    self._on_unheard(error)
                self.error, has_failed = self.error or error, True
                self.is_over.set()
        self._on_end()

    def _send_batch(self) -> None:
        if self._only_newest:
            del self.queue[:-1]
        failure = self.queue[0][1]
        is_single = self._only_newest or (failure and failure[0] == "retrying")
        batch = list(takewhile(lambda each: each[1] == failure, self.queue[: 1 if is_single else MAX_IDS]))
        self._request(" ".join(ack for ack, _ in batch), failure)
        del self.queue[: len(batch)]

    def _request(self, body: str, failure: Failure) -> None:
        """A request for a lease replaces the one that waits. So only one in each interval has the time."""
        is_due = time.monotonic() >= self._next_sign
        try:
            self._send(body, failure, now() if is_due else None)
        finally:
            if is_due:
                self._next_sign = time.monotonic() + SIGN_OF_LIFE_SECONDS
