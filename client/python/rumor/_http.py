"""Connections to the daemon. No request is sent twice."""

import json
import os
import re
import socket
import ssl
import time
import weakref
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from http.client import HTTPConnection, HTTPException, HTTPResponse
from urllib.parse import quote, urlencode

from ._results import RumorError
from ._settings import Address, File, Settings, local_tokens, read_bearer

# The oldest daemon that this client can use. Each request states it, so an older daemon refuses before it acts.
RELEASE = "0.8"
# The daemon closes a connection that is idle for 30 s. A write at that moment would have an unknown outcome.
MAX_IDLE_SECONDS = 10
MAX_IDLE_CONNECTIONS = 16

_connections: "weakref.WeakSet[Connection]" = weakref.WeakSet()
_inherited: "list[Connection]" = []


def target(path: str, **parameters: object) -> str:
    given = {name: value for name, value in parameters.items() if value is not None}
    return quote(path) + "?" + urlencode(given | {"requires": RELEASE}, doseq=True, quote_via=quote)


class UnknownRelease(RumorError):
    """The refusal of a daemon that has not stated its release, and so may not know the parameter "requires"."""


class Connection:
    def __init__(self, address: Address, timeout: float, tls: ssl.SSLContext | None, name: str | None = None) -> None:
        self.address = address
        self.token_file: File | None = None
        self.idle_since = 0.0
        self._response: HTTPResponse | None = None
        self.socket = socket.create_connection((address.host, address.port), timeout)
        _connections.add(self)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, True)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_hostname=name)
        self._http = HTTPConnection(address.host, address.port)
        self._http.sock, self._http.auto_open = self.socket, False

    def send(self, method: str, target: str, body: bytes | None, timeout: float, accept: str = "*/*") -> HTTPResponse:
        """Returns the response before its body is read. Raises the error of the daemon."""
        headers = {"Accept": accept, "User-Agent": "rumor-python"}
        if self.token_file:
            headers["Authorization"] = "Bearer " + read_bearer(self.token_file)
        self.socket.settimeout(timeout)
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
        if response.status == 401 and not self.token_file:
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

    def is_reusable(self) -> bool:
        try:
            self.socket.settimeout(0)
            self.socket.recv(1)
        except OSError as error:
            is_open = isinstance(error, BlockingIOError | ssl.SSLWantReadError)
            return is_open and time.monotonic() - self.idle_since < MAX_IDLE_SECONDS
        return False

    def interrupt(self) -> None:
        """Ends the read of another thread. The method of SSLSocket would remove the decryption from that read."""
        with suppress(OSError):
            socket.socket.shutdown(self.socket, socket.SHUT_RDWR)

    def close(self) -> None:
        if self._response:
            self._response.close()
        self.socket.close()


class Http:
    """Keeps idle connections for all threads. It has no lock, so a fork cannot leave one locked."""

    def __init__(self, settings: Settings, timeout: float) -> None:
        self.settings = settings
        self.timeout = timeout
        self.is_closed = False
        self._idle: list[Connection] = []

    def request(
        self, method: str, target: str, body: bytes | None = None, wait: float = 0
    ) -> tuple[HTTPResponse, bytes]:
        connection = self._reuse() or self.connect()
        try:
            with self.release_check(), connection.errors("unreachable" if method == "GET" else "outcome_unknown"):
                response = connection.send(method, target, body, self.timeout + wait)
                data = response.read()
        except BaseException:
            connection.close()
            raise
        connection.idle_since = time.monotonic()
        if response.will_close or self.is_closed or len(self._idle) >= MAX_IDLE_CONNECTIONS:
            connection.close()
        else:
            self._idle.append(connection)
        return response, data

    @contextmanager
    def release_check(self) -> Iterator[None]:
        try:
            yield
        except UnknownRelease as refusal:
            version = self._version()
            if version and _numbers(version) >= _numbers(RELEASE):  # a proxy has removed the header
                raise RumorError(str(refusal), refusal.code) from None
            runs = f"Rumor {version}" if version else f"a release of Rumor before {RELEASE}"
            message = f"the daemon runs {runs}, but this client needs {RELEASE} or newer; upgrade the daemon first"
            raise RumorError(message, "needs_upgrade") from None

    def _version(self) -> str | None:
        try:
            with closing(self.connect()) as connection:
                return str(json.load(connection.send("GET", "/v1/status", None, self.timeout))["version"])
        except (RumorError, OSError, HTTPException, ValueError, LookupError, TypeError):
            return None

    def _reuse(self) -> Connection | None:
        with suppress(IndexError):
            while not (connection := self._idle.pop()).is_reusable():
                connection.close()
            return connection
        return None

    def connect(self) -> Connection:
        problems = []
        for address in self.settings.addresses:
            try:
                return self._connect_with_local_token(address) or self._connect(address)
            except ConnectionRefusedError:
                problems.append(f"{address.url} refuses the connection; is the daemon running, and has it --http?")
            except ssl.SSLCertVerificationError as error:
                problems.append(f"cannot verify {address.url}: {error.verify_message}; check RUMOR_TLS_CA")
            except OSError as error:
                problems.append(f"cannot connect to {address.url}: {error}")
        raise RumorError("; ".join(problems), "unreachable")

    def _connect(self, address: Address) -> Connection:
        connection = Connection(address, self.timeout, self.settings.tls() if address.is_https else None, address.host)
        connection.token_file = self.settings.token_file
        return connection

    def _connect_with_local_token(self, address: Address) -> Connection | None:
        """Any user can listen on a free port, so a daemon gets its token only after it has proved its certificate."""
        tokens = {} if self.settings.token_file or self.settings.certificate else local_tokens()
        if not tokens:
            return None
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE  # the whole certificate is compared below
        with suppress(ssl.SSLError, ConnectionResetError):  # a daemon with security accepts TLS at an http:// URL too
            connection = Connection(address, self.timeout, tls)
            assert isinstance(connection.socket, ssl.SSLSocket)
            connection.token_file = tokens.get(connection.socket.getpeercert(binary_form=True) or b"")
            if connection.token_file:
                return connection
            connection.close()
        return None

    def if_open(self) -> "Http":
        """Only the last acknowledgements may follow `close`."""
        if self.is_closed:
            raise RumorError("the client is closed", "stopped")
        return self

    def close(self) -> None:
        self.is_closed = True
        while connection := self._reuse():
            connection.close()


def _numbers(version: str) -> list[int]:
    return [int(each) for each in re.findall(r"\d+", version)]


def close_inherited_sockets() -> None:
    """The parent still uses these connections, so the child must neither send on them nor shut them down."""
    for connection in list(_connections):
        # The finalizer of a response would wait for a lock that a thread of the parent has held.
        _inherited.append(connection)
        with suppress(OSError):
            os.close(connection.socket.detach())
    _connections.clear()
