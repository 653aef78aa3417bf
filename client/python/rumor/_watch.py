"""Keeps the values of a prefix in memory."""

import asyncio
from collections import deque
from collections.abc import Callable, ItemsView, Iterator, Mapping, ValuesView
from http.client import HTTPResponse
from types import MappingProxyType
from typing import Any, Generic, TypeVar

from ._acks import Acks, Failure
from ._handle import Handle
from ._http import Connection, Http, target
from ._lease import now
from ._process import PerProcess
from ._results import Json, RumorError, content
from ._runtimes import forks_without_hooks
from ._sockets import Limit
from ._stream import SETTLE_SECONDS, Stream, describe
from ._threads import await_threads

Value = TypeVar("Value")
OnChange = Callable[[Mapping[str, Value]], object] | None

# A watch without a name gets no lease. It is connected for this time after a request that the daemon has answered.
MAX_SILENCE_SECONDS = 20


class WatchStream(Stream):
    _only_newest_ack = True

    def __init__(
        self,
        http: Http,
        loop: asyncio.AbstractEventLoop | None,
        prefix: str,
        name: str | None,
        on_change: OnChange[Any],
        binary: bool,
    ) -> None:
        self.has_callbacks = on_change is not None
        super().__init__(http, f"the watch of '{prefix}'", loop, is_durable=False)
        if on_change is not None:
            self._check_callback("on_change", on_change)
        self._prefix, self._name, self._on_change, self._binary = prefix, name, on_change, binary
        self._path = f"/v1/watches/{name}"
        # The names that flags declare.
        self._body = b""
        self.values: Mapping[str, Any] = {}
        self._has_values = False

    def _open(self, connection: Connection, limit: Limit) -> HTTPResponse:
        self._pending: dict[str, Json] = {}
        if self._name is not None:
            return self._request(connection, "/keys", self._body, limit, prefix=self._prefix)
        sent, url = now(), target("/v1/keys", prefix=self._prefix, suffixes="true")
        response = connection.send("GET", url, None, limit, "text/event-stream")
        self._note_contact(sent, response)
        return response

    def _acknowledge(self, body: str, failure: Failure, sent: int | None) -> None:
        if self._name is not None:
            super()._acknowledge(body, failure, sent)
        else:
            self._note_contact(now(), self._http.request("GET", target("/v1/access"))[0])

    def _note_contact(self, sent: int, response: HTTPResponse) -> None:
        lease = self._lease
        if "Rumor-Out-Of-Contact" in response.headers:
            lease.reason, lease.until = "the daemon is out of contact with its cluster", 0
        else:
            lease.until = sent + MAX_SILENCE_SECONDS * 1000
            lease.reason = f"the daemon has not answered for {MAX_SILENCE_SECONDS} s"
        lease.is_answered = True

    async def _handle(self, lines: deque[Json], acks: Acks) -> float:
        while lines and not self._is_over:
            line = lines.popleft()
            if "reset" in line:
                self._pending = {}
            elif line.get("deleted"):
                self._pending.pop(line["key"], None)
            elif "key" in line:
                self._pending[line["key"]] = line
            elif "ack" in line or (self._name is None and ("cursor" in line or "cursor_suffix" in line)):
                try:
                    failure = await self._apply()
                except BaseException as error:
                    self._report(RumorError(f"the new values are refused: {describe(error)}", "failed"), error)
                    self._complete(line, ("failed", describe(error)), acks)
                    self._pass_on_interrupt(error)
                    break
                self._complete(line, failure, acks)
            else:
                self._note_lease(line)
        return 0

    async def _apply(self) -> Failure:
        start, pending = len(self._prefix), self._pending.items()
        values: dict[str, Any] = {key[start:]: content(line, "value", self._binary) for key, line in pending}
        if self._on_change and (values != self.values or not self._has_values):
            await self._finish(self._on_change(MappingProxyType(values)))
        self.values, self._has_values, self._error = values, True, None
        return None

    def _outlive_loop(self, error: RumorError) -> None:
        """The program can still read the old values, so the watch stays, and fails the waits for new ones."""

        def refuse(_: object) -> None:
            raise RumorError(str(error), error.code)

        self._loop, self._on_change = None, refuse
        self._report(error)

    def _complete(self, line: Json, failure: Failure, acks: Acks) -> None:
        if "ack" in line:
            acks.add(line["ack"], failure)
        self._is_ready = self._is_current = self._has_values
        self._changed.set()

    def _check_end(self, line: Json) -> None:
        if "error" in line:
            raise RumorError(line["error"], line.get("code", "unreachable"))


class Values(Handle[WatchStream], Mapping[str, Value], Generic[Value]):
    """The common part of watches and flags."""

    def __getitem__(self, key: str) -> Value:
        return self._values()[key]

    def __iter__(self) -> Iterator[str]:
        return iter(self._values())

    def __len__(self) -> int:
        return len(self._values())

    def __repr__(self) -> str:
        return f"{type(self).__name__}({dict(self._values())!r})"

    def items(self) -> ItemsView[str, Value]:
        return self._values().items()

    def values(self) -> ValuesView[Value]:
        return self._values().values()

    def _values(self) -> Mapping[str, Value]:
        stream = self._streams.get()
        stream.settle()
        return stream.values

    def _start(self) -> None:
        if not forks_without_hooks():
            super()._start()
            return
        # The program can read the values while it loads, but no thread may remain.
        stream = self._streams.get()
        brief = stream.successor(self._http.get())
        brief.start()
        brief.on_end = lambda: None
        brief.stop()
        await_threads(SETTLE_SECONDS)
        stream.values = brief.values


class Watch(Values[Value]):
    """The current values, by their keys without the prefix. Reading makes no request.

    A change replaces all values at once. `dict(watch.items())` has the values of one moment.
    """

    def __init__(
        self,
        http: PerProcess[Http],
        loop: asyncio.AbstractEventLoop | None,
        prefix: str,
        name: str | None,
        on_change: OnChange[Value],
        binary: bool,
    ) -> None:
        super().__init__(http, WatchStream(http.get(), loop, prefix, name, on_change, binary))
