"""A web shop with a cache of pages and a flag. Run it with `gunicorn --workers 4 shop:app`."""

import json
import os
from collections.abc import Callable
from pathlib import Path
from typing import Any

from rumor import Rumor

PAGES = Path(os.environ.get("SHOP_PAGES") or Path(__file__).with_name("pages"))


def read_origin(path: str) -> str:
    return (PAGES / path.lstrip("/")).read_text(encoding="utf-8")


rumor = Rumor()
pages = rumor.cache("pages")
flags = rumor.flags("flags/", name="shop", defaults={"checkout": True})


def app(request: dict[str, Any], respond: Callable[..., object]) -> list[bytes]:
    if request["PATH_INFO"] != "/prices":
        respond("404 Not Found", [("Content-Type", "text/plain")])
        return [b"This shop has only /prices.\n"]
    page, checkout = pages.get("/prices", read_origin), "on" if flags["checkout"] else "off"
    respond("200 OK", [("Content-Type", "application/json")])
    return [json.dumps({"page": page, "checkout": checkout, "pid": os.getpid()}).encode() + b"\n"]
