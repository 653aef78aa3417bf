"""The time until which no wait can succeed without this process."""

import sys
import time
from functools import partial

from ._results import Json, RumorError

# The clock must count the time in which the host was suspended. On Windows, `monotonic` does.
if sys.platform == "linux":
    _seconds = partial(time.clock_gettime, time.CLOCK_BOOTTIME)
elif sys.platform == "darwin":
    _seconds = partial(time.clock_gettime, time.CLOCK_MONOTONIC)
else:
    _seconds = time.monotonic


def now() -> int:
    """Milliseconds."""
    return int(_seconds() * 1000)


class Lease:
    """Belongs to one connection of a stream, and ends with it."""

    def __init__(self) -> None:
        self.until = 0
        self.is_answered = False
        self.reason = "no lease: the daemon has not answered yet"

    def note(self, line: Json) -> None:
        """A refusal leaves the earlier lease valid."""
        if "current_until" in line:
            self.until = line["current_until"]
            self.reason = "no lease: it has expired, because this process or its daemon is too slow"
        else:
            self.reason = f"no lease: {line['no_lease']}"
        self.is_answered = True

    def problem(self) -> RumorError | None:
        return None if now() < self.until else RumorError(self.reason, "unreachable")
