"""When and where a thread can begin: under uWSGI, gevent and eventlet, and after a fork."""

import sys
import time
import traceback
from collections.abc import Callable
from typing import Any

from ._results import RumorError

# A child that only starts another program is gone after this time.
EXEC_SECONDS = 0.1
# These workers patch the standard library after their fork, and a thread that began earlier would break.
PATCHING_WORKERS = {"gunicorn.workers.ggevent", "gunicorn.workers.geventlet"}
MAX_PATCH_SECONDS = 30


def _uwsgi() -> Any:
    """The server provides this module. A program can have another one with its name."""
    module = sys.modules.get("uwsgi")
    return module if hasattr(module, "worker_id") else None


def forks_without_hooks() -> bool:
    """Whether uWSGI will copy this process. A thread here could hold the interpreter's lock in each copy for ever."""
    uwsgi = _uwsgi()
    if not uwsgi or uwsgi.worker_id() or uwsgi.mule_id() or not (uwsgi.masterpid() or uwsgi.numproc > 1):
        return False
    return uwsgi.opt.get("py-call-uwsgi-fork-hooks", b"no") in (b"no", b"n", b"false", b"off", b"0")


def check_server(label: str, has_callbacks: bool) -> None:
    uwsgi, missing = _uwsgi(), []
    if uwsgi and not uwsgi.has_threads:
        missing.append("enable-threads")
    if has_callbacks and forks_without_hooks():
        missing.append("lazy-apps or py-call-uwsgi-fork-hooks")
    if missing:
        raise RumorError(f"{label} would not run in the workers of uWSGI; set {', and '.join(missing)}", "invalid")


def in_each_uwsgi_worker(action: Callable[[], object]) -> None:
    """The application can replace this hook, so nothing may depend on it."""
    uwsgi = _uwsgi()
    earlier = getattr(uwsgi, "post_fork_hook", lambda: None)
    # The loop of gevent patches the worker only after the hook.
    if "gevent" not in uwsgi.opt:
        uwsgi.post_fork_hook = lambda: (earlier(), uwsgi.worker_id() and action())


def is_subprocess() -> bool:
    """Whether this fork will run another program."""
    callers = (frame.f_globals.get("__name__") for frame, _ in traceback.walk_stack(sys._getframe()))
    return not {"subprocess", "asyncio.subprocess", "gevent.subprocess"}.isdisjoint(callers)


def leave_loop_of_parent() -> None:
    """Under eventlet, a child shares the poller of its parent, which listens to the parent's streams."""
    if (eventlet := sys.modules.get("eventlet")) and eventlet.patcher.is_monkey_patched("thread"):
        eventlet.hubs.use_hub()


def soon_in_child(action: Callable[[], object]) -> None:
    """Call it right after a fork. It does not wait, and `action` can run twice."""
    # With these libraries, the action must run in the loop of this thread, which only they can reach.
    gevent, eventlet = sys.modules.get("gevent"), sys.modules.get("eventlet")
    if gevent:
        gevent.spawn_later(EXEC_SECONDS, action)
    if eventlet:
        eventlet.spawn_after(EXEC_SECONDS, action)
    of_this_thread = vars(eventlet.hubs._threadlocal) if eventlet else {}
    native = eventlet.patcher.original if eventlet else sys.modules.__getitem__
    sleep = native("time").sleep
    deadline = time.monotonic() + (MAX_PATCH_SECONDS if PATCHING_WORKERS & sys.modules.keys() else 0)

    def wait() -> None:
        while True:
            sleep(EXEC_SECONDS)
            monkey = sys.modules.get("gevent.monkey")
            if gevent and monkey and monkey.is_module_patched("threading"):
                return
            if eventlet and eventlet.patcher.is_monkey_patched("thread"):
                # A worker replaces the inherited loop, and so loses the timer above.
                if hub := of_this_thread.get("hub"):
                    hub.schedule_call_global(0, eventlet.spawn_n, action)
                    return
            elif time.monotonic() >= deadline:
                action()
                return

    native("_thread").start_new_thread(wait, ())
