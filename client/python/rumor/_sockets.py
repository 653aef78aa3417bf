"""Sockets with a limit for a whole call. A timeout of a socket limits only one step, and a peer can trickle."""

import io
import ipaddress
import math
import queue
import socket
import threading
import time
from contextlib import suppress
from typing import Any, NamedTuple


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

    def next_step(self) -> socket.socket:
        self.raw.settimeout(self.limit.left())
        return self.raw

    def sendall(self, data: bytes) -> None:
        rest = memoryview(data)
        while rest:
            rest = rest[self.next_step().send(rest) :]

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
        return self._source.next_step().recv_into(buffer)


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
