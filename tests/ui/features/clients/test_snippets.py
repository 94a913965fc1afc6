"""Tests that client-supplied names are escaped in copied code snippets."""

import ast
import shlex
from dataclasses import replace

import pytest

from kafkalab.ui.features.clients.snippets import LANGUAGES, Sample

ODD = Sample("127.0.0.1:1,127.0.0.1:2", "orders", produces=False, group_id='it\'s "결제" $HOME \\')


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("produces", [True, False])
def test_each_program_has_the_addresses_and_the_topic(language: str, produces: bool) -> None:
    code = LANGUAGES[language](replace(ODD, produces=produces))
    assert all(part in code for part in ("127.0.0.1:1", "127.0.0.1:2", "orders"))
    assert ("결제" in code) is not produces


def test_an_odd_group_id_is_quoted() -> None:
    assert ODD.group_id in [node.value for node in ast.walk(ast.parse(LANGUAGES["Python"](ODD))) if isinstance(node, ast.Constant)]
    assert ODD.group_id in shlex.split(LANGUAGES["kcat"](ODD))
    on_windows = LANGUAGES["Kafka CLI"](replace(ODD, on_windows=True))
    assert "kafkalab kafka-console-consumer " in on_windows
    assert "it''s " in on_windows
