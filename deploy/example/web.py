"""A web server that registers itself through the Consul API, with the usual CONSUL_HTTP_* variables."""

import argparse
import json
import os
import signal
import socket
import ssl
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.error import HTTPError
from urllib.request import Request, urlopen

PORT = 8080
ID = f"web-{socket.gethostname()}"
STARTED = time.time()


class Pages(BaseHTTPRequestHandler):
    def do_GET(self):
        pages = {"/": f"Hello from {ID}", "/health": "ok", "/metrics": f"web_start_time_seconds {STARTED}"}
        path = self.path.partition("?")[0]
        self.send_response(200 if path in pages else 404)
        self.send_header("Content-Type", "text/plain; charset=utf-8")
        self.end_headers()
        self.wfile.write(f"{pages.get(path, 'not found')}\n".encode())

    def log_request(self, *_):
        """The health checks would fill the log."""


def agent(path, body=None):
    """Sends a change to the daemon, and returns whether it has succeeded."""
    request = Request(f"{os.environ['CONSUL_HTTP_ADDR']}/v1/agent/{path}", method="PUT")
    if token_file := os.environ.get("CONSUL_HTTP_TOKEN_FILE"):
        request.add_header("X-Consul-Token", Path(token_file).read_text().strip())
    tls = ssl.create_default_context(cafile=os.environ.get("CONSUL_CACERT"))
    try:
        with urlopen(request, body and json.dumps(body).encode(), timeout=8, context=tls):
            return True
    except OSError as error:
        print(path, error.read().decode() if isinstance(error, HTTPError) else error, file=sys.stderr)
        return False


def address_towards(host):
    """A container has one address in each of its networks. Connecting a UDP socket sends nothing."""
    with socket.socket(type=socket.SOCK_DGRAM) as probe:
        probe.connect((host, PORT))
        return probe.getsockname()[0]


def instance(address):
    return {
        "ID": ID,
        "Name": "web",
        "Address": address,
        "Port": PORT,
        "Tags": ["metrics", "traefik.enable=true", "traefik.http.routers.web.rule=PathPrefix(`/`)"],
        "Checks": [
            {"Name": "http", "HTTP": f"http://{address}:{PORT}/health", "Interval": "1s"},
            # This check removes a killed instance, even if another container gets its address.
            {"Name": "heartbeat", "CheckID": ID, "TTL": "15s", "DeregisterCriticalServiceAfter": "1m"},
        ],
    }


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--reachable-from", metavar="HOST", required=True, help="a host in the network of the clients")
    address = address_towards(parser.parse_args().reachable_from)
    stop = {signal.SIGTERM, signal.SIGINT}
    signal.pthread_sigmask(signal.SIG_BLOCK, stop)
    threading.Thread(target=ThreadingHTTPServer(("", PORT), Pages).serve_forever, daemon=True).start()

    # After a failed heartbeat, the next request can reach a daemon that does not know the instance.
    is_registered = False
    while not signal.sigtimedwait(stop, 1):
        is_registered = (is_registered or agent("service/register", instance(address))) and agent(f"check/pass/{ID}")

    agent(f"service/deregister/{ID}")
    time.sleep(2)  # Traefik sends requests until its next refresh.


if __name__ == "__main__":
    main()
