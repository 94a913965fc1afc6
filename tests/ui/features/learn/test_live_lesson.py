"""End-to-end tests for lessons on real clusters."""

import os
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import psutil
import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QMessageBox

from kafkalab.learn.lessons.catalogue import entry_of, find_lesson
from kafkalab.learn.lessons.progress import FILE_NAME, LessonProgress
from kafkalab.learn.lessons.view import Phase
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.programs import ProgramSpec
from kafkalab.ui.features.java.jars_dialog import JarsDialog
from kafkalab.ui.shell.parts.stage import FLOW
from kafkalab.ui.shell.services.lessons import lessons_of
from tests.support.fakes.java import java_machine
from tests.support.processes import has_ended
from tests.support.waiting import wait_for
from tests.support.window.lesson_pictures import SMALL_CLUSTER, Learner, prepare_home
from tests.support.window.whole_program import WAIT_S, Steps, User, use_program

pytestmark = [pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.thorough]

LESSON = """# A topic

```lesson
prepare: create-topic orders 1 1
prepare: start-producer shop orders rate=5
```

## Create it {#create}

Create `notes`.

```lesson
page: topics
point: create-topic
do: create-topic notes 1 1
until: partitions notes > 0
```

## Write {#write}

```lesson
page: log notes
do: write notes hello count=3
until: log-end notes >= 3
expect: log-end notes = 3
replay: yes
```

Question: Where does the log end?

- [x] At 3
- [ ] At 2

Button: Write and see

Then: It ends at {log-end notes}.
"""
MYSTERY = """# Nothing arrives

```lesson
kind: mystery
prepare: create-topic orders 1 1
prepare: isolate 1 clients
```

## Mend it {#mend}

Clients cannot connect.

```lesson
page: map
do: heal
until: cut-links = 0
```

Then: The link was cut.
"""


@pytest.fixture
def home(tmp_path: Path) -> Path:
    prepare_home(tmp_path)
    for name, text in (("topic.md", LESSON), ("mystery.md", MYSTERY)):
        (tmp_path / name).write_text(text, "utf-8")
    return tmp_path


def children() -> set[int]:
    return {process.pid for process in psutil.Process().children(recursive=True) if not has_ended(process.pid)}


def no_look(_name: str) -> Iterator[object]:
    return iter(())


def test_a_lesson_runs_beside_the_users_cluster_and_leaves_nothing(qtbot: object, home: Path) -> None:
    before, folders = children(), []

    def script(user: User) -> Steps:
        yield user.sees("Default")
        learner, own = Learner(user), user.session.window
        programs = own.context.services.programs
        programs.add([ProgramSpec("mine", "producer", "own-topic")])
        yield lambda: programs.statuses()["mine"].report.done
        yield from learner.start(entry_of(home / "topic.md"))
        lesson = learner.lesson
        folders.append(lesson.host.data_dir)
        assert own.isHidden() and lesson.window.isVisible() and lesson.window.size() == own.size()
        lesson.window.showMinimized()
        assert not lesson.window.context.attention.is_resting
        lesson.window.showNormal()

        # Bypass the panel to check that a change in cluster state is enough to complete the step.
        lesson.gateway.do(call("create_topic", "notes", 1, 1))
        yield lambda: learner.view.phase is Phase.ASKING
        yield from learner.play(no_look)
        assert learner.view.step.right == 0 and LessonProgress(home / FILE_NAME).done
        player = lesson.window.context.player
        learner.press("replay")
        assert player.is_playing and player.speed < 1
        player.advance(learner.view.step.replay[1] - player.at_ms + 1_000)
        assert not player.is_past and player.speed == 1

        learner.press("restart")
        yield lambda: learner.lesson is not lesson and learner.is_due()
        folders.append(learner.lesson.host.data_dir)
        assert learner.view.index == 0 and "notes" not in learner.lesson.cluster.topics
        written = programs.statuses()["mine"].report.done
        yield lambda: programs.statuses()["mine"].report.done > written
        learner.press("leave")
        yield own.isVisible
        assert own.stage.current == FLOW and not {"orders", "notes"} & set(own.cluster.topics)
        assert [client.spec.name for client in programs.all] == ["mine"]
        yield lambda: not any(folder.exists() for folder in folders)

    use_program(SMALL_CLUSTER, home, script)
    assert "shop" not in (home / "saved-items.json").read_text("utf-8") and "guide" not in (home / "window.ini").read_text("utf-8")
    assert children() <= before


def test_closing_a_lesson_asks_for_confirmation_if_user_clients_are_connected(qtbot: object, home: Path) -> None:
    def script(user: User) -> Steps:
        yield user.sees("Default")
        learner, own = Learner(user), user.session.window
        own.programs_in_use = lambda: ["mine"]
        yield from learner.start(entry_of(home / "topic.md"))
        folder = learner.lesson.host.data_dir
        learner.lesson.window.close()
        yield lambda: own.isVisible() and QApplication.activeModalWidget()
        assert "mine" in user.dialog(QMessageBox).text() and user.session.lessons.current is None
        yield lambda: not folder.exists()

    use_program(SMALL_CLUSTER, home, script)


def test_a_mystery_hides_its_setup_and_survives_a_cluster_crash(qtbot: object, home: Path, caplog: pytest.LogCaptureFixture) -> None:
    before, folders = children(), []

    def script(user: User) -> Steps:
        yield user.sees("Default")
        learner = Learner(user)
        yield from learner.start(entry_of(home / "mystery.md"))
        window, guide = learner.lesson.window, learner.lesson.guide
        assert window.cluster.faults and not any("Link" in row.kind for row in window.cluster.timeline)
        window.context.player.show(0)
        assert window.cluster.faults and not any("Link" in row.kind for row in window.cluster.timeline)
        yield from learner.play(no_look)
        assert not window.context.is_past and not window.context.hides_diagnoses

        yield from learner.start(entry_of(home / "topic.md"))
        guide = learner.lesson.guide
        folders.append(learner.lesson.host.data_dir)
        psutil.Process(learner.lesson.host.running().pid).kill()
        yield lambda: guide.view.phase is Phase.BROKEN
        assert "cluster process exited" in guide.view.problem
        learner.press("restart")
        yield lambda: learner.lesson.guide is not guide and learner.is_due()
        # The app exits in the middle of this lesson.
        folders.append(learner.lesson.host.data_dir)

    use_program(SMALL_CLUSTER, home, script)
    assert not any(folder.exists() for folder in folders) and children() <= before
    assert [record.message for record in caplog.records if "cluster process exited" not in record.message] == []
    caplog.clear()


@pytest.mark.skipif(sys.platform != "linux", reason="the settings directory cannot be overridden on this system")
def test_a_window_that_is_killed_in_a_lesson_leaves_no_process_and_no_directory(home: Path) -> None:
    (temporary := home / "tmp").mkdir()
    moved = {"TMPDIR": str(temporary), "XDG_CONFIG_HOME": str(home), "XDG_DATA_HOME": str(home), "QT_QPA_PLATFORM": "offscreen"}
    command = [sys.executable, "-m", "kafkalab", "app", "--port", "0", "--combined", "--brokers", "1", "--controllers", "1"]
    with subprocess.Popen([*command, "--lesson", str(home / "topic.md")], env=os.environ | moved, stderr=subprocess.DEVNULL) as program:
        try:
            wait_for(
                lambda: any(path.stat().st_size for path in temporary.glob("kafkalab-*/**/orders-0/*.log")), "records of the lesson", WAIT_S
            )
            started = psutil.Process(program.pid).children(recursive=True)
        finally:
            program.kill()
    wait_for(lambda: all(has_ended(process.pid) for process in started), "the end", WAIT_S)
    assert not list(temporary.glob("kafkalab-*/**/*.log"))


def test_a_lesson_with_java_opens_once_its_jars_are_fetched(qapp: QApplication, tmp_path: Path) -> None:
    def script(user: User) -> Steps:
        window, lessons = user.session.window, user.session.lessons
        yield user.sees("Default")
        assert not lessons.start(find_lesson("connect", "en"))
        yield lambda: window.findChild(JarsDialog)
        assert lessons.current is None and machine.asked == []
        window.findChild(JarsDialog).submit_button.click()
        yield lambda: lessons.current is not None
        yield Learner(user).is_due
        assert Learner(user).view.step.id == "worker" and not window.isVisible()

    prepare_home(tmp_path)
    with java_machine(tmp_path) as machine:
        use_program(SMALL_CLUSTER, tmp_path, script)


def test_an_unfinished_lesson_asks_before_it_is_left_and_is_resumed(qtbot: object, home: Path) -> None:
    def script(user: User) -> Steps:
        yield user.sees("Default")
        learner, own, entry = Learner(user), user.session.window, entry_of(home / "topic.md")
        yield from learner.start(entry)
        first = learner.lesson
        first.gateway.do(call("isolate", 1, "clients"))
        yield lambda: learner.view.detours
        yield from learner.press_and_wait("do")
        yield lambda: learner.view.phase is Phase.ASKING and not first.cluster.faults
        for role in (QMessageBox.ButtonRole.RejectRole, QMessageBox.ButtonRole.DestructiveRole):
            assert learner.lesson is first
            learner.press("leave")
            yield QApplication.activeModalWidget
            box = QApplication.activeModalWidget()
            next(button for button in box.buttons() if box.buttonRole(button) == role).click()
        yield own.isVisible
        yield from learner.start(lessons_of(own.context).resumed(entry))
        assert learner.view.step.id == "write"
        yield from learner.play(no_look)
        assert learner.view.step.right == 0 and not LessonProgress(home / FILE_NAME).steps

    use_program(SMALL_CLUSTER, home, script)


def test_closing_the_window_asks_nothing_and_the_lesson_resumes_in_the_next_run(qtbot: object, home: Path) -> None:
    entry = entry_of(home / "topic.md")

    def close_in_step_two(user: User) -> Steps:
        yield user.sees("Default")
        learner, own = Learner(user), user.session.window
        # Keep the app alive, so that the script can see how the lesson ended.
        own.close = lambda: None
        yield from learner.start(entry)
        yield from learner.press_and_wait("do")
        yield lambda: learner.view.phase is Phase.ASKING
        learner.lesson.window.close()
        yield lambda: user.session.lessons.current is None
        assert QApplication.activeModalWidget() is None

    def resume(user: User) -> Steps:
        yield user.sees("Default")
        learner = Learner(user)
        yield from learner.start(lessons_of(user.session.window.context).resumed(entry))
        assert learner.view.step.id == "write"
        yield lambda: "notes" in learner.lesson.cluster.topics

    use_program(SMALL_CLUSTER, home, close_in_step_two)
    use_program(SMALL_CLUSTER, home, resume)


def test_the_ring_leads_through_your_consumers_buttons(qtbot: object, home: Path) -> None:
    def script(user: User) -> Steps:
        learner = Learner(user)

        def click_ring(caption: str) -> Steps:
            pointer = learner.lesson.guide.pointer
            yield lambda: pointer.way.endswith(caption) and pointer.ring.isVisible()
            pointer.follow()
            QTest.mouseClick(pointer.target.widget, Qt.MouseButton.LeftButton, pos=pointer.target.area.center())

        def answer_and_click(step_id: str, *captions: str) -> Steps:
            yield from learner.start(replace(find_lesson("offsets"), first_step=step_id))
            learner.lesson.window.resize(1280, 720)
            learner.choose(1)
            yield from learner.press_and_wait("next")
            for caption in captions:
                yield from click_ring(caption)
            yield lambda: learner.view.step.is_done
            assert (learner.view.step.id, learner.view.step.right, learner.view.detours) == (step_id, 1, ())
            user.session.lessons.leave()

        yield user.sees("Default")
        yield from answer_and_click("commit", "Commit")
        yield from answer_and_click("resume", "Crash", "Poll")

    use_program(SMALL_CLUSTER, home, script)


def test_a_command_from_the_menus_gets_a_remark(qtbot: object, home: Path) -> None:
    def script(user: User) -> Steps:
        yield user.sees("Default")
        learner = Learner(user)
        yield from learner.start(entry_of(home / "topic.md"))
        learner.lesson.gateway.do(call("break_disk", 1))
        yield lambda: learner.view.can_undo and learner.lesson.cluster.nodes[1].is_down
        yield from learner.play(no_look)
        assert learner.view.step.right == 0

    use_program(SMALL_CLUSTER, home, script)
