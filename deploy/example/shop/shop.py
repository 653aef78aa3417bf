"""A web shop with a cache of pages and a flag. Run it with `gunicorn --workers 4 shop:app`."""

import json
import os
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from rumor import Rumor

PAGES = Path(os.environ.get("SHOP_PAGES") or Path(__file__).with_name("pages"))


class Cache(dict[str, dict[str, str]]):
    def page(self, path: str) -> str:
        # The entry exists before the origin is read. A purge during the read removes it, and the old page with it.
        entry = self.setdefault(path, {})
        if "page" not in entry:
            entry["page"] = read_origin(path)
        return entry["page"]

    def remove(self, path: str) -> None:
        self.pop(path, None)


def read_origin(path: str) -> str:
    return (PAGES / path.lstrip("/")).read_text(encoding="utf-8")


def check(values: Mapping[str, str]) -> None:
    if values.get("checkout", "on") not in ("on", "off"):
        raise ValueError(f"checkout must be on or off, not '{values['checkout']}'")


cache = Cache()
# If a new worker raises because the daemon is down, gunicorn stops all workers. If it only waits for more than 30 s,
# gunicorn replaces it.
rumor = Rumor(timeout=60)
purge = rumor.consume("cache.*", cache.remove, on_gap=cache.clear, name="purge")
flags = rumor.watch("flags/", name="shop", on_change=check)


def app(request: dict[str, Any], respond: Callable[..., object]) -> list[bytes]:
    if request["PATH_INFO"] != "/prices":
        respond("404 Not Found", [("Content-Type", "text/plain")])
        return [b"This shop has only /prices.\n"]
    page = cache.page("/prices") if purge.connected else read_origin("/prices")
    respond("200 OK", [("Content-Type", "application/json")])
    return [json.dumps({"page": page, "checkout": flags.get("checkout", "on"), "pid": os.getpid()}).encode() + b"\n"]
