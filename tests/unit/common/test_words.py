"""Tests that text commands and JVM options accept Windows paths as well as POSIX quoting."""

import shlex
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalab.cluster.commands.cluster import call, parse_order
from kafkalab.cluster.java.runtime import JavaRuntime
from kafkalab.common.words import split_words
from kafkalab.engine.security.jaas import jaas_sections_of


@pytest.mark.parametrize("path", [r"C:\Users\O'Brien\new", r"\\server\c$\a", r"..\..\a", r"a\b\.m2", "C:\\a\\", "C:\\", r"D:\한글"])
@pytest.mark.parametrize("form", ["plugins={}", 'plugins="{}"', '"plugins={}"'])
def test_a_windows_path_is_kept(path: str, form: str) -> None:
    assert parse_order(f"start-connect {form.format(path)}") == call("start_connect", plugins=path)


def test_a_final_backslash_does_not_join_words() -> None:
    assert split_words(r'"C:\a b\" c\d\ "E:\f\"') == ["C:\\a b\\", "c\\d\\", "E:\\f\\"]


@pytest.mark.parametrize("line", [r"a\ b \*", r'"a \"b\" \d"', r"C:\\a\\b", r'"C:\\a\\b"', r"{\"a\":\"b\"}", r"\\\\host\\a", "'' #a"])
def test_posix_escapes_keep_their_meaning(line: str) -> None:
    assert split_words(line) == shlex.split(line)


@given(st.lists(st.text("aC:.=\\\"' \n")))
def test_quoted_words_round_trip(words: list[str]) -> None:
    assert split_words(shlex.join(words)) == words


def test_an_open_quote_is_an_error() -> None:
    with pytest.raises(ValueError, match="closing quotation"):
        split_words(r'a "C:\b')


@pytest.mark.parametrize("form", ['-Xmx1g {}="{}"', '-Xmx1g "{}={}"', '"-Xmx1g {}={}"'])
def test_kafka_opts_with_a_space_in_a_path(form: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    option, path = "-Djava.security.auth.login.config", tmp_path / "jaas - Copy.conf"
    path.write_text("", encoding="utf-8")
    assert jaas_sections_of(form.format(option, path))[0] == str(path)
    assert jaas_sections_of(form.format(option, path.as_uri()))[0] == str(path)
    monkeypatch.setenv("KAFKA_OPTS", form.format("-Da", r"\\host\My Files"))
    assert {"-Xmx1g", r"-Da=\\host\My Files"} <= set(JavaRuntime("java", 17).command([], "Main", [], tmp_path))
