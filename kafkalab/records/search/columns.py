"""The fields of a batch's records as lists, each read when it is first asked for. That is several times quicker than building records."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any, Final

from kafkalab.engine.record.batch import VARLONG_BYTES_MAX, BatchHeader, read_varint
from kafkalab.records.record import Headers, Standing, size_of_headers

_parse_json: Final = json.JSONDecoder().raw_decode


class Columns:
    """Damaged bytes raise ``ApiError`` or ``IndexError``.

    :param locate: gives the decompressed bytes, and where in them the records begin, after their lengths.
    """

    def __init__(self, partition: int, header: BatchHeader, standing: Standing, locate: Callable[[], tuple[bytes, list[int]]]) -> None:
        self.partition, self.header, self.standing = partition, header, standing
        self._locate = locate
        self._located: tuple[bytes, list[int]] | None = None
        self._contents: dict[str, list[bytes | None]] = {}
        self._documents: dict[str, list[Any]] = {}
        self._header_starts: list[int] = []

    def located(self) -> tuple[bytes, list[int]]:
        self._located = self._located or self._locate()
        return self._located

    def timestamps(self) -> list[int]:
        payload, starts = self.located()
        if self.header.is_log_append_time:
            return [self.header.max_timestamp] * len(starts)
        base = self.header.base_timestamp
        return [
            base + (read_varint(payload, at + 1, VARLONG_BYTES_MAX)[0] if (byte := payload[at + 1]) & 0x81 else byte >> 1) for at in starts
        ]

    def contents(self, side: str) -> list[bytes | None]:
        """The keys or the values."""
        self._contents = self._contents or self._split()
        return self._contents[side]

    def documents(self, side: str) -> list[Any]:
        """The keys or the values as JSON objects; None for each that is not plainly one."""
        if side not in self._documents:
            documents = self._documents[side] = []
            for content in self.contents(side):
                try:
                    text = content.decode() if content else ""
                    data, end = _parse_json(text) if text[:1] == "{" else (None, 0)
                    documents.append(data if end == len(text) else None)
                except (ValueError, RecursionError):
                    documents.append(None)
        return self._documents[side]

    def sizes(self) -> list[int]:
        """As ``TopicRecord.size_bytes`` counts them."""
        payload, _ = self.located()
        return [
            len(key or b"") + len(value or b"") + (payload[at] and _headers_size(payload, at))
            for key, value, at in zip(self.contents("key"), self.contents("value"), self._header_starts, strict=True)
        ]

    def _split(self) -> dict[str, list[bytes | None]]:
        """Varints are zigzag-encoded: bit 0 is the sign, and bit 7 says that a byte follows. The usual lengths are read without a call."""
        payload, starts = self.located()
        keys: list[bytes | None] = []
        values: list[bytes | None] = []
        for at in starts:
            at += 1  # attributes
            while payload[at] > 0x7F:  # timestamp delta
                at += 1
            at += 1
            while payload[at] > 0x7F:  # offset delta
                at += 1
            if (low := payload[at + 1]) & 0x81:
                key, at = (None, at + 2) if low == 1 else read_field(payload, at + 1)
            else:
                key = payload[at + 2 : (at := at + 2 + (low >> 1))]
            keys.append(key)
            if not (low := payload[at]) & 0x81:
                values.append(payload[at + 1 : (at := at + 1 + (low >> 1))])
            elif not low & 1 and (high := payload[at + 1]) < 0x80:
                values.append(payload[at + 2 : (at := at + 2 + ((low & 0x7F) >> 1 | high << 6))])
            else:
                value, at = read_field(payload, at)
                values.append(value)
            self._header_starts.append(at)
        return {"key": keys, "value": values}


def read_field(payload: bytes, at: int) -> tuple[bytes | None, int]:
    """Bytes that follow their length, and the position after them."""
    size, at = read_varint(payload, at)
    return (None, at) if size < 0 else (payload[at : at + size], at + size)


def read_headers(payload: bytes, at: int) -> Headers:
    headers = []
    count, at = read_varint(payload, at)
    for _ in range(count):
        name, at = read_field(payload, at)
        content, at = read_field(payload, at)
        headers.append(((name or b"").decode(errors="replace"), content))
    return tuple(headers)


def _headers_size(payload: bytes, at: int) -> int:
    return size_of_headers(read_headers(payload, at))
