"""Tests that projects are read as Docker Compose reads them."""

import json
import os
import shutil
import subprocess
from pathlib import Path
from typing import NamedTuple

import pytest

from kafkalab.cluster.containers.compose.project import read_project
from tests.support.waiting import WAIT_S


def kafka(*lines: str) -> str:
    return "services:\n  kafka:\n    image: apache/kafka\n" + "".join(f"    {line}\n" for line in lines)


SHOWS_X = kafka("environment: ['A=${X:-unset}']")


class Case(NamedTuple):
    files: dict[str, str]
    expected: str | list[str]
    """The value of the variable A, or the command."""
    environment: tuple[tuple[str, str], ...] = ()


CASES = {
    "own .env of an included file": Case(
        {
            "compose.yaml": "include: [a/c.yml, b/c.yml]",
            "a/c.yml": "services: {a: {image: a}}",
            "a/.env": "X=a",
            "b/c.yml": SHOWS_X,
            "b/.env": "X=b",
        },
        "b",
    ),
    "included variables stay there": Case(
        {"compose.yaml": f"include: [a/c.yml]\n{SHOWS_X}", "a/c.yml": "services: {a: {image: a}}", "a/.env": "X=a"}, "unset"
    ),
    "the including project wins": Case({"compose.yaml": "include: [b/c.yml]", ".env": "X=top", "b/c.yml": SHOWS_X, "b/.env": "X=b"}, "top"),
    "project_directory": Case(
        {"compose.yaml": "include: [{path: b/c.yml, project_directory: o}]", "b/c.yml": SHOWS_X, "o/.env": "X=o"}, "o"
    ),
    "included override": Case(
        {
            "compose.yaml": "include: [{path: [b/c.yml, o/c.yml]}]",
            "b/c.yml": kafka(),
            "o/c.yml": kafka("env_file: e"),
            "b/e": "A=b",
            "o/e": "A=o",
        },
        "b",
    ),
    "COMPOSE_FILE": Case({"compose.yaml": kafka(), "dev.yml": SHOWS_X, ".env": f"COMPOSE_FILE=compose.yaml{os.pathsep}dev.yml\nX=1"}, "1"),
    "COMPOSE_FILE elsewhere": Case({"d/c.yml": SHOWS_X, "d/.env": "X=d"}, "d", (("COMPOSE_FILE", "d/c.yml"),)),
    "COMPOSE_ENV_FILES": Case({"compose.yaml": SHOWS_X, ".env": "X=0", "a": "X=1", "b": "X=${X}2"}, "12", (("COMPOSE_ENV_FILES", "a,b"),)),
    "COMPOSE_DISABLE_ENV_FILE": Case({"compose.yaml": SHOWS_X, ".env": "X=0"}, "unset", (("COMPOSE_DISABLE_ENV_FILE", "true"),)),
    "override of another name": Case({"compose.yaml": kafka(), "docker-compose.override.yml": SHOWS_X}, "unset"),
    "yml before yaml": Case({"docker-compose.yaml": kafka(), "docker-compose.yml": SHOWS_X}, "unset"),
    "project name": Case({"compose.yaml": "name: mine\n" + kafka("environment: ['A=${COMPOSE_PROJECT_NAME}']")}, "mine"),
    "directory name": Case({"compose.yaml": kafka("environment: ['A=${COMPOSE_PROJECT_NAME}']")}, "myshop"),
    "chained env files": Case({"compose.yaml": kafka("env_file: [a, b]"), "a": "X=1", "b": "A=${X}"}, "1"),
    "the project wins in an env file": Case({"compose.yaml": kafka("env_file: [a, b]"), ".env": "X=0", "a": "X=1", "b": "A=${X}"}, "0"),
    "raw env file": Case({"compose.yaml": kafka("env_file: [{path: a, format: raw}]"), "a": "# A=1\nA='pa$word'"}, "'pa$word'"),
    "extends in another directory": Case(
        {"compose.yaml": kafka("extends: {file: b/c.yml, service: kafka}"), "b/c.yml": kafka("env_file: e"), "b/e": "A=b"}, "b"
    ),
    "command": Case({"compose.yaml": kafka(r"""command: sh -c "a \"b\" 'c'" d\ e '\f' """)}, ["sh", "-c", "a \"b\" 'c'", "d e", "\\f"]),
}
ENV_LINES = {
    "pa$$word": "pa$word",
    r'"pa\$word"': "pa$word",
    "'pa${ss}word'": "pa${ss}word",
    r"'a\\b\n\'c'": r"a\\b\n'c",
    r""" "a\\b\"\'\q\0101\t" """: "a\\b\"\\'\\qA\t",
    '" a "': " a ",
    "#a\t#b #c": "#a\t#b",
    "a$Bé": "aé",
}
YAML_VALUES = {
    "0123": "83",
    "'0123'": "0123",
    "!!str 0123": "0123",
    "089": "89",
    "0x1F": "31",
    "1_000": "1000",
    "1.10": "1.1",
    "12e3": "12000",
    "12e34": "1.2e+35",
    "True": "true",
    "yes": "yes",
    "2024-01-02": "2024-01-02 00:00:00 +0000 UTC",
}
CASES |= {f".env {line}": Case({"compose.yaml": SHOWS_X, ".env": f"X={line}"}, value) for line, value in ENV_LINES.items()}
CASES |= {f"YAML {text}": Case({"compose.yaml": kafka("environment:", f"  A: {text}")}, value) for text, value in YAML_VALUES.items()}
CASES |= {
    "quotes in a list": Case({"compose.yaml": kafka("environment:", '  - A="b"')}, '"b"'),
    "a colon in an env file": Case({"compose.yaml": kafka("env_file: a"), "a": "A: 'pa$$word'"}, "pa$$word"),
    "a later env file wins": Case({"compose.yaml": kafka("env_file: [a, b]"), "a": "X=1", "b": "X=2\nA=$X"}, "2"),
    "an env file sees the environment": Case({"compose.yaml": kafka("env_file: a", "environment: {X: own}"), "a": "A=$X"}, "own"),
}


def written(case: Case, tmp_path: Path) -> Path:
    directory = tmp_path / "My.Shop"
    for name, text in case.files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text, encoding="utf-8")
    return directory


@pytest.mark.parametrize("case", CASES.values(), ids=CASES)
def test_a_project_is_read_as_specified(case: Case, tmp_path: Path) -> None:
    services = read_project([written(case, tmp_path)], (), dict(case.environment)).services
    (service,) = (service for service in services if service.name == "kafka")
    assert (service.commands[0] or service.environment["A"]) == case.expected


@pytest.mark.oracle
@pytest.mark.parametrize("case", CASES.values(), ids=CASES)
def test_docker_compose_agrees(case: Case, tmp_path: Path) -> None:
    if (program := shutil.which("docker-compose")) is None:
        pytest.skip("docker-compose is not on the PATH. It needs no engine, and conda-forge has it.")
    environment = {"HOME": str(tmp_path), **dict(case.environment)}
    command = [program, "config", "--format", "json"]
    output = subprocess.run(command, cwd=written(case, tmp_path), env=environment, capture_output=True, check=True, timeout=WAIT_S).stdout
    service = json.loads(output)["services"]["kafka"]
    assert (service.get("command") or service["environment"]["A"].replace("$$", "$")) == case.expected
