"""Finds the daemon and the credentials, from arguments and from the environment."""

import ipaddress
import os
import re
import ssl
from codecs import BOM_UTF8
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple
from urllib.parse import urlsplit

from ._results import RumorError

File = str | os.PathLike[str]


class Address(NamedTuple):
    url: str
    is_https: bool
    host: str
    port: int
    path: str


class Settings:
    def __init__(self, url: str | None, token_file: File | None, ca_file: File | None) -> None:
        url = url or _variable("RUMOR_URL")
        nodes = _variable("RUMOR_NODE").split(",") if _variable("RUMOR_NODE") else _local_nodes()
        self.names_several = not url and "," in _variable("RUMOR_NODE")
        self.addresses = [_parse_url(url)] if url else [_parse_node(each.strip()) for each in nodes]
        self.token_file = token_file or _variable("RUMOR_TOKEN_FILE")
        files = [] if token_file else [_variable(f"RUMOR_CLIENT_{each}") for each in ("CERT", "KEY", "CA")]
        if any(files) and (self.token_file or not all(files)):
            raise ValueError("set either RUMOR_TOKEN_FILE, or all of RUMOR_CLIENT_CERT, _KEY and _CA")
        self.certificate, self._key, authority = files or ("", "", "")
        self._ca_file = ca_file or authority or _variable("RUMOR_TLS_CA")
        for each in self.addresses:
            if self.token_file and not each.is_https and not _is_loopback(each.host):
                raise ValueError(f"{each.url} would get the token unencrypted; use https:// on the same port")

    def tls(self) -> ssl.SSLContext:
        """Reads the files again, because they can be rotated."""
        try:
            context = ssl.create_default_context(cafile=self._ca_file or None)
            if self.certificate:
                context.load_cert_chain(self.certificate, self._key)
        except OSError as error:
            files = ", ".join(str(each) for each in (self._ca_file, self.certificate, self._key) if each)
            raise RumorError(f"cannot read the certificates in {files}: {error}", "denied") from error
        return context


def _variable(name: str) -> str:
    return os.environ.get(name, "").strip()


def _is_loopback(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def _parse_url(url: str) -> Address:
    with suppress(ValueError):
        parts = urlsplit(url)
        if parts.scheme in ("http", "https") and parts.hostname and not (parts.query or parts.username):
            is_https = parts.scheme == "https"
            return Address(url, is_https, parts.hostname, parts.port or (80, 443)[is_https], parts.path.rstrip("/"))
    raise ValueError(f"'{url}' is no URL of a daemon, such as http://127.0.0.1:7500")


def _parse_node(node: str) -> Address:
    match = re.fullmatch(r"([\w.-]+|\[[\w:.%]+\])(?::(\d+))?", node)
    if not match:
        raise ValueError(f"RUMOR_NODE contains '{node}', which is not HOST or HOST:PORT")
    scheme = "http" if _is_loopback(match[1].strip("[]")) else "https"
    return _parse_url(f"{scheme}://{match[1]}:{int(match[2] or 7400) + 100}")


def read_bearer(file: File) -> str:
    try:
        content = Path(file).read_bytes().removeprefix(BOM_UTF8)
    except OSError as error:
        raise RumorError(f"cannot read the token file {file}: {error.strerror}", "denied") from error
    # Only the comments can have other bytes than ASCII, in any encoding.
    match = re.search(rb"(?:^|[\r\n])[ \t]*bearer[ \t]+([\w-]+)(?!\S)", content)
    if not match:
        raise RumorError(f"the token file {file} has no valid line 'bearer'; copy the whole file", "denied")
    return match[1].decode()


def _local_nodes() -> list[str]:
    """A daemon with a secret often listens on another address than loopback. Its token names that address."""
    found = set()
    for token in local_tokens().values():
        with suppress(OSError, UnicodeDecodeError):
            found.update(re.findall(r"(?m)^node (\S+):(\d+)$", token.read_text(encoding="utf-8")))
    meant = [(host, port) for host, port in found if port == "7400" or _variable("RUMOR_DATA_DIR")]
    host, port = meant[0] if len(meant) == 1 else ("127.0.0.1", "7400")
    return [f"{each}:{port}" for each in dict.fromkeys(("127.0.0.1", host))]


def local_tokens() -> dict[bytes, Path]:
    """Returns the tokens in the data directories of this host, by the certificates of their daemons."""
    home = _variable("XDG_STATE_HOME")
    home = home if home.startswith("/") else os.path.expanduser("~/.local/state")
    defaults = [_variable("STATE_DIRECTORY").split(":")[0], f"{home}/rumor", "/var/lib/rumor"]
    tokens = {}
    for root in filter(None, [_variable("RUMOR_DATA_DIR")] if _variable("RUMOR_DATA_DIR") else defaults):
        for depth in range(3):
            # If the daemon needs a token that this user cannot read, its error says so.
            with suppress(OSError):
                for token in Path(root).glob("*/" * depth + "local.token"):
                    with suppress(OSError, ValueError):
                        tokens[ssl.PEM_cert_to_DER_cert(token.with_name("https.crt").read_text())] = token
    return tokens
