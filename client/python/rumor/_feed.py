"""The stream that brings the purges to the caches of a client, and the lease that lets them serve."""

import math
import time
from collections.abc import Iterator
from functools import partial
from http.client import HTTPResponse
from typing import TYPE_CHECKING

from ._acks import Acks
from ._consumer import ConsumerStream, Record
from ._handle import Handle, close_at_abrupt_exit
from ._http import Connection, Http
from ._lease import now
from ._process import PerProcess
from ._results import Json, RumorError
from ._sockets import Limit
from ._store import Term

if TYPE_CHECKING:
    from ._cache import BaseCache

MAX_TOPICS = 32
# Caches that are created within this time share the first request.
JOIN_SECONDS = 0.05

_REPLACED = RumorError("the stream begins again for a further cache", "unreachable")


class FeedStream(ConsumerStream):
    _is_optional = True
    has_callbacks = False

    def __init__(self, http: Http, caches: "dict[str, BaseCache]", serves_stale: bool) -> None:
        self._caches, self._serves_stale = caches, serves_stale
        name = "caches.stale" if serves_stale else "caches"
        purge, clear = partial(_purge, caches), partial(_clear, caches)
        super().__init__(http, None, "cache.*", purge, clear, name, False, binary=True, records=True)
        self._parameters = {"temporary": "true"} if serves_stale else {"cache": "true"}
        self._first_pause = JOIN_SECONDS

    def _reset(self, http: Http) -> None:
        super()._reset(http)
        # A program that only purges needs no right to read, so errors stay quiet until the first read.
        self.is_quiet = True
        # Since this time, no attempt has reached the daemon.
        self.unreachable_since = math.inf
        # The caches that the newest connection covers.
        self._covered: dict[str, BaseCache] = {}
        self.term = Term(self._caches, math.inf if self._is_local else 0)

    def stop(self) -> None:
        super().stop()
        self.term.is_ended = True

    def add_caches(self) -> None:
        if (acks := self._acks) and len(self._covered) < len(self._caches):
            acks.leave(_REPLACED)

    def _open(self, connection: Connection, limit: Limit) -> HTTPResponse:
        caches = self._caches.copy()
        is_all = len(caches) > MAX_TOPICS
        self._covered = self._caches if is_all else caches
        self._topics = ["cache.*"] if is_all else ["cache." + each for each in caches]
        return super()._open(connection, limit)

    def _read(self, batches: Iterator[list[Json]], acks: Acks) -> None:
        self.unreachable_since = math.inf
        try:
            super()._read(batches, acks)
        finally:
            if not self._serves_stale:
                self.term.is_ended = True

    def _note_lease(self, line: Json) -> None:
        until = line.get("current_until", 0)
        if (present := now()) < until:
            end = math.inf if self._serves_stale else until / 1000
            if present < self._lease.until:
                self.term.until = end
            else:
                self.term.is_ended = True
                self.term = Term(self._covered, end)
        super()._note_lease(line)

    def _check_end(self, line: Json) -> None:
        self.add_caches()
        if "error" in line:
            if self._acks and self._acks.error is _REPLACED:
                raise _REPLACED
            error = RumorError(line["error"], line["code"])
            # A stopping daemon waits for the end of each lease. After a removal, the caches still need a stream.
            if self._acks and (
                error.code == "condition_failed" or (error.code == "stopped" and not self._serves_stale)
            ):
                self._acks.leave(error)
            raise error

    def _end_process(self) -> None:
        self.term.is_ended = True
        super()._end_process()

    def _report(self, error: RumorError, cause: BaseException | None = None) -> None:
        if error is not _REPLACED:
            is_absent = error.code == "unreachable"
            self.unreachable_since = min(self.unreachable_since, time.monotonic()) if is_absent else math.inf
            super()._report(error, cause)


class Feed(Handle[FeedStream]):
    def __init__(self, http: PerProcess[Http], serves_stale: bool) -> None:
        self.caches: dict[str, BaseCache] = {}
        super().__init__(http, FeedStream(http.get(), self.caches, serves_stale))
        if http.get().settings.has_cluster:
            close_at_abrupt_exit()

    def _finish(self, deadline: float) -> None:
        for each in list(self.caches.values()):
            each._purges.get().flush(deadline)
        super()._finish(deadline)


def _purge(caches: "dict[str, BaseCache]", record: Record[bytes]) -> None:
    if cache := caches.get(record.topic.removeprefix("cache.")):
        try:
            keys = [record.payload.decode()] if record.payload else None
        except UnicodeDecodeError:
            keys = None
        cache._stores.get().remove(keys)


def _clear(caches: "dict[str, BaseCache]") -> None:
    for each in list(caches.values()):
        each._stores.get().remove(None)
