import asyncio
import gc
import itertools
import json
import queue
import threading
import time
from concurrent.futures import Future
from typing import Any
from unittest import mock

from fake_daemon import CONFIRMED, DENIED, PATIENCE, Request
from test_client import GAP, ClientTest, until

from rumor import AsyncRumor, Cache, CacheStats, Rumor, RumorError, WaitError
from rumor._lease import now

FAILED = (503, {"code": "unreachable", "detail": "it is starting"})
UNCONFIRMED = (424, {"id": "n1~a/2", "handled": False, "hosts": 2, "handled_hosts": 1, "consumers": []})


def new(_: object) -> str:
    return "new"


def old(_: object) -> str:
    return "old"


class CacheTest(ClientTest):
    def setUp(self) -> None:
        super().setUp()
        self.patch("rumor._store.MAX_SHARE_SECONDS", 10 * PATIENCE)
        self.patch("rumor._stream.BRIEF_SECONDS", PATIENCE)

    def connect(self, name: str = "rows", **options: Any) -> Cache:
        cache = self.rumor.cache(name, **options)
        until(lambda: cache.connected)
        self.stream = self.daemon.next_stream()
        return cache

    def deliver(self, *lines: object) -> None:
        """Returns when the client has handled the lines."""
        for line in *lines, {"id": "end", "topic": "cache.unknown", "payload": "", "ack": "end"}:
            self.stream.put(line)
        while not self.daemon.next_ack()[0].endswith("end"):
            pass

    def deliver_purge(self, key: str) -> None:
        self.deliver({"id": "1", "topic": "cache.rows", "payload": key, "ack": "1"})

    def held_get(self, cache: Cache, key: str) -> tuple[Future[object], Future[str]]:
        """Returns when the load runs. It ends with the result of the second future."""
        began, value = threading.Event(), Future[str]()
        self.addCleanup(value.cancel)

        def load(_: str) -> str:
            began.set()
            return value.result()

        result = self.in_thread(cache.get, key, load)
        self.assertTrue(began.wait(PATIENCE))
        return result, value

    def waiting_get(self, cache: Cache, key: str) -> Future[object]:
        """Returns when it waits for the running load."""
        waiters: Any = cache._stores.get()._permits[key].load
        count, result = len(waiters._waiters), self.in_thread(cache.get, key, new)
        until(lambda: len(waiters._waiters) > count)
        return result

    def opened(self) -> list[Request]:
        return [each for each in self.daemon.requests if each.path.endswith("/records")]


class ReadTest(CacheTest):
    def test_keeps_values_and_none_but_no_exception(self) -> None:
        rows, load = self.connect(), mock.Mock(side_effect=[ValueError(), None])
        self.assertRaises(ValueError, rows.get, 7, load)
        self.assertEqual([rows.get(7, load), rows.get("7", load)], [None, None])
        self.assertEqual((load.mock_calls, rows.stats), ([mock.call(7)] * 2, CacheStats(1, 2, 0, 0, 1)))

    def test_refuses_bad_arguments(self) -> None:
        rows: Any = self.rumor.cache("rows")
        for key in None, True, 1.0, b"key", [None]:
            self.assertRaisesRegex(TypeError, "str or int", rows.get, key, new)
            self.assertRaisesRegex(TypeError, "str or int", rows.purge, key)
        for name in "", "..", "a/b", "a*", "a\n", "a" * 65:
            self.assertRaisesRegex(ValueError, "1 to 64", self.rumor.cache, name)
        self.assertRaisesRegex(ValueError, "max_entries", self.rumor.cache, "other", max_entries=0)
        self.assertRaisesRegex(ValueError, "ttl", self.rumor.cache, "other", ttl=float("nan"))
        self.assertRaisesRegex(ValueError, "ttl .* seconds, not '5m'", self.rumor.cache, "other", ttl="5m")
        self.assertRaisesRegex(TypeError, "True or False", self.rumor.cache, "other", serve_stale="false")
        self.assertRaisesRegex(ValueError, "exists with", self.rumor.cache, "rows", serve_stale=True)
        self.assertRaisesRegex(TypeError, "AsyncRumor", rows.get, 0, asyncio.sleep)
        self.assertIs(self.rumor.cache("rows"), rows)

    def test_limits_the_size_and_the_age(self) -> None:
        clock = mock.Mock(return_value=0)
        self.patch("rumor._store.clock", clock)
        rows = self.connect(max_entries=3, ttl=10)
        for clock.return_value, key in enumerate(("evicted", "brief", "usual", "long")):
            rows.get(key, lambda _: "old")
        for clock.return_value, size in (3, 3), (11.5, 2), (14, 0):
            self.assertEqual(rows.stats.size, size)
        self.assertEqual(rows.get("long", new), "new")

    def test_neither_stores_nor_shares_without_a_lease(self) -> None:
        self.daemon.grants = False
        rows = self.rumor.cache("rows")
        first, value = self.held_get(rows, "key")
        self.assertEqual(rows.get("key", new), "new")
        self.daemon.next_stream().put({"current_until": now() + 600_000})
        until(lambda: rows.connected)
        value.set_result("old")
        self.assertEqual((first.result(PATIENCE), rows.stats), ("old", CacheStats(0, 0, 2, 0, 0)))

    def test_a_record_purges_its_key_or_all(self) -> None:
        rows, head = self.connect(), {"id": "1", "topic": "cache.rows", "ack": "1"}
        for line, size in ({"payload": "1"}, 1), ({"payload": ""}, 0), ({"payload_base64": "/w=="}, 0):
            for key in 1, 2:
                rows.get(key, old)
            self.deliver(head | line)
            self.assertEqual((rows.stats.size, rows.get(1, new)), (size, "new"))

    def test_an_unseen_lapse_a_gap_and_a_new_connection_overtake_everything(self) -> None:
        def lapse() -> None:
            later = now() + 20 * PATIENCE * 1000
            self.patch("rumor._lease._seconds", lambda: later / 1000)
            self.deliver({"current_until": later + 1000})

        def reconnect() -> None:
            self.stream.put(None)
            self.stream = self.daemon.next_stream()

        rows = self.connect()
        for event in lapse, lambda: self.deliver(GAP), reconnect:
            rows.get("stored", old)
            result, value = self.held_get(rows, "loading")
            event()
            until(lambda: rows.connected)
            value.set_result("old")
            self.assertEqual((result.result(PATIENCE), rows.stats.size), ("old", 0))

    def test_a_renewal_keeps_the_values_and_an_expiry_ends_them(self) -> None:
        rows, end = self.connect(), now() + 100 * PATIENCE * 1000
        rows.get("key", old)
        self.deliver({"current_until": end})
        self.assertEqual(rows.get("key", new), "old")
        self.patch("rumor._lease._seconds", lambda: end / 1000)
        self.daemon.grants = False
        self.assertEqual((rows.get("key", new), rows.connected), ("new", False))

    def test_serve_stale_needs_only_its_first_lease(self) -> None:
        self.daemon.refuses_streams = True
        rows = self.rumor.cache("rows", serve_stale=True)
        self.assertEqual([rows.get("key", old), rows.get("key", new)], ["old", "new"])
        self.daemon.refuses_streams = False
        self.connect(serve_stale=True).get("key", old)
        self.daemon.refuses_streams = True
        self.stream.put(None)
        until(lambda: not rows.connected)
        self.assertEqual([rows.get("key", new), rows.get(2, old), rows.get(2, new)], ["old"] * 3)
        self.daemon.refuses_streams = False
        until(lambda: rows.connected)
        self.assertEqual(rows.stats.size, 0)
        request = self.opened()[-1]
        self.assertEqual((request.path, "cache" in request.query), ("/v1/consumers/caches.stale/records", False))

    def test_serve_stale_ends_with_its_process(self) -> None:
        rows = self.connect(serve_stale=True)
        rows.get("key", old)
        self.daemon.refuses_streams = True
        self.rumor.cache("other", serve_stale=True)
        until(lambda: self.daemon.ended)
        self.assertEqual(rows.get("key", new), "new")

    def test_a_lookup_fills_once_unless_it_is_overtaken(self) -> None:
        rows = self.connect()
        overtaken, other = rows._lookup("key"), rows._lookup("other")
        self.deliver_purge("key")
        later = rows._lookup("key")
        for found, value in (later, "new"), (overtaken, "old"), (other, "first"), (other, "second"):
            found.fill(value)
        rows._lookup("key").fill("after a hit")
        self.assertEqual([rows._lookup(key).value for key in ("key", "other")], ["new", "first"])
        rows._lookup("abandoned")
        gc.collect()
        self.assertEqual(len(rows._stores.get()._permits), 0)


class LoadTest(CacheTest):
    def test_misses_share_a_load_and_its_exception(self) -> None:
        rows = self.connect()
        first, value = self.held_get(rows, "key")
        second = self.waiting_get(rows, "key")
        value.set_exception(error := ValueError())
        self.assertEqual([each.exception(PATIENCE) for each in (first, second)], [error, error])
        first, value = self.held_get(rows, "key")
        second = self.waiting_get(rows, "key")
        self.deliver_purge("other")
        value.set_result("old")
        self.assertEqual([each.result(PATIENCE) for each in (first, second)], ["old", "old"])

    def test_nobody_shares_an_overtaken_load(self) -> None:
        rows = self.connect()
        for purge in self.deliver_purge, rows.purge:
            first, value = self.held_get(rows, "key")
            early = self.waiting_get(rows, "key")
            purge("key")
            self.assertEqual(rows.get("key", new), "new")
            value.set_result("old")
            results = first.result(PATIENCE), early.result(PATIENCE), rows.get("key", old)
            self.assertEqual(results, ("old", "new", "new"))
            rows.clear()

    def test_loads_can_read_their_own_and_each_others_keys(self) -> None:
        rows, both = self.connect(), threading.Barrier(2)

        def load(key: int) -> str:
            both.wait(PATIENCE)
            return rows.get(-key, new) and rows.get(key, new)

        results = [self.in_thread(rows.get, key, load) for key in (1, -1)]
        self.assertEqual([each.result(PATIENCE) for each in results], ["new", "new"])

    def test_a_load_that_hangs_does_not_block_its_key(self) -> None:
        self.patch("rumor._store.MAX_SHARE_SECONDS", 0.05)
        rows = self.connect()
        self.held_get(rows, "key")
        self.assertEqual(rows.get("key", new), "new")


class StreamTest(CacheTest):
    def test_a_further_cache_replaces_the_stream(self) -> None:
        logs, rows = self.logs(), self.connect()
        rows.get("key", old)
        self.daemon.refuses_streams = True
        other = self.rumor.cache("other")
        self.assertEqual((other.connected, other._lookup("key")._permit), (False, None))
        self.daemon.refuses_streams = False
        until(lambda: other.connected)
        query = self.opened()[-1].query
        self.assertEqual(
            (query["topics"], query["cache"], "process" in query), ("cache.rows,cache.other", "true", False)
        )
        self.assertEqual((self.daemon.ended, rows.stats.size), ([("process-1", True)], 0))
        self.assertEqual([each for each in logs if "no right" not in each], [])

    def test_many_caches_share_a_pattern(self) -> None:
        caches = [self.rumor.cache(f"c{number}") for number in range(33)]
        until(lambda: caches[-1].connected)
        count = len(self.opened())
        self.assertTrue(self.rumor.cache("later").connected)
        self.assertEqual([each.query["topics"] for each in self.opened()[count - 1 :]], ["cache.*"])

    def test_gives_up_its_lease_and_returns_after_a_stop_or_a_removal(self) -> None:
        rows = self.connect()
        for count, code in enumerate(["stopped", "condition_failed"], 1):
            rows.get("key", old)
            self.stream.put({"error": "the end", "code": code})
            self.connect_again(rows)
            self.assertEqual((len(self.daemon.ended), rows.stats.size), (count, 0))
            self.assertNotIn("process", self.opened()[-1].query)

    def connect_again(self, rows: Cache) -> None:
        self.stream = self.daemon.next_stream()
        until(lambda: rows.connected)

    def test_logs_an_error_once_and_only_after_a_read(self) -> None:
        self.daemon.refuses_streams = True
        logs, rows = self.logs(), self.rumor.cache("rows")
        rows.purge("key")
        until(lambda: len(self.opened()) >= 2)
        self.assertEqual((logs, str(rows.error)), ([], "no right"))
        rows.get("key", new)
        count = len(self.opened())
        until(lambda: len(self.opened()) >= count + 3)
        self.assertEqual(logs, ["the consumer 'caches': no right"])

    def test_close_gives_up_the_lease(self) -> None:
        rows = self.connect()
        rows.get("key", old)
        self.rumor.close()
        self.assertEqual((rows.get("key", new), rows.connected), ("new", False))
        self.assertEqual(until(lambda: self.daemon.ended), [("process-1", True)])
        self.fails("stopped", "closed", rows.clear)


class PurgeTest(CacheTest):
    def setUp(self) -> None:
        super().setUp()
        self.patch("rumor._purges.MAX_OUTAGE_SECONDS", 10 * PATIENCE)
        self.patch("rumor._purges.MIN_WAIT_SECONDS", 2 * PATIENCE)
        self.rows = self.connect()

    def hold_purges(self) -> None:
        self.held: queue.Queue[tuple[object, Future[Any]]] = queue.Queue()

        def hold(request: Request) -> Any:
            answer = Future[Any]()
            self.held.put((json.loads(request.body or "null"), answer))
            return answer.result(PATIENCE)

        self.daemon.on_purge = hold
        self.addCleanup(setattr, self.daemon, "on_purge", lambda _: CONFIRMED)

    def purge(self, *keys: Any) -> None:
        self.rows.purge(*keys, within=PATIENCE)

    def sent(self) -> list[object]:
        """The keys of each request, or None for a clear."""
        return [json.loads(each.body or "null") for each in self.daemon.requests if "/caches/rows/" in each.path]

    def test_sends_keys_or_else_a_clear(self) -> None:
        self.purge([])
        self.purge(2, "ü", "2")
        self.purge(range(4096))
        for keys in itertools.count(), ["a", ""], "\ud800", ["a" * 300_000, "b" * 300_000]:
            self.purge(keys)
        self.assertEqual(self.sent(), [["2", "ü"], sorted(map(str, range(4096))), *[None] * 4])

    def test_gives_the_daemon_the_time_of_the_caller(self) -> None:
        self.rows.purge("key", within=PATIENCE)
        self.rows.purge("key", within=3600)
        brief, long = [int(each.query["within"][:-2]) for each in self.daemon.requests if "within" in each.query]
        self.assertEqual(brief, 2 * PATIENCE * 1000)
        self.assertTrue(3_600_000 - PATIENCE * 1000 < long <= 3_599_500, long)

    def test_acts_at_home_first_and_joins_the_purges_behind_an_open_request(self) -> None:
        self.patch("rumor._purges.SPACING_SECONDS", 10 * PATIENCE)
        self.hold_purges()
        self.rows.get("a", old)
        first = self.in_thread(self.purge, "a")
        _, answer = self.held.get(timeout=PATIENCE)
        self.assertEqual(self.rows.stats.size, 0)
        later = [self.in_thread(self.purge, key) for key in "abc"]
        until(lambda: len(self.rows._purges.get()._queue.callers) == 3)
        answer.set_result(CONFIRMED)
        keys, answer = self.held.get(timeout=PATIENCE)
        self.assertEqual((first.result(PATIENCE), keys, any(map(Future.done, later))), (None, ["a", "b", "c"], False))
        answer.set_result(UNCONFIRMED)
        self.assertEqual([type(each.exception(PATIENCE)) for each in later], [WaitError] * 3)
        self.assertEqual((self.rows.stats.unconfirmed, bool(self.rows._purges.get()._queue)), (3, False))

    def test_a_request_that_hangs_holds_neither_its_caller_nor_the_next_one(self) -> None:
        self.hold_purges()
        self.fails("outcome_unknown", "not confirmed after 0.05 s", lambda: self.rows.purge("a", within=0.05))
        _, first = self.held.get(timeout=PATIENCE)
        second = self.in_thread(self.purge, "b")
        self.held.get(timeout=PATIENCE)[1].set_result(CONFIRMED)
        self.assertEqual((second.result(PATIENCE), self.rows.stats.unconfirmed), (None, 1))
        first.set_result(CONFIRMED)

    def test_a_caller_waits_through_a_brief_outage(self) -> None:
        self.daemon.on_purge = mock.Mock(side_effect=[(0, ""), FAILED, (200, {"id": "no report"}), CONFIRMED])
        self.purge("a")
        self.assertEqual((self.sent(), self.rows.stats.unconfirmed), ([["a"]] * 4, 0))

    def test_fails_at_once_in_a_long_outage_and_repeats_a_bounded_queue(self) -> None:
        self.patch("rumor._purges.MAX_OUTAGE_SECONDS", 0)
        self.daemon.on_purge = lambda _: FAILED
        began = time.monotonic()
        for start in range(0, 10_000, 100):
            with self.assertRaisesRegex(RumorError, "it is starting"):
                self.purge(range(start, start + 100))
        self.assertLess(time.monotonic() - began, PATIENCE)
        stored = self.daemon.on_purge = mock.Mock(return_value=CONFIRMED)
        until(lambda: any(each.args[0].path.endswith("/clear") for each in stored.mock_calls))
        self.assertEqual(self.rows.stats.unconfirmed, 100)

    def test_a_refusal_fails_at_once_and_is_repeated(self) -> None:
        invalid = (400, {"code": "invalid", "detail": "bad key"})
        self.daemon.on_purge = mock.Mock(side_effect=[DENIED, invalid, CONFIRMED])
        self.fails("denied", "no right", lambda: self.purge("a"))
        until(lambda: len(self.sent()) == 3)
        self.assertEqual(self.sent(), [["a"], ["a"], None])

    def test_close_logs_a_lost_purge(self) -> None:
        logs, self.daemon.on_purge = self.logs(), lambda _: FAILED
        self.assertRaises(RumorError, self.rows.purge, "a", "b", within=0.01)
        self.rumor.close()
        self.assertRegex(logs[-1], "'rows' has lost the purge of 2 keys")

    def test_an_exit_stores_the_queue(self) -> None:
        self.daemon.on_purge = lambda request: UNCONFIRMED if request.query["within"] == "1ms" else FAILED
        self.run_program(f"""
            import contextlib, logging, rumor._handle as handles
            from rumor import RumorError
            logging.disable()
            handles.BRIEF_SECONDS = {PATIENCE}
            with contextlib.suppress(RumorError):
                rumor.cache("rows").purge("a", within=0.01)
        """)
        self.assertEqual([each.body for each in self.daemon.requests if each.query.get("within") == "1ms"], ['["a"]'])


class AsyncTest(CacheTest):
    def setUp(self) -> None:
        super().setUp()
        client = AsyncRumor(self.daemon.url, timeout=PATIENCE)
        self.addCleanup(client._rumor.close)

        async def create() -> Any:
            return client.cache("rows")

        self.rows = asyncio.run(create())
        until(lambda: self.rows.connected)
        self.stream = self.daemon.next_stream()

    def test_outlives_its_loop_and_hits_without_suspending(self) -> None:
        self.assertEqual(asyncio.run(self.rows.get("key", lambda _: asyncio.sleep(0, "old"))), "old")
        with self.assertRaises(StopIteration) as end:
            self.rows.get("key", new).send(None)
        self.assertEqual(end.exception.value, "old")
        self.deliver_purge("key")
        self.assertEqual(asyncio.run(self.rows.get("key", new)), "new")
        asyncio.run(self.rows.purge("key", within=PATIENCE))
        self.assertEqual(self.rows.stats, CacheStats(1, 2, 0, 0, 0))

    def test_a_cancelled_caller_fails_no_other(self) -> None:
        async def main() -> None:
            may_end = asyncio.Event()
            load = mock.Mock(side_effect=lambda _: may_end.wait())
            tasks = [asyncio.create_task(self.rows.get("key", load)) for _ in range(4)]
            await asyncio.sleep(0)
            for each in tasks[1], tasks[0]:
                each.cancel()
                await asyncio.wait([each])
            may_end.set()
            self.assertEqual((await asyncio.gather(*tasks[2:]), load.call_count), ([True, True], 2))

        asyncio.run(main())

    def test_a_load_can_read_its_own_key_in_another_task(self) -> None:
        self.assertEqual(asyncio.run(self.rows.get(1, lambda key: asyncio.gather(self.rows.get(key, new)))), ["new"])

    def test_a_purge_has_a_deadline(self) -> None:
        self.daemon.on_purge = lambda _: FAILED
        self.assertRaises(RumorError, asyncio.run, self.rows.clear(within=0.05))
        self.assertEqual(self.rows.stats.unconfirmed, 1)


class WithoutClusterTest(CacheTest):
    def test_caches_are_local_and_other_requests_fail(self) -> None:
        with mock.patch.dict("os.environ", RUMOR_URL="none", RUMOR_NODE="n1,n2"), Rumor() as rumor:
            rows = rumor.cache("rows")
            self.assertEqual([rows.get(1, old), rows.get(1, new), rows.connected], ["old", "old", True])
            rows.purge(1)
            self.assertEqual(rows.get(1, new), "new")
            for request in rumor.get, rumor.delete, rumor.watch:
                self.assertRaisesRegex(RumorError, "RUMOR_URL=none", request, "key")

    def test_only_a_cache_needs_cachetools(self) -> None:
        self.assertEqual(self.run_program('print(rumor.set("key", "value").id)', "-SE"), "n1~a/1\n")
