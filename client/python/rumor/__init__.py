"""The Python client of Rumor. Begin with `Rumor`, or with `AsyncRumor` for asyncio."""

from ._asyncio import AsyncRumor
from ._cache import AsyncCache, Cache
from ._client import Rumor
from ._consumer import Consumer, Record
from ._flags import Flags
from ._results import Result, RumorError, WaitError
from ._store import CacheStats
from ._watch import Watch

__all__ = [
    "AsyncCache",
    "AsyncRumor",
    "Cache",
    "CacheStats",
    "Consumer",
    "Flags",
    "Record",
    "Result",
    "Rumor",
    "RumorError",
    "WaitError",
    "Watch",
]
