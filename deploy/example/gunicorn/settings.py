"""Hooks of gunicorn for the example shop."""

from pathlib import Path


def post_worker_init(worker):
    """The health check counts these files, because a request would reach only one worker."""
    Path(f"/tmp/ready-{worker.pid}").touch()


def child_exit(server, worker):
    Path(f"/tmp/ready-{worker.pid}").unlink(missing_ok=True)
