"""The client for threads and forked workers."""

import json
from base64 import b64encode
from collections.abc import Callable, Iterable, Mapping
from functools import partial
from typing import Any, Literal, overload

from ._cache import Cache, Caches, Options
from ._consumer import Consumer
from ._flags import Flag, Flags
from ._handle import close_all
from ._http import GRACE_SECONDS, Http, target
from ._process import PerProcess
from ._results import Json, Result, RumorError, WaitError, answer_of, content, handled, not_text, stored
from ._settings import Settings, checked_seconds
from ._sockets import Limit
from ._token import File
from ._watch import OnChange, Watch

Data = str | bytes
Wait = Literal["majority", "all", "handled"] | int | None


class Rumor:
    """The client of a daemon. All threads can share it, and it connects at its first use. Times are seconds.

    The defaults of the arguments are RUMOR_URL, RUMOR_TOKEN_FILE and RUMOR_TLS_CA. The URL "none" stands for no
    cluster: caches are then local, and flags have their defaults.
    """

    def __init__(
        self,
        url: str | None = None,
        *,
        token_file: File | None = None,
        ca_file: File | None = None,
        timeout: float = 10,
    ) -> None:
        settings = Settings(url, token_file, ca_file)
        self._http = PerProcess[Http](partial(Http, settings, checked_seconds("timeout", timeout)))
        self._caches = Caches(self._http)

    def cache(self, name: str, *, max_entries: int = 10_000, ttl: float = 300, serve_stale: bool = False) -> Cache:
        """Returns the cache with this name. It connects in the background, and calls each load until then.

        With `serve_stale`, it keeps serving without a lease, and a purge fails while this process is silent.
        """
        return self._caches.get(Cache, name, Options(max_entries, ttl, serve_stale))

    def flags(self, prefix: str, *, name: str, defaults: Mapping[str, Flag]) -> Flags:
        """Watches the keys of the `defaults`. Waits at most 5 s for their values, and needs no daemon to start.

        A flag refuses a value that does not have the type of its default. It keeps the last one, and the wait fails.
        """
        flags = Flags(self._http, prefix, name, defaults)
        flags._start()
        return flags

    def broadcast(self, topic: str, payload: Data, *, wait: Wait = None, within: float | None = None) -> Result:
        """Raises WaitError if `wait` is not reached `within` this time, by default 5 s.

        Even if the daemon hangs, the call ends at most a second later.
        """
        return self._write("POST", "/v1/broadcast", _bytes(payload), wait, within, topic=topic)

    def broadcast_many(
        self, records: Iterable[tuple[str, Data]], *, wait: Wait = None, within: float | None = None
    ) -> Result:
        """Stores all of up to 4,096 pairs of topic and payload, or none. The result has the id of the first."""
        batch = [
            {"topic": topic, "payload": payload}
            if isinstance(payload, str)
            else {"topic": topic, "payload_base64": b64encode(_bytes(payload)).decode()}
            for topic, payload in records
        ]
        return self._write("POST", "/v1/broadcasts", json.dumps(batch, ensure_ascii=False).encode(), wait, within)

    def set(self, key: str, value: Data, *, wait: Wait = None, within: float | None = None) -> Result:
        """With wait="handled", waits for the jobs and named watches of the key, by default for 60 s."""
        return self._write_key("PUT", key, _bytes(value), wait, within)

    def delete(self, key: str, *, wait: Wait = None, within: float | None = None) -> Result:
        """Waits like `set`. The key need not exist."""
        return self._write_key("DELETE", key, None, wait, within)

    @overload
    def get(self, key: str, *, binary: Literal[False] = False) -> str | None: ...
    @overload
    def get(self, key: str, *, binary: Literal[True]) -> bytes | None: ...
    def get(self, key: str, *, binary: bool = False) -> Data | None:
        """Returns None only if the daemon says that the key does not exist."""
        try:
            _, value = self._http.get().if_open().request("GET", target("/v1/keys/" + key))
            return value if binary else value.decode()
        except UnicodeDecodeError:
            raise not_text(key) from None
        except RumorError as error:
            if error.code == "not_known":
                return None
            raise

    @overload
    def list(self, prefix: str = "", *, binary: Literal[False] = False) -> dict[str, str]: ...
    @overload
    def list(self, prefix: str = "", *, binary: Literal[True]) -> dict[str, bytes]: ...
    def list(self, prefix: str = "", *, binary: bool = False) -> dict[str, Any]:
        """Returns the values by their complete keys."""
        _, data = self._http.get().if_open().request("GET", target("/v1/keys", prefix=prefix))
        return {line["key"]: content(line, "value", binary) for line in map(json.loads, data.splitlines())}

    def consume(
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
        """Calls `callback` in a thread with each payload, or with `records` with each Record, at least once.

        `on_gap` stands for records that this process has missed, or for which `callback` has raised. A durable
        consumer repeats such a callback instead. Returns when the daemon counts this process.
        """
        consumer = Consumer(self._http, None, topics, callback, on_gap, name, durable, binary, records)
        consumer._start()
        return consumer

    @overload
    def watch(
        self, prefix: str, *, name: str | None = None, on_change: OnChange[str] = None, binary: Literal[False] = False
    ) -> Watch[str]: ...
    @overload
    def watch(
        self, prefix: str, *, name: str | None = None, on_change: OnChange[bytes] = None, binary: Literal[True]
    ) -> Watch[bytes]: ...
    def watch(
        self, prefix: str, *, name: str | None = None, on_change: OnChange[Any] = None, binary: bool = False
    ) -> Watch[Any]:
        """Returns when it has the values. Writers can wait only for a watch with a `name`.

        `on_change` gets all new values before they are visible. If it raises, the old ones stay, and the wait fails.
        """
        watch = Watch(self._http, None, prefix, name, on_change, binary)
        watch._start()
        return watch

    def close(self) -> None:
        """Also closes its consumers, watches, flags and caches, and tries for a second to store queued purges."""
        http = self._http.get()
        http.is_closed = True
        close_all(self._http)
        http.close()

    def __enter__(self) -> "Rumor":
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def _write(
        self, method: str, path: str, body: bytes | None, wait: Wait, within: float | None, **more: str
    ) -> Result:
        limit = None if wait is None and within is None else _deadline(5 if within is None else within)
        answer = self._json(method, target(path, wait=wait, **more), body, limit, waits=limit is not None)
        return handled(answer) if wait == "handled" else stored(answer)

    def _write_key(self, method: str, key: str, value: bytes | None, wait: Wait, within: float | None) -> Result:
        if wait != "handled":
            return self._write(method, "/v1/keys/" + key, value, wait, within)
        limit = _deadline(60 if within is None else within)
        id = stored(self._json(method, target("/v1/keys/" + key), value, limit, waits=False)).id
        try:
            answer = self._json("GET", target("/v1/handling/" + id), None, limit, waits=True)
        except RumorError as error:
            raise WaitError(f"{id} is stored, but its wait has failed: {error}", id) from error
        return handled(answer)

    def _json(self, method: str, url: str, body: bytes | None, limit: Limit | None, waits: bool) -> Json:
        return answer_of(self._http.get().if_open().request(method, url, body, limit, waits)[1])


def _bytes(data: Data) -> bytes:
    if not isinstance(data, str | bytes | bytearray | memoryview):
        raise TypeError(f"a payload or value must be str or bytes, not {type(data).__name__}")
    return data.encode() if isinstance(data, str) else bytes(data)


def _deadline(within: float) -> Limit:
    return Limit.total(checked_seconds("within", within) + GRACE_SECONDS)
