"""Keeps the values of a prefix in memory."""

import asyncio
from collections.abc import Callable, ItemsView, Iterator, Mapping, ValuesView
from http.client import HTTPResponse
from types import MappingProxyType
from typing import Any, TypeVar

from ._acks import Acks, Failure
from ._http import Connection, Http, target
from ._results import Json, RumorError, content
from ._stream import Stream, describe

Value = TypeVar("Value")
OnChange = Callable[[Mapping[str, Value]], object] | None


class Watch(Stream, Mapping[str, Value]):
    """The current values, by their keys without the prefix. Reading makes no request.

    A change replaces all values at once. `dict(watch.items())` has the values of one moment.
    """

    _only_newest_ack = True

    def __init__(
        self,
        http: Http,
        loop: asyncio.AbstractEventLoop | None,
        prefix: str,
        name: str | None,
        on_change: OnChange[Value],
        binary: bool,
    ) -> None:
        super().__init__(http, f"the watch of '{prefix}'", loop, is_durable=False)
        if on_change is not None:
            self._check_callback("on_change", on_change)
        self._prefix, self._name, self._on_change, self._binary = prefix, name, on_change, binary
        self._values: Mapping[str, Value] = {}
        self._has_values = False
        self._pending: dict[str, Json] = {}

    def __getitem__(self, key: str) -> Value:
        return self._values[key]

    def __iter__(self) -> Iterator[str]:
        return iter(self._values)

    def __len__(self) -> int:
        return len(self._values)

    def __repr__(self) -> str:
        return f"Watch({dict(self._values)!r})"

    def items(self) -> ItemsView[str, Value]:
        return self._values.items()

    def values(self) -> ValuesView[Value]:
        return self._values.values()

    def _open(self, connection: Connection, timeout: float) -> HTTPResponse:
        if self._name is None:
            url = target("/v1/keys", prefix=self._prefix, suffixes="true")
            return connection.send("GET", url, None, timeout, "text/event-stream")
        url = target(f"/v1/watches/{self._name}/keys", prefix=self._prefix, process=self._process)
        return connection.send("POST", url, b"", timeout)

    def _acknowledge(self, body: str, failure: Failure) -> HTTPResponse:
        if self._name is None:  # the response shows whether the daemon is in contact with its cluster
            return self._http.request("GET", target("/v1/access"))[0]
        outcome, reason = failure or (None, None)
        url = target(f"/v1/watches/{self._name}/ack", process=self._process, outcome=outcome, reason=reason)
        return self._http.request("POST", url, body.encode())[0]

    async def _handle(self, lines: list[Json], acks: Acks) -> None:
        for line in lines:
            if self._closed.is_set():
                return
            if "reset" in line:
                self._pending = {}
            elif line.get("deleted"):
                self._pending.pop(line["key"], None)
            elif "key" in line:
                self._pending[line["key"]] = line
            elif "ack" in line or (self._name is None and ("cursor" in line or "cursor_suffix" in line)):
                failure = await self._apply()
                if "ack" in line:
                    acks.add(line["ack"], failure)
                self._is_current = self._has_values
                self._changed.set()

    async def _apply(self) -> Failure:
        try:
            start, pending = len(self._prefix), self._pending.items()
            values: dict[str, Any] = {key[start:]: content(line, "value", self._binary) for key, line in pending}
            if self._on_change and (values != self._values or not self._has_values):
                await self._finish(self._on_change(MappingProxyType(values)))
        except (Exception, SystemExit) as error:
            self._report(RumorError(f"the new values are refused: {describe(error)}", "failed"), error)
            return "failed", describe(error)
        self._values, self._has_values, self._error = values, True, None
        return None

    def _check_end(self, line: Json) -> None:
        if "error" in line:
            raise RumorError(line["error"], line.get("code", "unreachable"))
