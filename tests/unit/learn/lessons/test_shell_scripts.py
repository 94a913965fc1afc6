"""Tests the translation of a lesson's commands into PowerShell."""

import json
import shlex
import sys
from pathlib import Path

import pytest

from kafkalab.learn.lessons.catalogue import course
from kafkalab.learn.lessons.shell_scripts import UNTRANSLATED, UTF8_PIPES, for_platform, to_powershell
from tests.support.shells import LIKE_5_1, needs_powershell, needs_sh, run_powershell, run_sh

ODD_WORDS = ["a b", "a,b", "[a]", "$HOME", "it's", "‘a’", "`a", "-a.b", "@a", "#a", "a;b", "(a)", "{a}", "007", "1kb", "~", "*", "한글"]
WORDS_FOR_CMD = ["a|b", "a&b", "%PATH%", "a>b", "^"]
WORDS_TO_ESCAPE = ["", '"', '{"a":"b"}', '{"a": "b c"}', 'a="b c"', 'a\\"b', "C:\\a b\\", '"; exit 3; "']
RECORDER = """\
import json, sys
words = sys.argv[1:] if sys.argv[1] != "kafkalab" else sys.argv[2:]
print(json.dumps([words[0].removesuffix(".sh"), words[1:], sys.stdin.buffer.read().decode().splitlines()]))
"""


def written_scripts() -> list[str]:
    """Return the ``sh`` blocks of the course, with an example for each placeholder."""
    return [step.tools.example for entry in course() for step in entry.read().steps if step.tools is not None]


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("kafka-topics.sh --list", "kafka-topics --list"),
        ("bin/kafka-topics.sh \\\n  --list  # all", "kafka-topics --list # all"),
        ("# It's a comment.\n\nkafkalab ps", "# It's a comment.\n\nkafkalab ps"),
        ("seq 5 | kcat", "1..5 | kcat"),
        ("seq 2 5 | kcat", "2..5 | kcat"),
        ('echo "a|b" c | kcat', "'a|b c' | kcat"),
        (r"printf '%s:1\n' a b | kcat", "'a:1', 'b:1' | kcat"),
        ("for n in a b; do echo x; done | kcat", "1..2 | ForEach-Object { 'x' } | kcat"),
        ("echo é | kcat", f"{UTF8_PIPES}\n'é' | kcat"),
        ("""echo '{"a": 1}' > a.json""", """'{"a": 1}' | Set-Content -Encoding ascii -LiteralPath 'a.json'"""),
        ("echo é > a.txt", "'é' | Set-Content -Encoding utf8 -LiteralPath 'a.txt'"),
        (r'kafka-dump-log.sh --files "C:\Ann Lee\t-0/0.log"', r"kafka-dump-log --files 'C:\Ann Lee\t-0/0.log'"),
        ("kafka-configs.sh --add-config a=[b,c]", "kafka-configs --add-config 'a=[b,c]'"),
        ("kafka-groups.sh --group 'a&b'", "kafkalab kafka-groups --group 'a&b'"),
    ],
)
def test_a_script_is_translated(script: str, expected: str) -> None:
    assert to_powershell(script) == expected


@pytest.mark.parametrize(
    "script",
    [
        'kcat -b "$BROKERS"',
        "kcat -b $(cat brokers)",
        "kcat 'unclosed",
        "kcat \\",
        "kcat -L | grep orders",
        "kcat -L && kcat -L",
        "kcat -L; kcat -L",
        "kcat -P < records",
        "kcat -L 2> errors",
        "echo a >> file",
        "echo a > /tmp/file",
        "echo -n a | kcat",
        "echo a |",
        "seq 0 | kcat",
        "seq none | kcat",
        "printf '%d' 1 | kcat",
        "for n in 1 2; do echo $n; done | kcat",
        "for n in 1 2; do echo a; echo b; done | kcat",
        "curl localhost:8081",
        "A=1 kcat",
    ],
)
def test_other_syntax_is_kept_below_a_comment(script: str) -> None:
    assert to_powershell(script) == f"{UNTRANSLATED}\n{script}"


@pytest.mark.parametrize(("platform", "expected"), [("linux", "seq 2 | kcat"), ("darwin", "seq 2 | kcat"), ("win32", "1..2 | kcat")])
def test_only_windows_gets_powershell(platform: str, expected: str) -> None:
    assert for_platform("seq 2 | kcat", platform) == expected


def test_every_script_of_the_course_is_translated() -> None:
    assert [script for script in written_scripts() if UNTRANSLATED in to_powershell(script)] == []


@pytest.mark.integration
@needs_sh
@needs_powershell
@pytest.mark.parametrize("defaults", ["", LIKE_5_1], ids=["7", "like 5.1"])
def test_programs_get_the_same_arguments_and_input_in_both_shells(tmp_path: Path, defaults: str) -> None:
    odd = [shlex.join(["kafka-topics.sh", *words]) for words in (ODD_WORDS, WORDS_FOR_CMD, WORDS_TO_ESCAPE)]
    script = "\n".join([*written_scripts(), *odd, "echo 한글 | kafka-console-producer.sh '\"'"])
    (tmp_path / "recorder.py").write_text(RECORDER, encoding="utf-8")
    tools = {word.removesuffix(".sh") for word in script.split() if word.endswith(".sh")}
    for name in ("kafkalab", *tools, *(f"{tool}.sh" for tool in tools)):
        (tmp_path / name).write_text(f'#!/bin/sh\nexec {shlex.quote(sys.executable)} -S recorder.py {name} "$@"\n', encoding="utf-8")
        (tmp_path / name).chmod(0o755)
    posix = run_sh(script, tmp_path, tmp_path)
    translated = run_powershell(f"{defaults}\n{to_powershell(script)}", tmp_path, tmp_path)
    assert posix.returncode == 0, posix.stderr
    assert translated.returncode == 0, translated.stderr
    calls = [json.loads(line) for line in translated.stdout.splitlines()]
    assert calls[-2] == ["kafka-topics", WORDS_TO_ESCAPE, []]
    assert calls == [json.loads(line) for line in posix.stdout.splitlines()]
