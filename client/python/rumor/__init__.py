"""The Python client of Rumor. Begin with `Rumor`, or with `AsyncRumor` for asyncio."""

from ._asyncio import AsyncRumor
from ._client import Rumor
from ._consumer import Consumer, Record
from ._results import Result, RumorError, WaitError
from ._watch import Watch

__all__ = ["AsyncRumor", "Consumer", "Record", "Result", "Rumor", "RumorError", "WaitError", "Watch"]
