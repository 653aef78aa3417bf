"""The results of requests, and their errors."""

import json
import re
from base64 import b64decode
from dataclasses import dataclass
from typing import Any

Json = dict[str, Any]

# Control characters, separators of lines and paragraphs, and the characters that change the direction of text.
_CONTROLS = re.compile(r"[\x00-\x1f\x7f-\x9f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]")
_ESCAPES = {"\n": r"\n", "\r": r"\r", "\t": r"\t"}


def printable(text: str) -> str:
    """Text from another host must neither control a terminal nor forge a line of a log."""
    return _CONTROLS.sub(lambda found: _ESCAPES.get(found[0]) or f"\\u{ord(found[0]):04x}", text)


class RumorError(Exception):
    """A failed request. `code` is that of the daemon, such as "denied", "unreachable" or "outcome_unknown"."""

    def __init__(self, message: str, code: str) -> None:
        super().__init__(printable(str(message)), code)
        self.code = code

    def __str__(self) -> str:
        return str(self.args[0])


class WaitError(RumorError):
    """The write `id` is stored, but `hosts` have not confirmed it. Do not repeat the write."""

    def __init__(self, message: str, id: str, hosts: tuple[str, ...] = ()) -> None:
        super().__init__(message, "not_reached")
        self.args = (str(self), id, hosts)  # pickle passes these to the constructor
        self.id = id
        self.hosts = hosts


@dataclass(frozen=True)
class Result:
    """A successful write. Only wait="handled" counts hosts and processes, and has replies as (host, text)."""

    id: str
    hosts: int = 0
    processes: int = 0
    replies: tuple[tuple[str, str], ...] = ()


def answer_of(data: bytes) -> Json:
    try:
        answer: Json = json.loads(data)
        answer["id"]
    except (ValueError, LookupError, TypeError):
        raise RumorError(f"{data[:80]!r} is no answer of a daemon", "outcome_unknown") from None
    return answer


def stored(answer: Json) -> Result:
    id, missing = answer["id"], tuple(answer.get("missing", ()))
    if not answer.get("reached", True):
        raise WaitError(f"{id} is stored, but not yet on {', '.join(missing) or 'enough members'}", id, missing)
    return Result(id)


def handled(answer: Json) -> Result:
    id, results = answer["id"], answer["consumers"]
    if answer["handled"]:
        replies = tuple((each["host"], each["reply"]) for each in results if "reply" in each)
        return Result(id, answer["hosts"], answer["processes"], replies)
    others = [each for each in results if each["state"] != "handled"]
    reasons = dict.fromkeys(f"{each['host']} {each['name']} {each['description']}".strip() for each in others)
    raise WaitError(
        f"{id} is stored, but handled on {answer['handled_hosts']} of {answer['hosts']} hosts: "
        + ("; ".join(reasons) or "no consumer or watch has received it"),
        id,
        tuple(dict.fromkeys(each["host"] for each in others if each["host"])),
    )


def content(line: Json, field: str, binary: bool) -> str | bytes:
    """Returns the payload or the value of a line. The daemon uses Base64 only for bytes that are no UTF-8."""
    if field in line:
        text: str = line[field]
        return text.encode() if binary else text
    if binary:
        return b64decode(line[field + "_base64"])
    raise not_text(line.get("key") or line["id"])


def not_text(subject: str) -> RumorError:
    return RumorError(f"'{subject}' is no UTF-8 text; read it with binary=True", "invalid")
