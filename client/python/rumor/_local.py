"""The files that the daemons of this host leave in their data directories."""

import os
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from ._results import RumorError
from ._token import Token, read_token

SECRET_OF_PACKAGE = "/etc/rumor/cluster.secret"
# A daemon without security leaves this file, with its port, where an older token would stop its clients.
MARK = "unsecured-"


def variable(name: str) -> str:
    return os.environ.get(name, "").strip()


def _roots() -> list[Path]:
    home = variable("XDG_STATE_HOME")
    home = home if home.startswith("/") else os.path.expanduser("~/.local/state")
    defaults = [variable("STATE_DIRECTORY").split(":")[0], f"{home}/rumor", "/var/lib/rumor"]
    return [Path(each) for each in ([variable("RUMOR_DATA_DIR")] if variable("RUMOR_DATA_DIR") else defaults) if each]


def _search(root: Path, pattern: str) -> list[Path]:
    found: list[Path] = []
    for depth in range(3):
        with suppress(OSError):
            found += sorted(root.glob("*/" * depth + pattern))
    return found


def _read(file: Path) -> Token | None:
    with suppress(RumorError):
        token = read_token(file)
        return token if token.trust.keys and token.node else None
    return None


def local_tokens(known: Iterable[Token] = ()) -> list[Token]:
    """If the daemon needs a token that this user cannot read, its error says so.

    A process that has changed its user or its directory no longer finds the `known` tokens.
    """
    found = [file.absolute() for root in _roots() for file in _search(root, "local.token")]
    return [token for file in dict.fromkeys(found + [Path(each.file) for each in known]) if (token := _read(file))]


def sign_of_security(ports: set[int], is_any_port: bool) -> tuple[Path, Path] | None:
    """Returns a file that forbids a daemon without security on these ports, and the mark that would allow it.

    With `is_any_port`, the port of the daemon is only a guess, so the tokens of other ports count too.
    """
    roots, has_mark, doubtful = _roots(), False, []
    for root in roots:
        marks = {each.name for each in _search(root, MARK + "*")}
        has_mark |= bool(marks)
        counts_all = is_any_port and not marks & {f"{MARK}{port}" for port in ports}
        for file in _search(root, "local.token"):
            if not (token := _read(file)) or not token.node:
                doubtful.append(file)
            elif (counts_all or token.node[1] in ports) and f"{MARK}{token.node[1]}" not in marks:
                return file, root / f"{MARK}{token.node[1]}"
    if os.access(SECRET_OF_PACKAGE, os.R_OK):
        doubtful.append(Path(SECRET_OF_PACKAGE))
    writable = next((each for each in roots if os.access(each, os.W_OK)), roots[0])
    return (doubtful[0], writable / f"{MARK}{min(ports)}") if doubtful and not has_mark else None


def has_dropped_security(token: Path) -> bool:
    """Whether the daemon of this token has restarted without a secret."""
    return not os.path.lexists(token) and any(token.parent.glob(MARK + "*"))
