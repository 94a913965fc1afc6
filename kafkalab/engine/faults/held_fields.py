"""Supports editing a held request, which is a request that a fault rule has paused. This module lists the editable fields, validates edits,
and estimates when the client will time out.

Numbers, booleans and strings can be edited. The keys and values of produced records can be edited if they are UTF-8. Other byte fields are
not listed. Config values are not listed either, because they may be passwords.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial
from itertools import islice
from typing import Any, Final

from kafkalab.common.switches import switch_value
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config.secrets import is_secret_config
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.faults.rule_checks import INT32_MAX, InvalidRule, check_number
from kafkalab.engine.protocol.apis import ApiKey, ApiRole, apis_with
from kafkalab.engine.protocol.layout import Layout, layout_of_schema
from kafkalab.engine.protocol.names import nearest
from kafkalab.engine.protocol.schemas import request_schema
from kafkalab.engine.record.batch import build_batch, iter_headers, records_of
from kafkalab.engine.record.message_sets import MAGIC_AT, ConversionBudget, build_message_set, is_message_set, up_convert
from kafkalab.engine.telemetry.rules import FieldValue, HeldField

FIELDS_MAX: Final = 500
"""The maximum number of fields listed for a request. Additional fields are omitted."""
TEXT_BYTES_MAX: Final = 32_767
"""The protocol's maximum string length. Record keys and values that exceed it are omitted from a request's field list."""
RECORD_FIELD: Final = ".records["
"""A field path that contains this substring refers to a record key or value."""

_RANGES: Final[Mapping[str, tuple[float, float]]] = {
    **{f"int{bits}": (-(2 ** (bits - 1)), 2 ** (bits - 1) - 1) for bits in (8, 16, 32, 64)},
    "uint16": (0, 2**16 - 1),
    "timedelta_i32": (-INT32_MAX - 1, INT32_MAX),
    "timedelta_i64": (-(2**63), 2**63 - 1),
    "float64": (-1e308, 1e308),
}
_TOPIC_RESOURCE: Final = 2

_Setter = Callable[[FieldValue], None]


def fields_of(api_key: int, version: int, request: Mapping[str, Any]) -> tuple[HeldField, ...]:
    """Return the editable fields of a request, in wire order."""
    return tuple(field for field, _ in _fields(api_key, version, request))


def apply_edits(api_key: int, version: int, request: Mapping[str, Any], edits: Mapping[str, FieldValue]) -> None:
    """Modify a request in place, using the edits returned by :func:`checked_edits`."""
    for field, change in _fields(api_key, version, request):
        if field.path in edits:
            change(edits[field.path])


def checked_edits(fields: Sequence[HeldField], edits: Mapping[str, object]) -> dict[str, FieldValue]:
    """Validate edits and convert each value to its field's type. Return the edits keyed by full field path.

    :param edits: new values keyed by field path, or by field name if the name is unique. Numbers and booleans may be given as strings.
    :raises InvalidRule: for an unknown field or an invalid value.
    """
    found = ((_field_named(fields, str(name)), value) for name, value in edits.items())
    return {field.path: _checked_value(field, value) for field, value in found}


def describe_edits(edits: Mapping[str, FieldValue], *, with_contents: bool) -> str:
    """Format the edits to a request as one line of text. Unless ``with_contents`` is set, record keys and values are replaced by an
    ellipsis.
    """
    return ", ".join(f"{path}={value if with_contents or RECORD_FIELD not in path else '…'}" for path, value in edits.items())


def client_timeout(api_key: int, request: Mapping[str, Any], software_name: str) -> tuple[int, str]:
    """Return how long the client will wait for a response, in ms, and the name of the config that controls this. If the request does not
    include a timeout, assume the client's default.
    """
    if api_key == ApiKey.JOIN_GROUP:
        return request.get("rebalance_timeout", request["session_timeout"]), "max.poll.interval.ms"
    if "rdkafka" in software_name or "confluent-kafka" in software_name:
        if api_key in apis_with(ApiRole.HEARTBEAT):
            return 45_000, "session.timeout.ms"
        return 60_000 + request.get("max_wait", 0), "socket.timeout.ms"
    default_ms = 40_000 if "aiokafka" in software_name else 30_000
    return request["timeout"] if api_key == ApiKey.PRODUCE else default_ms, "request.timeout.ms"


def _fields(api_key: int, version: int, request: Mapping[str, Any]) -> list[tuple[HeldField, _Setter]]:
    return list(islice(_walk(layout_of_schema(request_schema(api_key, version)), request, ""), FIELDS_MAX))


def _walk(layout: Layout, part: Any, prefix: str) -> Iterator[tuple[HeldField, _Setter]]:
    for field in layout.fields:
        path, value = prefix + field.kafka_name, part[field.name]
        if field.name == "configs" and part.get("resource_type", _TOPIC_RESOURCE) != _TOPIC_RESOURCE:
            continue
        if field.name == "value" and ".configs[" in prefix and is_secret_config(part["name"], of_broker=False):
            continue
        places = [(f"{path}[{at}]", value, at) for at in range(len(value or ()))] if field.is_array else [(path, part, field.name)]
        for inner_path, holder, key in places:
            if field.message is not None and holder[key] is not None:
                yield from _walk(field.message, holder[key], f"{inner_path}.")
            elif field.kafka_type == "records":
                yield from _record_fields(part, path)
            elif field.kafka_type in ("string", "bool", *_RANGES):
                nullable = field.nullable and not field.is_array
                yield HeldField(inner_path, field.kafka_type, holder[key], nullable), partial(holder.__setitem__, key)


def _record_fields(part: dict[str, Any], path: str) -> Iterator[tuple[HeldField, _Setter]]:
    sent = part["records"] or b""
    try:
        batch = up_convert(sent, ConversionBudget())
        ((_, header),) = iter_headers(batch)
        records = list(records_of(batch, 0, header))
    except ApiError, ValueError:
        return  # The batch is malformed. The broker will reject it when the held request is released.

    def change(at: int, name: str, text: FieldValue) -> None:
        records[at] = records[at]._replace(**{name: None if text is None else str(text).encode()})  # type: ignore[arg-type]
        if is_message_set(sent):
            part["records"] = build_message_set(records, sent[MAGIC_AT], codec=header.codec)
            return
        part["records"] = build_batch(
            records,
            codec=header.codec,
            producer_id=header.producer_id,
            producer_epoch=header.producer_epoch,
            base_sequence=header.base_sequence,
            transactional=header.is_transactional,
        )

    for at, record in enumerate(records):
        for name, content in (("key", record.key), ("value", record.value)):
            if len(content or b"") <= TEXT_BYTES_MAX:
                with suppress(UnicodeDecodeError):
                    text = None if content is None else bytes(content).decode()
                    yield HeldField(f"{path}[{at}].{name}", "string", text, True), partial(change, at, name)


def _field_named(fields: Sequence[HeldField], name: str) -> HeldField:
    found = [field for field in fields if field.path == name] or [field for field in fields if field.path.endswith(f".{name}")]
    if len(found) == 1:
        return found[0]
    if found:
        raise InvalidRule(
            translatable("The request has more than one field named {name}. Specify a path, such as {path}.").format(
                name=name, path=found[0].path
            )
        )
    if not fields:
        raise InvalidRule(translatable("The request has no editable fields."))
    paths = {field.path: field.path for field in fields} | {field.path.rpartition(".")[2]: field.path for field in reversed(fields)}
    text = translatable("The request has no editable field '{name}'. Did you mean {nearest}?")
    raise InvalidRule(text.format(name=name, nearest=paths[nearest(name, paths)]))


def _checked_value(field: HeldField, value: Any) -> FieldValue:
    if value is None and field.nullable:
        return None
    if field.kafka_type == "bool":
        flag = switch_value(str(value))
        if flag is None:
            raise InvalidRule(translatable("{name} must be true or false, not {value}.").format(name=field.path, value=repr(value)))
        return flag
    if field.kafka_type == "string":
        if not isinstance(value, str) or value.encode(errors="replace").decode() != value:
            raise InvalidRule(translatable("{name} must be a string, not {value}.").format(name=field.path, value=repr(value)))
        if len(value.encode()) > TEXT_BYTES_MAX:
            raise InvalidRule(translatable("{name} must not exceed {size} bytes.").format(name=field.path, size=TEXT_BYTES_MAX))
        return value
    low, high = (-1, 1) if field.path == "acks" else (0, 1) if field.path == "isolation_level" else _RANGES[field.kafka_type]
    if isinstance(value, str):
        with suppress(ValueError):
            value = type(low)(value)
    check_number(field.path, value, low, high)
    if field.path == "acks" and (value == 0) != (field.value == 0):
        text = translatable(
            "You cannot change acks to or from 0, because the client expects a response only when acks is not 0. Use {nearest} instead."
        )
        raise InvalidRule(text.format(nearest=1 if value == 0 else 0))
    number: float = value
    return number
