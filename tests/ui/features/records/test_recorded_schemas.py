"""Tests that a recording holds the schemas of its records, and decodes them without a registry."""

from dataclasses import replace

import pytest

from kafkalab.analysis.recording.file import open_recording, save_recording
from kafkalab.analysis.schema_ids import SchemaSource
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.bodies import produce_body
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.records.formats import RegistryAddress, automatic, open_format
from kafkalab.records.formats.recorded import recorded_registry
from kafkalab.records.formats.registry import RegistryUnavailable, SchemaRegistry
from kafkalab.ui.features.recordings.needed_schemas import needed_schemas
from tests.support.fakes.schema_registry import registry as registry
from tests.unit.analysis.recording.samples import frame_of_everything, recording_of
from tests.unit.analysis.requests.rows import row_of

NUMBER = SchemaSource(schema_id="1", subject="t-value", schema_type="AVRO", text='"int"')


def framed(schema_id):
    return schema_id.to_bytes(5) + b"\x0e"


def decoded(sources, topic="t"):
    return open_format(automatic(recorded_registry(sources), topic, "value")).decode(framed(1))


def needed(registry, *records):
    row = row_of((ApiKey.PRODUCE, 9, produce_body("t", {0: build_batch(records)}, 1000)))
    return needed_schemas([row], SchemaRegistry(RegistryAddress(registry.url)))


@pytest.mark.parametrize("topic", ["t", "another"])
def test_a_recorded_schema_decodes_a_value(topic):
    assert decoded([NUMBER], topic).data == 7


def test_the_subject_decides_between_schemas_with_one_id():
    choice = replace(NUMBER, subject="other-value", text='{"type": "enum", "name": "E", "symbols": ["A"]}')
    assert decoded([choice, NUMBER]).data == 7


@pytest.mark.parametrize("change", [{"schema_id": "2"}, {"text": "{"}, {"schema_type": "XML"}])
def test_a_missing_or_damaged_schema_is_reported(change):
    assert decoded([replace(NUMBER, **change)]).problem


@pytest.mark.parametrize(("contents", "expected"), [(True, (NUMBER,)), (False, ())])
def test_only_a_file_with_contents_has_schemas(tmp_path, contents, expected):
    recording = recording_of(frame_of_everything())
    recording.about = replace(recording.about, schemas=(NUMBER,))
    save_recording(tmp_path / "run.kafkalab", recording, contents=contents)
    assert open_recording(tmp_path / "run.kafkalab").about.schemas == expected


@pytest.mark.integration
def test_only_the_schemas_of_captured_records_are_saved(registry):
    registry.add("unused-value", '"string"')
    key = framed(registry.add("t-key", '"long"'))
    header = "__value_schema_id", registry.add("t-value", '"int"').to_bytes(5)
    sources = needed(registry, Record(0, 1, key, b"\x0e", (header,)), Record(1, 1, b"plain", framed(99), ()))
    assert {(source.subject, source.text) for source in sources} == {("t-key", '"long"'), ("t-value", '"int"')}


@pytest.mark.integration
def test_a_schema_is_saved_with_its_references(registry):
    registry.add("t-value", {"type": "record", "name": "Order", "fields": [{"name": "line", "type": "Line"}]}, references={"Line": "line"})
    registry.add("line", {"type": "record", "name": "Line", "fields": [{"name": "count", "type": "int"}]})
    assert decoded(needed(registry, Record(0, 1, None, framed(1), ()))).data == {"line": {"count": 7}}


@pytest.mark.integration
def test_a_failing_registry_is_reported(registry):
    registry.fixed_answer = 401, b"{}"
    with pytest.raises(RegistryUnavailable):
        needed(registry, Record(0, 1, None, framed(1), ()))
