"""Tests that responses to text commands have the same wording as in release 3f05bf45, which generated ``released-replies.txt``. Additions
to usage lines are allowed.
"""

import ast
import sys
from pathlib import Path
from string import Formatter

import pytest

import kafkalab
from kafkalab.cli.orders import obey
from kafkalab.compat.replies import RELEASED_TEMPLATES


def placeholders(template: str) -> set[str]:
    return {name for _, name, _, _ in Formatter().parse(template) if name}


@pytest.mark.real_timeouts
def test_text_commands_get_the_released_replies() -> None:
    expected = Path(__file__).with_name("released-replies.txt").read_text(encoding="utf-8").splitlines()
    # Each reply repeats its command after OK or ERROR.
    commands = [reply.partition(" ")[2].partition(": ")[0] for reply in expected]
    replies: list[str] = []
    with kafkalab.Lab(brokers=2, controllers=1) as lab:
        obey(lab, [*commands, "shout 1"], replies.append)
    assert replies[:-1] == expected
    assert replies[-1].startswith("ERROR shout 1: There is no order 'shout'; there are kill, stop, ")


def test_a_terminal_gets_the_current_wording(monkeypatch, snapshot) -> None:
    monkeypatch.setattr(sys.stdout, "isatty", lambda: True)
    replies: list[str] = []
    obey(kafkalab.Lab(), ["shout 1"], replies.append)
    assert replies[0].partition(" kill, ")[0] == snapshot


@pytest.mark.integration
def test_every_mapped_template_is_still_in_the_source() -> None:
    unused = set(RELEASED_TEMPLATES)
    for package in ("client", "engine", "lab"):
        for path in Path(kafkalab.__file__).with_name(package).rglob("*.py"):
            source = path.read_text(encoding="utf-8")
            if "translatable(" in source or ".tr(" in source:
                unused -= {node.value for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Constant)}
    assert not unused


def test_released_templates_have_the_same_placeholders() -> None:
    for current, released in RELEASED_TEMPLATES.items():
        assert placeholders(released) == placeholders(current), current
