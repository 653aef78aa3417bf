"""Hooks of gunicorn for the example shop."""

import threading
import time
from pathlib import Path


def post_worker_init(worker):
    """The health check counts these files, because a request would reach only one worker."""
    from shop import flags, pages

    def mark_when_connected():
        while not (pages.connected and flags.connected):
            time.sleep(0.1)
        Path(f"/tmp/ready-{worker.pid}").touch()

    threading.Thread(target=mark_when_connected, daemon=True).start()


def child_exit(server, worker):
    Path(f"/tmp/ready-{worker.pid}").unlink(missing_ok=True)
