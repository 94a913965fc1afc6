"""Tests that a Procfile's command means the same in sh and in cmd.exe."""

import json
import os
import sys

import pytest

from kafkalab.common.processes.cmd_translation import for_cmd
from kafkalab.common.processes.process_tree import ProcessTree
from kafkalab.common.processes.sh_syntax import UntranslatableError
from kafkalab.common.processes.shell import shell_command

ENVIRONMENT = {"Port": "5000", "QUERY": "a&b", "EMPTY": "", "USERPROFILE": r"C:\Users\a b", "LINES": "a\nb"}
SHOW = """
import json, os, sys

piped = [sys.stdin.read().strip()] if "-" in sys.argv else []
with open("calls", "a") as file:
    print(json.dumps([os.environ.get("A"), *sys.argv[1:], *piped]), file=file)
"""


@pytest.mark.parametrize(
    ("line", "translated"),
    [
        ("serve --port $PORT", "serve --port 5000"),
        ('serve ${PORT}0 "$PORT" %PORT%', 'serve 50000 "5000" %PORT%'),
        ("serve ${EMPTY:-80} x$UNSET ${EMPTY-81} ${UNSET:-${PORT}}", "serve 80 x 5000"),
        ("serve '$PORT & more'", 'serve "$PORT & more"'),
        ('serve $QUERY "$QUERY"', 'serve "a&b" "a&b"'),
        ("./gradlew -p services/billing", r".\gradlew -p services/billing"),
        ("cd web && bin/serve", r"cd web&& bin\serve"),
        ("HTTP_PORT=$PORT TITLE='a b' ./serve x=1", r'set "HTTP_PORT=5000"& set "TITLE=a b"& .\serve x=1'),
        ("PORT=1 one && two", '(set "PORT=1"& one)&& (set "PORT=5000"& two)'),
        ("A=1 one | two", '(set "A=1"& one)| (set "A="& two)'),
        ("one || two && three; four || five", "(one|| two)&& three& four|| five"),
        ("one || (two && cd a && three)", "one|| (two&& cd a&& three)"),
        ("serve >logs/out 2>&1 </dev/null", r"serve >logs\out 2>&1 <nul"),
        ("~/bin/serve", r'"C:\Users\a b\bin\serve"'),
        (r'.venv\Scripts\java -cp a.jar;lib\* \\host\a "\\host\b c"', r'.venv\Scripts\java -cp a.jar;lib\* \\host\a "\\host\b c"'),
    ],
)
def test_a_line_is_translated(line, translated):
    assert for_cmd(line, ENVIRONMENT) == translated


@pytest.mark.parametrize(
    ("line", "syntax"),
    [
        ("serve $(hostname)", "$("),
        ('serve "at `hostname`"', "`"),
        ("serve ${PORT%0}", "${"),
        ("serve $$", "$$"),
        ("worker & serve", "&"),
        ("serve 'open", "'"),
        ('serve "C:\\data\\"', '"'),
        (r"serve my\ file", "\\"),
        ("serve <<END", "<<"),
        ("serve &&", "&&"),
        ("serve >", ">"),
        ("(serve", "("),
        ("(" * 100 + "serve" + ")" * 100, "("),
        ("(cd web && build) && serve", "(cd …)"),
        ("export A=1 && serve", "export"),
        ("A=1 && serve", "A=…"),
        ("env -i serve", "env"),
        ("for i in 1 2; do serve; done", "do"),
        ('serve "$LINES"', r"\n"),
        ("echo $QUERY | serve", "|"),
    ],
)
def test_a_line_without_an_equivalent_is_rejected(line, syntax):
    with pytest.raises(UntranslatableError) as raised:
        for_cmd(line, ENVIRONMENT)
    assert str(raised.value).values["syntax"] == syntax


@pytest.mark.integration
@pytest.mark.parametrize(
    ("line", "calls"),
    [
        ("""A='{"a":{"b":1}}' SHOW""", [['{"a":{"b":1}}']]),
        ("""A='{"url":"x?a=1&b=(2)"}' SHOW && SHOW""", [['{"url":"x?a=1&b=(2)"}'], [None]]),
        ("""A='5" & more' SHOW one; SHOW two""", [['5" & more', "one"], [None, "two"]]),
        ("A=1 SHOW && A=2 SHOW x$A && SHOW", [["1"], ["2", "x"], [None]]),
        ("B=1 A=x$B SHOW", [["x1"]]),
        ("exec env A=1 SHOW", [["1"]]),
        (r"SHOW 'C:\data\' next", [[None, "C:\\data\\", "next"]]),
        ('SHOW "$FOLDER" next', [[None, "C:\\my data\\", "next"]]),
        ("SHOW a#b '#c' # it's a comment", [[None, "a#b", "#c"]]),
        (r"""SHOW '{"a": "b&c"}' "say \"hi\"" 'it'"'"'s' \$A""", [[None, '{"a": "b&c"}', 'say "hi"', "it's", "$A"]]),
        ("""SHOW $OPTIONS "$OPTIONS" $UNSET "$UNSET" ^a""", [[None, "-a", "b|c", "-a b|c", "", "^a"]]),
        ("SHOW $ODD", [[None, 'a"!OS!']]),
        ("""echo '{"id": 1}' | SHOW -""", [[None, "-", '{"id": 1}']]),
        ("""echo 'a & b' > out && SHOW - < out""", [[None, "-", "a & b"]]),
    ],
)
def test_programs_get_the_same_values_from_every_shell(tmp_path, line, calls):
    assert calls_of(line, tmp_path) == calls


@pytest.mark.integration
def test_percent_signs_in_values_are_not_expanded(tmp_path):
    assert calls_of("A='%PATH%' SHOW $SHARE '%PATH%'", tmp_path) == [["%PATH%", "%OS%", "%PATH%"]]


def calls_of(line, tmp_path):
    """Run a line in this system's shell. For each SHOW in it, return the variable A and the arguments."""
    (tmp_path / "show.py").write_text(SHOW, encoding="utf-8")
    variables = {"FOLDER": "C:\\my data\\", "OPTIONS": "-a b|c", "ODD": 'a"!OS!', "SHARE": "%OS%", "PYTHON": sys.executable}
    with (tmp_path / "output").open("wb") as output:
        command = shell_command(line.replace("SHOW", '"$PYTHON" show.py'))
        status = ProcessTree(command, {**os.environ, **variables}, output.fileno(), str(tmp_path)).wait()
    assert status == 0, (tmp_path / "output").read_bytes()
    return list(map(json.loads, (tmp_path / "calls").read_text(encoding="utf-8").splitlines()))
