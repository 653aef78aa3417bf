"""Connections to the daemon. No request is sent twice."""

import json
import os
import re
import socket
import ssl
import threading
import time
import weakref
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from functools import partial
from http.client import HTTPConnection, HTTPException, HTTPResponse
from urllib.parse import quote, urlencode

from ._process import PerProcess, after_fork, process_id
from ._results import RumorError
from ._settings import Address, Settings
from ._sockets import Limit, connect
from ._threads import openssl_lock
from ._token import Token, read_token

# The oldest daemon that this client can use. Each request states it, so an older daemon refuses before it acts.
RELEASE = "0.8"
# The daemon closes a connection that is idle for 30 s. A write at that moment would have an unknown outcome.
MAX_IDLE_SECONDS = 10
MAX_IDLE_CONNECTIONS = 64
# A TLS handshake costs as much as 20 requests.
MAX_HANDSHAKES = 2
# A call ends less than a second after `within`. In this time, the daemon's report of a failed wait can arrive.
GRACE_SECONDS = 0.9

_inherited: "list[Connection]" = []


def target(path: str, **parameters: object) -> str:
    given = {name: value for name, value in parameters.items() if value is not None}
    return quote(path) + "?" + urlencode(given | {"requires": RELEASE}, doseq=True, quote_via=quote)


class UnknownRelease(RumorError):
    """The refusal of a daemon that has not stated its release, and so may not know the parameter "requires"."""


class Unproved(Exception):
    """The listener may be another program than the daemon."""


class Connection:
    def __init__(self, address: Address, limit: Limit) -> None:
        self.address = address
        self.token: Token | None = None
        self.idle_since = 0.0
        # The daemon knows only some of its names, but accepts each name without a dot.
        self._host: dict[str, str] = {}
        self._response: HTTPResponse | None = None
        self._limited = connect(address.host, address.port, limit)
        _connections.get().add(self)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, True)
        self._http = HTTPConnection(address.host, address.port)
        self._http.sock, self._http.auto_open = self._limited, False

    @property
    def socket(self) -> socket.socket:
        return self._limited.raw

    def encrypt(self, tls: ssl.SSLContext, name: str | None) -> ssl.SSLSocket:
        # A fork during the handshake must find the socket.
        with openssl_lock.get():
            secure = self._limited.raw = tls.wrap_socket(
                self.socket, server_hostname=name, do_handshake_on_connect=False
            )
        self._limited.step(secure.do_handshake)
        return secure

    def prove(self, token: Token) -> None:
        """Any user can listen on a free port, so a daemon gets a token only after it has proved itself."""
        try:
            with openssl_lock.get():
                context, name = token.tls()
            certificate = self.encrypt(context, name).getpeercert() or {}
        except (ssl.SSLError, ConnectionResetError) as error:
            raise Unproved(token.explain(error)) from error
        if not token.accepts(certificate):
            raise Unproved(f"its certificate is not for a node of cluster '{token.trust.cluster}'")
        self.token, self._host = token, {"Host": "rumor"}

    def send(self, method: str, target: str, body: bytes | None, limit: Limit, accept: str = "*/*") -> HTTPResponse:
        """Returns the response before its body is read. Raises the error of the daemon."""
        headers = {"Accept": accept, "User-Agent": "rumor-python"} | self._host
        if self.token:
            headers["Authorization"] = "Bearer " + self.token.bearer
        self._limited.limit = limit
        with suppress(BrokenPipeError, ConnectionResetError):  # the daemon can refuse a large body before its end
            self._http.request(method, self.address.path + target, body, headers)
        response = self._response = self._http.getresponse()
        if response.status < 300 or response.status == 424:  # the body of 424 is the result of a failed wait
            return response
        try:
            problem = json.loads(response.read())
            error = RumorError(problem["detail"], problem["code"])
        except (ValueError, LookupError, TypeError):
            raise HTTPException(f"status {response.status} is no answer of a daemon") from None
        if response.status == 401 and not self.token:
            raise RumorError(f"{self.address.url} requires a token; set RUMOR_TOKEN_FILE", error.code)
        if response.status in (400, 404) and "Rumor-Release" not in response.headers:
            raise UnknownRelease(str(error), error.code)
        raise error

    @contextmanager
    def errors(self, code: str) -> Iterator[None]:
        try:
            yield
        except (OSError, HTTPException) as error:
            raise RumorError(f"the connection to {self.address.url} has failed: {error}", code) from error

    @property
    def will_close(self) -> bool:
        return not self._response or self._response.will_close

    def is_reusable(self) -> bool:
        try:
            self.socket.setblocking(False)
            with openssl_lock.get():
                self.socket.recv(1)
        except OSError as error:
            if isinstance(error, BlockingIOError | ssl.SSLWantReadError):
                self.socket.setblocking(True)  # under eventlet, a timeout alone does not change the mode of TLS
                return time.monotonic() - self.idle_since < MAX_IDLE_SECONDS
        return False

    def renew_token(self) -> bool:
        """The file can be rotated. Returns False if the proof of this connection does not cover the new token."""
        if not (old := self.token):
            return True
        with suppress(RumorError):  # the next connection reports it
            self.token = read_token(old.file)
            return self.token.trust == old.trust
        return False

    def interrupt(self) -> None:
        """Ends the read of another thread. The method of SSLSocket would remove the decryption from that read."""
        with suppress(OSError), socket.fromfd(self.socket.fileno(), self.socket.family, socket.SOCK_STREAM) as plain:
            plain.shutdown(socket.SHUT_RDWR)

    def close(self) -> None:
        if self._response:
            self._response.close()
        self.socket.close()


class Http:
    """Belongs to one process, and keeps idle connections for all its threads."""

    def __init__(self, settings: Settings, timeout: float, parent: "Http | None") -> None:
        self.settings = settings
        self.timeout = timeout
        self.is_closed: bool = parent.is_closed if parent else False
        self._process = process_id()
        _connections.get()
        self._idle: list[Connection] = []
        self._handshakes = threading.Semaphore(MAX_HANDSHAKES)
        # The last daemon that was verified, and a way to verify it again that needs no file.
        self._verified: tuple[Address, Callable[[Connection], object]] | None = None

    @property
    def is_inherited(self) -> bool:
        """Greenlets survive a fork. They must not speak for the parent."""
        return self._process != process_id()

    def request(
        self, method: str, target: str, body: bytes | None = None, limit: Limit | None = None, waits: bool = False
    ) -> tuple[HTTPResponse, bytes]:
        """With `waits`, the daemon gets the rest of the `limit` as the parameter "within"."""
        limit = limit or Limit(self.timeout)
        connection = self._reuse() or self._acquire(Limit(min(self.timeout, limit.step), limit.end))
        if waits:
            target += f"&within={max(1, round((limit.end - GRACE_SECONDS - time.monotonic()) * 1000))}ms"
        try:
            with self.release_check(limit), connection.errors("unreachable" if method == "GET" else "outcome_unknown"):
                response = connection.send(method, target, body, limit)
                data = response.read()
        except BaseException as error:
            # The read of an absent key is common, and leaves the connection intact.
            self._release(connection, method == "GET" and isinstance(error, RumorError) and error.code == "not_known")
            raise
        self._release(connection, True)
        return response, data

    def call_without_credentials(self, target: str, limit: Limit) -> None:
        """Reaches a daemon although the credentials are unreadable, or make the handshake fail. Ignores the answer."""
        if self._verified and not self.is_inherited:
            address, verify = self._verified
            with suppress(OSError, HTTPException, RumorError, Unproved), closing(Connection(address, limit)) as call:
                verify(call)
                call.token = None
                call.send("POST", target, b"", limit)

    def _acquire(self, limit: Limit) -> Connection:
        """Most threads of a burst wait here, and then find a connection that has become free."""
        has_turn = self._handshakes.acquire(timeout=max(0, min(limit.step, limit.end - time.monotonic())))
        try:
            return (self._reuse() if time.monotonic() < limit.end else None) or self.connect(limit)
        finally:
            if has_turn:
                self._handshakes.release()

    def _release(self, connection: Connection, is_intact: bool) -> None:
        connection.idle_since = time.monotonic()
        if is_intact and not (connection.will_close or self.is_closed) and len(self._idle) < MAX_IDLE_CONNECTIONS:
            self._idle.append(connection)
        else:
            connection.close()

    @contextmanager
    def release_check(self, limit: Limit) -> Iterator[None]:
        try:
            yield
        except UnknownRelease as refusal:
            version = self._version(limit)
            if version and _numbers(version) >= _numbers(RELEASE):  # a proxy has removed the header
                raise RumorError(str(refusal), refusal.code) from None
            runs = f"Rumor {version}" if version else f"a release of Rumor before {RELEASE}"
            message = f"the daemon runs {runs}, but this client needs {RELEASE} or newer; upgrade the daemon first"
            raise RumorError(message, "needs_upgrade") from None

    def _version(self, limit: Limit) -> str | None:
        try:
            with closing(self.connect(limit)) as connection:
                return str(json.load(connection.send("GET", "/v1/status", None, limit))["version"])
        except (RumorError, OSError, HTTPException, ValueError, LookupError, TypeError):
            return None

    def _reuse(self) -> Connection | None:
        with suppress(IndexError):
            while not ((connection := self._idle.pop()).is_reusable() and connection.renew_token()):
                connection.close()
            return connection
        return None

    def connect(self, limit: Limit) -> Connection:
        if not self.settings.has_cluster:
            raise RumorError("there is no cluster with RUMOR_URL=none; only caches and flags work", "invalid")
        problems = []
        for address in self.settings.addresses:
            try:
                connection = self._connect(address, limit)
                if not self.is_inherited:
                    return connection
                connection.close()
                raise RumorError("the request belongs to the parent process", "stopped")
            except ConnectionRefusedError:
                problems.append(f"{address.url} refuses the connection; is the daemon running, and has it --http?")
            except Unproved as error:
                problems.append(f"cannot verify {address.url}: {error}")
            except OSError as error:
                problems.append(f"cannot connect to {address.url}: {error}")
        raise RumorError("; ".join(problems), "unreachable")

    def _connect(self, address: Address, limit: Limit) -> Connection:
        settings, problems = self.settings, []
        for token in settings.tokens_to_prove(address):
            try:
                with _open(address, limit) as connection:
                    connection.prove(token)
                settings.remember(token)
                self._verified = address, partial(Connection.prove, token=token)
                return connection
            except Unproved as error:
                problems.append(str(error))
        if settings.needs_proof(address):
            raise Unproved(problems[0])
        with _open(address, limit) as connection:
            if address.is_https:
                tls = settings.tls()
                try:
                    connection.encrypt(tls, address.host)
                except ssl.SSLCertVerificationError as error:
                    problem = (
                        f"its certificate is not trusted for this host: {error.verify_message}; check RUMOR_TLS_CA"
                    )
                    raise Unproved("; ".join([*problems[:1], problem])) from error
                anonymous = settings.tls(with_certificate=False) if settings.has_certificate else tls
                self._verified = address, partial(Connection.encrypt, tls=anonymous, name=address.host)
            elif refusal := settings.refusal_of_plain(connection.socket):
                raise Unproved("; ".join([*problems[:1], refusal]))
            else:
                self._verified = address, lambda _: None
            connection.token = read_token(settings.token_file) if settings.token_file else None
        return connection

    def if_open(self) -> "Http":
        """Only the last acknowledgements may follow `close`."""
        if self.is_closed:
            raise RumorError("the client is closed", "stopped")
        return self

    def close(self) -> None:
        self.is_closed = True
        while connection := self._reuse():
            connection.close()


@contextmanager
def _open(address: Address, limit: Limit) -> Iterator[Connection]:
    """Closes the connection only after an error."""
    connection = Connection(address, limit)
    try:
        yield connection
    except BaseException:
        connection.close()
        raise


def _numbers(version: str) -> list[int]:
    return [int(each) for each in re.findall(r"\d+", version)]


def _close_inherited(connections: "weakref.WeakSet[Connection] | None") -> "weakref.WeakSet[Connection]":
    """The parent still uses these connections, so the child must neither send on them nor shut them down."""
    for connection in list(connections or ()):
        # The finalizer of a response would wait for a lock that a thread of the parent has held.
        _inherited.append(connection)
        with suppress(OSError):
            os.close(connection.socket.detach())
    return weakref.WeakSet()


_connections = PerProcess(_close_inherited)
after_fork(_connections.get)
