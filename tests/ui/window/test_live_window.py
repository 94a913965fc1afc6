"""Tests for the window shell with a real cluster."""

import pytest

from kafkalab.ui.bridge.calls import call, parse_order
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.bridge.expectations.expectation import ANY_STATE
from kafkalab.ui.model.core.states import NodeState
from tests.support.window.live_window import LiveWindow, live, window_lab

__all__ = ["live", "window_lab"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


def test_a_callback_gets_the_result_and_tells_failures_itself(live: LiveWindow) -> None:
    results: list[CommandResult] = []
    live.context.gateway.do(call("create_topic", "twice", 1), results.append)
    live.wait(lambda: results and "twice" in live.context.cluster.topics)
    live.context.gateway.do(call("create_topic", "twice", 1), results.append)
    live.wait(lambda: len(results) == 2)
    assert [result.ok for result in results] == [True, False]
    assert not live.window.stage.banner.text()


def _faults(live: LiveWindow) -> tuple[object, ...]:
    cluster = live.context.cluster
    return cluster.faults.links, [(node.state is NodeState.PAUSED, node.clock_offset_s) for node in cluster.brokers]


def test_each_fault_is_undone_to_the_state_before_it_and_redone(live: LiveWindow) -> None:
    gateway = live.context.gateway
    live.wait(lambda: len(live.context.cluster.nodes) == 4)
    states = [_faults(live)]
    for order in ("delay 1 2 5", "lose 1 2 0.01", "delay 1 2 9", "cut 1 2", "isolate 1 2", "heal", "jump-clock 1 60", "pause 3"):
        gateway.do(parse_order(order))
        live.wait(lambda: not gateway.under_way and _faults(live) != states[-1])
        states.append(_faults(live))
    assert live.context.registry["edit.undo"].text() == "Undo: Pause broker 3"

    def step(action: str, state: object) -> None:
        live.trigger(action)
        live.wait(lambda: not gateway.under_way and _faults(live) == state)

    for state in reversed(states[:-1]):
        step("edit.undo", state)
    assert not live.context.registry["edit.undo"].isEnabled()
    step("edit.redo", states[1])
    step("edit.undo", states[0])


def test_a_rejected_change_adds_no_undo_step_and_a_rejected_undo_is_reported(live: LiveWindow) -> None:
    stack, banner = live.context.undo, live.window.stage.banner
    stack.do(call("kill", 77), call("restart", 77))
    live.wait(lambda: "Could not kill" in banner.text())
    assert not stack.undo_text
    stack.push("Pause", call("resume", 77), call("pause", 77), ANY_STATE)
    live.trigger("edit.undo")
    live.wait(lambda: "Could not resume" in banner.text())
    assert (stack.undo_text, stack.redo_text, stack.is_replaying) == ("Pause", "", False)
