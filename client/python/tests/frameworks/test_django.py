# mypy: disable-error-code="import-not-found, import-untyped, misc, untyped-decorator"
"""Needs Django, so the other tests do not discover it: `PYTHONPATH=.:tests python tests/frameworks/test_django.py`."""

import asyncio
import itertools
import json
import math
import os
import tempfile
import time
import unittest
import warnings
from collections import defaultdict
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from typing import Any
from unittest.mock import patch

import django
from asgiref.testing import ApplicationCommunicator
from django.conf import settings
from django.contrib.sessions.backends.cached_db import SessionStore
from django.core.asgi import get_asgi_application
from django.core.cache import cache, caches, close_caches
from django.core.exceptions import ImproperlyConfigured
from django.core.management import call_command
from django.core.signals import request_started
from django.db import connection, transaction
from django.db.models.signals import post_save
from django.http import HttpResponse
from django.template import Context, Engine
from django.test import Client, TestCase, override_settings
from django.urls import path
from django.views.decorators.cache import cache_page
from django.views.decorators.vary import vary_on_headers
from fake_daemon import PATIENCE, FakeDaemon

import rumor.django
from rumor import _django_permits, _django_store
from rumor._purges import MAX_KEYS
from rumor.django import NotStoredWarning

CONFIRMED = {"id": "n1~a/1", "handled": True, "consumers": [], "hosts": 1, "handled_hosts": 1, "processes": 1}
MIDDLEWARE = ["django.middleware.cache.UpdateCacheMiddleware", "django.middleware.cache.FetchFromCacheMiddleware"]

urlpatterns: list[object] = []
directory = tempfile.TemporaryDirectory()
settings.configure(
    ROOT_URLCONF=__name__,
    ALLOWED_HOSTS=["*"],
    SECRET_KEY="test",
    USE_TZ=True,
    DEBUG_PROPAGATE_EXCEPTIONS=True,
    INSTALLED_APPS=["django.contrib.sessions"],
    DATABASES={
        each: {"ENGINE": "django.db.backends.sqlite3", "NAME": f"{directory.name}/{each}"}
        for each in ("default", "other")
    },
)
django.setup()


def setUpModule() -> None:
    unittest.addModuleCleanup(directory.cleanup)
    call_command("migrate", verbosity=0)


def backend(**params: object) -> Any:
    return override_settings(CACHES={"default": {"BACKEND": "rumor.django.RumorCache", **params}})


def wait_until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline, "the condition is still false"
        time.sleep(0.005)


def in_thread(action: Callable[[], object]) -> object:
    with ThreadPoolExecutor(1) as pool:
        return pool.submit(action).result()


def route(view: Callable[..., object]) -> None:
    urlpatterns[:] = [path("", view)]


def in_request(action: Callable[[], object]) -> None:
    route(lambda _: HttpResponse(repr(action())))
    Client().get("/")


async def asgi_request() -> object:
    server = ApplicationCommunicator(
        get_asgi_application(), {"type": "http", "method": "GET", "path": "/", "headers": [], "server": ("shop", 80)}
    )
    await server.send_input({"type": "http.request"})
    await server.receive_output(PATIENCE)
    body = (await server.receive_output(PATIENCE))["body"]
    await server.wait(PATIENCE)
    return body


@contextmanager
def rolled_back(using: str = "default") -> Iterator[None]:
    with transaction.atomic(using):
        yield
        transaction.set_rollback(True, using)


def fill(key: str, value: object = "old", **more: object) -> None:
    assert cache.get(key) is None
    cache.set(key, value, **more)


def close_clients() -> None:
    while rumor.django._clients:
        rumor.django._clients.popitem()[1].close()


class Base(unittest.TestCase):
    def setUp(self) -> None:
        stack = ExitStack()
        self.addCleanup(stack.close)
        stack.enter_context(warnings.catch_warnings())
        warnings.simplefilter("error", NotStoredWarning)
        # Two keys must not share a slot by chance.
        slots: dict[str, int] = defaultdict(itertools.count().__next__)
        stack.enter_context(patch.object(_django_store, "hash", slots.__getitem__, create=True))
        self.daemon = stack.enter_context(FakeDaemon())
        self.daemon.answers = [(201, CONFIRMED)] * 1000
        stack.callback(self.daemon.shutdown)
        stack.callback(close_clients)
        stack.enter_context(backend(LOCATION="rows", OPTIONS={"URL": self.daemon.url}))
        wait_until(lambda: cache.connected)
        self.stream = self.daemon.next_stream()
        self.assertEqual(cache.stats.size, 0)

    def purges(self) -> list[object]:
        sent = [each for each in self.daemon.requests if each.path.startswith("/v1/caches/")]
        return [json.loads(each.body) if each.body else "clear" for each in sent]

    def purge_from_another_host(self, key: str) -> None:
        self.stream.put({"id": "n2~a/1", "ack": "n2~a/1", "topic": "cache.rows", "payload": key})
        self.daemon.next_ack()


class CallsTest(Base):
    def test_the_usual_calls_fill_without_a_purge(self) -> None:
        fill("a", 1)
        self.assertEqual(cache.get_or_set("b", lambda: 2), 2)
        self.assertEqual(cache.get_many(iter("cd")), {})
        cache.set_many({"c": 3, "d": None})
        if "e" not in cache:
            cache.set("e", 5)

        self.assertEqual(cache.get_many("abcde"), {"a": 1, "b": 2, "c": 3, "d": None, "e": 5})
        self.assertEqual(cache.get_or_set("b", self.fail), 2)
        self.assertEqual((cache.stats.hits, cache.stats.misses, self.purges()), (6, 5, []))

    def test_callers_share_no_object(self) -> None:
        cache.get_or_set("a", [1]).append(2)
        cache.get("a").append(3)
        self.assertEqual(cache.get("a"), [1])

    def test_any_other_set_purges_and_warns_at_its_caller(self) -> None:
        fill("a")
        with self.assertWarns(NotStoredWarning) as caught:
            cache.set_many({"a": "new", "b": "new"})
        self.assertEqual((caught.filename, self.purges()), (__file__, [[":1:a", ":1:b"]]))
        self.assertEqual(cache.get_many("ab"), {})

    def test_deletions_reach_the_daemon(self) -> None:
        fill("a")
        self.assertEqual([cache.delete("a"), cache.delete("a", version=2)], [True, False])
        cache.delete_many("bc")
        cache.delete_many([])
        cache.clear()
        self.assertEqual(self.purges(), [[":1:a"], [":2:a"], [":1:b", ":1:c"], "clear"])

    def test_each_value_has_its_own_timeout(self) -> None:
        with patch("time.time", return_value=0):
            fill("default")
            for timeout in (0, 100, 1000, None):
                fill(str(timeout), timeout=timeout)
        lifetimes = {key: hit._ttl for key, hit in cache._cache.store._entries.items()}
        self.assertEqual(lifetimes, {":1:default": 300, ":1:100": 100, ":1:1000": 1000, ":1:None": math.inf})

    def test_an_unconfirmed_purge_is_logged_and_counted(self) -> None:
        self.daemon.answers = [(424, CONFIRMED | {"handled": False})] * 1000
        with self.assertLogs("rumor", "WARNING") as logs:
            cache.delete("a")
            with transaction.atomic():
                cache.delete("b")
        self.assertEqual((cache.stats.unconfirmed, len(logs.output)), (2, 2))
        self.assertIn("old values of the cache 'rows'", logs.output[0])

    def test_without_a_lease_a_fill_neither_stores_nor_purges(self) -> None:
        self.daemon.grants = False
        with self.assertLogs("rumor", "WARNING"):
            self.stream.put({"error": "the daemon stops", "code": "unreachable"})
            wait_until(lambda: cache.get("a") or cache.error)
            self.daemon.next_stream()
        fill("a")
        self.assertEqual((cache.connected, cache.get("a"), self.purges()), (False, None, []))

    def test_shared_operations_are_refused(self) -> None:
        fill("a", 1)
        for name in ("add", "incr", "decr", "touch", "incr_version", "decr_version"):
            with self.subTest(name):
                with self.assertRaisesRegex(NotImplementedError, "all processes share"):
                    getattr(cache, name)("a", 1)
                with self.assertRaisesRegex(NotImplementedError, "all processes share"):
                    asyncio.run(getattr(cache, "a" + name)("a", 1))
        with self.assertRaisesRegex(NotImplementedError, "a throttle needs"):
            cache.set("throttle_user_1", [*cache.get("throttle_user_1", []), time.time()])

    def test_threads_share_one_stream_which_outlives_close(self) -> None:
        fill("a")
        close_caches()
        self.assertIsNot(in_thread(lambda: caches["default"]), caches["default"])
        self.assertEqual(in_thread(lambda: cache.get("a")), "old")
        self.assertEqual(len(self.daemon.sockets), 1)

    def test_a_forked_child_has_its_own_stream_and_no_old_permit(self) -> None:
        fill("a")
        cache.get("b")
        warnings.simplefilter("ignore", DeprecationWarning)
        if not (child := os.fork()):
            try:
                wait_until(lambda: cache.connected)
                cache.set("b", "old")
                fill("a", "new")
                os._exit(cache.get_many("ab") != {"a": "new"})
            finally:
                os._exit(2)
        self.assertEqual((os.waitpid(child, 0)[1], len(self.daemon.sockets)), (0, 2))


class PermitsTest(Base):
    def assert_set_purges(self, key: str = "a") -> None:
        before = self.purges()
        with self.assertWarns(NotStoredWarning):
            cache.set(key, "new")
        self.assertEqual(self.purges(), [*before, [":1:" + key]])

    def test_a_purge_overtakes_only_the_fill_of_its_key(self) -> None:
        cache.get_many("ab")
        self.purge_from_another_host(":1:a")
        cache.get("a")
        cache.set_many({"a": "old", "b": "old"})
        cache.get_or_set("c", lambda: self.purge_from_another_host(":1:c"))
        self.assertEqual((cache.get_many("abc"), self.purges()), ({"b": "old"}, []))

    def test_other_programs_purge_the_key_that_the_application_uses(self) -> None:
        shop = rumor.django.RumorCache("rows", {**settings.CACHES["default"], "KEY_PREFIX": "shop", "VERSION": 2})
        for each in (cache, shop):
            each.get_or_set("a", "old")
            each.get_or_set("b", "old")
        self.purge_from_another_host("a")
        shop.get_or_set("c", lambda: self.purge_from_another_host("c"))
        self.assertEqual([cache.get_many("abc"), shop.get_many("abc")], [{"b": "old"}] * 2)

    def test_a_new_connection_overtakes_a_fill(self) -> None:
        cache.get("a")
        with self.assertLogs("rumor", "WARNING"):
            self.stream.put(None)
            self.daemon.next_stream()
        wait_until(lambda: cache.connected)
        cache.set("a", "old")
        self.assertIsNone(cache.get("a"))

    def test_a_purge_overtakes_rows_that_the_request_has_read_before_its_miss(self) -> None:
        def view() -> None:
            self.purge_from_another_host("")
            fill("a")
            cache.get_or_set("b", "old")

        in_request(view)
        self.assertEqual(cache.stats.size, 0)

    def test_a_request_that_began_before_the_import_stores_nothing(self) -> None:
        with patch.object(request_started, "send"), patch.object(_django_permits, "_IMPORTED", math.inf):
            in_request(lambda: fill("a"))
        self.assertEqual((cache.stats.size, self.purges()), (0, []))

    def test_a_permit_belongs_to_its_request_or_thread(self) -> None:
        in_request(lambda: cache.get("a"))
        self.assert_set_purges()
        cache.get("a")
        in_request(self.assert_set_purges)
        in_thread(lambda: cache.get("a"))
        self.assert_set_purges()

    def test_a_hit_a_deletion_and_close_end_a_permit(self) -> None:
        ends: list[Callable[[], object]] = [
            lambda: [in_thread(lambda: fill("a")), cache.get("a")],
            lambda: cache.delete("a"),
            cache.clear,
            close_caches,
        ]
        for end in ends:
            cache.get("a")
            end()
            self.assert_set_purges()

    def test_permits_outside_a_request_expire_and_do_not_pile_up(self) -> None:
        with patch.object(_django_permits, "PERMIT_SECONDS", 0):
            cache.get("a")
        self.assert_set_purges()
        with patch.object(_django_permits, "MAX_PERMITS", 2):
            for key in "abc":
                cache.get(key)
        cache.set_many({"b": 1, "c": 1})
        self.assert_set_purges()

    def test_a_task_cannot_fill_with_the_newer_permit_of_another(self) -> None:
        async def slow(missed: asyncio.Event, loaded: asyncio.Event) -> None:
            await cache.aget("a")
            missed.set()
            await loaded.wait()
            await cache.aset("a", "old")

        async def main() -> None:
            missed, loaded = asyncio.Event(), asyncio.Event()
            await cache.aget_or_set("b", 1)
            await cache.aget("inherited")
            task = asyncio.create_task(slow(missed, loaded))
            await missed.wait()
            await cache.adelete("a")
            await cache.aget("a")
            loaded.set()
            await task

        asyncio.run(main())
        self.assertEqual((cache.get_many("ab"), self.purges()), ({"b": 1}, [[":1:a"]]))

    def test_the_tasks_and_threads_of_an_asgi_request_share_its_permits(self) -> None:
        async def view(_: object) -> Any:
            await asyncio.gather(cache.aget("a"), cache.aget_many("b"), cache.ahas_key("c"))
            cache.get("d")
            cache.set("a", 1)
            await cache.aset_many(dict.fromkeys("bcd", 1))
            await cache.adelete_many("xy")
            await cache.aget("unused")
            return HttpResponse()

        route(view)
        asyncio.run(asgi_request())
        self.assertEqual((cache.stats.size, self.purges()), (4, [[":1:x", ":1:y"]]))

    def test_concurrent_asgi_requests_share_no_permit(self) -> None:
        async def view(_: object) -> Any:
            if not missed.is_set():
                cache.get("a")
                missed.set()
                await changed.wait()
            else:
                self.assert_set_purges()
                changed.set()
            return HttpResponse()

        async def both() -> None:
            await asyncio.gather(asgi_request(), asgi_request())

        missed, changed = asyncio.Event(), asyncio.Event()
        route(view)
        asyncio.run(both())
        self.assertEqual(self.purges(), [[":1:a"]])


class TransactionsTest(Base):
    def test_purges_wait_for_the_commit_and_travel_together(self) -> None:
        fill("a")
        fill("b")
        with transaction.atomic():
            cache.delete("a")
            with rolled_back():
                cache.delete("c")
            self.assertEqual((cache.get_many("ab"), cache.stats.bypassed), ({"b": "old"}, 1))
            self.assertEqual((in_thread(lambda: cache.get("a")), self.purges()), ("old", []))
        self.assertEqual((cache.get("a"), self.purges()), (None, [[":1:a", ":1:c"]]))

    def test_a_purge_comes_before_a_hook_that_raises(self) -> None:
        def hook() -> None:
            raise KeyError(self.purges())

        with self.assertRaisesRegex(KeyError, ":1:a"), transaction.atomic():
            transaction.on_commit(hook)
            cache.delete("a")

    def test_a_rollback_purges_too(self) -> None:
        with suppress(KeyError), transaction.atomic():
            cache.delete("a")
            raise KeyError
        self.assertEqual(self.purges(), [[":1:a"]])

    def test_each_database_purges_after_its_commit(self) -> None:
        with transaction.atomic("other"):
            with transaction.atomic():
                cache.delete("a")
            in_thread(lambda: fill("a"))
            self.assertIsNone(cache.get("a"))
        self.assertEqual((cache.get("a"), self.purges()), (None, [[":1:a"]] * 2))

    def test_very_many_keys_become_a_clear(self) -> None:
        fill("a")
        with transaction.atomic():
            cache.delete_many(range(MAX_KEYS + 1))
            self.assertIsNone(cache.get("a"))
        self.assertEqual(self.purges(), ["clear"])

    def test_a_handler_of_post_save_purges_at_once(self) -> None:
        def handler(instance: Any, **_: object) -> None:
            cache.delete(instance.pk)

        post_save.connect(handler)
        self.addCleanup(post_save.disconnect, handler)
        SessionStore.get_model_class()("row", "", "2000-01-01T00:00Z").save()
        self.assertEqual(self.purges(), [[":1:row"]])

    def test_atomic_requests_fill_after_the_commit(self) -> None:
        def view() -> None:
            fill("a")
            cache.get_or_set("b", "old")
            with rolled_back():
                fill("undone")
            cache.delete("deleted")
            fill("deleted")
            fill("overtaken")
            self.purge_from_another_host(":1:overtaken")
            self.assertEqual(cache.stats.size, 0)

        with patch.dict(connection.settings_dict, ATOMIC_REQUESTS=True):
            in_request(view)
        self.assertEqual((cache.stats.size, cache.get_many("ab")), (2, {"a": "old", "b": "old"}))

    def test_a_rollback_in_any_database_discards_a_fill(self) -> None:
        def view() -> None:
            cache.get("before")
            with rolled_back():
                cache.set("before", "uncommitted")
                cache.get("inside")
            cache.set("inside", "uncommitted")
            with transaction.atomic(), rolled_back("other"):
                fill("inner")
            with rolled_back("other"), transaction.atomic():
                fill("outer")

        in_request(view)
        self.assertEqual((cache.stats.size, self.purges()), (0, []))

    def test_a_miss_in_a_transaction_of_unknown_age_never_fills(self) -> None:
        cache.get("before")
        with transaction.atomic():
            cache.set("before", "new")
            fill("inside")
            cache.get("after")
        cache.set("after", "old")
        with transaction.atomic():
            in_request(lambda: fill("request"))
        self.assertEqual((cache.stats.size, cache.get("before"), self.purges()), (1, "new", []))

    def test_a_manual_transaction_stores_nothing_and_refuses_purges(self) -> None:
        def view() -> None:
            transaction.set_autocommit(False)
            self.addCleanup(transaction.set_autocommit, True)
            fill("a")
            with self.assertRaisesRegex(transaction.TransactionManagementError, "autocommit is off"):
                cache.delete("b")

        in_request(view)
        self.assertEqual(cache.stats.size, 0)


class FeaturesOfDjangoTest(Base):
    def setUp(self) -> None:
        super().setUp()
        self.numbers = itertools.count(1)

    def page(self, _: object) -> Any:
        return HttpResponse(str(next(self.numbers)))

    def assert_pages_are_cached(self, decorate: Callable[[Any], Any]) -> None:
        route(decorate(vary_on_headers("Colour")(self.page)))
        client = Client()
        pages = [client.get("/", HTTP_COLOUR=each).content for each in ("red", "red", "blue", "blue", "red")]
        self.assertEqual((pages, self.purges()), ([b"1", b"1", b"2", b"2", b"1"], []))
        self.purge_from_another_host("")
        self.assertEqual(client.get("/", HTTP_COLOUR="red").content, b"3")

    def test_cache_page(self) -> None:
        self.assert_pages_are_cached(cache_page(600))

    def test_cache_page_with_atomic_requests(self) -> None:
        with patch.dict(connection.settings_dict, ATOMIC_REQUESTS=True):
            self.assert_pages_are_cached(cache_page(600))

    @override_settings(MIDDLEWARE=MIDDLEWARE)
    def test_the_middleware(self) -> None:
        self.assert_pages_are_cached(lambda view: view)

    @override_settings(MIDDLEWARE=MIDDLEWARE)
    def test_the_middleware_under_asgi(self) -> None:
        route(self.page)
        self.assertEqual([asyncio.run(asgi_request()) for _ in range(2)], [b"1", b"1"])

    def test_a_clear_overtakes_a_page(self) -> None:
        def view(request: object) -> Any:
            self.purge_from_another_host("")
            return self.page(request)

        route(cache_page(600)(view))
        Client().get("/")
        self.assertEqual(cache.stats.size, 0)

    def test_the_template_tag(self) -> None:
        engine = Engine(libraries={"cache": "django.templatetags.cache"})
        template = engine.from_string("{% load cache %}{% cache 600 menu %}{{ number }}{% endcache %}")
        self.assertEqual([template.render(Context({"number": each})) for each in (1, 2)], ["1", "1"])

    def test_sessions_are_cached_and_each_change_purges_without_their_key(self) -> None:
        session = SessionStore()
        session.create()
        key = session.session_key

        @transaction.atomic
        def change() -> None:
            loaded = SessionStore(key)
            loaded["user"] = loaded.get("user", 0) + 1
            self.assertTrue(loaded.exists(key))
            loaded.save()

        in_request(change)
        self.assertEqual([SessionStore(key)["user"] for _ in range(2)], [1, 1])
        self.assertEqual(cache.stats.hits, 1)
        SessionStore(key).flush()
        self.assertEqual((SessionStore(key).load(), len(self.purges())), ({}, 3))
        self.assertNotIn(key, str(self.purges()))


class SettingsTest(TestCase):
    def setUp(self) -> None:
        self.enterContext(patch.dict(os.environ, RUMOR_URL="none"))
        self.addCleanup(close_clients)

    @backend()
    def test_a_test_case_fills_and_purges_although_it_never_commits(self) -> None:
        in_request(lambda: fill("a"))
        self.assertEqual((cache.get("a"), cache.connected), ("old", True))
        with transaction.atomic():
            cache.delete("a")
        fill("a", "new")
        self.assertEqual(cache.get("a"), "new")

    def test_the_usual_settings_apply(self) -> None:
        with backend(OPTIONS={"MAX_ENTRIES": 2}):
            for key in "abc":
                fill(key)
            self.assertEqual(cache.get_many("abc"), {"b": "old", "c": "old"})
        for name, value in ("KEY_PREFIX", "shop"), ("VERSION", 2), ("LOCATION", "other"):
            with backend(OPTIONS={"MAX_ENTRIES": 2}, TIMEOUT=0, **{name: value}):
                fill("c")
                self.assertIsNone(cache.get("c"))

    def test_bad_settings_are_named(self) -> None:
        cases: list[tuple[dict[str, object], str]] = [
            ({"LOCATION": "redis://cache"}, "redis://cache"),
            ({"OPTIONS": {"MAX_ENTRYS": 1}}, "unknown option MAX_ENTRYS; the options are MAX_ENTRIES"),
            ({"OPTIONS": {"MAX_ENTRIES": 0}}, "at least 1"),
            ({"OPTIONS": {"SERVE_STALE": "false"}}, "True or False"),
            ({"OPTIONS": {"WITHIN": 0}}, "WITHIN must be"),
            ({"OPTIONS": {"URL": "localhost"}}, "no URL"),
        ]
        for params, message in cases:
            with self.subTest(message), backend(**params), self.assertRaisesRegex(ImproperlyConfigured, message):
                call_command("check")

    @backend()
    @override_settings(SESSION_ENGINE="django.contrib.sessions.backends.cache")
    def test_sessions_that_exist_only_in_the_cache_are_refused(self) -> None:
        with self.assertRaisesRegex(ImproperlyConfigured, "use 'cached_db'"):
            call_command("check")


if __name__ == "__main__":
    unittest.main()
