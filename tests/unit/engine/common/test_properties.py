"""Tests for properties files written by editors and older Kafka versions."""

import codecs
import tracemalloc
from pathlib import Path

import pytest

from kafkalab.engine.common.config import ConfigError, read_properties
from kafkalab.engine.common.config.properties import LINE_LENGTH_MAX

TEXT = "# Rétention courte: c'est pour les tests\r\nnum.partitions=2\r\nbroker.rack=Évry\r\n"
READ = [("num.partitions", "2", 2), ("broker.rack", "Évry", 3)]


@pytest.mark.parametrize(
    "content",
    [
        TEXT.encode(),
        codecs.BOM_UTF8 + TEXT.encode(),
        codecs.BOM_UTF16_LE + TEXT.encode("utf-16-le"),
        codecs.BOM_UTF16_BE + TEXT.encode("utf-16-be"),
        TEXT.encode("utf-16-le"),
        TEXT.encode("utf-16-be"),
        TEXT.encode("iso-8859-1"),
    ],
    ids=["utf-8", "utf-8 with a mark", "utf-16-le", "utf-16-be", "utf-16-le without a mark", "utf-16-be without a mark", "iso-8859-1"],
)
def test_the_encoding_of_a_file_is_detected(content: bytes, tmp_path: Path) -> None:
    file = tmp_path / "server.properties"
    file.write_bytes(content)
    assert list(read_properties(file)) == READ


def test_a_comment_in_another_code_page_does_not_affect_other_lines(tmp_path: Path) -> None:
    file = tmp_path / "server.properties"
    file.write_bytes("# Größe\n".encode("cp1252") + "broker.rack=Évry\n".encode())
    assert list(read_properties(file)) == [("broker.rack", "Évry", 2)]


@pytest.mark.integration
def test_a_large_file_takes_no_memory(tmp_path: Path) -> None:
    file = tmp_path / "server.properties"
    # Python 3.14 reads files in 128 KiB chunks.
    file.write_text("".join(f"{'x' * 90}.{number}=1\n" for number in range(50_000)), encoding="utf-8")
    tracemalloc.start()
    try:
        assert sum(1 for _ in read_properties(file)) == 50_000
        _, peak_bytes = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert peak_bytes < file.stat().st_size / 10


@pytest.mark.integration
@pytest.mark.parametrize("text", ["x=1\na=" + "9" * LINE_LENGTH_MAX, "x=1\na=1" + "\\\n9" * LINE_LENGTH_MAX])
def test_an_endless_line_is_rejected_without_reading_it(text: str, tmp_path: Path) -> None:
    file = tmp_path / "server.properties"
    file.write_text(text, encoding="utf-8")
    with pytest.raises(ConfigError, match=r"server\.properties, line 2: a config entry cannot be longer than 1048576 characters"):
        list(read_properties(file))


def test_a_directory_instead_of_a_file_is_an_error(tmp_path: Path) -> None:
    with pytest.raises(ConfigError, match="cannot be read"):
        list(read_properties(tmp_path))
