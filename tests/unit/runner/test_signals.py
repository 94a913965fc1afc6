"""Tests when repeated signals kill a program."""

import signal
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from kafkalab.runner import signals


@pytest.mark.parametrize(
    ("number", "is_foreground", "reads_keys", "pause_s", "action"),
    [
        pytest.param(signal.SIGINT, True, False, 0.5, "kill", id="quick keys"),
        pytest.param(signal.SIGINT, True, False, 5, "forward", id="keys in a long session"),
        pytest.param(signal.SIGINT, True, True, 0.5, "forward", id="keys for a line editor"),
        pytest.param(signal.SIGINT, False, False, 60, "kill", id="SIGINT from a program"),
        pytest.param(signal.SIGTERM, True, True, 60, "kill", id="SIGTERM"),
    ],
)
def test_the_third_signal(monkeypatch, number, is_foreground, reads_keys, pause_s, action):
    clock = SimpleNamespace(monotonic=lambda: now_s)
    monkeypatch.setattr(signals, "time", clock)
    monkeypatch.setattr(signals, "is_foreground_job", lambda: is_foreground)
    runner = Mock(reads_keys=reads_keys)
    requests = signals.EndRequests()
    now_s = 100
    for _ in range(3):
        now_s += pause_s
        requests.add(number, runner)
    assert [name for name, _, _ in runner.method_calls] == ["forward", "forward", action]
