"""Tests that stray, repeated and failed actions get a remark and block nothing, and that a lesson can be opened at a step."""

import queue

import pytest

from kafkalab.cluster.commands.cluster import COMMANDS
from kafkalab.cluster.errors import HostError
from kafkalab.learn.lessons.play import OVERDUE_S
from kafkalab.learn.lessons.reader import read_lesson
from kafkalab.learn.lessons.remarks import OVERDUE
from kafkalab.learn.lessons.run import LessonRun
from kafkalab.learn.lessons.view import Phase
from tests.support.lessons import lesson_file
from tests.support.waiting import WAIT_S
from tests.unit.learn.lessons.test_play import ANY_BROKER, KILL, PREDICTION, TASK, begin, clock, cluster

__all__ = ["begin", "clock", "cluster"]

NEEDS_THE_OTHERS = "## Later\n~~~\nprepare: wait state 2 = running\ndo: restart 1\nuntil: running-nodes = 3\n~~~\n"


def test_a_stray_kill_gets_a_remark_and_is_undone_before_the_next_step(begin, cluster, snapshot):
    play = begin(KILL + NEEDS_THE_OTHERS)
    cluster.kill(2)
    play.poll()
    assert play.view.can_undo and [str(remark) for remark in play.view.detours] == snapshot
    cluster.kill(1)
    play.poll()
    play.poll()
    assert (play.view.index, play.view.detours, cluster.calls[2:]) == (1, (), ["lab.restart(2)"])


@pytest.mark.parametrize(("action", "then"), [("undo_detours", []), ("do_it", ["lab.kill(1)"])])
def test_a_stray_kill_is_undone_on_request_and_before_the_solution(begin, cluster, action, then):
    play = begin(KILL)
    cluster.kill(3)
    getattr(play, action)()
    assert (cluster.calls[1:], play.view.detours) == (["lab.restart(3)", *then], ())


def test_what_the_step_or_the_lesson_takes_down_stays_down(begin, cluster):
    play = begin(KILL + "Then: Done.\n## End\nBye.", "~~~\nprepare: kill 3\n~~~")
    cluster.kill(1)
    play.poll()
    assert not play.view.detours
    play.next()
    assert cluster.calls == ["lab.kill(3)", "lab.kill(1)"]


def test_a_step_that_accepts_any_broker_keeps_the_learners_choice(begin, cluster):
    play = begin(ANY_BROKER + "## End\nBye.")
    cluster.kill(2)
    play.poll()
    play.poll()
    assert (play.view.index, cluster.calls) == (1, ["lab.kill(2)"])


def test_a_mystery_gives_no_clue(begin, cluster):
    play = begin(KILL, "~~~\nkind: mystery\n~~~")
    cluster.kill(2)
    play.poll()
    assert not play.view.detours


def test_a_failure_is_worded_for_the_learner(begin, snapshot):
    remarks = []
    for order in ("kill 9", "wait state 3 = paused", "kill {leader orders-0}"):
        play = begin(KILL.replace("kill 1", order))
        play.do_it()
        assert play.view.problem
        remarks.append(str(play.view.remark))
    play = begin(KILL.replace("do: ", "form: kill node_id=1\ndo: "))
    play.submit({"node_id": "one"})
    assert [*remarks, str(play.view.remark)] == snapshot


@pytest.mark.integration
@pytest.mark.parametrize(("step_id", "index", "calls"), [("3", 2, ["kill(1)", "restart(1)", "pause(2)"]), ("removed", 0, [])])
def test_a_run_opens_at_a_step_without_showing_the_earlier_ones(tmp_path, cluster, step_id, index, calls):
    views = queue.SimpleQueue()
    run = LessonRun(read_lesson(lesson_file(tmp_path, f"# Title\n{PREDICTION}{TASK}{KILL}")), cluster.stage, views.put, step_id)
    run.start()
    while (view := views.get(timeout=WAIT_S)).phase is Phase.PREPARING:
        pass
    run.close()
    run.join()
    assert (view.index, view.remark, cluster.calls) == (index, "", [f"lab.{call}" for call in calls])
    assert [step.is_done for step in view.steps] == [number < index for number in range(3)]


@pytest.mark.parametrize("fault", ["kill", "pause"])
def test_an_early_restart_is_undone(begin, cluster, fault, snapshot):
    play = begin(KILL + NEEDS_THE_OTHERS, f"~~~\nprepare: {fault} 3\n~~~")
    cluster.restart(3)
    play.poll()
    assert [str(remark) for remark in play.view.detours] == snapshot
    play.undo_detours()
    assert (cluster.calls[2:], play.view.detours) == ([f"lab.{fault}(3)"], ())


def test_a_restart_during_the_explanation_is_undone_before_the_next_step(begin, cluster):
    play = begin(KILL + "Then: Done.\n" + NEEDS_THE_OTHERS)
    play.do_it()
    play.poll()
    cluster.restart(1)
    play.poll()
    assert play.view.can_undo
    play.next()
    assert cluster.calls == ["lab.kill(1)", "lab.restart(1)", "lab.kill(1)"]
    cluster.restart(1)
    play.poll()
    assert play.view.step.is_done and not play.view.detours


def test_any_other_command_gets_a_general_remark_for_one_step(begin, snapshot):
    play = begin(KILL + NEEDS_THE_OTHERS)
    play.note(COMMANDS["add_partitions"].read(["orders", "5"]))
    play.poll()
    assert not play.view.can_undo and [str(remark) for remark in play.view.detours] == snapshot
    play.do_it()
    play.poll()
    play.poll()
    assert (play.view.index, play.view.detours) == (1, ())


def test_a_solution_that_has_no_effect_leads_to_a_restart_of_the_step(begin, clock):
    play = begin(KILL.replace("state 1", "state 2"))
    play.do_it()
    play.poll()
    assert not play.view.detours
    clock.wait(OVERDUE_S + 1)
    play.poll()
    assert play.view.detours == (OVERDUE,)


def test_free_play_gets_no_remark(begin, cluster):
    play = begin("## Play\nKill a broker.")
    cluster.kill(2)
    play.poll()
    assert not play.view.detours


def test_a_command_that_times_out_gives_its_reason(begin, monkeypatch):
    reason = "The client shop is not responding."

    def time_out(*_):
        raise HostError(reason)

    play = begin(KILL)
    monkeypatch.setattr("kafkalab.cluster.command.Call.execute", time_out)
    play.do_it()
    assert reason in play.view.remark
