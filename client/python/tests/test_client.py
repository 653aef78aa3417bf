"""Run these tests in client/python with `python3 -m unittest discover -s tests`."""

import asyncio
import logging
import os
import pickle
import select
import socket
import subprocess
import sys
import tempfile
import textwrap
import threading
import time
import unittest
from collections.abc import Callable, Mapping
from concurrent.futures import Future, ThreadPoolExecutor
from functools import partial
from pathlib import Path
from unittest import mock

from fake_daemon import CURRENT, PATIENCE, TRICKLE, FakeDaemon

from rumor import AsyncRumor, Record, Rumor, RumorError, WaitError
from rumor._lease import now
from rumor._settings import Settings
from rumor._token import read_token

GAP = {"gap": {}, "ack": "gap"}
LOCAL_TOKEN = f"bearer secret\nserver {'A' * 43}\nnode "
logging.disable()


def record(id: str, payload: str = "text") -> dict[str, str]:
    return {"id": id, "topic": "news", "payload": payload, "ack": id}


def until(condition: Callable[[], object]) -> object:
    deadline = time.monotonic() + PATIENCE
    while not (result := condition()):
        assert time.monotonic() < deadline, "the condition has not come true"
        time.sleep(0.005)
    return result


class ClientTest(unittest.TestCase):
    def setUp(self) -> None:
        directory = tempfile.TemporaryDirectory()
        environment = mock.patch.dict(os.environ, {"RUMOR_DATA_DIR": directory.name}, clear=True)
        environment.start()
        self.token = Path(directory.name, "web.token")
        self.daemon = FakeDaemon()
        self.rumor = Rumor(self.daemon.url, timeout=PATIENCE)
        for each in directory.cleanup, environment.stop, self.daemon.server_close, self.daemon.shutdown:
            self.addCleanup(each)
        self.addCleanup(self.rumor.close)
        self.patch("rumor._local.SECRET_OF_PACKAGE", str(self.token.with_name("cluster.secret")))

    def patch(self, name: str, value: object) -> None:
        patcher = mock.patch(name, value)
        patcher.start()
        self.addCleanup(patcher.stop)

    def logs(self) -> list[str]:
        lines: list[str] = []
        self.patch("rumor._stream.log.isEnabledFor", lambda _: True)
        self.patch("rumor._stream.log.handle", lambda record: lines.append(record.getMessage()))
        return lines

    def in_thread(self, call: Callable[..., object], *arguments: object) -> Future[object]:
        executor = ThreadPoolExecutor(1)
        self.addCleanup(executor.shutdown, wait=False)
        return executor.submit(call, *arguments)

    def run_program(self, program: str, *options: str) -> str:
        """It has `rumor`, a client of the fake daemon."""
        start = f"import os, time; from rumor import Rumor; rumor = Rumor('{self.daemon.url}', timeout={PATIENCE})\n"
        command = [sys.executable, "-B", *options, "-c", start + textwrap.dedent(program)]
        root, variables = Path(__file__).parents[1], {**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)}
        return subprocess.check_output(command, cwd=root, env=variables, text=True, timeout=PATIENCE)

    def fails(self, code: str, text: str, call: Callable[[], object]) -> RumorError:
        with self.assertRaisesRegex(RumorError, text) as caught:
            call()
        self.assertEqual(caught.exception.code, code)
        return caught.exception


class SettingsTest(ClientTest):
    def test_finds_the_daemon(self) -> None:
        for variables, urls in [
            ({}, ["http://127.0.0.1:7500"]),
            ({"RUMOR_TOKEN_FILE": "web.token"}, ["https://127.0.0.1:7500"]),
            ({f"RUMOR_CLIENT_{each}": "web.pem" for each in ("CERT", "KEY", "CA")}, ["https://127.0.0.1:7500"]),
            ({"RUMOR_NODE": "n1, [::1]:7401"}, ["https://n1:7500", "http://[::1]:7501"]),
            ({"RUMOR_NODE": "n1", "RUMOR_URL": "https://rumor/below/"}, ["https://rumor/below/"]),
        ]:
            with mock.patch.dict(os.environ, variables):
                self.assertEqual([each.url for each in Settings(None, None, None).addresses], urls)

    def test_finds_the_address_in_the_local_token(self) -> None:
        self.token.with_name("local.token").write_text(LOCAL_TOKEN + "192.0.2.7:7403")
        settings = Settings(None, None, None)
        self.assertEqual([each.url for each in settings.addresses], ["http://127.0.0.1:7503", "https://192.0.2.7:7503"])
        self.assertFalse(settings.names_several)

    def test_refuses_bad_settings(self) -> None:
        self.assertRaisesRegex(ValueError, "no URL", Rumor, "localhost:7500")
        self.assertRaisesRegex(ValueError, "unencrypted", Rumor, "http://n1:7500", token_file=self.token)
        os.environ["RUMOR_NODE"] = "n1,n2"
        self.assertRaisesRegex(ValueError, "only one", Rumor().watch, "flags/")

    def test_reads_token_files(self) -> None:
        self.fails("denied", "cannot read the token file", lambda: read_token(self.token))
        for text in "\ufeffbearer a-_1\r\n", "# bearer old\nname web\n  bearer\ta-_1 # new":
            self.token.write_bytes(text.encode())
            self.assertEqual(read_token(self.token).bearer, "a-_1")
        self.token.write_bytes(b"# f\xfcr Z\xfcrich\rbearer a-_1\r")
        self.assertEqual(read_token(self.token).bearer, "a-_1")
        self.token.write_bytes(b"bearer a\xfc\n")
        self.fails("denied", "no valid line 'bearer'", lambda: read_token(self.token))
        self.token.write_text("bearer\nkey secret\n")
        self.fails("denied", "no valid line 'bearer'", lambda: read_token(self.token))

    def test_rereads_a_rotated_token(self) -> None:
        with Rumor(self.daemon.url, token_file=self.token) as rumor:
            for bearer in "old", "new":
                self.token.write_text(f"bearer {bearer}\n")
                rumor.set("key", "value")
        self.assertEqual([each.authorization for each in self.daemon.requests], ["Bearer old", "Bearer new"])


class SecurityTest(ClientTest):
    """The fake daemon has no security. ClientProofIT has the tests with real daemons."""

    def setUp(self) -> None:
        super().setUp()
        self.root, self.port = self.token.parent, self.daemon.server_port - 100
        os.environ["RUMOR_NODE"] = f"127.0.0.1:{self.port}"
        (self.root / "default/n1").mkdir(parents=True)
        self.local = self.root / "default/n1/local.token"

    def write(self, url: str | None = None) -> None:
        with Rumor(url, timeout=PATIENCE) as rumor:
            rumor.set("key", "value")

    def test_a_token_needs_a_proof(self) -> None:
        os.environ["RUMOR_TOKEN_FILE"] = str(self.token)
        self.token.write_text(LOCAL_TOKEN)
        self.fails("unreachable", "does not use encryption", self.write)
        for trust in "", "server short", "authority AAAA":
            self.token.write_text(f"bearer secret\n{trust}")
            self.fails("denied", "no valid line 'server'", self.write)
        self.assertEqual(self.daemon.requests, [])

    def test_a_local_token_claims_its_port_until_a_mark_ends_the_claim(self) -> None:
        self.local.write_text(f"{LOCAL_TOKEN}127.0.0.1:{self.port + 1}")
        self.write()
        self.local.write_text(f"{LOCAL_TOKEN}127.0.0.1:{self.port}")
        (self.root / f"unsecured-{self.port + 1}").touch()
        for url in None, self.daemon.url:
            self.fails("unreachable", f"local.token belongs .*/unsecured-{self.port}$", partial(self.write, url))
        self.local.with_name(f"unsecured-{self.port}").touch()
        self.write()
        self.assertEqual([each.authorization for each in self.daemon.requests], [None, None])

    def test_a_damaged_token_and_the_secret_claim_all_ports(self) -> None:
        for file in self.root / "cluster.secret", self.local:
            file.touch()
            self.fails("unreachable", f"{file.name} belongs to a daemon with security", self.write)
        (self.root / f"unsecured-{self.port}").touch()
        self.write()


class RequestTest(ClientTest):
    def test_a_failed_wait_names_the_hosts(self) -> None:
        self.daemon.answers = [(424, {"id": "n1~a/7", "reached": False, "missing": ["n2"]})]
        error = self.fails("not_reached", "not yet on n2", lambda: self.rumor.broadcast("news", "", wait="all"))
        copy = pickle.loads(pickle.dumps(error))
        self.assertEqual((type(copy), copy.id, copy.hosts), (WaitError, "n1~a/7", ("n2",)))

    def test_a_lost_write_is_not_repeated(self) -> None:
        self.daemon.answers = [(0, ""), (502, "Bad Gateway"), (200, "<html>")]
        for _ in range(3):
            self.fails("outcome_unknown", "", lambda: self.rumor.set("key", "value"))
        self.assertEqual(len(self.daemon.requests), 3)

    def test_a_lost_wait_keeps_the_id(self) -> None:
        self.daemon.answers = [(201, {"id": "n1~a/7"}), (0, "")]
        self.fails("not_reached", "n1~a/7 is stored", lambda: self.rumor.set("key", "value", wait="handled"))

    def test_only_the_daemon_says_that_a_key_is_absent(self) -> None:
        self.daemon.answers = [(404, {"code": "not_known", "detail": "no such key"}), (404, "Not Found")]
        self.assertIsNone(self.rumor.get("key"))
        self.fails("unreachable", "status 404", lambda: self.rumor.get("key"))
        self.assertEqual(len({each.port for each in self.daemon.requests}), 1)

    def test_an_old_daemon_gets_one_clear_error(self) -> None:
        self.daemon.headers = {}
        refusal = (400, {"code": "invalid", "detail": "unknown parameter 'requires'"})
        self.daemon.answers = [refusal, (200, {"version": "0.7.0"}), refusal, (0, "")]
        self.fails("needs_upgrade", "0.7.0, .* 0.8 .* upgrade the daemon first", lambda: self.rumor.set("key", "value"))
        self.fails("needs_upgrade", "before 0.8", lambda: self.rumor.get("key"))
        self.assertEqual(self.daemon.requests[0].query, {"requires": "0.8"})

    def test_a_proxy_may_remove_the_release(self) -> None:
        self.daemon.headers = {}
        self.daemon.answers = [(404, {"code": "not_known", "detail": "no such key"}), (200, {"version": "0.10.0"})]
        self.assertIsNone(self.rumor.get("key"))

    def test_text_of_other_hosts_stays_text(self) -> None:
        text, shown = "a\n\x1b[2J\x9b\u202e\u2028ü", r"a\n\u001b[2J\u009b\u202e\u2028ü"
        result = {"host": "n2", "name": "c", "state": "removed", "description": text}
        report = {"id": "n1~a/7", "handled": False, "hosts": 1, "handled_hosts": 0, "consumers": [result]}
        self.daemon.answers = [(424, report), (403, {"code": "denied", "detail": text})]
        for code in "not_reached", "denied":
            error = self.fails(code, "", lambda: self.rumor.broadcast("news", "", wait="handled"))
            self.assertEqual(str(error)[-len(shown) :], shown)

    def test_checks_a_write_before_it_is_sent(self) -> None:
        self.assertRaises(TypeError, self.rumor.set, "key", None)
        self.assertRaises(ValueError, self.rumor.set, "key", "value", wait="handled", within=0)
        self.assertEqual(self.daemon.requests, [])


class DeadlineTest(ClientTest):
    """The timeout of the client is PATIENCE, so only `within` can end these calls in half of that time."""

    def ends(self, code: str, call: Callable[..., object], *arguments: object, within: float | None = 0.1) -> None:
        began = time.monotonic()
        self.fails(code, "", lambda: call(*arguments, wait="handled", within=within))
        self.assertLess(time.monotonic() - began, PATIENCE / 2)

    def test_a_daemon_that_trickles(self) -> None:
        self.daemon.answers = [TRICKLE, TRICKLE, (201, {"id": "n1~a/7"}), TRICKLE]
        self.ends("outcome_unknown", self.rumor.broadcast, "news", "", within=None)
        self.ends("outcome_unknown", self.rumor.set, "key", "value", within=2)
        self.ends("not_reached", self.rumor.set, "key", "value", within=2)
        self.assertLessEqual(int(self.daemon.requests[-1].query["within"].removesuffix("ms")), 2000)

    def test_a_daemon_that_neither_reads_nor_shakes_hands(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as hung:
            address = f"127.0.0.1:{hung.getsockname()[1]}"
            with Rumor(f"http://{address}", timeout=PATIENCE) as rumor:
                self.ends("outcome_unknown", rumor.broadcast, "news", bytes(32 << 20), within=2)
            rumor_for_asyncio = AsyncRumor(f"https://{address}", timeout=PATIENCE)
            self.ends("unreachable", lambda **wait: asyncio.run(rumor_for_asyncio.delete("key", **wait)))

    def test_other_calls_that_occupy_the_handshakes(self) -> None:
        self.rumor._http.get()._handshakes = threading.Semaphore(0)
        self.ends("unreachable", self.rumor.broadcast, "news", "")
        self.assertEqual(self.daemon.requests, [])

    def test_a_resolver_that_hangs(self) -> None:
        over = threading.Event()
        self.addCleanup(over.set)
        with Rumor(f"http://localhost:{self.daemon.server_port}", timeout=PATIENCE) as rumor:
            with mock.patch("socket.getaddrinfo", lambda *_, **__: over.wait(PATIENCE)):
                self.ends("unreachable", rumor.broadcast, "news", "")
            rumor.broadcast("news", "", wait="all", within=PATIENCE)


class LeaseTest(ClientTest):
    def test_is_connected_only_until_the_time_that_the_daemon_states(self) -> None:
        self.daemon.grants = False
        self.daemon.first_lines = [CURRENT, {"no_lease": "no\nmajority"}]
        consumer = self.rumor.consume("news", len, on_gap=list, name="c")
        until(lambda: str(consumer.error) == r"no lease: no\nmajority")
        self.assertEqual((consumer.connected, self.daemon.requests[0].query["pid"]), (False, str(os.getpid())))
        stream, end = self.daemon.next_stream(), now() + 600_000
        for line in {"current_until": end}, {"no_lease": "a minority"}, record("1"):
            stream.put(line)
        self.daemon.next_ack()
        self.assertEqual((consumer.connected, consumer.error), (True, None))
        with mock.patch("rumor._lease._seconds", lambda: end / 1000 + 0.001):
            self.assertEqual((consumer.connected, str(consumer.error)), (False, "no lease: a minority"))

    def test_a_lease_ends_with_its_stream(self) -> None:
        with mock.patch("rumor._stream.BRIEF_SECONDS", PATIENCE):
            consumer = self.rumor.consume("news", len, on_gap=list, name="c")
        self.assertTrue(consumer.connected)
        self.daemon.grants, self.daemon.first_lines = False, [CURRENT, record("1")]
        self.daemon.next_stream().put(None)
        self.daemon.next_ack()
        self.assertEqual((consumer.connected, self.daemon.ended), (False, []))

    def test_a_lease_waits_for_the_values_before_it(self) -> None:
        began, may_end = threading.Event(), threading.Event()
        self.addCleanup(may_end.set)

        def on_change(values: Mapping[str, str]) -> None:
            if values:
                began.set()
                may_end.wait()

        self.daemon.grants, self.daemon.first_lines = False, [{"reset": True}, {"ack": "1"}]
        flags = self.rumor.watch("f/", name="w", on_change=on_change)
        stream = self.daemon.next_stream()
        for line in {"key": "f/a", "value": "1"}, {"ack": "2"}, {"current_until": now() + 600_000}:
            stream.put(line)
        began.wait(PATIENCE)
        count = len(self.daemon.requests)
        until(lambda: any("time" in each.query for each in self.daemon.requests[count:]))
        self.assertFalse(flags.connected)
        may_end.set()
        until(lambda: flags.connected)

    def test_asks_for_leases_in_a_steady_flow_of_acknowledgements(self) -> None:
        self.rumor.consume("news", len, on_gap=list, name="c")
        stream = self.daemon.next_stream()

        def has_asked_twice() -> bool:
            stream.put(record("1"))
            return sum("time" in each.query for each in self.daemon.requests[1:]) >= 2

        until(has_asked_twice)
        first, second = [int(each.query["time"]) for each in self.daemon.requests[1:] if "time" in each.query][:2]
        self.assertGreater(second - first, 1900)

    def test_a_watch_without_a_name_depends_on_the_contact_of_its_daemon(self) -> None:
        self.daemon.first_lines = [{"cursor": "1"}]
        flags = self.rumor.watch("f/")
        until(lambda: flags.connected)
        with mock.patch("rumor._lease._seconds", return_value=now() / 1000 + 2 * PATIENCE):
            self.assertFalse(flags.connected)
        self.daemon.headers = {"Rumor-Out-Of-Contact": "5"}
        until(lambda: "out of contact" in str(flags.error))
        self.assertFalse(flags.connected)

    def test_close_ends_the_process_before_its_stream(self) -> None:
        self.rumor.consume("news", len, on_gap=list, name="c").close()
        self.assertEqual(self.daemon.ended, [("process-1", True)])

    def test_a_failed_start_ends_the_process(self) -> None:
        self.daemon.grants, self.daemon.first_lines = False, [{"error": "removed", "code": "condition_failed"}]
        self.fails("condition_failed", "removed", lambda: self.rumor.consume("news", len, on_gap=list, name="c"))
        self.assertEqual(until(lambda: self.daemon.ended), [("process-1", True)])

    def test_an_exit_ends_only_the_own_process(self) -> None:
        self.run_program("""
            consumer = rumor.consume("news", len, on_gap=list, name="c")
            if os.fork():
                os.wait()
            while not consumer.connected:
                time.sleep(0.01)
        """)
        self.assertEqual([process for process, _ in self.daemon.ended], list(reversed(self.daemon.newest_stream)))
        self.assertEqual(len(self.daemon.ended), 2)

    def test_keeps_calling_without_a_readable_token_also_during_a_callback(self) -> None:
        def anonymous_calls() -> list[str]:
            return [each.query["process"] for each in self.daemon.requests if not each.authorization]

        self.token.write_text("bearer valid\n")
        may_end = threading.Event()
        self.daemon.first_lines = [CURRENT, record("1")]
        with Rumor(self.daemon.url, token_file=self.token, timeout=PATIENCE) as rumor:
            consumer = rumor.consume("news", lambda _: may_end.wait(PATIENCE), on_gap=list, name="c")
            self.token.unlink()
            until(anonymous_calls)
            self.daemon.next_stream().put(None)
            may_end.set()
            until(lambda: len(anonymous_calls()) >= 3)
            self.assertEqual((set(anonymous_calls()), consumer.connected), ({"process-1"}, False))


class ConsumerTest(ClientTest):
    def setUp(self) -> None:
        super().setUp()
        self.patch("rumor._consumer.FIRST_PAUSE_SECONDS", 0.05)

    def test_acknowledges_after_the_callback_and_at_close(self) -> None:
        began, may_end = threading.Event(), threading.Event()

        def callback(record: Record[str]) -> None:
            began.set()
            may_end.wait()

        consumer = self.rumor.consume("news", callback, on_gap=list, name="c", records=True)
        self.daemon.next_stream().put(record("1"))
        began.wait(PATIENCE)
        until(lambda: len(self.daemon.requests) > 1)  # a sign of life
        self.assertTrue(self.daemon.acks.empty())
        threading.Timer(0.05, may_end.set).start()
        consumer.close()
        self.assertEqual([each.body for each in self.daemon.requests if each.body], ["1"])

    def test_a_failed_record_is_followed_by_on_gap(self) -> None:
        calls: list[object] = []

        def on_gap() -> None:
            calls.append(("gap", consumer.connected))
            if len(calls) == 1:
                raise GeneratorExit

        consumer = self.rumor.consume("news", lambda text: calls.append(int(text)), on_gap=on_gap, name="c")
        until(lambda: consumer.connected)
        stream = self.daemon.next_stream()
        for line in record("1"), {"id": "2", "topic": "news", "payload_base64": "/w==", "ack": "2"}, record("3", "3"):
            stream.put(line)
        self.assertEqual([self.daemon.next_ack() for _ in range(3)], [("1", "failed"), ("2", "failed"), ("3", None)])
        self.assertEqual(calls, [("gap", False)] * 3 + [3])
        self.assertEqual((consumer.connected, consumer.error, len(self.daemon.sockets)), (True, None, 1))

    def test_a_durable_consumer_repeats_a_failed_record_with_growing_pauses(self) -> None:
        times = []

        def callback(payload: str) -> None:
            times.append(time.monotonic())
            if len(times) <= 3:
                raise KeyboardInterrupt

        self.daemon.first_lines = [CURRENT, record("1"), record("2")]
        self.rumor.consume("news", callback, on_gap=self.fail, name="c", durable=True)
        self.assertEqual([self.daemon.next_ack() for _ in range(3)], [("1", "retrying")] * 3)
        self.assertIn(self.daemon.next_ack(), [("1", None), ("1 2", None)])
        self.assertGreater(times[3] - times[2], 0.19)

    def test_a_record_that_always_fails_prevents_neither_start_nor_close(self) -> None:
        self.daemon.first_lines = [record("1"), CURRENT]
        with mock.patch("rumor._consumer.FIRST_PAUSE_SECONDS", 10 * PATIENCE):
            consumer = self.rumor.consume("news", int, on_gap=list, name="c", durable=True)
        self.assertEqual((consumer.connected, "ValueError" in str(consumer.error)), (False, True))
        consumer.close()
        self.assertEqual((self.daemon.next_ack(), len(self.daemon.ended)), (("1", "retrying"), 1))

    def test_a_cancelled_callback_fails_once(self) -> None:
        async def main() -> None:
            async def callback(payload: str) -> None:
                calls.append(payload)
                if payload == "cancel":
                    raise asyncio.CancelledError

            async with AsyncRumor(self.daemon.url, timeout=PATIENCE) as rumor:
                await rumor.consume("news", callback, on_gap=lambda: calls.append("gap"), name="c")
                for expected in ("1", "failed"), ("2", None):
                    self.assertEqual(await asyncio.to_thread(self.daemon.next_ack), expected)

        calls: list[str] = []
        self.daemon.first_lines = [CURRENT, record("1", "cancel"), record("2")]
        asyncio.run(main())
        self.assertEqual((calls, len(self.daemon.sockets)), (["cancel", "gap", "text"], 1))

    def test_repetitions_do_not_keep_an_event_loop_from_ending(self) -> None:
        async def main() -> None:
            rumor = AsyncRumor(self.daemon.url, timeout=PATIENCE)
            self.addCleanup(rumor._rumor.close)
            await rumor.consume("news", lambda _: asyncio.sleep(10 * PATIENCE), on_gap=list, name="c", durable=True)

        self.daemon.first_lines = [CURRENT, record("1")]
        asyncio.run(main())
        self.assertEqual(self.daemon.next_ack(), ("1", "retrying"))
        until(lambda: self.daemon.ended)

    def test_an_awaitable_is_no_success_without_a_loop(self) -> None:
        self.assertRaises(TypeError, self.rumor.consume, "news", asyncio.sleep, on_gap=list, name="c")
        self.daemon.first_lines = [CURRENT, record("1")]
        work = asyncio.sleep(0)
        self.addCleanup(work.close)
        self.rumor.consume("news", lambda _: work, on_gap=list, name="c")
        self.assertEqual(self.daemon.next_ack(), ("1", "failed"))

    def test_a_forgotten_process_is_connected_only_after_on_gap(self) -> None:
        on_gap = mock.Mock(side_effect=[ValueError(), None])
        consumer = self.rumor.consume("news", len, on_gap=on_gap, name="c")
        self.daemon.first_lines = ["", "", record("1")]
        self.daemon.next_stream().put(None)
        stream = self.daemon.next_stream()
        self.assertEqual((self.daemon.next_ack(), consumer.connected), (("1", None), False))
        stream.put(GAP)
        self.assertEqual([self.daemon.next_ack() for _ in range(2)], [("gap", "retrying"), ("gap", None)])
        self.assertFalse(consumer.connected)
        stream.put(CURRENT)
        until(lambda: consumer.connected)
        self.assertEqual({each.query["process"] for each in self.daemon.requests[1:]}, {"process-1"})

    def test_a_failed_on_gap_outlasts_the_connection(self) -> None:
        calls = mock.Mock(side_effect=[ValueError(), None, None])
        consumer = self.rumor.consume("news", calls, on_gap=calls, name="c")
        self.daemon.first_lines, self.daemon.answers_to_ids = [CURRENT, record("1")], [(0, "")]
        with mock.patch("rumor._consumer.FIRST_PAUSE_SECONDS", 10 * PATIENCE):
            stream = self.daemon.next_stream()
            stream.put(GAP)
            self.assertEqual(self.daemon.next_ack(), ("gap", "retrying"))
            self.assertFalse(consumer.connected)
            stream.put(None)
            self.assertEqual(self.daemon.next_ack(), ("1", None))
        self.assertEqual(calls.mock_calls, [mock.call(), mock.call(), mock.call("text")])

    def test_a_refused_acknowledgement_does_not_hide_a_takeover(self) -> None:
        consumer = self.rumor.consume("news", len, on_gap=list, name="c", durable=True)
        self.daemon.answers_to_ids = [(404, {"code": "not_known", "detail": "no such process"})]
        stream = self.daemon.next_stream()
        stream.put(record("1"))
        until(lambda: "no such process" in str(consumer.error))
        stream.put({"error": "taken over", "code": "condition_failed"})
        consumer._streams.get()._thread.join(PATIENCE)
        self.assertEqual((str(consumer.error), self.daemon.streams.qsize()), ("taken over", 0))
        self.assertEqual(self.daemon.ended, [("process-1", True)])

    def test_keeps_its_connection_open_until_it_has_another(self) -> None:
        self.token.write_text("bearer valid\n")
        with Rumor(self.daemon.url, token_file=self.token, timeout=PATIENCE) as rumor:
            consumer = rumor.consume("news", len, on_gap=list, name="c")
            first, stream = self.daemon.sockets[0], self.daemon.next_stream()
            self.token.unlink()
            stream.put(record("1"))

            def has_given_up() -> bool:
                stream.put("")
                return consumer._streams.get()._acks is None

            until(has_given_up)
            self.assertEqual(select.select([first], [], [], 0.2)[0], [])
            self.token.write_text("bearer valid\n")
            until(lambda: select.select([first], [], [], 0)[0])
            self.assertEqual(len(self.daemon.sockets), 2)

    def test_awaits_callbacks_on_the_loop_of_the_caller(self) -> None:
        async def main() -> None:
            loop = asyncio.get_running_loop()

            async def callback(payload: str) -> None:
                await asyncio.sleep(0.01)
                assert asyncio.get_running_loop() is loop and payload == "good"

            async with AsyncRumor(self.daemon.url, timeout=PATIENCE) as rumor:
                await rumor.consume("news", callback, on_gap=list, name="c")
                for expected in ("1", "failed"), ("2", None):
                    self.assertEqual(await asyncio.to_thread(self.daemon.next_ack), expected)

        self.daemon.first_lines = [CURRENT, record("1", "bad"), record("2", "good")]
        asyncio.run(main())


class WatchTest(ClientTest):
    def test_changes_at_once_and_keeps_the_values_after_a_refusal(self) -> None:
        seen = []

        def check(values: Mapping[str, str]) -> None:
            seen.append(dict(values))
            int(values["b"])

        self.daemon.first_lines = [{"reset": True}, {"key": "f/b", "value": "1"}, {"ack": "1"}]
        flags = self.rumor.watch("f/", name="w", on_change=check)
        stream = self.daemon.next_stream()
        self.assertEqual(self.daemon.next_ack(), ("1", None))
        for value, outcome, visible in ("x", "failed", "1"), ("1", None, "1"), ("2", None, "2"):
            for line in {"key": "f/b", "deleted": True}, {"key": "f/b", "value": value}, {"ack": value}:
                stream.put(line)
            self.assertEqual((self.daemon.next_ack(), dict(flags)), ((value, outcome), {"b": visible}))
        self.assertEqual(seen, [{"b": "1"}, {"b": "x"}, {"b": "2"}])
