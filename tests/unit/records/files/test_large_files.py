"""The shortcuts for large imports and exports give the same results as the plain way."""

import json

import pytest

from kafkalab.records.exact_json import read_json, write_json
from kafkalab.records.files import checked
from kafkalab.records.files.importing import ImportOptions, RecordFile
from kafkalab.records.files.json_lines import read_line, write_line


@pytest.mark.parametrize(
    "text",
    [
        '{"a": 10.50, "b": [1e400, -0, -0.0, 123456789012345678901234567890], "c": {}, "d": []}',
        '{"a": 10.50, "b": 99999999999999.99, "text": "서울 \\"\\\\ \\n\\u0000 a: b,c"}',
        '["\ud800"]',
    ],
)
def test_a_line_is_read_and_written_as_any_other_json(text):
    assert write_line(read_line(text)) == write_json(read_json(text)) == text


@pytest.mark.parametrize("bytes_max", [checked.BYTES_MAX, 1000])
def test_checked_records_are_kept_up_to_a_limit(tmp_path, monkeypatch, bytes_max):
    monkeypatch.setattr(checked, "GROUP_BYTES", 300)
    monkeypatch.setattr(checked, "BYTES_MAX", bytes_max)
    rows = [{"key": str(number), "value": "x" * 50, "headers": {"n": str(number)}, "partition": 1} for number in range(101)]
    (path := tmp_path / "records.jsonl").write_text("\n".join(map(json.dumps, rows)), encoding="utf-8")
    expected = list(RecordFile(ImportOptions(path)).records())
    file = RecordFile(ImportOptions(path))
    file.check()
    assert list(zip(file.records(), file.records(), strict=True)) == list(zip(expected, expected, strict=True))

    kept = checked.CheckedRecords()
    for record in expected:
        kept.add(record)
    assert kept.is_complete == (bytes_max > 1000)
