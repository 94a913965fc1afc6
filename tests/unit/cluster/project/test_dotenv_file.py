"""Tests for the .env next to a Procfile."""

import pytest

from kafkalab.cluster.containers.env_file import read_variables
from kafkalab.cluster.project.dotenv_file import NOTICES_MAX, read_dotenv
from kafkalab.engine.common.config import ConfigError

INHERITED = {"REGION": "eu", "_": "/usr/bin/kafkalab"}


@pytest.fixture
def read(tmp_path):
    def read(content):
        (tmp_path / ".env").write_bytes(content if isinstance(content, bytes) else content.encode())
        return read_dotenv(tmp_path / ".env", INHERITED, fixed={}, fallbacks={})

    return read


def noted_lines(file):
    return [notice.values["number"] for notice in file.notices]


@pytest.mark.parametrize(
    ("written", "value"),
    [
        ("se$cret7", "se$cret7"),
        ('"se$cret7"', "se$cret7"),
        ("$2b$12$abc$", "$2b$12$abc$"),
        ("x$_!y", "x$_!y"),
        ("$REGION-${REGION}", "eu-eu"),
        ("${UNSET:-a$b}", "a$b"),
        (r'"\$REGION \$\$ $\$REGION"', "$REGION $$ $$REGION"),
        ("'$REGION$$'", "$REGION$$"),
    ],
)
def test_a_dollar_sign_stays_unless_it_refers_to_a_variable(read, written, value):
    assert read(f"A={written}") == ({"A": value}, [])


@pytest.mark.parametrize(
    ("written", "value"),
    [("a$$b$$", "a$$b$$"), ('"$$REGION"', "$$REGION"), ("$${REGION}", "$${REGION}"), ("a${UNSET}", "a"), (" # none", "# none")],
)
def test_a_doubtful_value_gets_a_notice(read, written, value):
    file = read(f"# settings\nA={written}")
    assert file.variables == {"A": value}
    assert noted_lines(file) == [2]


@pytest.mark.parametrize(
    "line",
    ["; made-up", ";C=made-up", "source made-up.env", "C='made-up", 'C="made-up" rest', 'C="made-up\nD=1\n" rest', "<<: *made-up"],
)
def test_an_invalid_line_is_skipped_with_a_notice(read, line):
    file = read(f"A=1\n{line}\nB=2\n")
    assert file.variables == {"A": "1", "B": "2"}
    assert noted_lines(file) == [2]
    assert "made-up" not in file.notices[0]


def test_a_skipped_line_does_not_change_the_others(read):
    assert read("set -a\n- A=1\nB: two words\nC='x\nsource y'\n").variables == {"A": "1", "B": "two words", "C": "x\nsource y"}


def test_a_line_that_powershell_has_appended_is_explained(read):
    file = read(b"A=1\r\n" + "B=2\r\n".encode("utf-16-le"))
    assert file.variables == {"A": "1"}
    assert noted_lines(file) == [2]
    assert "UTF-16" in file.notices[0]


@pytest.mark.parametrize("line", ["PATH+=bin", "B=${UNSET:?}"])
def test_a_variable_that_cannot_be_set_is_an_error(read, line):
    with pytest.raises(ConfigError, match="line 2"):
        read(f"; comment\n{line}")


def test_the_notices_are_limited(read):
    assert len(read("no assignment\n" * 1000).notices) == NOTICES_MAX + 1


def test_an_env_file_for_a_container_keeps_the_rules_of_compose(tmp_path):
    (tmp_path / "kafka.env").write_text("A=a$$b", encoding="utf-8")
    assert [variable.value for variable in read_variables(tmp_path / "kafka.env", {})] == ["a$b"]
