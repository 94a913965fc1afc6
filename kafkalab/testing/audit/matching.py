"""Pairs up the output records from two runs of an application. Corresponding records may differ in details such as timestamps or random
ids.
"""

import hashlib
import json
import re
from collections.abc import Iterable
from typing import Final, NamedTuple

from kafkalab.records.record import ListedRecord

IDENTITY_BYTES_MAX: Final = 60
ANY_TOPIC: Final = ""
_MATCH: Final = re.compile(r"(?:([\w.-]+)=)?(count|key|value|(?:key|value|header)\..+)")


class Matcher(NamedTuple):
    """Specifies which part of an output record identifies it. The identifier is used to match up the records from two runs of the
    application.
    """

    part: str
    """The part of each record to compare: ``key``, ``value`` or ``header``. With ``count``, only the number of records is compared."""
    path: str = ""
    """A header name, or the dotted path of a JSON field."""

    def __str__(self) -> str:
        return f"{self.part}.{self.path}" if self.path else self.part

    def identify(self, record: ListedRecord) -> str | None:
        """Return a short string that identifies the record. Returns None if the part used for matching (key, value, header or JSON field)
        is missing.
        """
        if self.part == "count":
            return ""
        if self.part == "header":
            content = dict(record.headers).get(self.path)
        else:
            content = record.key if self.part == "key" else record.value
            if content is not None and self.path:
                content = _json_field(content, self.path)
        if content is None:
            return None
        text = content[:IDENTITY_BYTES_MAX].decode(errors="backslashreplace")
        return text if len(content) <= IDENTITY_BYTES_MAX else f"{text}... #{hashlib.sha256(content).hexdigest()[:12]}"


BY_COUNT: Final = Matcher("count")
AUTOMATIC: Final = (Matcher("key"), Matcher("value"), BY_COUNT)
"""The default ways of matching output records to input records. They are tried in order: by key, by value, and finally by count alone."""


def parse_matchers(texts: Iterable[str]) -> dict[str, Matcher]:
    """Parse ``[TOPIC=]FIELD`` options, which name the field that identifies a topic's records. The result is keyed by topic.

    :raises ValueError: if an option is malformed, or if two options apply to the same topic.
    """
    matchers: dict[str, Matcher] = {}
    for text in texts:
        if (found := _MATCH.fullmatch(text)) is None:
            raise ValueError(f"Invalid --match {text!r}. Use key, value, count, a JSON field such as value.order.id, or header.NAME.")
        topic = found[1] or ANY_TOPIC
        if topic in matchers:
            raise ValueError(f"--match {text!r} conflicts with an earlier --match. Specify one field per topic, as TOPIC=FIELD.")
        matchers[topic] = Matcher(*found[2].split(".", 1))
    return matchers


def _json_field(content: bytes, path: str) -> bytes | None:
    try:
        data = json.loads(content)
        for name in path.split("."):
            data = data[int(name)] if isinstance(data, list) else data[name]
    except ValueError, LookupError, TypeError, RecursionError:
        return None
    if data is None:
        return None
    return (data if isinstance(data, str) else json.dumps(data, sort_keys=True)).encode(errors="backslashreplace")
