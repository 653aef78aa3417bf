"""A server that answers as a test says, for the cases that a real daemon shows only by chance."""

import json
import queue
import select
import socket
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import NamedTuple
from urllib.parse import parse_qs, urlsplit

PATIENCE = 60
CURRENT = {"current": True}
# An answer whose headers never end, although a byte arrives every 50 ms.
TRICKLE = (-1, "")
CONFIRMED = (201, {"id": "n1~a/1", "handled": True, "hosts": 1, "processes": 0, "consumers": []})
DENIED = (403, {"code": "denied", "detail": "no right"})


class Request(NamedTuple):
    path: str
    query: dict[str, str]
    body: str
    authorization: str | None
    port: int


class FakeDaemon(ThreadingHTTPServer):
    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.requests: list[Request] = []
        # The status and the body for each next request that is no stream. Status 0 closes the connection.
        self.answers: list[tuple[int, object]] = []
        # The same for acknowledgements with ids. A sign of life can come at any time, and must not take them.
        self.answers_to_ids: list[tuple[int, object]] = []
        self.refuses_streams = False
        # Gives the answer to each purge.
        self.on_purge: Callable[[Request], tuple[int, object]] = lambda _: (
            self.answers.pop(0) if self.answers else CONFIRMED
        )
        self.acks: queue.Queue[Request] = queue.Queue()
        # Each stream begins with `first_lines`, and then sends the lines of its queue. None ends it.
        self.first_lines: list[object] = [CURRENT]
        self.streams: queue.Queue[queue.Queue[object]] = queue.Queue()
        # Whether each request with a time gets a lease, which outlasts the test.
        self.grants = True
        self.newest_stream: dict[str, queue.Queue[object]] = {}
        # The ended processes, and whether their streams were still open.
        self.ended: list[tuple[str, bool]] = []
        self.sockets: list[socket.socket] = []
        self.headers = {"Rumor-Release": "0.8"}
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()

    def next_ack(self) -> tuple[str, str | None]:
        ack = self.acks.get(timeout=PATIENCE)
        return ack.body, ack.query.get("outcome")

    def grant(self, process: str, query: dict[str, str]) -> None:
        if self.grants and "time" in query:
            self.newest_stream[process].put({"current_until": int(query["time"]) + 10 * PATIENCE * 1000})

    def handle_error(self, *_: object) -> None:
        """A client can close its connection at any time."""

    def next_stream(self) -> "queue.Queue[object]":
        return self.streams.get(timeout=PATIENCE)


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: FakeDaemon

    def do_POST(self) -> None:
        url, body = urlsplit(self.path), self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        query, port = {name: ",".join(each) for name, each in parse_qs(url.query).items()}, self.client_address[1]
        request = Request(url.path, query, body, self.headers["Authorization"], port)
        self.server.requests.append(request)
        is_stream = url.path.endswith(("/records", "/keys"))
        if is_stream and not self.server.refuses_streams:
            self.stream(request.query.get("process", f"process-{len(self.server.requests)}"), query)
            return
        if url.path.startswith("/v1/processes/"):
            stream = self.server.sockets[-1]
            is_open = stream.fileno() >= 0 and not select.select([stream], [], [], 0)[0]
            self.server.ended.append((url.path.rpartition("/")[2], is_open))
        answers = self.server.answers_to_ids if url.path.endswith("/ack") and body else self.server.answers
        if is_stream or url.path.startswith("/v1/caches/"):
            answers = [DENIED if is_stream else self.server.on_purge(request)]
        status, answer = answers.pop(0) if answers else (200, {"id": "n1~a/1"})
        data = answer.encode() if isinstance(answer, str) else json.dumps(answer).encode()
        self.close_connection = status <= 0
        if (status, answer) == TRICKLE:
            self.trickle()
        elif status:
            self.begin(status, {"Content-Length": str(len(data))})
            self.wfile.write(data)
        if url.path.endswith("/ack") and body:
            self.server.acks.put(request)
        if url.path.endswith("/ack"):
            self.server.grant(query["process"], query)

    do_GET = do_PUT = do_DELETE = do_POST

    def trickle(self) -> None:
        with suppress(OSError):
            self.wfile.write(b"HTTP/1.1 200 OK\r\nSlow: ")
            for _ in range(20 * PATIENCE):
                self.wfile.write(b".")
                time.sleep(0.05)

    def log_message(self, *_: object) -> None:
        """Each attempt of TLS would print an error."""

    def begin(self, status: int, headers: dict[str, str]) -> None:
        self.send_response_only(status)
        for name, value in (headers | self.server.headers).items():
            self.send_header(name, value)
        self.end_headers()

    def stream(self, process: str, query: dict[str, str]) -> None:
        lines: queue.Queue[object] = queue.Queue()
        for each in self.server.first_lines:
            lines.put(each)
        self.server.newest_stream[process] = lines
        self.server.grant(process, query)
        self.server.sockets.append(self.connection)
        self.begin(200, {"Connection": "close", "Rumor-Process": process})
        self.server.streams.put(lines)
        with suppress(OSError):
            for line in iter(lines.get, None):
                self.wfile.write(json.dumps(line).encode() + b"\n" if line else b"\n")
