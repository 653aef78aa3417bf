# mypy: disable-error-code="import-not-found, import-untyped"
"""The Django site of FrameworksIT. The Java package dev.rumor.frameworks describes its requests."""

import os

from django.conf import settings
from django.core.cache import cache
from django.core.wsgi import get_wsgi_application
from django.db import connection, transaction
from django.http import HttpRequest, HttpResponse
from django.urls import path

BACKENDS = {"rumor": "rumor.django.RumorCache", "local": "django.core.cache.backends.locmem.LocMemCache"}

settings.configure(
    ROOT_URLCONF=__name__,
    ALLOWED_HOSTS=["*"],
    DEBUG_PROPAGATE_EXCEPTIONS=True,
    DATABASES={"default": {"ENGINE": "django.db.backends.postgresql", "NAME": "postgres", "CONN_MAX_AGE": None}},
    CACHES={
        "default": {
            "BACKEND": BACKENDS[os.environ["CACHE"]],
            "LOCATION": "rows",
            # The other applications know neither Django's prefix nor its version.
            "KEY_FUNCTION": lambda key, prefix, version: key,
        }
    },
)


def read(row: int, request: int) -> str:
    def load() -> str:
        with connection.cursor() as cursor:
            cursor.execute("select load_row(%s)", [row])
            return f"{cursor.fetchone()[0]} {request}"

    # Both ways to fill a cache are usual.
    if row % 2:
        return str(cache.get_or_set(str(row), load))
    if (value := cache.get(str(row))) is None:
        cache.set(str(row), value := load())
    return str(value)


def save(row: int, version: int) -> str:
    before = unconfirmed_purges()
    with transaction.atomic(), connection.cursor() as cursor:
        cursor.execute("update rows set version = %s where id = %s", [version, row])
        cache.delete(str(row))
    return "confirmed" if unconfirmed_purges() == before else "unconfirmed"


def unconfirmed_purges() -> int:
    return 0 if os.environ["CACHE"] == "local" else int(cache.stats.unconfirmed)


def view(request: HttpRequest, row: int, number: int) -> HttpResponse:
    return HttpResponse(save(row, number) if request.method == "POST" else read(row, number))


urlpatterns = [path("<int:row>/<int:number>", view)]
application = get_wsgi_application()
