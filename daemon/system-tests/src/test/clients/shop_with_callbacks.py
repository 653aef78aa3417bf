"""The example shop with a consumer and a watch that it never calls again. PATCH names a library of greenlets."""

import os

if os.environ.get("PATCH") == "gevent":
    import gevent.monkey

    gevent.monkey.patch_all()
elif os.environ.get("PATCH") == "eventlet":
    import eventlet

    eventlet.monkey_patch()

from shop import PAGES, app, rumor  # noqa: F401


def note(kind, text):
    (PAGES / f"{kind}-{os.getpid()}").write_text(text)


rumor.consume("news", lambda text: note("news", text), on_gap=list, name="news")
rumor.watch("motto/", name="motto", on_change=lambda values: note("motto", values.get("text", "")))
