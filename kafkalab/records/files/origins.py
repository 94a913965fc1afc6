"""Recognizes files exported by other tools, and undoes the changes that those tools make to record data.

Each entry is converted to use the same fields as KafkaLab's own exports. If the other tool lost data during the export, the file is
rejected with an error that names the tool.
"""

from collections.abc import Collection, Mapping
from contextlib import suppress
from enum import StrEnum
from functools import lru_cache
from typing import Any, Final, TypeGuard

from kafkalab.common.texts import translatable
from kafkalab.records.exact_json import JsonError, read_json, write_json
from kafkalab.records.files.options import FileRejected, ProblemKind
from kafkalab.records.formats import FormatError
from kafkalab.records.formats.schema import brief


class Origin(StrEnum):
    KCAT = "kcat"
    RPK = "rpk"
    CONSOLE = "Redpanda Console"
    KAFBAT = "kafbat UI"
    CONTROL_CENTER = "Confluent Control Center"

    @property
    def is_in_order(self) -> bool:
        """Whether the tool that wrote the file exports records in log order. The other tools use their display order, which is often newest
        first.
        """
        return self in (Origin.KCAT, Origin.RPK)


_RPK_ALWAYS: Final = frozenset({"topic", "timestamp", "partition", "offset"})
_RPK: Final = _RPK_ALWAYS | {"key", "value", "value_size", "headers"}
_KAFBAT: Final = ("Value", "Offset", "Key", "Partition", "Headers", "Timestamp")
_KAFBAT_ALWAYS: Final = frozenset({"Offset", "Partition", "Timestamp"})
_CONTROL_CENTER: Final = frozenset({"__confluent_index", "exceededFields"})
BOOKKEEPING: Final = _CONTROL_CENTER | {"broker", "isTransactional", "key_schema_id", "value_schema_id"}
"""Metadata fields in third-party exports that are not part of the record itself."""
_CONSOLE_TEXT: Final = ("text", "json", "utf8WithControlChars")


@lru_cache(maxsize=1024)
def origin_of(written: tuple[str, ...]) -> Origin | None:
    """Identify the tool that exported a JSON object, based on the object's field names. Returns None if no known tool matches."""
    names = set(written)
    if {"partitionID", "offset", "value"} <= names:
        return Origin.CONSOLE
    if {"partition", "offset"} <= names and not names.isdisjoint(_CONTROL_CENTER):
        return Origin.CONTROL_CENTER
    if {"topic", "partition", "offset", "payload"} <= names and not names.isdisjoint(("tstype", "broker")):
        return Origin.KCAT
    if _RPK_ALWAYS <= names <= _RPK:
        return Origin.RPK
    return Origin.KAFBAT if _KAFBAT_ALWAYS <= names <= set(_KAFBAT) else None


def refuse_lossy_table(names: Collection[str]) -> None:
    """Reject CSV files exported by three third-party tools that are known to lose data on export.

    None of these tools distinguishes a tombstone from an empty value. One of them, Redpanda Console, also replaces commas in values with
    semicolons.
    """
    origin = origin_of(tuple(names))
    is_console = origin is Origin.CONSOLE and "valueSize" in names
    if is_console or origin is Origin.CONTROL_CENTER or tuple(names) == _KAFBAT:
        message = translatable("This CSV export from {program} does not preserve the records exactly. Export them as JSON.")
        raise FormatError(message.format(program=origin))


def restore(origin: Origin, written: Mapping[str, Any], fields: dict[str, Any], encoded: Collection[str]) -> bool:
    """Undo the changes that the exporting tool made to a record, modifying ``fields`` in place. Returns whether the tool reformatted the
    JSON in the key or value.

    :param encoded: the parts of the record ("key", "value") that will be encoded in a format chosen by the user.
    """
    # rpk and kafbat omit the value field when it is null.
    fields.setdefault("value", None)
    if origin is Origin.KCAT:
        if "key_error" in written or "payload_error" in written:
            raise _incomplete_export_error(origin)
        for part in ("key", "value"):
            if f"{part}_schema_id" in written and part not in encoded:
                raise _already_decoded_error(origin, "Avro")
        return False
    if "value_size" in written or written.get("exceededFields"):
        raise _incomplete_export_error(origin)
    is_rewritten = origin is Origin.CONSOLE and _unwrap_console(fields, encoded)
    # These tools decode everything as UTF-8 and replace invalid bytes with U+FFFD.
    if "\ufffd" in write_json([fields.get("key"), fields["value"], fields.get("headers")]):
        raise _incomplete_export_error(origin)
    return is_rewritten


def _incomplete_export_error(origin: Origin) -> FormatError:
    if origin is Origin.CONSOLE:
        return FormatError(translatable("Redpanda Console did not export this record in full. Export it with “Include raw data”."))
    message = translatable("This record is incomplete in the export from {program}. Use kafkalab export to export the topic instead.")
    return FormatError(message.format(program=origin))


def _already_decoded_error(origin: Origin, encoding: str) -> FormatError:
    message = translatable(
        "{program} decoded this record from {encoding} during the export. Choose a format to re-encode it, or export the raw bytes instead."
    )
    return FileRejected(ProblemKind.FORMAT, message.format(program=origin, encoding=brief(encoding, 40)))


def _unwrap_console(fields: dict[str, Any], encoded: Collection[str]) -> bool:
    is_rewritten = False
    for part in ("key", "value"):
        if _is_wrapper(wrapper := fields.get(part)):
            fields[part], fields[f"{part}_encoding"], is_exact = _console_content(wrapper, is_encoded=part in encoded)
            is_rewritten |= not is_exact
    if isinstance(headers := fields.get("headers"), list):
        fields["headers"] = [_console_header(header) for header in headers]
    return is_rewritten


def _is_wrapper(data: Any) -> TypeGuard[dict[str, Any]]:
    return isinstance(data, dict) and "encoding" in data


def _console_header(header: Any) -> Any:
    if not isinstance(header, dict) or not _is_wrapper(wrapper := header.get("value")):
        return header
    # Header text is double-encoded: it is saved as a JSON string inside a JSON string.
    if isinstance(text := wrapper.get("payload"), str) and text.startswith('"') and wrapper.get("size") != _size(text):
        with suppress(JsonError):
            wrapper = wrapper | {"payload": read_json(text)}
    content, encoding, _ = _console_content(wrapper, is_encoded=False)
    return {"key": header.get("key"), "value": content, "value_encoding": encoding}


def _console_content(wrapper: Mapping[str, Any], *, is_encoded: bool) -> tuple[Any, str, bool]:
    """Return the content of a Redpanda Console payload, its encoding, and whether the content exactly matches the original bytes.

    The content may differ from the original, because Redpanda Console parses any text that is valid JSON.
    """
    payload, encoding, size = wrapper.get("payload"), wrapper["encoding"], wrapper.get("size")
    if wrapper.get("isPayloadNull") or encoding == "null":
        return None, "", True
    if wrapper.get("rawPayload"):
        return wrapper["rawPayload"], "base64", True
    if encoding == "none":
        return "", "", True
    if encoding == "uint" and size in (1, 2, 4, 8):
        with suppress(ValueError, OverflowError):
            return int(str(payload)).to_bytes(int(size)).hex(), "hex", True
    if encoding in ("binary", "uint") or "payload" not in wrapper or (size and payload == ""):
        raise _incomplete_export_error(Origin.CONSOLE)
    as_json = write_json(payload, compact=True)
    if encoding not in _CONSOLE_TEXT:
        if not is_encoded:
            raise _already_decoded_error(Origin.CONSOLE, str(encoding))
        return as_json, "", True
    # The original payload was either plain text or a quoted JSON string. Choose the form that matches the payload size given in the export.
    spellings = [payload, as_json] if isinstance(payload, str) else [as_json]
    exact = next((text for text in spellings if not size or _size(text) == size), None)
    if exact is None and isinstance(payload, str):
        raise _incomplete_export_error(Origin.CONSOLE)
    return as_json if exact is None else exact, "", exact is not None


def _size(text: str) -> int:
    return len(text.encode(errors="replace"))
