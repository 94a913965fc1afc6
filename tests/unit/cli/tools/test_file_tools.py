"""Tests for tool features that need no cluster: storage, dump-log and line reading."""

from pathlib import Path

import pytest
from typer.testing import CliRunner

from kafkalab.cli.main import commands
from kafkalab.cli.tools.console_producer.lines import read_lines
from kafkalab.engine.record.batch import Record, build_batch
from tests.support.clients.our_tools import json_lines, run_tool


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-be"])
@pytest.mark.parametrize("size", [4, 5, 100])
def test_lines_do_not_depend_on_encoding_or_chunks(encoding: str, size: int) -> None:
    data = "one\r\n\n주문\u2028 \rlast".encode(encoding)
    chunks = [data[start : start + size] for start in range(0, len(data), size)]
    assert list(read_lines(chunks, pytest.fail)) == ["one", "", "주문\u2028 ", "last"]


def test_storage_formats_and_reports(tmp_path: Path) -> None:
    first, second, config = tmp_path / "a", tmp_path / "b", tmp_path / "server.properties"
    config.write_text(
        f"process.roles=broker\nnode.id=4\ncontroller.listener.names=C\nlog.dirs={first.as_posix()},{second.as_posix()}", encoding="utf-8"
    )

    def info() -> tuple[int, object, object]:
        (found,) = json_lines(said := run_tool("storage", "info", "-c", str(config), "--json"))
        return said.code, found["metadata"].get("cluster.id"), found["problems"]

    first.mkdir()
    assert info() == (1, None, [f"{first} is not formatted.", f"{second} does not exist"])
    cluster_id = run_tool("storage", "random-uuid").out.strip()
    assert run_tool("storage", "format", "-t", cluster_id, "-c", str(config)).code == 0
    assert info() == (0, cluster_id, [])
    assert "belongs to another cluster" in run_tool("storage", "format", "-t", "other", "-c", str(config)).err
    (second / "meta.properties").write_text(f"version=1\nnode.id=5\ncluster.id={cluster_id}", encoding="utf-8")
    assert info() == (1, cluster_id, ["Mismatched node IDs between storage directories."])


def test_the_dump_log_exit_status_depends_on_the_invoked_name(tmp_path: Path) -> None:
    (path := tmp_path / f"{0:020}.log").write_bytes(build_batch([Record(0, 5, b"k", (7).to_bytes(8), ())]) + b"torn")
    words = ["dump-log", "--files", str(path), "--value-decoder-class", "kafka.serializer.LongDecoder", "--json"]
    said = run_tool(*words)
    assert [(row["create_time"], row["key"], row["payload"]) for row in json_lines(said) if row["type"] == "record"] == [(5, "k", "7")]
    assert (said.code, CliRunner().invoke(commands, words).exit_code) == (0, 1)
