import asyncio
import json
import socket
from typing import Any

from fake_daemon import PATIENCE, Request
from test_client import ClientTest, until

from rumor import AsyncRumor, Flags, Rumor

DEFAULTS: dict[str, Any] = {"on": True, "limit": 10, "rate": 0.5, "text": "plain"}


class FlagsTest(ClientTest):
    def setUp(self) -> None:
        super().setUp()
        self.patch("rumor._stream.SETTLE_SECONDS", 10 * PATIENCE)
        self.daemon.first_lines = [{"reset": True}, {"ack": "0"}]

    def start(self, defaults: dict[str, Any] = DEFAULTS) -> Flags:
        flags = self.rumor.flags("f/", name="shop", defaults=defaults)
        self.stream, self.first_ack = self.daemon.next_stream(), self.daemon.acks.get(timeout=PATIENCE)
        return flags

    def change(self, **values: str | None) -> Request:
        for key, value in values.items():
            self.stream.put({"key": "f/" + key} | ({"deleted": True} if value is None else {"value": value}))
        self.stream.put({"ack": "1"})
        return self.daemon.acks.get(timeout=PATIENCE)

    def test_parses_by_the_type_of_the_default(self) -> None:
        flags = self.start()
        self.assertEqual((json.loads(self.daemon.requests[0].body), dict(flags)), (list(DEFAULTS), DEFAULTS))
        for key, text, value in [
            ("on", "\ufeff OFF\r\n", False),
            ("on", "True", True),
            ("limit", " +007\n", 7),
            ("limit", None, 10),
            ("rate", "-2", -2.0),
            ("rate", ".5E+1", 5.0),
            ("text", " on\n", " on\n"),
            ("text", "", ""),
        ]:
            outcome = self.change(**{key: text}, undeclared="?").query.get("outcome")
            self.assertEqual((outcome, flags[key], type(flags[key])), (None, value, type(value)))

    def test_refuses_a_value_for_its_key_alone(self) -> None:
        flags = self.start()
        self.change(on="off", limit="1", rate="1")
        for key, texts in [
            ("on", ["", "1", "of"]),
            ("limit", ["1.0", "1_0", "\u0663", "0x1"]),
            ("rate", ["nan", "inf", "1e999", "1_0", "1,5", "."]),
        ]:
            for text in texts:
                query = self.change(**{key: text}, text=text).query
                self.assertEqual((query["outcome"], query["key"], flags["text"]), ("failed", key, text))
                self.assertEqual((flags["on"], flags["limit"], flags["rate"]), (False, 1, 1.0))
            self.assertNotIn("outcome", self.change(on="off", limit="1", rate="1").query)
        self.assertIsNone(until(lambda: flags.connected) and flags.error)

    def test_starts_in_spite_of_bad_values_and_does_not_show_them(self) -> None:
        bad = [{"key": "f/limit", "value": "secret"}, {"key": "f/text", "value_base64": "/w=="}]
        self.daemon.first_lines[1:1] = bad
        logs, flags = self.logs(), self.start()
        reason = "'f/limit' must be an integer; 'f/text' must be UTF-8 text"
        self.assertEqual((dict(flags), str(flags.error), until(lambda: flags.connected)), (DEFAULTS, reason, True))
        for query in self.first_ack.query, self.change(on="off").query:
            self.assertEqual((query["key"], query["reason"]), ("limit,text", reason))
        self.assertEqual(logs, ["the watch of 'f/': " + reason])

    def test_names_at_most_32_refused_keys(self) -> None:
        names = [f"flag{number}" for number in range(33)]
        self.start(dict.fromkeys(names, 1))
        self.assertEqual(self.change(**dict.fromkeys(names[:32], "x")).query["key"].split(","), names[:32])
        query = self.change(flag32="x").query
        self.assertEqual((query["outcome"], "key" in query), ("failed", False))

    def test_starts_without_a_right_and_keeps_trying(self) -> None:
        self.daemon.refuses_streams = True
        self.daemon.first_lines.insert(1, {"key": "f/limit", "value": "3"})
        flags = self.rumor.flags("f/", name="shop", defaults=DEFAULTS)
        self.assertEqual((dict(flags), flags.connected, str(flags.error)), (DEFAULTS, False, "no right"))
        self.daemon.refuses_streams = False
        until(lambda: flags["limit"] == 3)

    def test_starts_with_a_daemon_that_hangs(self) -> None:
        self.patch("rumor._stream.SETTLE_SECONDS", 0.05)
        with (
            socket.create_server(("127.0.0.1", 0)) as hung,
            Rumor(f"http://127.0.0.1:{hung.getsockname()[1]}", timeout=10 * PATIENCE) as rumor,
        ):
            self.assertEqual(dict(rumor.flags("f/", name="shop", defaults=DEFAULTS)), DEFAULTS)

    def test_outlives_its_event_loop(self) -> None:
        client = AsyncRumor(self.daemon.url, timeout=PATIENCE)
        self.addCleanup(client._rumor.close)
        flags = asyncio.run(client.flags("f/", name="shop", defaults=DEFAULTS))
        self.stream = self.daemon.next_stream()
        self.change(limit="3")
        until(lambda: flags["limit"] == 3)

    def test_refuses_bad_declarations_and_names(self) -> None:
        flags = self.start()
        for read in flags.get, flags.__getitem__:
            self.assertRaisesRegex(KeyError, "'of' .* on, limit, rate, text", read, "of")
        self.assertEqual(("of" in flags, "on" in flags), (False, True))
        self.assertRaisesRegex(TypeError, "bool, int, float or str", self.start, {"on": None})
        self.assertRaisesRegex(ValueError, "1 to 256", self.start, {})
        self.assertRaisesRegex(ValueError, "'f/f/on'", self.start, {"f/on": True})
        self.assertRaisesRegex(ValueError, "'fon'", self.rumor.flags, "f", name="shop", defaults={"on": True})
        self.assertRaisesRegex(ValueError, "1 to 64", self.rumor.flags, "f/", name="a b", defaults=DEFAULTS)
        self.fails("invalid", "RUMOR_URL=none", lambda: flags.override({"on": False}))

    def test_a_test_can_override_them_without_a_cluster(self) -> None:
        with Rumor("none") as rumor:
            flags = rumor.flags("f/", name="shop", defaults=DEFAULTS)
            first = flags.override({"on": False, "limit": 1})
            with flags.override({"limit": 2, "rate": 3}):
                self.assertEqual(dict(flags), DEFAULTS | {"on": False, "limit": 2, "rate": 3.0})
                first.close()
                self.assertEqual((flags["on"], flags["limit"]), (True, 2))
            self.assertRaisesRegex(TypeError, "must be bool", flags.override, {"limit": 3, "on": "off"})
            self.assertRaises(KeyError, flags.override, {"of": True})
            self.assertEqual((dict(flags), flags.connected, flags.error), (DEFAULTS, True, None))
