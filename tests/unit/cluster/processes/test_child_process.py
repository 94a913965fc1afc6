"""Tests for the channel to a child process: calls, responses, errors, and the exit of either side."""

import io
import signal
import sys
import threading
from collections.abc import Iterator
from pathlib import Path
from types import MappingProxyType
from typing import Any

import pytest

from kafkalab.cluster.errors import PortInUse
from kafkalab.cluster.processes.child_process import ChildEnded, ChildProcess
from kafkalab.cluster.processes.frames import encode_frame, read_frame
from kafkalab.engine.common.config import ConfigError

pytestmark = pytest.mark.integration

WAIT_S = 60.0


class Child:
    """A child process, and what its thread reported."""

    def __init__(self) -> None:
        self.statuses: list[int] = []
        self.process = ChildProcess("tests.support.fakes.called_process")
        self.process.listen(lambda kind, value: None, self.statuses.append)

    def ask(self, method: str, *args: Any) -> Any:
        return self.process.call(method, *args).result(WAIT_S)


@pytest.fixture
def child() -> Iterator[Child]:
    child = Child()
    yield child
    child.process.close()


def test_a_truncated_frame_is_end_of_input() -> None:
    frame = encode_frame("kind", MappingProxyType({"a": (1, None)}))
    assert read_frame(io.BytesIO(frame)) == ("kind", {"a": (1, None)})
    for size in (0, 3, len(frame) - 1):
        assert read_frame(io.BytesIO(frame[:size])) is None


def test_values_go_both_ways_whatever_their_size(child: Child) -> None:
    value = {"racks": ("a", None), "config": MappingProxyType({1: 2.5})}
    assert child.ask("give_back", value) == value
    size = 20_000_000
    assert len(child.ask("give_back", bytes(size))) == len(child.ask("give_bytes", size)) == size
    child.ask("print_something")
    assert child.ask("read_input") == "", "the calls do not arrive on standard input"


def test_nothing_is_imported_from_the_current_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("kafkalab.py", "queue.py"):
        (tmp_path / name).write_text("raise AssertionError('the wrong module')", encoding="utf-8")
    monkeypatch.chdir(tmp_path)
    child = Child()
    assert child.ask("give_back", 1) == 1
    child.process.close()


@pytest.mark.expects_warnings
def test_errors_arrive_as_they_were_raised(child: Child) -> None:
    with pytest.raises(PortInUse, match="Ports 9192 to 9194 are free") as busy:
        child.ask("fail_with_port_in_use")
    assert busy.value.proposed_port == 9192
    with pytest.raises(ConfigError) as wrong:
        child.ask("fail_with_config_error")
    assert wrong.value.key == "num.partitons"
    with pytest.raises(FileNotFoundError, match="no such file"):
        child.ask("fail_with_missing_file")
    with pytest.raises(RuntimeError, match="Strange: one of a kind"):
        child.ask("fail_strangely")
    with pytest.raises(TypeError, match="pickle"):
        child.ask("give_lock")


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no such signals")
def test_no_call_waits_for_a_process_that_is_gone(child: Child) -> None:
    waiting = [child.process.call("wait") for _ in range(3)]
    child.ask("give_back", None)
    child.process.send_signal(signal.SIGKILL)
    for answer in waiting:
        with pytest.raises(ChildEnded, match="signal 9"):
            answer.result(WAIT_S)
    assert child.statuses == [-9]
    with pytest.raises(ChildEnded, match="signal 9"):
        child.ask("give_back", None)


def test_a_closed_input_ends_the_process_and_its_calls(child: Child) -> None:
    waiting = child.process.call("wait")
    child.ask("give_back", None)
    child.process.close()
    with pytest.raises(ChildEnded, match="exit status 0"):
        waiting.result(0.0)
    assert child.process.exit_status == 0
    assert not [thread for thread in threading.enumerate() if str(child.process.pid) in thread.name]
