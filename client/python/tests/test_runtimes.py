"""Forks, uWSGI and event loops that end. PythonRuntimesIT has the tests with real servers."""

import asyncio
import os
import socket
import ssl
import subprocess
import sys
import threading
import time
import traceback
from collections.abc import Callable
from functools import partial
from types import SimpleNamespace
from unittest import mock

from fake_daemon import PATIENCE
from test_client import ClientTest, record, until

from rumor import AsyncRumor, Rumor

VALUES: list[object] = [{"reset": True}, {"key": "f/a", "value": "1"}, {"ack": "1"}]


class ForkTest(ClientTest):
    def in_child(self, check: Callable[[], object]) -> None:
        if not (child := os.fork()):
            try:
                os._exit(0 if check() else 1)
            finally:
                traceback.print_exc()
                os._exit(2)
        self.assertEqual(os.waitpid(child, 0)[1], 0)

    def test_callbacks_continue_in_a_child_that_never_calls_the_client(self) -> None:
        cache = {"/prices": "old"}
        self.rumor.consume("news", len, on_gap=cache.clear, name="temporary")
        durable = self.rumor.consume("news", len, on_gap=list, name="durable", durable=True)
        self.in_child(lambda: until(lambda: not cache) and "stays with the parent" in str(durable.error))
        opened = [(each.path, "process" in each.query) for each in self.daemon.requests if "topics" in each.query]
        self.assertEqual(opened[2:], [("/v1/consumers/temporary/records", False)])
        self.daemon.next_stream().put(record("1"))
        self.assertEqual((self.daemon.next_ack(), len(cache)), (("1", None), 1))

    def test_a_child_neither_inherits_the_lease_nor_waits_for_the_daemon(self) -> None:
        consumer, rows = self.rumor.consume("news", len, on_gap=list, name="c"), self.rumor.cache("rows")
        until(lambda: consumer.connected and rows.connected)
        rows.get("key", lambda _: "old")
        self.daemon.grants, self.daemon.first_lines, began = False, [], time.monotonic()
        self.in_child(lambda: not consumer.connected and rows.get("key", lambda _: "new") == "new")
        self.assertLess(time.monotonic() - began, PATIENCE / 2)
        self.assertEqual((consumer.connected, rows.stats.size), (True, 1))

    def test_a_cache_begins_empty_in_a_child_although_its_lock_was_held(self) -> None:
        rows, is_held, may_end = self.rumor.cache("rows"), threading.Event(), threading.Event()
        self.addCleanup(may_end.set)
        until(lambda: rows.connected)
        rows.get("key", str)
        found = rows._lookup("other")

        def hold() -> None:
            with rows._stores.get().lock:
                is_held.set()
                may_end.wait()

        def check() -> bool:
            found.fill("old")
            return bool(until(lambda: rows.connected)) and rows.stats.size == 0

        self.in_thread(hold)
        is_held.wait(PATIENCE)
        self.in_child(check)

    def test_the_first_read_in_a_child_has_the_current_values(self) -> None:
        self.patch("rumor._stream.SETTLE_SECONDS", PATIENCE)
        self.daemon.first_lines = VALUES
        watch, flags = self.rumor.watch("f/", name="w"), self.rumor.flags("f/", name="w", defaults={"a": 0})
        self.daemon.first_lines = [VALUES[0], {"key": "f/a", "value": "2"}, VALUES[2]]
        self.in_child(lambda: (watch["a"], flags["a"]) == ("2", 2))
        self.daemon.refuses_streams = True
        self.in_child(lambda: (watch["a"], flags["a"], flags.connected) == ("1", 1, False))

    def test_a_fork_waits_for_openssl_but_not_for_a_handshake(self) -> None:
        began, has_ended, create = threading.Event(), threading.Event(), ssl.create_default_context

        def create_slowly(cafile: None) -> ssl.SSLContext:
            began.set()
            time.sleep(0.1)
            has_ended.set()
            return create()

        self.patch("ssl.create_default_context", create_slowly)
        with socket.create_server(("127.0.0.1", 0)) as hung:
            rumor = Rumor(f"https://127.0.0.1:{hung.getsockname()[1]}", timeout=PATIENCE)
            request = self.in_thread(rumor.get, "key")
            began.wait(PATIENCE)
            self.in_child(has_ended.is_set)
            with hung.accept()[0] as handshake:
                handshake.recv(1)
                self.in_child(lambda: True)
                self.assertFalse(request.done())

    def test_a_subprocess_starts_no_thread(self) -> None:
        def check() -> None:
            assert not soon.called

        self.rumor.consume("news", len, on_gap=list, name="c")
        with mock.patch("rumor._handle.soon_in_child") as soon:
            subprocess.run([sys.executable, "-Sc", ""], preexec_fn=check, check=True)
            self.in_child(lambda: soon.called)

    def test_a_fork_without_hooks_shares_no_connection_and_ends_nothing_of_the_parent(self) -> None:
        self.run_program("""
            import ctypes, sys
            rumor.get("before")
            consumer = rumor.consume("news", len, on_gap=list, name="c")
            # No other thread may take the interpreter's lock or wait for it during such a fork.
            sys.setswitchinterval(600)
            for action in lambda: rumor.get("child"), consumer.close, rumor.close, list:
                if not ctypes.PyDLL(None).fork():
                    action()
                    import atexit; atexit._run_exitfuncs()
                    os._exit(0)
                assert os.wait()[1] == 0
            rumor.get("after")
            os._exit(0)
        """)
        ports = {each.path.removeprefix("/v1/keys/"): each.port for each in self.daemon.requests}
        self.assertNotIn(ports["child"], (ports["before"], ports["after"]))
        self.assertEqual(self.daemon.ended, [])

    def test_a_worker_of_multiprocessing_gives_up_the_lease_of_its_cache(self) -> None:
        self.run_program(f"""
            import multiprocessing, time, rumor._handle as handles
            handles.BRIEF_SECONDS = {PATIENCE}
            def work():
                rows = rumor.cache("rows")
                while not rows.connected:
                    time.sleep(0.01)
            worker = multiprocessing.get_context("fork").Process(target=work)
            worker.start()
            worker.join()
            assert worker.exitcode == 0
        """)
        self.assertEqual(len(self.daemon.ended), 1)

    def test_what_survives_a_fork_does_not_speak_for_the_parent(self) -> None:
        self.rumor.get("key")
        inherited = self.rumor._http.get()
        self.in_child(lambda: self.fails("stopped", "parent", lambda: inherited.request("GET", "/v1/keys/child")))
        self.assertEqual(len(self.daemon.requests), 1)

    def test_keeps_a_token_that_it_may_no_longer_read(self) -> None:
        self.token.write_text("bearer valid\n")
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(self.token.parent)
        with Rumor(self.daemon.url, token_file=self.token.name) as rumor:
            os.chdir("/")
            with mock.patch("pathlib.Path.read_bytes", side_effect=PermissionError()):
                rumor.get("key")
            self.token.write_text("bearer rotated\n")
            rumor.get("key")
        self.assertEqual([each.authorization for each in self.daemon.requests], ["Bearer valid", "Bearer rotated"])


class UwsgiTest(ClientTest):
    def setUp(self) -> None:
        super().setUp()
        self.uwsgi = SimpleNamespace(has_threads=1, opt={}, worker_id=int, mule_id=int, masterpid=os.getpid)
        sys.modules["uwsgi"] = self.uwsgi  # type: ignore[assignment]
        self.addCleanup(sys.modules.pop, "uwsgi")
        self.daemon.first_lines = VALUES

    def test_names_the_missing_setting(self) -> None:
        consume = partial(self.rumor.consume, "news", len, on_gap=list, name="c")
        for start in consume, lambda: self.rumor.watch("f/", on_change=len):
            self.fails("invalid", "uWSGI; set lazy-apps or py-call-uwsgi-fork-hooks$", start)
        self.uwsgi.has_threads, self.uwsgi.worker_id = 0, lambda: 1
        for each in consume, lambda: self.rumor.cache("c"), lambda: self.rumor.flags("", name="w", defaults={"a": 0}):
            self.fails("invalid", "uWSGI; set enable-threads$", each)
        self.assertEqual((self.daemon.requests, Rumor("none").cache("c").connected), ([], True))

    def test_the_master_reads_the_flags_but_keeps_no_stream(self) -> None:
        self.patch("rumor._stream.SETTLE_SECONDS", PATIENCE)
        rows, flags = self.rumor.cache("rows"), self.rumor.flags("f/", name="w", defaults={"a": 0})
        self.assertEqual((flags["a"], flags.connected, rows.get(1, str), rows.connected), (1, False, "1", False))
        until(lambda: self.daemon.ended)
        self.assertEqual(self.daemon.streams.qsize(), 1)
        self.uwsgi.worker_id = lambda: 1
        self.uwsgi.post_fork_hook()
        until(lambda: self.daemon.streams.qsize() == 3)


class EventLoopTest(ClientTest):
    def setUp(self) -> None:
        super().setUp()
        self.client = AsyncRumor(self.daemon.url, timeout=PATIENCE)
        self.addCleanup(self.client._rumor.close)

    def test_a_watch_outlives_its_loop_but_fails_the_waits_if_its_callback_cannot_run(self) -> None:
        self.daemon.first_lines = VALUES
        for on_change, outcome, value in (None, None, "2"), (len, "failed", "1"):
            watch = asyncio.run(self.client.watch("f/", name="w", on_change=on_change))
            stream = self.daemon.next_stream()
            self.daemon.next_ack()
            for line in {"key": "f/a", "value": "2"}, {"ack": "2"}:
                stream.put(line)
            self.assertEqual((self.daemon.next_ack(), watch["a"], self.daemon.ended), (("2", outcome), value, []))
        self.assertIn("event loop has ended", str(watch.error))

    def test_a_consumer_says_that_its_loop_has_stopped_and_ended(self) -> None:
        logs, loop = self.logs(), asyncio.new_event_loop()
        consumer = loop.run_until_complete(self.client.consume("news", len, on_gap=list, name="c"))
        self.daemon.next_stream().put(record("1"))
        until(lambda: "the consumer 'c': its event loop is not running" in logs)
        loop.close()
        until(lambda: self.daemon.ended)
        self.assertEqual((consumer.connected, "event loop has ended" in str(consumer.error)), (False, True))
        self.assertTrue(self.daemon.acks.empty())
