"""Tests the reading of Compose's events, progress and errors, and of paths inside containers.

The files in ``recorded`` come from Docker Engine 26.1.5, with Compose 2.26.1 or 5.5.1 as their names say.
"""

import json
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalab.analysis.telemetry.evidence import CodeLocation, PrintedException
from kafkalab.cluster.containers.docker.docker_cli import Container
from kafkalab.runner.compose.events import Ending, Events
from kafkalab.runner.compose.progress import ComposeOutput, ServiceImage
from kafkalab.runner.compose.relay_run import describe_loss
from kafkalab.runner.compose.sources import ServiceSources

RECORDED = Path(__file__).with_name("recorded")
BILLING = Container("b1", "billing", is_running=True, is_relay=False, volume_paths=(), started_at="2026-05-01T10:00:05.123456789Z")
RELAY = BILLING._replace(service="kafka", is_relay=True)


def event(action, second, container="b1", **attributes):
    # Compose prints its local time, and the engine UTC.
    return json.dumps({"action": action, "id": container, "time": f"2026-05-01T19:00:0{second}.5+09:00", "attributes": attributes})


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ([event("die", 6, exitCode="1"), event("start", 7), event("kill", 8, signal="15")], Ending(1, was_stopped=False)),
        ([event("kill", 6, signal="15"), event("kill", 7, signal="9"), event("die", 7, exitCode="137")], Ending(137, was_stopped=True)),
        ([event("kill", 6, signal="9"), event("die", 6, exitCode="137")], Ending(137, was_stopped=False)),
        ([event("kill", 1, signal="15"), event("die", 2, exitCode="0"), event("die", 6, exitCode="3")], Ending(3, was_stopped=False)),
        (["level=warning", "[]", event("die", 6), event("die", 6, "other", exitCode="1")], Ending(None, was_stopped=False)),
    ],
)
def test_events_tell_how_one_start_has_ended(lines, expected):
    events = Events(lambda: None)
    for character in "\n".join([*lines, ""]):
        events.append(character.encode())
    assert events.ending_of(BILLING) == expected


@pytest.mark.parametrize(
    ("lines", "has_oom_kill", "expected"),
    [
        ([event("oom", 6), event("die", 6, exitCode="137")], False, True),
        ([event("die", 6, exitCode="137"), event("oom", 6)], True, True),
        ([event("die", 6, exitCode="137")], False, False),
        ([event("oom", 1), event("die", 1, exitCode="137"), event("die", 6, exitCode="137")], False, False),
        ([event("oom", 6), event("die", 9, exitCode="1")], True, False),
        ([event("oom", 6), event("kill", 8, signal="15"), event("die", 9, exitCode="137")], True, False),
    ],
)
def test_only_a_kill_by_the_kernel_is_a_lack_of_memory(lines, has_oom_kill, expected):
    events = Events(lambda: None)
    events.append("\n".join([*lines, ""]).encode())
    assert events.ending_of(BILLING._replace(has_oom_kill=has_oom_kill)).ran_out_of_memory == expected


def test_health_checks_cause_no_listing():
    changes = []
    Events(lambda: changes.append(1)).append(f"{event('exec_die', 6, exitCode='0')}\n{event('start', 7)}\n".encode())
    assert changes == [1]


def output_of(*lines):
    output = ComposeOutput()
    output.append("\n".join([*lines, ""]).encode())
    return output


@pytest.mark.parametrize(
    ("line", "step"),
    [
        (" Image postgres:17 Pulled ", "ready"),
        ("\x1b[1A \x1b[33m⠋\x1b[0m Image postgres:17 [⣿⣀] 12MB / 90MB Pulling   1.2s\r", "pulling"),
        ("ui-1  | db Pulling", "waiting"),
    ],
)
def test_a_service_without_a_container_has_the_step_of_its_image(line, step):
    assert output_of(line).step_of("db", ServiceImage("postgres:17"), [BILLING]) == step


def steps_in(name, service, image):
    output = ComposeOutput()
    steps = []
    for line in (RECORDED / f"{name}.out").read_bytes().splitlines(keepends=True):
        output.append(line)
        steps.append(output.step_of(service, image, []))
    return [step for step in dict.fromkeys(steps) if step != "waiting"]


@pytest.mark.parametrize(
    ("name", "steps"),
    [
        ("2-buildkit", ["building"]),
        ("2-buildkit-terminal", ["building"]),
        ("2-classic", ["building", "ready"]),
        ("5-classic", ["building", "ready"]),
        ("5-classic-terminal", ["building", "ready"]),
    ],
)
def test_only_a_service_with_a_build_is_building(name, steps):
    assert steps_in(name, "billing", ServiceImage("shop-billing", is_built=True)) == steps
    assert steps_in(name, "db", ServiceImage("postgres:17")) == []


@pytest.mark.parametrize("name", ["2-failed-pull", "2-failed-pull-terminal", "5-failed-pull", "5-failed-pull-terminal"])
def test_a_failed_pull_fails_its_service(name):
    assert steps_in(name, "missing", ServiceImage("localhost:1/missing:1")) == ["pulling", "failed"]


@pytest.mark.parametrize("path", sorted([*RECORDED.glob("*failed*"), *RECORDED.glob("*unhealthy*")]), ids=lambda path: path.stem)
def test_only_the_last_line_of_these_failures_is_quoted(path):
    output = ComposeOutput()
    output.append(path.read_bytes())
    assert output.error == path.read_text(encoding="utf-8").splitlines()[-1].removeprefix("\x1b[?25h")


@pytest.mark.parametrize(
    ("service", "expected"), [("sick", Ending(143, was_stopped=True)), ("hog", Ending(137, was_stopped=False, has_oom_kill=True))]
)
def test_recorded_events_tell_a_stop_from_a_lack_of_memory(service, expected):
    data = (RECORDED / "events.out").read_bytes()
    ids = {each["service"]: each["id"] for each in map(json.loads, data.splitlines())}
    events = Events(lambda: None)
    events.append(data)
    assert events.ending_of(BILLING._replace(id=ids[service])) == expected


def test_the_error_is_quoted_without_progress_or_logs():
    output = output_of(" db Pulled ", "#5 DONE", "failed to solve: exit code: 2", "", "ui-1  | ready", "View build details: x")
    assert output.error == "failed to solve: exit code: 2"


@pytest.mark.integration
@given(st.lists(st.binary() | st.sampled_from([b"\n", b'{"action":"die"}', b" db ", b"["])))
def test_garbage_is_no_event_and_no_progress(chunks):
    events = Events(lambda: None)
    output = ComposeOutput()
    for chunk in chunks:
        events.append(chunk)
        output.append(chunk)
    assert events.ending_of(BILLING) == Ending(None, was_stopped=False)
    assert output.step_of("billing", ServiceImage("shop-billing", is_built=True), []) == "waiting"


def test_the_words_for_a_lost_relay(snapshot):
    states = [[RELAY], [], [RELAY._replace(is_running=False)], [RELAY._replace(is_relay=False, is_running=False)]]
    assert [str(describe_loss(["kafka"], [BILLING, *containers])) for containers in states] == snapshot


@pytest.mark.parametrize(
    ("path", "source"), [("/app/src/main.py", ("built",)), ("/live/main.py", ("mounted",)), ("/app/../mounted/main.py", ())]
)
def test_source_lines_come_from_a_mount_or_the_build_context(tmp_path, path, source):
    for name in ("built/src", "mounted"):
        (tmp_path / name).mkdir(parents=True)
        (tmp_path / name / "main.py").write_text(name.partition("/")[0], encoding="utf-8")
    mount = {"type": "bind", "source": str(tmp_path / "mounted"), "target": "/live"}
    sources = ServiceSources({"build": {"context": str(tmp_path / "built")}, "volumes": [mount]})
    assert sources.complete(PrintedException("KeyError", "", "python", CodeLocation(path, 1, "f"), "")).location.source == source
