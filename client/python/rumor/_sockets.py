"""Sockets with a limit for a whole call. A timeout of a socket limits only one step, and a peer can trickle."""

import io
import ipaddress
import math
import queue
import selectors
import socket
import ssl
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Any, NamedTuple, TypeVar

from ._threads import openssl_lock

T = TypeVar("T")


class Limit(NamedTuple):
    """Each step can take `step` seconds, and the last one must end by the monotonic time `end`."""

    step: float
    end: float = math.inf

    @staticmethod
    def total(seconds: float) -> "Limit":
        return Limit(seconds, time.monotonic() + seconds)

    def left(self) -> float:
        """Returns the time for the next step, or raises."""
        rest = self.end - time.monotonic()
        if rest <= 0:
            raise TimeoutError("timed out")
        return min(self.step, rest)


class LimitedSocket:
    """The methods of a socket that http.client uses."""

    def __init__(self, raw: socket.socket, limit: Limit) -> None:
        self.raw, self.limit = raw, limit

    def step(self, action: Callable[..., T], *arguments: object) -> T:
        """Runs a method of the socket within the limit."""
        # The sockets of gevent and eventlet have other types, and never run beside a fork.
        if type(self.raw).__module__ != "ssl":
            self.raw.settimeout(self.limit.left())
            return action(*arguments)
        self.raw.settimeout(0)
        limit = Limit.total(self.limit.left())
        while True:
            try:
                with openssl_lock.get():
                    return action(*arguments)
            except (ssl.SSLWantReadError, ssl.SSLWantWriteError) as want:
                event = selectors.EVENT_READ if isinstance(want, ssl.SSLWantReadError) else selectors.EVENT_WRITE
            with getattr(selectors, "PollSelector", selectors.SelectSelector)() as selector:
                selector.register(self.raw, event)
                selector.select(limit.left())

    def sendall(self, data: bytes) -> None:
        rest = memoryview(data)
        while rest:
            rest = rest[self.step(self.raw.send, rest) :]

    def makefile(self, mode: str) -> io.BufferedReader:
        return io.BufferedReader(_Reader(self))

    def close(self) -> None:
        """http.client calls this before the body of the last response is read. So the owner closes the socket."""


class _Reader(io.RawIOBase):
    def __init__(self, source: LimitedSocket) -> None:
        self._source = source

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        return self._source.step(self._source.raw.recv_into, buffer)


def connect(host: str, port: int, limit: Limit) -> LimitedSocket:
    *others, last = _resolve(host, port, limit)
    for each in others:
        with suppress(OSError):
            return LimitedSocket(socket.create_connection((each, port), limit.left()), limit)
    return LimitedSocket(socket.create_connection((last, port), limit.left()), limit)


def _resolve(host: str, port: int, limit: Limit) -> list[str]:
    """The resolver of the system takes no timeout, so a call with a deadline runs it in a thread."""
    with suppress(ValueError):
        return [str(ipaddress.ip_address(host))]
    if limit.end == math.inf:
        return [host]
    answers: queue.Queue[list[str] | Exception] = queue.Queue()

    def ask() -> None:
        try:
            found = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)
            answers.put([socket.getnameinfo(each[4], socket.NI_NUMERICHOST)[0] for each in found])
        except Exception as error:
            answers.put(error)

    try:
        threading.Thread(target=ask, name="rumor-resolver", daemon=True).start()
    except RuntimeError:  # some versions of Python start no thread during the exit
        return [host]
    try:
        answer = answers.get(timeout=limit.left())
    except queue.Empty:
        raise TimeoutError("the lookup of the name has timed out") from None
    if isinstance(answer, Exception):
        raise answer
    return answer
