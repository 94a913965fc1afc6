"""Provides lessons with the registry's subjects, and with records as an Avro consumer reads them."""

import io
import json
from typing import Any, Final

from kafkalab.analysis.schema_ids import subject_of
from kafkalab.common.texts import translatable
from kafkalab.learn.lessons.facts import Facts
from kafkalab.learn.lessons.quantities.records import matching_records
from kafkalab.learn.lessons.quantities.table import Value, quantity
from kafkalab.learn.lessons.schema_orders import latest_version, registry_address
from kafkalab.records.formats import FormatError, automatic, open_format
from kafkalab.records.formats.frames import Framing, frame_of
from kafkalab.records.formats.registry import registry_at

_UNREADABLE: Final = object()


def _latest(facts: Facts, subject: str) -> dict[str, Any]:
    try:
        return facts.ask(("schema", subject), lambda _: latest_version(facts, subject)) or {}
    except FormatError:
        return {}


@quantity("schema-version", "SUBJECT")
def schema_version(facts: Facts, subject: str) -> Value:
    """The number of a subject's latest version."""
    return _latest(facts, subject).get("version")


@quantity("deserialized", "TOPIC [FIELD]", absent=translatable("(cannot be read)"))
def deserialized(facts: Facts, topic: str, field: str = "") -> Value:
    """A topic's first record or one of its fields as JSON, read with the topic's latest Avro schema."""
    data = _first_record(facts, topic)
    if not isinstance(data, dict) or (field and field not in data):
        return None
    return json.dumps(data[field] if field else data, ensure_ascii=False, default=str)


@quantity("unreadable", "TOPIC")
def unreadable(facts: Facts, topic: str) -> Value:
    """1 if a topic's latest Avro schema cannot read its first record, and otherwise 0."""
    data = _first_record(facts, topic)
    return None if data is None else int(data is _UNREADABLE)


def _first_record(facts: Facts, topic: str) -> object:
    records = matching_records(facts, topic)
    reader_schema = _latest(facts, subject_of(topic, "value")).get("schema")
    if not records or reader_schema is None:
        return None
    return facts.ask(("deserialized", topic), lambda _: _resolve(facts, topic, records[0].value or b"", reader_schema))


def _resolve(facts: Facts, topic: str, content: bytes, reader_schema: str) -> object:
    from avro.errors import AvroException
    from avro.io import BinaryDecoder, DatumReader
    from avro.schema import parse

    address = registry_address(facts)
    frame = frame_of(content)
    # Unlike the Avro library, the app's decoder limits what a malformed record may cost.
    if frame is None or frame.framing is not Framing.CONFLUENT or open_format(automatic(address, topic, "value")).decode(content).problem:
        return _UNREADABLE
    entry = registry_at(address).request("GET", f"/schemas/ids/{frame.schema}")
    try:
        return DatumReader(parse(entry["schema"]), parse(reader_schema)).read(BinaryDecoder(io.BytesIO(frame.payload(content))))
    except AvroException, TypeError:
        return _UNREADABLE
