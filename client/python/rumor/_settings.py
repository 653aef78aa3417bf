"""Finds the daemon and the credentials, from arguments and from the environment."""

import ipaddress
import re
import socket
import ssl
from contextlib import suppress
from numbers import Real
from pathlib import Path
from typing import NamedTuple
from urllib.parse import urlsplit

from ._local import has_dropped_security, local_tokens, sign_of_security, variable
from ._results import RumorError
from ._threads import openssl_lock
from ._token import File, Token, read_token


class Address(NamedTuple):
    url: str
    is_https: bool
    host: str
    port: int
    path: str


class Settings:
    def __init__(self, url: str | None, token_file: File | None, ca_file: File | None) -> None:
        url = url or variable("RUMOR_URL")
        self.has_cluster = url != "none"
        self.names_several = False
        if self.has_cluster:
            self._find(url, token_file, ca_file)
            self._read_credentials()

    def _find(self, url: str, token_file: File | None, ca_file: File | None) -> None:
        self.token_file = _absolute(token_file or variable("RUMOR_TOKEN_FILE"))
        files = [] if token_file else [_absolute(variable(f"RUMOR_CLIENT_{each}")) for each in ("CERT", "KEY", "CA")]
        if any(files) and (self.token_file or not all(files)):
            raise ValueError("set either RUMOR_TOKEN_FILE, or all of RUMOR_CLIENT_CERT, _KEY and _CA")
        self._certificate, self._key, authority = files or ("", "", "")
        self.has_certificate = bool(self._certificate)
        self._ca_file = _absolute(ca_file or authority or variable("RUMOR_TLS_CA"))
        self._has_credentials = bool(self.token_file or self._certificate)
        self._has_url = bool(url)
        self._guesses_port = bool(variable("RUMOR_DATA_DIR")) if url else not variable("RUMOR_NODE")
        # The local token whose daemon has last proved itself.
        self._proved: Path | None = None
        nodes = variable("RUMOR_NODE").split(",") if variable("RUMOR_NODE") else _local_nodes()
        self.names_several = not url and "," in variable("RUMOR_NODE")
        self.addresses = (
            [_parse_url(url)] if url else [_parse_node(each.strip(), self._has_credentials) for each in nodes]
        )
        for each in self.addresses:
            if self.token_file and not each.is_https and not _is_loopback(each.host):
                raise ValueError(f"{each.url} would get the token unencrypted; use https:// on the same port")

    def _read_credentials(self) -> None:
        """The workers of a server can give up the right to read these files before the first request."""
        self._local_tokens = [] if self._has_credentials else local_tokens()
        self._contexts: dict[bool, ssl.SSLContext] = {}
        with suppress(RumorError):
            if self.token_file:
                read_token(self.token_file)
        with suppress(RumorError):
            if self._ca_file:
                self.tls(with_certificate=False)
                self.tls()

    def tokens_to_prove(self, address: Address) -> list[Token]:
        """Returns the tokens that the daemon can get by a proof. It accepts TLS at an http:// URL too."""
        if not self._has_credentials:
            # Each token of another daemon costs a handshake.
            port = address.port - 100
            tokens = self._local_tokens = local_tokens(self._local_tokens)
            return sorted(tokens, key=lambda each: (each.file != self._proved, (each.node or ())[1:] != (port,)))
        if not self.token_file or not address.is_https or self._uses_ca_file(address):
            return []
        token = read_token(self.token_file)
        return [token] if token.trust.keys or token.trust.authorities or not self._has_url else []

    def needs_proof(self, address: Address) -> bool:
        """Only the user can choose something else: plain HTTP, or a certificate for the host, as a proxy has."""
        return bool(self.token_file) and not self._has_url and not self._uses_ca_file(address)

    def _uses_ca_file(self, address: Address) -> bool:
        """RUMOR_TLS_CA is also a setting of the daemon of this host, whose certificate rarely names loopback."""
        return bool(self._ca_file) and (self._has_url or not _is_loopback(address.host))

    def remember(self, token: Token) -> None:
        if not self._has_credentials:
            self._proved = Path(token.file)

    def refusal_of_plain(self, connection: socket.socket) -> str | None:
        """Returns the reason not to use a daemon without security."""
        if self._has_credentials:  # only an http:// URL leads here
            return None
        reason = "{} belongs to a daemon with security; any user can open a free port, so start that daemon"
        reason += ", or set RUMOR_TOKEN_FILE, or, if you trust this one, {}"
        if (proved := self._proved) and not has_dropped_security(proved):
            return reason.format(proved, "restart this program")
        ports = {each.port - offset for each in self.addresses for offset in ((0, 100) if self._has_url else (100,))}
        host = connection.getpeername()[0]
        is_this_host = _is_loopback(host) or host == connection.getsockname()[0]
        sign = sign_of_security(ports, self._guesses_port) if is_this_host else None
        return reason.format(sign[0], f"create the file {sign[1]}") if sign else None

    def tls(self, with_certificate: bool = True) -> ssl.SSLContext:
        """Reads the files again, because they can be rotated."""
        try:
            with openssl_lock.get():
                context = ssl.create_default_context(cafile=self._ca_file or None)
                if self._certificate and with_certificate:
                    context.load_cert_chain(self._certificate, self._key)
        except OSError as error:
            if isinstance(error, PermissionError) and with_certificate in self._contexts:
                return self._contexts[with_certificate]
            files = ", ".join(str(each) for each in (self._ca_file, self._certificate, self._key) if each)
            raise RumorError(f"cannot read the certificates in {files}: {error}", "denied") from error
        self._contexts[with_certificate] = context
        return context


def checked_seconds(name: str, seconds: float) -> float:
    if not (isinstance(seconds, Real) and 0.001 <= seconds <= 86_400):
        raise ValueError(f"{name} must be 0.001 to 86400 seconds, not {seconds!r}")
    return seconds


def checked_name(kind: str, name: str) -> str:
    if not re.fullmatch(r"[A-Za-z0-9._-]{1,64}", name) or not name.strip("."):
        rule = "1 to 64 letters, digits, dots, dashes and underscores, and not only dots"
        raise ValueError(f"the name of a {kind} must have {rule}, unlike {name!r}")
    return name


def _absolute(file: File) -> str:
    """The program can change its directory later."""
    return str(Path(file).absolute()) if file else ""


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


def _parse_node(node: str, has_credentials: bool) -> Address:
    match = re.fullmatch(r"([\w.-]+|\[[\w:.%]+\])(?::(\d+))?", node)
    if not match:
        raise ValueError(f"RUMOR_NODE contains '{node}', which is not HOST or HOST:PORT")
    scheme = "http" if _is_loopback(match[1].strip("[]")) and not has_credentials else "https"
    return _parse_url(f"{scheme}://{match[1]}:{int(match[2] or 7400) + 100}")


def _local_nodes() -> list[str]:
    """A daemon with a secret often listens on another address than loopback. Its token names that address."""
    found = {token.node for token in local_tokens() if token.node}
    meant = [(host, port) for host, port in found if port == 7400 or variable("RUMOR_DATA_DIR")]
    host, port = meant[0] if len(meant) == 1 else ("127.0.0.1", 7400)
    return [f"{each}:{port}" for each in dict.fromkeys(("127.0.0.1", host))]
