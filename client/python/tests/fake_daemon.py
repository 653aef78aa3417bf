"""A server that answers as a test says, for the cases that a real daemon shows only by chance."""

import json
import queue
import socket
import threading
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import NamedTuple
from urllib.parse import parse_qsl, urlsplit

PATIENCE = 60
CURRENT = {"current": True}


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
        self.acks: queue.Queue[Request] = queue.Queue()
        # Each stream begins with `first_lines`, and then sends the lines of its queue. None ends it.
        self.first_lines: list[object] = [CURRENT]
        self.streams: queue.Queue[queue.Queue[object]] = queue.Queue()
        self.sockets: list[socket.socket] = []
        self.headers = {"Rumor-Release": "0.8"}
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()

    def next_ack(self) -> tuple[str, str | None]:
        ack = self.acks.get(timeout=PATIENCE)
        return ack.body, ack.query.get("outcome")

    def next_stream(self) -> "queue.Queue[object]":
        return self.streams.get(timeout=PATIENCE)


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: FakeDaemon

    def do_POST(self) -> None:
        url, body = urlsplit(self.path), self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        query, port = dict(parse_qsl(url.query)), self.client_address[1]
        request = Request(url.path, query, body, self.headers["Authorization"], port)
        self.server.requests.append(request)
        if url.path.endswith(("/records", "/keys")):
            self.stream(request.query.get("process", f"process-{len(self.server.requests)}"))
            return
        status, answer = self.server.answers.pop(0) if self.server.answers else (200, {"id": "n1~a/1"})
        data = answer.encode() if isinstance(answer, str) else json.dumps(answer).encode()
        self.close_connection = not status
        if status:
            self.begin(status, {"Content-Length": str(len(data))})
            self.wfile.write(data)
        if url.path.endswith("/ack") and body:
            self.server.acks.put(request)

    do_GET = do_PUT = do_POST

    def log_message(self, *_: object) -> None:
        """Each attempt of TLS would print an error."""

    def begin(self, status: int, headers: dict[str, str]) -> None:
        self.send_response_only(status)
        for name, value in (headers | self.server.headers).items():
            self.send_header(name, value)
        self.end_headers()

    def stream(self, process: str) -> None:
        lines: queue.Queue[object] = queue.Queue()
        for each in self.server.first_lines:
            lines.put(each)
        self.server.sockets.append(self.connection)
        self.begin(200, {"Connection": "close", "Rumor-Process": process})
        self.server.streams.put(lines)
        with suppress(OSError):
            for line in iter(lines.get, None):
                self.wfile.write(json.dumps(line).encode() + b"\n" if line else b"\n")
