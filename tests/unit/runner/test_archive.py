"""Tests for the output that is saved in a cluster's data directory."""

import os
import sys
from pathlib import Path

import pytest

from kafkalab.analysis.telemetry.evidence import PrintedException
from kafkalab.analysis.telemetry.runs import OutputLine
from kafkalab.cluster.data_dir.output_files import (
    PROGRAMS_MAX,
    SERIES_BYTES_MAX,
    SavedRow,
    delete_output,
    is_kept,
    keep_output,
    output_files,
    path_of,
)
from kafkalab.cluster.data_dir.output_search import SHOWN_MAX, search_output
from kafkalab.cluster.runs.reports import ReportedException
from kafkalab.common.known_secrets import KnownSecrets
from kafkalab.runner.archive import OutputArchive

SAMPLE = Path(__file__).with_name("output-format-1")
LONG = "x " * 5_000


class Program:
    def __init__(self, folder, name="billing"):
        self.now_s = 1.0
        self.archive = OutputArchive(folder, name, KnownSecrets(["hunter2-hunter2"]), lambda: self.now_s)

    def print(self, *texts, after_s=0.1, exceptions=()):
        self.now_s += after_s
        at_ms = self.now_s * 1000
        self.archive.add([OutputLine(at_ms, text) for text in texts], [ReportedException(at_ms, each) for each in exceptions])


@pytest.fixture
def folder(tmp_path):
    keep_output(tmp_path / "output")
    return tmp_path / "output"


@pytest.fixture
def unmasked(monkeypatch):
    """Masking megabytes is slow."""
    monkeypatch.setattr(KnownSecrets, "mask", lambda self, text: text)


def texts(folder, text="", **options):
    return [found.row.text for found in search_output(folder, text=text, **options).rows]


def size_of(folder):
    return sum(file.path.stat().st_size for file in output_files(folder))


def test_format_1_is_read():
    output = search_output(SAMPLE)
    assert is_kept(SAMPLE)
    assert [found.row for found in output.rows] == [
        SavedRow(1000, "start"),
        SavedRow(1001.5, "stdout", 'charged 주문 "7"'),
        SavedRow(1003, "exception", "KeyError: 'seats'"),
        SavedRow(1005, "gap", number=2048),
        SavedRow(1005, "stderr", "skipping order"),
        SavedRow(1009, "exit", number=1),
    ]
    assert len(output_files(SAMPLE, "billing")) == 2


def test_a_search_says_what_is_missing():
    output = search_output(SAMPLE, text='CHARGED 주문 "')
    assert (output.total, output.omitted_bytes, output.has_expired, output.has_damage) == (1, 2048, True, False)


def test_output_continues_across_runners(folder):
    Program(folder).print("one")
    Program(folder, "../mailer").print("other")
    Program(folder).print("two", after_s=1)
    assert texts(folder, programs=["billing"]) == ["one", "two"]
    assert search_output(folder).is_complete


def test_secrets_are_masked(folder):
    Program(folder).print("key hunter2-hunter2", "postgres://me:swordfish@db/shop")
    content = b"".join(path.read_bytes() for path in folder.iterdir())
    assert b"db/shop" in content
    assert b"hunter2" not in content
    assert b"swordfish" not in content


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no permission bits")
def test_the_files_are_private(folder):
    Program(folder).print("one")
    assert {path.stat().st_mode & 0o077 for path in (folder, *folder.iterdir())} == {0}


def test_a_flood_replaces_neither_earlier_output_nor_its_rare_exception(folder, unmasked):
    program = Program(folder)
    program.print("before")
    for number in range(30):
        rare = [PrintedException("Rare", "", "java", text="Rare: once")] if number == 9 else []
        program.print(*[LONG] * 50, f"round {number}", exceptions=rare)
    program.print("after", after_s=60)
    assert [texts(folder, text) for text in ("before", "Rare", "round 29", "after")] == [
        ["before"],
        ["Rare: once"],
        ["round 29"],
        ["after"],
    ]
    assert search_output(folder, text="round 9").has_expired
    assert size_of(folder) < 2 * SERIES_BYTES_MAX["flood"]


def test_normal_output_stays_within_its_size(folder, unmasked):
    program = Program(folder)
    for _ in range(20):
        program.print(*[LONG] * 50, after_s=600)
    assert 0.8 * SERIES_BYTES_MAX["normal"] < size_of(folder) <= SERIES_BYTES_MAX["normal"]


def test_the_program_that_has_been_silent_longest_makes_room(folder):
    for number in range(PROGRAMS_MAX):
        Program(folder, str(number)).print("one")
    os.utime(output_files(folder, "7")[0].path, (1, 1))
    Program(folder).print("one")
    assert set(search_output(folder).programs) == {"billing", *map(str, range(PROGRAMS_MAX))} - {"7"}


def test_the_lines_around_a_match(folder):
    Program(folder).print(*(f"line {number}." for number in range(3 * SHOWN_MAX)))
    (found,) = search_output(folder, text="line 3000.").rows
    assert texts(folder, around=found.place) == [f"line {number}." for number in range(2_001, 4_001)]


def test_deleting_stops_the_writing_and_spares_other_files(folder):
    program = Program(folder)
    others = {folder / "notes.txt", path_of(folder, "billing", "normal", 0)}
    for path in others:
        path.write_bytes(b"mine")
    program.print("one")
    assert texts(folder) == ["one"]
    delete_output(folder)
    program.print("two")
    assert {path: path.read_bytes() for path in folder.iterdir()} == dict.fromkeys(others, b"mine")
    keep_output(folder)
    program.print("three")
    assert texts(folder) == ["three"]


@pytest.mark.expects_warnings
def test_a_failed_write_is_logged_once_and_leaves_a_gap(folder, monkeypatch, caplog):
    def refuse(*arguments):
        raise OSError("no space")

    program = Program(folder)
    with monkeypatch.context() as patch:
        patch.setattr(os, "open", refuse)
        program.print("lost")
        program.print("lost too")
    assert [(record.levelname, record.args[0]) for record in caplog.records] == [("ERROR", "billing")]
    program.print("next")
    assert [found.row.kind for found in search_output(folder).rows] == ["gap", "stdout"]


def test_a_damaged_row_is_reported_and_hides_no_other(folder):
    program = Program(folder)
    program.print("one")
    with output_files(folder)[0].path.open("ab") as file:
        file.write(b'[12,"std\xff\n')
    program.print("two")
    assert texts(folder, "o") == ["one", "two"]
    assert search_output(folder, text="two").has_damage


def test_the_missing_size_includes_the_gaps_and_lines_of_deleted_files(folder, unmasked):
    printed = 0
    for _ in range(2):
        program = Program(folder)
        for _ in range(8):
            program.archive.add([OutputLine(1.0, "", omitted_bytes=10_000_000)], [])
            program.print(*[LONG] * 50)
            printed += 10_000_001 + 50 * (len(LONG) + 1)
    output = search_output(folder)
    assert output.has_expired
    assert output.omitted_bytes + sum(len(found.row.text) + 1 for found in output.rows if found.row.kind == "stdout") == printed
