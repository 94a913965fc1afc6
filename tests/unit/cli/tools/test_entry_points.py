"""Tests that pip installs a command for each of Kafka's tools."""

import tomllib
from pathlib import Path

from kafkalab.cli.tools.table import TOOLS, script_of


def test_each_tool_is_installed_with_and_without_its_suffix() -> None:
    project = tomllib.loads((Path(__file__).parents[4] / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    names = ["kafkalab", *(f"{script_of(name)}{ending}" for name in TOOLS for ending in ("", ".sh"))]
    assert project["scripts"] == dict.fromkeys(names, "kafkalab.__main__:main")
