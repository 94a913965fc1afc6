"""Tests the reading of source lines."""

import os
import sys
from pathlib import Path

import pytest

from kafkalab.analysis.telemetry.evidence import CodeLocation
from kafkalab.cluster.runs import sources
from kafkalab.cluster.runs.sources import FILE_BYTES_MAX, SEARCH_INTERVAL_S, SOURCE_LINE_LENGTH_MAX, Sources, with_source
from tests.support.printed_traces import exceptions_in


@pytest.fixture
def project(tmp_path: Path) -> Path:
    directory = tmp_path.resolve() / "shop"
    directory.mkdir()
    return directory


def write(file: Path, content: bytes = b"code\n") -> Path:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(content)
    return file


def complete(directory: Path | str, path: Path | str, line: int = 1) -> CodeLocation:
    return Sources(str(directory)).complete(CodeLocation(str(path), line))


@pytest.mark.parametrize(("line", "start", "source"), [(5, 2, "234567"), (1, 1, "123"), (9, 6, "6789"), (10, 0, "")])
def test_lines_around_the_location(project: Path, line: int, start: int, source: str) -> None:
    file = write(project / "billing.py", b"1\n2\n3\n4\n5\n6\n7\n8\n9\n")
    location = complete(project, file, line)
    assert location.source_path == str(file)
    assert location.source_start == start
    assert location.source == tuple(source)


@pytest.mark.parametrize(
    ("content", "statement"),
    [
        ("a\r\né\r\n".encode("utf-8-sig"), "é"),
        ("a\r\n한\r\n".encode("utf-16"), "한"),
        ("a\né\n".encode("latin-1"), "é"),
        ("# coding: cp949\n한\n".encode("cp949"), "한"),
        (b"# coding: zlib\nb\n", "b"),
        ("a\f\u2028a\rb\n".encode(), "b"),
        (b"a\n" + b"x" * 999, "x" * SOURCE_LINE_LENGTH_MAX),
    ],
    ids=["bom", "utf-16", "latin-1", "coding", "bad-coding", "breaks", "long"],
)
def test_second_line_is_decoded(project: Path, content: bytes, statement: str) -> None:
    write(project / "billing.py", content)
    assert complete(project, "billing.py", 2).statement == statement


def test_edited_file_is_read_again(project: Path) -> None:
    write(project / "Billing.java", b"old")
    reader = Sources(str(project))
    before = reader.complete(CodeLocation("Billing.java", 1))
    write(project / "Billing.java", b"new")
    assert reader.complete(before).statement == "new"


@pytest.mark.parametrize("name", [".env", "key.pem", "../shop-2/billing.py"])
def test_other_files_are_not_read(project: Path, name: str) -> None:
    file = write(project / name)
    assert complete(project, name).source_path == ""
    assert complete(project, file).source_path == ""


@pytest.mark.parametrize("path", ["missing.py", "a\0.py", "\ud800.py", "x" * 5_000 + ".py", ""], ids=range(5))
def test_unusable_path_is_left_alone(project: Path, path: str) -> None:
    assert complete(project, path) == CodeLocation(path, 1)


def test_large_file_is_not_read(project: Path) -> None:
    file = write(project / "bundle.js", b"x" * (FILE_BYTES_MAX + 1))
    assert complete(project, file).source == ()


def test_root_or_no_directory_allows_nothing(project: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = write(project / "billing.py")
    monkeypatch.chdir(project)
    assert complete("", file).source == ()
    assert complete(project.anchor, file).source == ()


@pytest.mark.skipif(sys.platform == "win32", reason="Needs symbolic links, FIFOs, and paths that start with two slashes")
class TestSpecialFiles:
    @pytest.mark.parametrize("target", [".env", "../other.py"])
    def test_link_to_another_file_is_not_followed(self, project: Path, target: str) -> None:
        (project / "billing.py").symlink_to(write(project / target))
        assert complete(project, "billing.py").source == ()

    def test_directory_may_be_a_link(self, project: Path) -> None:
        link = project.with_name("link")
        link.symlink_to(project)
        assert complete(link, write(project / "billing.py")).statement == "code"

    def test_fifo_is_not_opened(self, project: Path) -> None:
        os.mkfifo(project / "billing.py")
        assert complete(project, "billing.py").source_path == ""

    def test_network_path_is_not_resolved(self, project: Path) -> None:
        file = write(project / "billing.py")
        assert complete(project, f"/{file}").source_path == ""


@pytest.mark.parametrize(
    ("path", "file", "other"),
    [
        ("com/shop/Billing.java", "src/main/java/com/shop/Billing.java", "target/generated/com/shop/Billing.java"),
        ("com/shop/out/Billing.java", "src/main/java/com/shop/out/Billing.java", "src/main/java/com/shop/in/Billing.java"),
        ("com/shop/Billing.kt", "src/main/kotlin/Billing.kt", "src/main/kotlin/old/Billing.kt"),
        ("example.com/shop/main.go", "main.go", "cmd/tool/main.go"),
        ("example.com/shop/cmd/tool/main.go", "cmd/tool/main.go", "main.go"),
        ("/_/src/Shop/Billing.cs", "src/Shop/Billing.cs", "src/Tests/Billing.cs"),
    ],
)
def test_relative_path_is_searched(project: Path, path: str, file: str, other: str) -> None:
    expected = write(project / file, b"package com.shop\n")
    write(project / other)
    assert complete(project, path).source_path == str(expected)


@pytest.mark.parametrize(
    ("path", "files"),
    [
        ("shop/Billing.java", ["a/shop/Billing.java", "b/shop/Billing.java"]),
        ("shop/Billing.java", ["bank/Billing.java"]),
        ("example.com/rates/client/api.go", ["server/api.go"]),
    ],
)
def test_ambiguous_or_different_file_is_not_used(project: Path, path: str, files: list[str]) -> None:
    for file in files:
        write(project / file)
    assert complete(project, path).source_path == ""


def test_search_gives_up_in_a_large_directory(project: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sources, "SEARCHED_ENTRIES_MAX", 1)
    write(project / "Billing.java")
    write(project / "Order.java")
    assert complete(project, "Billing.java").source_path == ""


def test_search_is_repeated_only_after_a_while(project: Path) -> None:
    now_s = 0.0
    reader = Sources(str(project), clock=lambda: now_s)
    location = CodeLocation("Billing.java", 1)
    reader.complete(location)
    write(project / "Billing.java")
    assert reader.complete(location).statement == ""
    now_s = SEARCH_INTERVAL_S
    assert reader.complete(location).statement == "code"


CHARGE = "\tat com.shop.Billing.charge(Billing.java:1)"
PARSE = "java.lang.IllegalStateException: bad\n\tat net.money.Parser.parse(Parser.java:7)"


@pytest.mark.parametrize(
    ("trace", "expected"),
    [
        (f"{PARSE}\n{CHARGE}", "Billing.java:1"),
        (f"java.lang.Error: failed\n{CHARGE}\nCaused by: {PARSE}\n\t... 1 more", "Billing.java:1"),
        (f"{PARSE.replace('net.money', 'com.shop.money')}\n{CHARGE}", "Parser.java:7"),
        (f"{PARSE}\n\tat org.other.Main.main(Main.java:1)", "Parser.java:7"),
        (
            "System.Exception: bad\n   at Money.Parser.Parse() in /m/P.cs:line 7\n   at Shop.Billing.Pay() in /_/Billing.cs:line 1",
            "Billing.cs:1",
        ),
    ],
    ids=["library", "wrapped", "other module", "no source at all", "dotnet"],
)
def test_the_projects_own_file_is_preferred_to_an_unknown_library(project: Path, trace: str, expected: str) -> None:
    write(project / "src" / "com" / "shop" / "Billing.java")
    write(project / "Billing.cs")
    (exception,) = exceptions_in(trace)
    assert str(with_source(exception, Sources(str(project)).complete).location) == expected
