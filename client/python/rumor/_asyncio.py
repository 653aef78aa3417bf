"""The client for asyncio. Threads make the requests, and the event loop runs the callbacks."""

import asyncio
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Literal, TypeVar, overload

from ._cache import AsyncCache, Options
from ._client import Data, Rumor, Wait
from ._consumer import Consumer
from ._flags import Flag, Flags
from ._handle import Handle
from ._results import Result
from ._token import File
from ._watch import OnChange, Watch

T = TypeVar("T")
H = TypeVar("H", bound=Handle[Any])


class AsyncRumor:
    """Has the methods of `Rumor` as coroutines. Callbacks can be async, and are awaited one after the other."""

    def __init__(
        self,
        url: str | None = None,
        *,
        token_file: File | None = None,
        ca_file: File | None = None,
        timeout: float = 10,
    ) -> None:
        self._rumor = Rumor(url, token_file=token_file, ca_file=ca_file, timeout=timeout)

    def cache(self, name: str, *, max_entries: int = 10_000, ttl: float = 300, serve_stale: bool = False) -> AsyncCache:
        """Needs no await and no event loop."""
        return self._rumor._caches.get(AsyncCache, name, Options(max_entries, ttl, serve_stale))

    async def flags(self, prefix: str, *, name: str, defaults: Mapping[str, Flag]) -> Flags:
        return await _start(Flags(self._rumor._http, prefix, name, defaults))

    async def broadcast(self, topic: str, payload: Data, *, wait: Wait = None, within: float | None = None) -> Result:
        return await _in_thread(lambda: self._rumor.broadcast(topic, payload, wait=wait, within=within))

    async def broadcast_many(
        self, records: Iterable[tuple[str, Data]], *, wait: Wait = None, within: float | None = None
    ) -> Result:
        batch = tuple(records)
        return await _in_thread(lambda: self._rumor.broadcast_many(batch, wait=wait, within=within))

    async def set(self, key: str, value: Data, *, wait: Wait = None, within: float | None = None) -> Result:
        return await _in_thread(lambda: self._rumor.set(key, value, wait=wait, within=within))

    async def delete(self, key: str, *, wait: Wait = None, within: float | None = None) -> Result:
        return await _in_thread(lambda: self._rumor.delete(key, wait=wait, within=within))

    @overload
    async def get(self, key: str, *, binary: Literal[False] = False) -> str | None: ...
    @overload
    async def get(self, key: str, *, binary: Literal[True]) -> bytes | None: ...
    async def get(self, key: str, *, binary: Any = False) -> Any:
        return await _in_thread(lambda: self._rumor.get(key, binary=binary))

    @overload
    async def list(self, prefix: str = "", *, binary: Literal[False] = False) -> dict[str, str]: ...
    @overload
    async def list(self, prefix: str = "", *, binary: Literal[True]) -> dict[str, bytes]: ...
    async def list(self, prefix: str = "", *, binary: Any = False) -> Any:
        return await _in_thread(lambda: self._rumor.list(prefix, binary=binary))

    async def consume(
        self,
        topics: str | Iterable[str],
        callback: Callable[[Any], object],
        *,
        on_gap: Callable[[], object],
        name: str,
        durable: bool = False,
        binary: bool = False,
        records: bool = False,
    ) -> Consumer:
        loop = asyncio.get_running_loop()
        return await _start(Consumer(self._rumor._http, loop, topics, callback, on_gap, name, durable, binary, records))

    @overload
    async def watch(
        self, prefix: str, *, name: str | None = None, on_change: OnChange[str] = None, binary: Literal[False] = False
    ) -> Watch[str]: ...
    @overload
    async def watch(
        self, prefix: str, *, name: str | None = None, on_change: OnChange[bytes] = None, binary: Literal[True]
    ) -> Watch[bytes]: ...
    async def watch(
        self, prefix: str, *, name: str | None = None, on_change: OnChange[Any] = None, binary: bool = False
    ) -> Watch[Any]:
        return await _start(Watch(self._rumor._http, asyncio.get_running_loop(), prefix, name, on_change, binary))

    async def close(self) -> None:
        await _in_thread(self._rumor.close)

    async def __aenter__(self) -> "AsyncRumor":
        return self

    async def __aexit__(self, *error: object) -> None:
        await self.close()


async def _in_thread(call: Callable[[], T]) -> T:
    """Long waits would fill the small pool of the loop, and block the callbacks for which they wait."""
    executor = ThreadPoolExecutor(1, "rumor-request")
    try:
        return await asyncio.get_running_loop().run_in_executor(executor, call)
    finally:
        executor.shutdown(wait=False)


async def _start(handle: H) -> H:
    try:
        await _in_thread(handle._start)
    except asyncio.CancelledError:
        handle._streams.get().stop()
        raise
    return handle
