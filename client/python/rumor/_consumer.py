"""Passes records to a callback, and acknowledges each one after the callback has returned."""

import asyncio
from collections import deque
from collections.abc import Callable, Iterable
from http.client import HTTPResponse
from typing import Any, Generic, TypeVar

from ._acks import Acks
from ._handle import Handle
from ._http import Connection, Http
from ._process import PerProcess
from ._results import Json, RumorError, content, printable
from ._sockets import Limit
from ._stream import Stream, describe, log

Payload = TypeVar("Payload", str, bytes)

# Before a failed callback is repeated. Each further pause is twice as long.
FIRST_PAUSE_SECONDS = 1.0
MAX_PAUSE_SECONDS = 60.0


class Record(Generic[Payload]):
    """The argument of a callback with `records=True`."""

    def __init__(self, id: str, topic: str, payload: Payload) -> None:
        self.id, self.topic = id, topic
        self.payload: Payload = payload

    def __repr__(self) -> str:
        return f"Record({self.id!r}, {self.topic!r}, {self.payload!r})"


class ConsumerStream(Stream):
    def __init__(
        self,
        http: Http,
        loop: asyncio.AbstractEventLoop | None,
        topics: str | Iterable[str],
        callback: Callable[[Any], object],
        on_gap: Callable[[], object],
        name: str,
        durable: bool,
        binary: bool,
        records: bool,
    ) -> None:
        super().__init__(http, f"the consumer '{name}'", loop, durable)
        self._check_callback("the callback", callback)
        self._check_callback("on_gap", on_gap)
        self._topics = [topics] if isinstance(topics, str) else list(topics)
        if not self._topics:
            raise ValueError("a consumer needs a topic; '*' matches all")
        self._path, self._temporary = f"/v1/consumers/{name}", not durable
        self._parameters = {} if durable else {"temporary": "true"}
        self._callback, self._on_gap, self._binary, self._records = callback, on_gap, binary, records
        self._daemon_says_current, self._pause = False, 0.0

    def _open(self, connection: Connection, limit: Limit) -> HTTPResponse:
        self._daemon_says_current = False
        return self._request(
            connection, "/records", b"", limit, topics=self._topics, current="true", **self._parameters
        )

    async def _handle(self, lines: deque[Json], acks: Acks) -> float:
        while lines and not self._is_over and not acks.error:
            line = lines[0]
            try:
                if "gap" in line or self._owes_gap:
                    self._is_current, self._owes_gap = False, True
                    await self._finish(self._on_gap())
                    self._owes_gap = False
                if "topic" in line:
                    payload: Any = content(line, "payload", self._binary)
                    result = self._callback(Record(line["id"], line["topic"], payload) if self._records else payload)
                    if result is not None:
                        await self._finish(result)
            except BaseException as error:
                pause = self._fail(lines, error, acks)
                self._pass_on_interrupt(error)
                return pause
            self._complete(lines.popleft(), acks)
        return 0

    def _complete(self, line: Json, acks: Acks) -> None:
        self._pause = 0
        if "current" in line:
            self._daemon_says_current = True
        if not self._is_current and self._daemon_says_current:
            self._is_ready, self._is_current, self._error = True, True, None
            self._changed.set()
        if "ack" in line:
            acks.add(line["ack"])
        else:
            self._note_lease(line)

    def _fail(self, lines: deque[Json], cause: BaseException, acks: Acks) -> float:
        """Prepares the next call, and returns the pause before it."""
        self._is_current = False
        line, reason = lines[0], describe(cause)
        if self._owes_gap:
            self._report(RumorError(f"on_gap has failed: {reason}", "failed"), cause)
            if "gap" in line:
                acks.add(line["ack"], ("retrying", reason))
        else:
            self._error = RumorError(f"the callback has failed: {reason}", "failed")
            log.error("%s has failed to handle %s", self._label, printable(line["id"]), exc_info=cause)
            acks.add(line["ack"], ("failed" if self._temporary else "retrying", reason))
            if self._temporary:
                self._owes_gap, lines[0] = True, {}
                return 0
            # The line "current" can be behind this record, which must not prevent the start.
            self._is_ready = True
            self._changed.set()
        self._pause = min(MAX_PAUSE_SECONDS, 2 * self._pause) or FIRST_PAUSE_SECONDS
        return self._pause

    def _check_end(self, line: Json) -> None:
        if "error" in line:
            error = RumorError(line["error"], line["code"])
            if error.code == "condition_failed":
                self._report(error)
                self.stop()
            raise error


class Consumer(Handle[ConsumerStream]):
    """A running consumer. It reconnects until it is closed, taken over or removed."""

    def __init__(
        self,
        http: PerProcess[Http],
        loop: asyncio.AbstractEventLoop | None,
        topics: str | Iterable[str],
        callback: Callable[[Any], object],
        on_gap: Callable[[], object],
        name: str,
        durable: bool,
        binary: bool,
        records: bool,
    ) -> None:
        stream = ConsumerStream(http.get(), loop, topics, callback, on_gap, name, durable, binary, records)
        super().__init__(http, stream)
