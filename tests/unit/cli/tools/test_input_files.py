"""Tests for reading user-saved JSON files and offset lists."""

from pathlib import Path

import pytest

from kafkalab.cli.tools.frame.errors import ToolError
from kafkalab.cli.tools.operations.input_files import read_json
from kafkalab.client.offset_lists import parse_offsets
from kafkalab.engine.common.ids import TopicPartition

GOOD = '{"partitions":\r\n[{"topic":"orders","partition":1}]}\r\n'


def partitions_in_file(path: Path) -> list[TopicPartition]:
    return [entry.partition() for entry in read_json(str(path), "EXAMPLE").elements("partitions")]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-32"])
def test_encodings(tmp_path: Path, encoding: str) -> None:
    (path := tmp_path / "plan.json").write_bytes(f"\r\n{GOOD}\r\nSave this to use as".encode(encoding))
    assert partitions_in_file(path) == [("orders", 1)]


MISTAKES = {
    "is empty": " \n",
    "typographic quotes": GOOD.replace('"', "”"),
    "cmd.exe": f"'{GOOD}'",
    "trailing commas": GOOD.replace("]", ",]"),
    "entire output": f"{GOOD}Proposed partition reassignment configuration\n{GOOD}",
    "line 3, column 1": GOOD * 2,
    "backslash": r'{"log_dirs":["C:\kafka"]}',
    "partitions[0].partition": GOOD.replace("1", "true"),
    "32 bits": GOOD.replace("1", "9" * 10),
    "top level": "[]",
    "EXAMPLE": "[" * 100_000,
    "Save it as UTF-8": "\udc89PNG",
}


@pytest.mark.parametrize("cause", MISTAKES)
def test_errors_are_named(tmp_path: Path, cause: str) -> None:
    (path := tmp_path / "plan.json").write_bytes(MISTAKES[cause].encode(errors="surrogateescape"))
    with pytest.raises(ToolError) as caught:
        partitions_in_file(path)
    assert cause in f"{caught.value.message} {caught.value.hint}"


def test_offsets_from_a_spreadsheet() -> None:
    text = "sep=;\r\nTopic;Partition;Offset;;\r\norders;0;5;;\r\n;;;;\r\n"
    assert parse_offsets(text, "billing") == {TopicPartition("orders", 0): 5}
    assert parse_offsets(text, "billing", needs_group=True) == {}
