"""Hooks of gunicorn for the example shop."""

import time
from pathlib import Path


def post_fork(server, worker):
    """A worker cannot load the shop without its daemon. Gunicorn must then replace it, and not stop all others."""
    worker.booted = True


def worker_exit(server, worker):
    """Limits the rate of these attempts."""
    time.sleep(1)


def post_worker_init(worker):
    """The health check counts these files, because a request would reach only one worker."""
    Path(f"/tmp/ready-{worker.pid}").touch()


def child_exit(server, worker):
    Path(f"/tmp/ready-{worker.pid}").unlink(missing_ok=True)
