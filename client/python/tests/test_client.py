"""Run these tests in client/python with `python3 -m unittest discover -s tests`."""

import asyncio
import logging
import os
import pickle
import select
import tempfile
import threading
import time
import unittest
from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path
from unittest import mock

from fake_daemon import CURRENT, PATIENCE, FakeDaemon

from rumor import AsyncRumor, Record, Rumor, RumorError, WaitError
from rumor._settings import Settings
from rumor._token import read_token

GAP = {"gap": {}, "ack": "gap"}
LOCAL_TOKEN = f"bearer secret\nserver {'A' * 43}\nnode "
logging.disable()


def record(id: str, payload: str = "text") -> dict[str, str]:
    return {"id": id, "topic": "news", "payload": payload, "ack": id}


def until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline, "the condition has not come true"
        time.sleep(0.005)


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
        secret = mock.patch("rumor._local.SECRET_OF_PACKAGE", str(self.token.with_name("cluster.secret")))
        secret.start()
        self.addCleanup(secret.stop)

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

    def test_checks_a_write_before_it_is_sent(self) -> None:
        self.assertRaises(TypeError, self.rumor.set, "key", None)
        self.assertRaises(ValueError, self.rumor.set, "key", "value", wait="handled", within=0)
        self.assertEqual(self.daemon.requests, [])


class ConsumerTest(ClientTest):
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

    def test_fails_a_record_and_continues(self) -> None:
        binary = {"id": "2", "topic": "news", "payload_base64": "/w==", "ack": "2"}
        self.daemon.first_lines = [CURRENT, record("1"), binary, record("3", "3")]
        self.rumor.consume("news", int, on_gap=list, name="c")
        self.assertEqual([self.daemon.next_ack() for _ in range(3)], [("1", "failed"), ("2", "failed"), ("3", None)])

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
        for outcome in "retrying", None:
            stream = self.daemon.next_stream()
            self.assertEqual((self.daemon.next_ack(), consumer.connected), (("1", None), False))
            stream.put(GAP)
            self.assertEqual(self.daemon.next_ack(), ("gap", outcome))
        self.assertFalse(consumer.connected)
        stream.put(CURRENT)
        until(lambda: consumer.connected)
        self.assertEqual({each.query["process"] for each in self.daemon.requests[1:]}, {"process-1"})

    def test_a_failed_on_gap_outweighs_the_word_of_the_daemon(self) -> None:
        consumer = self.rumor.consume("news", len, on_gap=mock.Mock(side_effect=[ValueError(), None]), name="c")
        self.daemon.first_lines = [CURRENT, record("1")]
        self.daemon.next_stream().put(GAP)
        self.assertEqual([self.daemon.next_ack() for _ in range(2)], [("gap", "retrying"), ("1", None)])
        self.assertFalse(consumer.connected)
        self.daemon.next_stream().put(GAP)
        until(lambda: consumer.connected)

    def test_is_cut_off_by_silence_and_with_its_daemon(self) -> None:
        consumer = self.rumor.consume("news", len, on_gap=list, name="c")
        self.assertTrue(consumer.connected)
        with mock.patch("rumor._acks.MAX_SILENCE_SECONDS", 0):
            self.assertFalse(consumer.connected)
        self.daemon.headers = {"Rumor-Out-Of-Contact": "5"}
        self.daemon.next_stream().put(record("1"))
        until(lambda: not consumer.connected)
        self.assertIn("out of contact", str(consumer.error))

    def test_a_refused_acknowledgement_does_not_hide_a_takeover(self) -> None:
        consumer = self.rumor.consume("news", len, on_gap=list, name="c", durable=True)
        self.daemon.answers = [(404, {"code": "not_known", "detail": "no such process"})]
        stream = self.daemon.next_stream()
        stream.put(record("1"))
        until(lambda: consumer.error)
        stream.put({"error": "taken over", "code": "condition_failed"})
        consumer._thread.join(PATIENCE)
        self.assertEqual((str(consumer.error), self.daemon.streams.qsize()), ("taken over", 0))

    def test_keeps_its_connection_open_until_it_has_another(self) -> None:
        self.token.write_text("bearer valid\n")
        with Rumor(self.daemon.url, token_file=self.token, timeout=PATIENCE) as rumor:
            consumer = rumor.consume("news", len, on_gap=list, name="c")
            first, stream = self.daemon.sockets[0], self.daemon.next_stream()
            self.token.unlink()
            stream.put(record("1"))

            def has_given_up() -> bool:
                stream.put("")
                return consumer._acks is None

            until(has_given_up)
            self.assertEqual(select.select([first], [], [], 0.2)[0], [])
            self.token.write_text("bearer valid\n")
            until(lambda: select.select([first], [], [], 0)[0])
            self.assertEqual(len(self.daemon.sockets), 2)

    def test_a_child_is_a_new_process_and_gets_a_gap(self) -> None:
        cache = {"/prices": "old"}
        temporary = self.rumor.consume("news", len, on_gap=cache.clear, name="temporary")
        durable = self.rumor.consume("news", len, on_gap=list, name="durable", durable=True)
        if not (child := os.fork()):
            os._exit(0 if temporary.connected and not durable.connected and not cache else 1)
        self.assertEqual(os.waitpid(child, 0)[1], 0)
        opened = [(each.path, "process" in each.query) for each in self.daemon.requests if "topics" in each.query]
        self.assertEqual(opened[2:], [("/v1/consumers/temporary/records", False)])
        self.daemon.next_stream().put(record("1"))
        self.assertEqual((self.daemon.next_ack(), len(cache)), (("1", None), 1))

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
