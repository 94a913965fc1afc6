"""Tests that every reader of user-supplied text files returns the same result regardless of how the file was saved."""

from collections.abc import Callable
from pathlib import Path

import pytest

from kafkalab.cli.tools.frame.call import load_properties
from kafkalab.cli.tools.operations.input_files import read_text
from kafkalab.client.config_providers import fill_variables
from kafkalab.common.text_files import as_utf8, input_lines
from kafkalab.engine.security.jaas import jaas_sections_of
from kafkalab.engine.tls.identity_provider import TOKEN_URL, fetch_token
from kafkalab.engine.tls.stores import read_file
from kafkalab.testing.audit.feed import parse_feed


def from_stdin(path: Path) -> list[str]:
    with path.open(encoding="utf-8", newline="\n") as stream:
        return list(input_lines(stream))


def from_provider(path: Path) -> str:
    provider = {"config.providers": "d", "config.providers.d.class": "org.apache.kafka.common.config.provider.DirectoryConfigProvider"}
    return fill_variables({**provider, "a": f"${{d:.:{path.name}}}"}, lambda error: pytest.fail(str(error)))["a"]


def from_jaas(path: Path) -> object:
    return jaas_sections_of(f"-Djava.security.auth.login.config={path.name}")[1]["A"][0].options


READERS: dict[str, tuple[Callable[[Path], object], str, object]] = {
    "properties": (lambda path: load_properties(str(path)), "a=한\nb=2\n", {"a": "한", "b": "2"}),
    "feed": (lambda path: parse_feed(f"t={path}").values, "one\n한\n", [b"one", "한".encode()]),
    "token": (lambda path: fetch_token({TOKEN_URL: path.as_uri()}, {}), "a.b.c\n", "a.b.c"),
    "pem": (lambda path: read_file("a", str(path)), "-----BEGIN", b"-----BEGIN"),
    "tool": (lambda path: read_text(str(path)), "t,0,1\n", "t,0,1\n"),
    "stdin": (from_stdin, "kill 1\nheal\n", ["kill 1\n", "heal\n"]),
    "provider": (from_provider, "secret", "secret"),
    "jaas": (from_jaas, 'A {\n// note\nM required a="한";\n};\n', {"a": "한"}),
}


@pytest.mark.parametrize("reader", READERS)
def test_encodings_and_line_endings(reader: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    read, text, expected = READERS[reader]
    path = tmp_path / "file"
    for encoding in ("utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32"):
        for newline in ("\n", "\r\n", "\r"):
            path.write_text(text, encoding, newline=newline)
            assert read(path) == expected, (encoding, newline)


@pytest.mark.parametrize("data", [b"\xfe\xed\xfe\xed\0\0\0\2", b"\0\0\0\0\1a\r\n", b"caf\xe9"])
def test_other_bytes_are_unchanged(data: bytes) -> None:
    assert as_utf8(data) == data
