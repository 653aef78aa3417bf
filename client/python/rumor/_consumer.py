"""Passes records to a callback, and acknowledges each one after the callback has returned."""

import asyncio
from collections.abc import Callable, Iterable
from http.client import HTTPResponse
from typing import Any, Generic, TypeVar

from ._acks import Acks, Failure
from ._http import Connection, Http, target
from ._results import Json, RumorError, content
from ._stream import Stream, describe, log

Payload = TypeVar("Payload", str, bytes)


class Record(Generic[Payload]):
    """The argument of a callback with `records=True`."""

    def __init__(self, id: str, topic: str, payload: Payload) -> None:
        self.id, self.topic = id, topic
        self.payload: Payload = payload

    def __repr__(self) -> str:
        return f"Record({self.id!r}, {self.topic!r}, {self.payload!r})"


class Consumer(Stream):
    """A running consumer. It reconnects until it is closed, taken over or removed."""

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
        self._path, self._temporary = f"/v1/consumers/{name}", None if durable else "true"
        self._callback, self._on_gap, self._binary, self._records = callback, on_gap, binary, records
        self._owes_gap, self._daemon_says_current = False, False

    def _open(self, connection: Connection, timeout: float) -> HTTPResponse:
        self._owes_gap, self._daemon_says_current = self._owes_gap and bool(self._process), False
        path = self._path + "/records"
        url = target(path, topics=self._topics, temporary=self._temporary, process=self._process, current="true")
        return connection.send("POST", url, b"", timeout)

    def _acknowledge(self, body: str, failure: Failure) -> HTTPResponse:
        outcome, reason = failure or (None, None)
        url = target(self._path + "/ack", process=self._process, outcome=outcome, reason=reason)
        return self._http.request("POST", url, body.encode())[0]

    async def _handle(self, lines: list[Json], acks: Acks) -> None:
        for line in lines:
            if self._closed.is_set() or acks.error or "error" in line:
                return
            if "gap" in line or self._has_inherited_data:
                await self._pass_gap(line["ack"] if "gap" in line else None, acks)
            if "current" in line:
                self._daemon_says_current = True
            if not self._is_current and self._daemon_says_current and not self._owes_gap:
                self._is_current, self._error = True, None
                self._changed.set()
            if "topic" in line:
                try:
                    payload: Any = content(line, "payload", self._binary)
                    result = self._callback(Record(line["id"], line["topic"], payload) if self._records else payload)
                    if result is not None:
                        await self._finish(result)
                except (Exception, SystemExit) as error:
                    log.exception("%s has failed to handle %s", self._label, line["id"])
                    acks.add(line["ack"], ("failed", describe(error)))
                else:
                    acks.add(line["ack"])

    async def _pass_gap(self, ack: str | None, acks: Acks) -> None:
        """If on_gap fails, the gap remains, so the next connection calls it again."""
        self._is_current, self._owes_gap = False, self._owes_gap or bool(ack)
        try:
            await self._finish(self._on_gap())
        except (Exception, SystemExit) as error:
            if ack:
                acks.add(ack, ("retrying", describe(error)))
            raise RumorError(f"on_gap has failed: {describe(error)}", "failed") from error
        self._has_inherited_data = False
        if ack:
            self._owes_gap = False
            acks.add(ack)

    def _check_end(self, line: Json) -> None:
        if "error" in line:
            error = RumorError(line["error"], line["code"])
            if error.code == "condition_failed":
                self._report(error)
                self._stop()
            raise error
