"""Tests that the generator of the release table writes a complete table or nothing."""

import json
import runpy
from pathlib import Path
from zipfile import ZipFile

import pytest
from generators import release_table

from kafkalab.engine.protocol.release_table import RELEASES

METADATA = {"apiKey": 3, "validVersions": "1-9", "listeners": ["broker"]}


@pytest.fixture
def table(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    path = tmp_path / "table.py"
    monkeypatch.setattr(release_table, "TABLE", path)
    return path


@pytest.fixture
def jars(tmp_path: Path) -> list[str]:
    paths = [str(tmp_path / f"kafka-clients-{release}.0.jar") for release in RELEASES]
    for path in paths:
        with ZipFile(path, "w") as jar:
            jar.writestr("common/message/MetadataRequest.json", json.dumps(METADATA))
    return paths


def test_a_jar_for_each_release_gives_a_table(table: Path, jars: list[str]) -> None:
    release_table.main(jars[::-1])
    generated = runpy.run_path(str(table))
    assert generated["RELEASES"] == RELEASES
    assert generated["CHANGES"]["Metadata"] == {RELEASES[0]: (1, 9)}


@pytest.mark.parametrize("count", [0, len(RELEASES) - 1])
def test_too_few_jars_write_nothing(table: Path, jars: list[str], count: int) -> None:
    with pytest.raises(SystemExit, match="2"):
        release_table.main(jars[:count])
    assert not table.exists()


def test_a_jar_without_message_definitions_writes_nothing(table: Path, jars: list[str]) -> None:
    ZipFile(jars[-1], "w").close()
    with pytest.raises(SystemExit, match="2"):
        release_table.main(jars)
    assert not table.exists()
