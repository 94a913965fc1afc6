"""Checks real programs in the whole app, and replays their failures."""

import psutil
import pytest

from kafkalab.cluster.options import ClusterOptions
from kafkalab.learn.exercises.exercise import find_exercise
from kafkalab.ui.features.write_it.panel import ExercisePanel
from kafkalab.ui.features.write_it.replay_page import REPLAY
from tests.support.processes import has_ended
from tests.support.waiting import wait_for
from tests.support.window.accessibility import obstacles
from tests.support.window.exercises import press_in_panel, solution
from tests.support.window.whole_program import use_program

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

OPTIONS = ClusterOptions(brokers=1, controllers=1, port=0)
WAITS = "import os, threading\nopen(f'{os.getpid()}.pid', 'w').close()\nthreading.Event().wait()"


def start_check(user, program):
    yield user.sees("Default")
    user.session.exercises.open(find_exercise(program.exercise).directory)
    opened = user.session.exercises.current
    opened.panel.form.button.click()
    program.write(opened.attempt.workspace.folder)
    opened.panel.form.button.click()
    return opened


def watch_obvious(user, name):
    opened = yield from start_check(user, solution(name, "obvious"))
    yield lambda: not opened.attempt.is_checking
    press_in_panel(opened.panel, "watch")
    yield lambda: opened.replay and not opened.replay.feed.is_reading
    return opened


def test_a_failure_is_replayed_fixed_and_checked_again(tmp_path):
    def script(user):
        opened = yield from watch_obvious(user, "bill-exactly-once")
        window = opened.replay.window
        picture = window.context.content(REPLAY).picture
        assert window.stage.current == REPLAY
        assert not user.session.window.isVisible()
        assert not obstacles(window.stage)
        at_fault = picture.scene
        assert at_fault.source.committed == at_fault.source.focus
        # After the restart, new invoices from another input partition can come before the first duplicate.
        first_duplicate = at_fault.outputs[0].focus
        assert at_fault.outputs[0].end <= first_duplicate
        window.context.player.go_live()
        assert picture.scene.outputs[0].end > first_duplicate
        press_in_panel(window, "watch")
        assert picture.scene == at_fault

        folder = opened.attempt.workspace.folder
        (folder / "invoices.py").unlink()
        solution("bill-exactly-once", "correct").write(folder)
        window.findChild(ExercisePanel).form.button.click()
        assert opened.panel.isVisible()
        yield lambda: not opened.attempt.is_checking
        assert opened.attempt.result.has_passed
        yield user.sees("Default")

    use_program(OPTIONS, tmp_path, script)


def test_a_replay_shows_what_a_leader_loses_and_leads_to_the_lesson(tmp_path):
    def script(user):
        opened = yield from watch_obvious(user, "never-lose-an-order")
        window = opened.replay.window
        picture = window.context.content(REPLAY).picture
        yield lambda: picture.scene.outputs[0].doomed
        window.context.player.go_live()
        assert not picture.scene.outputs[0].doomed
        assert picture.scene.outputs[0].missing
        assert opened.attempt.result.cases[1].failure.problem in window.top_bar.pill.text()

        lessons = user.session.lessons
        press_in_panel(window, "lesson")
        yield lambda: lessons.current and lessons.current.guide.run
        assert opened.replay is None
        lessons.leave()
        # The app then quits while the replay is open.
        press_in_panel(opened.panel, "watch")
        yield lambda: opened.replay

    use_program(OPTIONS, tmp_path, script)


@pytest.mark.parametrize("closed", ["panel", "app"])
def test_closing_ends_the_processes_of_a_check(tmp_path, closed):
    pids = []

    def script(user):
        opened = yield from start_check(user, solution("send-orders", "obvious")._replace(code=WAITS))
        folder = opened.attempt.workspace.folder
        yield lambda: list(folder.glob("*.pid"))
        program = psutil.Process(int(next(folder.glob("*.pid")).stem))
        pids.extend((program.pid, program.ppid()))
        if closed == "panel":
            press_in_panel(opened.panel, "close")
            yield lambda: all(map(has_ended, pids))

    use_program(OPTIONS, tmp_path, script)
    wait_for(lambda: all(map(has_ended, pids)) or None, "the check's processes to end")
    assert not list(tmp_path.rglob("*.kafkalab")), "the case ran to its end"
