"""Typed values with defaults, which neither a missing daemon nor a bad value can take away."""

import json
import math
import re
from collections.abc import Mapping
from contextlib import ExitStack, suppress
from typing import Any

from ._acks import Failure
from ._http import Http
from ._process import PerProcess
from ._results import RumorError
from ._settings import checked_name
from ._watch import Values, WatchStream

Flag = bool | int | float | str

MAX_FLAGS = 256
# With more refused keys, an acknowledgement names none, and so fails the waits for all.
MAX_REFUSED = 32

_BOOLEANS = {"true": True, "on": True, "false": False, "off": False}
_FORMS = {bool: "true, false, on or off", int: "an integer", float: "a finite decimal number", str: "UTF-8 text"}
_INTEGER = re.compile(r"[+-]?[0-9]+")
_NUMBER = re.compile(r"[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([eE][+-]?[0-9]+)?")


class FlagsStream(WatchStream):
    _is_optional = True

    def __init__(self, http: Http, prefix: str, name: str, defaults: Mapping[str, Flag]) -> None:
        if not 1 <= len(defaults) <= MAX_FLAGS:
            raise ValueError(f"defaults must have 1 to {MAX_FLAGS} flags, not {len(defaults)}")
        for key, value in defaults.items():
            if not isinstance(key, str) or not key:
                raise ValueError(f"the name of a flag must be a string that is not empty, not {key!r}")
            if prefix[-1:].isalnum() or (prefix and key.startswith(prefix)):
                raise ValueError(
                    f"the flag would have the key {prefix + key!r}; end the prefix with '/', and omit it from the names"
                )
            if type(value) not in _FORMS:
                raise TypeError(f"the default of {key!r} must be bool, int, float or str, not {type(value).__name__}")
        super().__init__(http, None, prefix, checked_name("watch", name), None, binary=False)
        self.values = self.defaults = dict(defaults)
        self._body = json.dumps(list(defaults)).encode()

    async def _apply(self) -> Failure:
        values, refused = dict(self.defaults), {}
        for key, default in self.defaults.items():
            if line := self._pending.get(self._prefix + key):
                value = _parse(line.get("value"), type(default))
                values[key] = self.values[key] if value is None else value
                if value is None:
                    refused[key] = f"'{self._prefix}{key}' must be {_FORMS[type(default)]}"
        self.values, self._has_values = values, True
        if not refused:
            self._error = None
            return None
        error = RumorError("; ".join(refused.values()), "failed")
        self._report(error)
        return ("failed", str(error)[:200], *(refused if len(refused) <= MAX_REFUSED else ()))


class Flags(Values[Any]):
    """The declared flags by their names. Each value has the type of its default. Reading makes no request."""

    def __init__(self, http: PerProcess[Http], prefix: str, name: str, defaults: Mapping[str, Flag]) -> None:
        first = FlagsStream(http.get(), prefix, name, defaults)
        super().__init__(http, first)
        self._defaults = first.defaults
        self._overrides: dict[object, dict[str, Flag]] = {}

    def __getitem__(self, key: str) -> Any:
        if key not in self._defaults:
            raise KeyError(f"{key!r} is no declared flag; the flags are {', '.join(self._defaults)}")
        return self._values()[key]

    def __contains__(self, key: object) -> bool:
        return key in self._defaults

    def get(self, key: str, default: object = None) -> Any:
        """Each flag has its default, so this raises like `flags[key]` for a name that is not declared."""
        return self[key]

    def override(self, values: Mapping[str, Flag]) -> ExitStack:
        """Changes flags for a test, until the result is closed or its `with` block ends."""
        if self._http.get().settings.has_cluster:
            raise RumorError("override needs RUMOR_URL=none; in a cluster, set the key", "invalid")
        checked = {key: _converted(key, value, type(self[key])) for key, value in values.items()}
        restore = ExitStack()
        self._overrides[restore] = checked
        restore.callback(self._overrides.pop, restore)
        return restore

    def _values(self) -> Mapping[str, Any]:
        values = super()._values()
        for each in list(self._overrides.values()):
            values = {**values, **each}
        return values


def _converted(key: str, value: Flag, kind: type) -> Flag:
    if type(value) is not kind and (type(value), kind) != (int, float):
        raise TypeError(f"the flag {key!r} must be {kind.__name__}, not {type(value).__name__}")
    return float(value) if kind is float else value


def _parse(text: str | None, kind: type) -> Flag | None:
    """Returns None for an invalid value. The text is None if the value is no UTF-8."""
    if text is None or kind is str:
        return text
    text = text.removeprefix("\ufeff").strip()
    if kind is bool:
        return _BOOLEANS.get(text.lower())
    if kind is int and _INTEGER.fullmatch(text):
        with suppress(ValueError):  # Python limits the number of digits
            return int(text)
    return float(text) if kind is float and _NUMBER.fullmatch(text) and math.isfinite(float(text)) else None
