"""A token file, and the TLS with which a daemon proves that it may get the token."""

import re
import ssl
from base64 import urlsafe_b64decode
from codecs import BOM_UTF8
from os import PathLike
from pathlib import Path
from typing import Any, NamedTuple

from ._results import RumorError

File = str | PathLike[str]

_SELF_SIGNED = 18  # a verify code of OpenSSL

_contents: dict[str, bytes] = {}


class Trust(NamedTuple):
    """A daemon has one of these Ed25519 keys, or else a certificate of these authorities for this cluster."""

    keys: tuple[str, ...]
    authorities: str
    cluster: str


class Token(NamedTuple):
    file: File
    bearer: str
    trust: Trust
    # The address of the daemon, if this is its local token.
    node: tuple[str, int] | None

    def tls(self) -> tuple[ssl.SSLContext, str | None]:
        """Returns the context and the server name. The name tells the daemon which keys the token knows."""
        # The default context of Python 3.13 would refuse authorities that the daemons accept.
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
        try:
            keys = [] if self.trust.authorities else [_decode(each) for each in self.trust.keys]
            context.load_verify_locations(cadata=_decode(self.trust.authorities) + b"".join(map(_anchor, keys)))
        except (ValueError, ssl.SSLError):
            problem = f"the token file {self.file} has no valid line 'server' or 'authority'; copy the whole file"
            raise RumorError(problem, "denied") from None
        return context, ".".join([*map(_key_id, keys), "key.rumor.internal"]) if keys else None

    def accepts(self, certificate: dict[str, Any]) -> bool:
        """An authority also certifies clients and other clusters."""
        uris = [name for kind, name in certificate.get("subjectAltName", ()) if kind == "URI"]
        owners = [each.rpartition("/")[0] for each in uris if re.fullmatch(r"rumor://.+/(node|client)/[\w.-]+", each)]
        return not self.trust.authorities or owners == [f"rumor://{self.trust.cluster}/node"]

    def explain(self, error: OSError) -> str:
        """Returns the cause of a failed handshake, with the remedy."""
        if not isinstance(error, ssl.SSLCertVerificationError):
            is_plain = re.search("WRONG_VERSION_NUMBER|RECORD_LAYER_FAILURE", str(error))
            return "it does not use encryption, which a token needs" if is_plain else f"TLS has failed: {error}"
        if error.verify_code == _SELF_SIGNED and not self.trust.authorities:
            remedy = "it is another program, or a release before 0.8; upgrade the daemon first"
        elif self.node:
            remedy = "it is another daemon; use a token of its cluster, or set RUMOR_DATA_DIR to its data directory"
        else:
            remedy = f"{error.verify_message}; if the secret or the authority was replaced, use 'rumor token --renew'"
        return f"its certificate is not from the cluster of {self.file}: {remedy}"


def read_token(file: File) -> Token:
    """A process that has given up the right to read the file keeps its last content."""
    try:
        content = _contents[str(file)] = Path(file).read_bytes().removeprefix(BOM_UTF8)
    except OSError as error:
        if not isinstance(error, PermissionError) or str(file) not in _contents:
            raise RumorError(f"cannot read the token file {file}: {error.strerror}", "denied") from error
        content = _contents[str(file)]
    # Only the comments can have other bytes than ASCII, in any encoding.
    fields: dict[bytes, list[str]] = {}
    for name, value in re.findall(rb"(?:^|[\r\n])[ \t]*(\w+)[ \t]+([!-~]+)(?!\S)", content):
        fields.setdefault(name, []).append(value.decode())
    bearer, authorities, cluster, node = (
        fields.get(name, [""])[0] for name in (b"bearer", b"authority", b"cluster", b"node")
    )
    if not re.fullmatch(r"[\w-]+", bearer):
        raise RumorError(f"the token file {file} has no valid line 'bearer'; copy the whole file", "denied")
    keys = tuple(each for each in fields.get(b"server", ()) if re.fullmatch(r"[\w-]{43}", each))
    host, _, port = node.rpartition(":")
    return Token(file, bearer, Trust(keys, authorities, cluster), (host, int(port)) if port.isdigit() else None)


def _decode(text: str) -> bytes:
    return urlsafe_b64decode(text + "==")


def _key_id(key: bytes) -> str:
    return key[:8].hex()


def _anchor(key: bytes) -> bytes:
    """Wraps a key in the certificate of an authority. TLS checks no signature of a certificate that it trusts."""
    ed25519 = bytes.fromhex("300506032b6570")
    name = bytes.fromhex("301b3119301706035504030c10") + _key_id(key).encode()
    version_and_serial = bytes.fromhex("a003020102020101")
    validity = _der(0x30, _der(0x17, b"700101000000Z"), _der(0x18, b"99991231235959Z"))
    public_key = _der(0x30, ed25519, _der(0x03, b"\0", key))
    is_authority = bytes.fromhex("a3133011300f0603551d130101ff040530030101ff")
    content = _der(0x30, version_and_serial, ed25519, name, validity, name, public_key, is_authority)
    return _der(0x30, content, ed25519, _der(0x03, b"\0"))


def _der(tag: int, *parts: bytes) -> bytes:
    size = sum(map(len, parts))
    return bytes([tag, size] if size < 128 else [tag, 0x81, size]) + b"".join(parts)
