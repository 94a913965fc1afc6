"""Tests for the translation of a Procfile's command for cmd.exe."""

from __future__ import annotations

import pytest

from kafkalab.lab.processes.shell import for_cmd

ENVIRONMENT = {"Port": "5000", "QUERY": "a&b", "EMPTY": ""}


@pytest.mark.parametrize(
    ("line", "translated"),
    [
        ("serve --port $PORT", "serve --port 5000"),
        ('serve ${PORT}0 "$PORT" %PORT%', 'serve 50000 "5000" %PORT%'),
        ("serve ${EMPTY:-80} x$UNSET", "serve 80 x"),
        ("serve '$PORT & more'", 'serve "$PORT & more"'),
        ('serve $QUERY "$QUERY"', 'serve a^&b "a&b"'),
        ("./gradlew -p services/billing", r".\gradlew -p services/billing"),
        ("cd web && bin/serve", r"cd web && bin\serve"),
        ("HTTP_PORT=$PORT TITLE='a b' ./serve x=1", r'set "HTTP_PORT=5000" && set "TITLE=a b" && .\serve x=1'),
    ],
)
def test_a_line_is_translated(line, translated):
    assert for_cmd(line, ENVIRONMENT) == translated
