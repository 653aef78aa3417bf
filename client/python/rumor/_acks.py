"""Sends acknowledgements and signs of life in a thread, so that neither waits for a callback."""

import threading
import time
from collections.abc import Callable
from http.client import HTTPResponse
from itertools import takewhile

from ._results import RumorError

MAX_IDS = 1000
SIGN_OF_LIFE_SECONDS = 4
# The daemon forgets a process after 30 s of silence.
MAX_SILENCE_SECONDS = 20

# The parameters "outcome" and "reason", or None for "handled".
Failure = tuple[str, str] | None


class Acks:
    """Belongs to one connection of a stream. The next connection repeats the lines that remain unacknowledged."""

    def __init__(
        self,
        send: Callable[[str, Failure], HTTPResponse],
        interrupt: Callable[[], None],
        on_sent: Callable[[], None],
        only_newest: bool,
    ) -> None:
        self.error: RumorError | None = None
        self.is_callback_running = False
        # An entry stays until the daemon has accepted it. The daemon pauses at 65,536 unacknowledged records.
        self.queue: list[tuple[str, Failure]] = []
        self._send, self._interrupt, self._on_sent, self._only_newest = send, interrupt, on_sent, only_newest
        self._heard, self._is_cut_off = 0.0, False
        self._wake, self._ending = threading.Event(), threading.Event()
        self.thread = threading.Thread(target=self._run, name="rumor-acks", daemon=True)

    def add(self, ack: str, failure: Failure = None) -> None:
        self.queue.append((ack, failure))
        if not self._wake.is_set():
            self._wake.set()

    def accepted(self, sent: float, response: HTTPResponse) -> None:
        """Counts from the start of the request, because this process can have been stopped before the response."""
        self._is_cut_off = "Rumor-Out-Of-Contact" in response.headers
        self._heard = sent

    def problem(self) -> RumorError | None:
        if self.error:
            return self.error
        if time.monotonic() - self._heard > MAX_SILENCE_SECONDS:
            return RumorError(f"the daemon has accepted no sign of life for {MAX_SILENCE_SECONDS} s", "unreachable")
        return RumorError("the daemon is out of contact with its cluster", "unreachable") if self._is_cut_off else None

    def end(self) -> None:
        """The thread sends the remaining acknowledgements, and then interrupts the connection."""
        self._ending.set()
        self._wake.set()

    def _run(self) -> None:
        try:
            is_last = False
            while not is_last:
                if not self._wake.wait(SIGN_OF_LIFE_SECONDS):
                    self.accepted(time.monotonic(), self._send("", None))
                self._wake.clear()
                is_last = self._ending.is_set() and not self.is_callback_running
                while self.queue:
                    self._send_batch()
                self._on_sent()
        except RumorError as error:
            self.error = error
        self._ending.wait()
        self._interrupt()

    def _send_batch(self) -> None:
        if self._only_newest:
            del self.queue[:-1]
        failure = self.queue[0][1]
        batch = list(takewhile(lambda each: each[1] == failure, self.queue[: 1 if self._only_newest else MAX_IDS]))
        self.accepted(time.monotonic(), self._send(" ".join(ack for ack, _ in batch), failure))
        del self.queue[: len(batch)]
