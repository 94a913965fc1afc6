"""Tests that an import writes JSON as the file has it, or rejects the file."""

import pytest

from kafkalab.records.files.importing import ImportOptions, RecordFile
from kafkalab.records.formats import FormatChoice, FormatError, FormatKind

ODD = r'{"tag": "a", "tag": "\u00e9\/ ]}\"", "n": [1.50, -0, 1E3, NaN, {}, []]}'
ODD_WITHOUT_BLANKS = r'{"tag":"a","tag":"\u00e9\/ ]}\"","n":[1.50,-0,1E3,NaN,{},[]]}'


@pytest.fixture
def imported(tmp_path):
    def read(name, content, **options):
        (tmp_path / name).write_bytes(content.encode())
        file = RecordFile(ImportOptions(tmp_path / name, **options))
        file.check()
        return list(file.records())

    return read


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("a.json", f"[ {ODD} , {ODD} ]"),
        ("a.json", f"[\r\n  {ODD},\r\n  {ODD}\r\n]"),
        ("a.jsonl", f'{{"key": null, "value": {ODD} }}\n' * 2),
        ("a.json", f'{{\n "key": "k",\n "value": {ODD}\n}}\n' * 2),
    ],
    ids=["array", "array with line breaks", "records", "formatted records"],
)
def test_a_value_on_one_line_keeps_its_bytes(imported, name, content):
    assert [record.value for record in imported(name, content)] == [ODD.encode()] * 2


@pytest.mark.parametrize("wrapping", ["{}", "[{}]", '{{\n"key": "k", "value": {}}}'])
@pytest.mark.parametrize("line_break", ["\n", "\r\n"])
def test_a_value_on_several_lines_loses_only_its_layout(imported, wrapping, line_break):
    [record] = imported("a.json", wrapping.format(ODD.replace(", ", f",{line_break}\t ")))
    assert record.value == ODD_WITHOUT_BLANKS.encode()


def test_keys_and_headers_keep_their_bytes(imported):
    lines = [
        f'{{"key": {ODD}, "value": "v", "headers": {{"h": "1", "h": {ODD}}}}}',
        f'{{"key": {ODD}, "value": "v", "headers": [{{"key": "h", "value": "1"}}, {{"key": "h", "value": {ODD}}}]}}',
    ]
    for record in imported("a.jsonl", "\n".join(lines)):
        assert record.key == ODD.encode()
        assert record.headers == (("h", b"1"), ("h", ODD.encode()))
    assert imported("d.jsonl", '{"key": "k", "value": "v", "headers": [{"key": "h", "value": [1, 2]}]}')[0].headers == (("h", b"[1, 2]"),)
    assert imported("b.jsonl", f'{{"id": {ODD}, "n": 1, "n": 2}}', key_field="id")[0].key == ODD.encode()
    assert imported("c.csv", 'value,headers\nv,"{""h"": 1, ""h"": 2}"')[0].headers == (("h", b"1"), ("h", b"2"))


@pytest.mark.parametrize(
    ("content", "options", "name"),
    [
        ('{"key": "k", "value": "a", "value": "b"}', {}, "value"),
        ('{"key": "k", "value": "v", "headers": [{"key": "a", "key": "b", "value": ""}]}', {}, "key"),
        ('{"sku": 1, "sku": 2}', {"key_field": "sku"}, "sku"),
        ('{"box": {"size": 1, "size": 2}}', {"value_format": FormatChoice(FormatKind.MESSAGE_PACK)}, "size"),
    ],
)
def test_a_repeated_field_is_rejected_where_only_one_could_be_written(imported, content, options, name):
    with pytest.raises(FormatError, match=f"^Line 1: .*“{name}”"):
        imported("a.jsonl", content, **options)


def test_a_schema_rejects_a_repeated_field(imported, tmp_path):
    (tmp_path / "a.avsc").write_text('{"type": "map", "values": "int"}', encoding="utf-8")
    with pytest.raises(FormatError, match="“size”"):
        imported("a.jsonl", '{"size": 1, "size": 2}', value_format=FormatChoice(FormatKind.AVRO, str(tmp_path / "a.avsc")))
