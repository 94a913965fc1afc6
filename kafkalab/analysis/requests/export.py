"""Exports captured requests to a file: JSON Lines for scripts, or pcapng for Wireshark."""

import base64
import json
import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import IO, Any, Final, Literal, TypedDict

from kafkalab.analysis.requests.partitions import partitions_of
from kafkalab.analysis.requests.pcapng import write_pcapng
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.requests.wording import answered, asked
from kafkalab.common.texts import translatable
from kafkalab.common.whole_file import whole_file
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiRole
from kafkalab.engine.telemetry.voice import Voice


class _CommonFields(TypedDict):
    time: str
    kind: Literal["request", "opened", "closed"]
    node_id: int
    connection_id: int
    client_id: str
    application: str
    instance: str
    address: str
    listener: str
    principal: str
    software_name: str
    software_version: str
    asked: str
    answered: str
    cause: str | None


class ExportedRow(_CommonFields, total=False):
    """The JSON representation of a captured request or connection event. The optional fields are present only for requests."""

    api: str
    version: int
    topics: Sequence[str]
    groups: Sequence[str]
    transactional_id: str | None
    error: str | None
    delivery: str
    is_delivered: bool
    rule: dict[str, Any] | None
    latency_ms: float
    timing: dict[str, float]
    request_size: int
    response_size: int
    is_cut: bool
    request: Mapping[str, Any] | None
    response: Mapping[str, Any] | None
    records: list[dict[str, Any]]


def exported_row(row: Row) -> ExportedRow:
    """Convert a captured request or connection event to a JSON-serializable dict."""
    exported: ExportedRow = _plain(_export_row(row))
    return exported


def write_json_lines(rows: Sequence[Row], file: IO[bytes]) -> None:
    """Write one JSON object per captured request or connection event."""
    for row in rows:
        file.write(json.dumps(exported_row(row), ensure_ascii=False).encode() + b"\n")


WRITERS: Final[dict[str, Callable[[Sequence[Row], IO[bytes]], None]]] = {
    ".jsonl": write_json_lines,
    ".ndjson": write_json_lines,
    ".pcapng": write_pcapng,
}


def writer_for(path: Path) -> Callable[[Sequence[Row], IO[bytes]], None]:
    """Select the writer by file extension.

    :raises ValueError: if the extension is not supported.
    """
    if path.suffix.lower() not in WRITERS:
        raise ValueError(translatable("The file name must end with .jsonl or .pcapng: {name}").format(name=path.name))
    return WRITERS[path.suffix.lower()]


def export_rows(rows: Sequence[Row], path: Path, *, replaces: bool = True) -> None:
    """Export rows in the format given by the file extension. An existing file is replaced only after the export is complete.

    :raises ValueError: if the extension is not supported.
    :raises OSError: if the file cannot be written, or if it already exists and overwriting is not allowed.
    """
    write = writer_for(path)
    with whole_file(path, replaces=replaces) as file:
        write(rows, file)


def _export_row(row: Row) -> ExportedRow:
    connection, say = row.connection, Voice()
    described: ExportedRow = {
        "time": datetime.fromtimestamp(row.at_ms / 1000, UTC).isoformat(timespec="microseconds"),
        "kind": row.kind,
        "node_id": row.node_id,
        "connection_id": connection.id,
        "client_id": row.client_id,
        "application": row.application,
        "instance": row.instance,
        "address": connection.address,
        "listener": connection.listener,
        "principal": connection.principal,
        "software_name": connection.software_name,
        "software_version": connection.software_version,
        "asked": asked(row, say),
        "answered": answered(row, say),
        "cause": row.cause.value or None,
    }
    if row.kind != "request":
        return described
    return {
        **described,
        "api": row.api,
        "version": row.version,
        "topics": row.topics,
        "groups": row.groups,
        "transactional_id": row.transactional_id or None,
        "error": row.error or None,
        "delivery": row.delivery.value,
        "is_delivered": row.is_delivered,
        "rule": None if row.rule is None else row.rule._asdict(),
        "latency_ms": round(row.latency_ms, 3),
        "timing": {name: round(spent_ms, 3) for name, spent_ms in row.timing._asdict().items()},
        "request_size": row.request_size,
        "response_size": row.response_size,
        "is_cut": any(not gap[2] for frame in (row.request_frame, row.response_frame) if frame is not None for gap in frame.gaps),
        "request": row.request,
        "response": row.response,
        "records": list(_records_of(row)),
    }


def _records_of(row: Row) -> Iterator[dict[str, Any]]:
    for facts in partitions_of(row):
        for record in facts.records():
            offset = record.offset if row.role is ApiRole.READ else facts.offset + record.offset if facts.offset >= 0 else None
            yield {
                "topic": facts.topic,
                "partition": facts.partition,
                "offset": offset,
                "timestamp": record.timestamp,
                "key": _text(record.key),
                "value": _text(record.value),
                "headers": [[name, _text(content)] for name, content in record.headers],
            }


def _text(content: bytes | None) -> str | bytes | None:
    try:
        return None if content is None else content.decode()
    except UnicodeDecodeError:
        return content


def _plain(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: _plain(item) for name, item in value.items()}
    if isinstance(value, list | tuple):
        return [_plain(item) for item in value]
    if isinstance(value, bytes):
        return {"base64": base64.b64encode(value).decode()}
    if isinstance(value, float) and not math.isfinite(value):
        return str(value)
    return int(value) if isinstance(value, Errors) else value
