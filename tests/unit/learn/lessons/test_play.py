"""Tests for the lesson state machine and checker, on a cluster whose state the test sets."""

import queue
import sys
import threading
from types import SimpleNamespace

import pytest

from kafkalab.cluster.errors import HostError
from kafkalab.engine.telemetry.events import LogTruncated
from kafkalab.learn.lessons import check, facts
from kafkalab.learn.lessons import play as playing
from kafkalab.learn.lessons.conditions import read_condition
from kafkalab.learn.lessons.play import LessonPlay
from kafkalab.learn.lessons.reader import read_lesson
from kafkalab.learn.lessons.readings import read_words
from kafkalab.learn.lessons.run import LessonRun
from kafkalab.learn.lessons.text import TextSpan, plain
from kafkalab.learn.lessons.view import Phase
from kafkalab.simulator.scenarios.stage import Violated
from tests.support.lessons import PlayedCluster, lesson_file
from tests.support.waiting import WAIT_S

KILL = "## Kill\n~~~\ndo: kill 1\nuntil: state 1 = killed\n~~~\n"
PREDICTION = """## Predict
~~~
do: kill 1
until: state 1 = killed
expect: running-nodes = 2
countdown: 3
replay: yes
~~~
Question: How many of {running-nodes} are left?
- [x] Two
- [ ] None

Button: Kill
Wait: for the end
Then: {running-nodes} are left.
"""
TASK = """## Task
~~~
do: restart 1
test: pause 2
until: state 1 = running and new lost orders = 0
~~~
Button: Try
Failed: Broker 1 is {state 1}.
"""


class PlayedTime(threading.Event):
    """An event with a virtual clock that advances only during waits."""

    now_s = 0.0

    def wait(self, timeout=None):
        self.now_s += max(timeout, 1.0)
        return False


@pytest.fixture
def cluster():
    return PlayedCluster()


@pytest.fixture
def clock(monkeypatch):
    clock = PlayedTime()
    for module in (facts, playing, check):
        monkeypatch.setattr(module, "time", SimpleNamespace(monotonic=lambda: clock.now_s, time=lambda: clock.now_s))
    monkeypatch.setattr(facts, "running_s", lambda: clock.now_s)
    return clock


@pytest.fixture
def begin(tmp_path, cluster, clock):
    def begin(steps, head=""):
        play = LessonPlay(read_lesson(lesson_file(tmp_path, f"# Title\n{head}\n{steps}")), cluster.stage, lambda _: None, clock)
        play.set_up()
        return play

    return begin


@pytest.mark.parametrize(
    ("condition", "holds"),
    [
        ("running-nodes = 2", True),
        ("running-nodes > 10", False),
        ("running-nodes < {acknowledged orders}", True),
        ("state 1 = killed and state 2 = killed", False),
        ("state 2 = killed and state 3 = killed or state 1 = killed", True),
        ("leader orders-0 = none", True),
        ("high-watermark orders = {log-end orders}", False),
        ("leader orders-0 < 1 or leader orders-0 >= 1 or isr orders-0 lacks 1", False),
        ("state {leader orders-0} = none", True),
        ("acknowledged orders = 12 and new acknowledged orders = 2 and acknowledged orders other = 0", True),
        ("new events LogTruncated topic=ord* = 1 and events LogTruncated = 2 and events LogTruncated topic=other = 0", True),
    ],
)
def test_conditions(begin, cluster, condition, holds):
    truncated = LogTruncated(at_ms=0, node_id=1, topic="orders", partition=0, from_offset=2, to_offset=1, cause="")
    cluster.count(10)
    play = begin(KILL + "## Wait\n~~~\ndo: kill 2\nuntil: state 2 = killed\n~~~")
    cluster.hub.emit(truncated)
    cluster.kill(1)
    play.poll()
    play.poll()
    cluster.count(12)
    cluster.hub.emit(truncated)
    play.poll()
    assert read_condition(read_words(condition, ()), ()).holds(play.situation) is holds


def test_a_step_ends_by_the_state_and_not_by_the_button(begin, cluster):
    play = begin(KILL + "## End\nThat is all.")
    play.next()
    play.poll()
    assert (play.view.index, play.view.step.is_done, play.view.step.python) == (0, False, "lab.kill(1)")
    cluster.kill(1)
    play.poll()
    play.poll()
    assert (play.view.index, play.view.steps[0].is_done, play.view.step.can_go_on) == (1, True, True)
    play.next()
    assert play.view.phase is Phase.FINISHED


def test_a_prediction_is_explained_with_final_values(begin, cluster, clock):
    play = begin(PREDICTION)
    play.do_it()
    assert (play.view.phase, cluster.calls, play.view.step.right, play.view.step.wait) == (Phase.ASKING, [], None, "")
    clock.wait(5)
    play.answer(1)
    assert (play.view.step.wait, play.view.step.wait_ends_ms) == ("for the end", 8_000)
    clock.wait(2)
    play.poll()
    cluster.kill(2)
    play.poll()
    step = play.view.step
    assert (play.view.phase, step.chosen, step.right, step.wait, step.replay) == (Phase.EXPLAINING, 1, 0, "", (5_000, 7_000))
    assert (plain(step.question), plain(step.explanation)) == ("How many of 3 are left?", "2 are left.")


@pytest.mark.parametrize(("reading_s", "from_ms"), [(2, 0), (60, 53_000)])
def test_the_replay_of_a_learner_action_skips_reading_time(begin, cluster, clock, reading_s, from_ms):
    play = begin(PREDICTION)
    clock.wait(reading_s)
    cluster.kill(1)
    play.poll()
    assert play.view.step.replay == (from_ms, reading_s * 1000)


def test_no_quiz_answer_is_correct_after_an_unexpected_outcome(begin, cluster):
    play = begin(PREDICTION)
    play.answer(0)
    cluster.kill(2)
    play.poll()
    assert (play.view.step.is_done, play.view.step.right) == (True, None)


def test_a_waiting_step_counts_from_the_action_before(begin, cluster):
    play = begin(KILL + "Then: Read this slowly.\n## Wait\n~~~\nuntil: new lost orders > 0\n~~~")
    play.do_it()
    play.poll()
    cluster.count(5, lost=5)
    play.next()
    play.poll()
    assert play.view.steps[1].is_done


def test_a_task_is_judged_by_each_trial_alone(begin, cluster):
    play = begin(TASK, "~~~\nprepare: kill 1\n~~~")
    play.test()
    assert plain(play.view.step.failure) == "Broker 1 is killed."
    cluster.count(5, lost=5)
    play.do_it()
    play.poll()
    assert not play.view.step.is_done
    play.test()
    assert (play.view.step.is_done, play.view.step.failure) == (True, ())


def test_a_steady_condition_must_hold_continuously(begin, cluster, clock):
    play = begin("## Mend\n~~~\ndo: restart 1\nsteady: 3\nuntil: state 1 = running and new acknowledged orders >= 6\n~~~\nThen: Mended.")
    done = []
    for second, count in enumerate([0, 2, 4, 6, 8, 9, 10, 11, 12, 14, 18]):
        (cluster.kill if second == 2 else cluster.restart)(1)
        cluster.count(count)
        play.poll()
        done.append(play.view.step.is_done)
        clock.wait(1)
    assert done == [False] * 10 + [True]


@pytest.mark.parametrize(("kind", "is_done"), [("lesson", True), ("mystery", False)])
def test_an_unexpected_state_is_reported_and_holds_back_a_mystery(begin, cluster, kind, is_done):
    play = begin(KILL, f"~~~\nkind: {kind}\nunexpected: state 2 != running\n~~~\nUnexpected: Broker 2 is {{state 2}}.")
    cluster.pause(2)
    play.poll()
    assert plain(play.view.surprise) == "Broker 2 is paused."
    cluster.kill(1)
    play.poll()
    assert play.view.step.is_done is is_done


def test_progress_during_an_unexpected_state_does_not_solve_a_mystery(begin, cluster, clock):
    head = "~~~\nkind: mystery\nunexpected: state 2 = paused\n~~~\nUnexpected: No."
    play = begin("## Fix\n~~~\ndo: restart 1\nsteady: 3\nuntil: new acknowledged orders > 0\n~~~", head)
    cluster.pause(2)
    play.poll()
    cluster.count(5)
    clock.wait(3)
    cluster.restart(2)
    play.poll()
    assert not play.view.step.is_done


def test_text_commands_continue_after_a_failure_except_in_the_set_up(begin, cluster):
    play = begin(KILL.replace("do:", "prepare: try kill 8\ndo: wait state 3 = paused at-most 2\ndo: kill 9\ndo:"))
    play.do_it()
    assert (play.view.problem, cluster.calls) == ("kill 9: There is no node 9.", ["lab.kill(8)", "lab.kill(9)", "lab.kill(1)"])
    with pytest.raises(HostError, match=r"within 60 s: state 3 = paused \(state 3: running\)"):
        begin(KILL, "~~~\nprepare: wait state 3 = paused\n~~~")


def test_a_remembered_value_is_fixed_and_shadows_a_quantity(begin, cluster):
    play = begin(KILL, "~~~\nprepare: remember state = state 1\n~~~")
    play.give("kill 1")
    assert (play.read("state"), play.read("state 1")) == ("running", "killed")


def test_lesson_text_is_treated_literally(begin):
    (paragraph,) = begin('## Read\n<img src="a.png"> &amp; \x1b **{state 1}** [`ISR`](term:isr) {"a": 1} {{seq}}').view.step.text
    assert paragraph.spans == (
        TextSpan('<img src="a.png"> &amp; \ufffd '),
        TextSpan("running", "strong"),
        TextSpan(" "),
        TextSpan("ISR", "code", "term:isr"),
        TextSpan(' {"a": 1} {{seq}}'),
    )


def test_cli_commands_for_an_action_are_derived_unless_specified(begin):
    step = "## Create\n~~~\ndo: create-topic a.b 2 retention.ms=5\ndo: kill 1\nuntil: partitions a.b = 2\n~~~\n"
    view = begin(step + '```python\nprint({"at": "{bootstrap}"}, f"{other}")\n```').view.step
    tool = "kafka-topics" if sys.platform == "win32" else "kafka-topics.sh"
    assert view.tools.splitlines() == [
        f"{tool} --create --topic a.b --partitions 2 --config retention.ms=5 --bootstrap-server 127.0.0.1:1",
        "# KafkaLab command: kill 1",
    ]
    assert view.python == 'print({"at": "127.0.0.1:1"}, f"{other}")'


def test_the_check_passes_a_sound_lesson(tmp_path, cluster, clock):
    views = []
    check.prove(read_lesson(lesson_file(tmp_path, f"# Title\n{PREDICTION}{TASK}## End\nThen: Bye.")), cluster.stage, views.append, clock)
    assert views[-1].phase is Phase.FINISHED
    assert cluster.calls == ["lab.kill(1)", "lab.pause(2)", "lab.restart(1)", "lab.pause(2)"]


@pytest.mark.parametrize(
    ("steps", "told"),
    [
        (
            KILL.replace("1 = killed", "2 = running"),
            "step 1 (line 2): the step is complete before its action runs: state 2 = running (state 2: running)",
        ),
        (KILL.replace("until: state 1 = killed", "steady: 5\nuntil: state 2 = running"), "complete before its action runs"),
        (KILL.replace("kill 1", "pause 1"), "not complete after its action: state 1 = killed (state 1: paused)"),
        (KILL.replace("do:", "do: kill 9\ndo:"), "a command failed: kill 9"),
        (KILL + "## Wait\n~~~\nuntil: state 2 = running\n~~~", "step 2 (line 7): the 'until:' condition was already met before"),
        (KILL + "Then: {leader orders-0} leads.", "shows 'none' for {leader orders-0}"),
        (
            KILL.replace("do:", "unexpected: running-nodes < 3\ndo:") + "Unexpected: Oh.",
            "'unexpected:' condition is met at the end of the step",
        ),
        (PREDICTION.replace("nodes = 2", "nodes = 0"), "the 'expect:' condition is not met: running-nodes = 0 (running-nodes: 2)"),
        (TASK, "the test passes without the solution"),
        (KILL + TASK.replace("restart 1", "restart 3"), "not complete after its action"),
        ("~~~\nprepare: kill 9\n~~~\n" + KILL, "set-up: kill 9"),
    ],
    ids=lambda value: "" if "\n" in value else value,
)
def test_the_check_finds_an_unsound_lesson(tmp_path, cluster, clock, steps, told):
    with pytest.raises(Violated) as violation:
        check.prove(read_lesson(lesson_file(tmp_path, f"# Title\n{steps}")), cluster.stage, lambda _: None, clock)
    assert told in str(violation.value)


def with_lines(step, *lines):
    return step.replace("do:", "\n".join([*lines, "do:"]))


def check_all(folder, clock, steps):
    """Returns the commands that each cluster received, and the failures that were shown."""
    calls, views = [], []
    for prove in check.proofs(read_lesson(lesson_file(folder, f"# Title\n{steps}"))):
        cluster = PlayedCluster()
        prove(cluster.stage, views.append, clock)
        calls.append([call.removeprefix("lab.") for call in cluster.calls])
    return calls, list(dict.fromkeys(plain(view.step.failure) for view in views if view.step.failure))


EXPLAINED = with_lines(KILL, "failed: state 2 != running") + "Failed: Broker 2 is {state 2}.\n"
ANY_BROKER = KILL.replace("state 1 = killed", "running-nodes = 2")


def test_the_check_plays_wrong_and_alternative_solutions(tmp_path, clock):
    step = with_lines(EXPLAINED, "wrong: pause 2", "undo: restart 2", "wrong: kill 2", "undo: start-again", "also: kill 3; kill 1")
    calls, failures = check_all(tmp_path, clock, step)
    assert calls == [["pause(2)", "restart(2)", "kill(1)"], ["kill(2)"], ["kill(3)", "kill(1)"]]
    assert failures == ["Broker 2 is paused.", "Broker 2 is killed."]


def test_a_trial_shows_the_specific_reason_or_else_the_fallback(tmp_path, clock):
    task = with_lines(TASK, "wrong: pause 1", "failed: state 1 = paused").replace("Failed:", "Failed: Resume it.\nFailed:")
    assert check_all(tmp_path, clock, KILL + task)[1] == ["Broker 1 is killed.", "Resume it."]


@pytest.mark.exhaustive
@pytest.mark.parametrize(
    ("steps", "message"),
    [
        (with_lines(ANY_BROKER, "wrong: kill 2"), "wrong solution in line 4: the wrong solution is accepted"),
        (with_lines(ANY_BROKER, "wrong: kill 2", "undo: start-again"), "the wrong solution is accepted"),
        (KILL + with_lines(TASK, "wrong: kill 3; restart 1"), "the wrong solution is accepted"),
        (with_lines(EXPLAINED, "wrong: kill 2", "wrong: kill 3"), "line 6: no explanation is shown"),
        (with_lines(EXPLAINED, "wrong: kill 9"), "There is no node 9"),
        (with_lines(EXPLAINED, "wrong: kill 2", "undo: restart 3"), "is still shown after 'undo:'"),
        (with_lines(EXPLAINED, "wrong: kill 2", "undo: kill 1"), "'undo:' line completes the step"),
        (with_lines(EXPLAINED, "do: pause 2", "do: restart 2"), "the correct solution triggers a warning or a failure: state 2 != running"),
        (
            with_lines(KILL, "unexpected: state 1 = paused", "do: pause 1") + "Unexpected: Oh.",
            "the correct solution triggers a warning or a failure: state 1 = paused",
        ),
        (
            with_lines(ANY_BROKER, "also: kill 2") + with_lines(KILL, "prepare: restart 1", "prepare: wait running-nodes = 3"),
            "with 'also:' number 1: step 2 (line 8): This condition was not met",
        ),
    ],
    ids=lambda value: "" if "\n" in value else value,
)
def test_the_check_finds_accepted_wrong_solutions_false_alarms_and_dead_ends(tmp_path, clock, steps, message):
    with pytest.raises(Violated) as violation:
        check_all(tmp_path, clock, steps)
    assert message in str(violation.value)


def test_a_dialog_is_prefilled_except_in_a_task(begin):
    step = "## Create\n~~~\npoint: create-topic\ndo: try delete-topic a\ndo: create-topic a 2\nuntil: partitions a = 2\n~~~\n"
    assert begin(step + KILL).view.step.prefill.values["partitions"] == 2
    assert begin(step).view.step.prefill is None


@pytest.mark.integration
@pytest.mark.parametrize(("head", "last"), [("", Phase.FINISHED), ("~~~\nprepare: kill 9\n~~~\n", Phase.BROKEN)])
def test_a_run_in_its_thread_ends_by_itself(tmp_path, cluster, head, last):
    views = queue.SimpleQueue()
    run = LessonRun(read_lesson(lesson_file(tmp_path, f"# Title\n{head}{KILL}")), cluster.stage, views.put)
    run.do_it()
    run.do_it()
    run.start()
    while views.get(timeout=WAIT_S).phase is not last:
        pass
    run.join()
    assert len(cluster.calls) == 1


@pytest.mark.integration
def test_a_run_is_closed_while_it_waits(tmp_path, cluster):
    text = f"# Title\n~~~\nprepare: wait state 1 = killed at-most 600\ncountdown: 9\n~~~\nWait: for ever\n{KILL}"
    views = queue.SimpleQueue()
    run = LessonRun(read_lesson(lesson_file(tmp_path, text)), cluster.stage, views.put)
    run.start()
    assert views.get(timeout=WAIT_S).step.wait == "for ever"
    run.close()
    run.join()
    assert views.empty()


def test_a_form_runs_all_its_commands(begin, cluster):
    play = begin(TASK.replace("do: ", "form: pause node_id=2\nform: restart node_id=2\ndo: "))
    assert [field.name for field in play.view.step.form.fields] == ["node_id"]
    play.submit({"node_id": "1"})
    assert cluster.calls[:2] == ["lab.pause(1)", "lab.restart(1)"]


def test_a_form_applies_the_edited_values_before_the_test(begin, cluster):
    play = begin(TASK.replace("do: ", "form: restart node_id={running-nodes}\ndo: "))
    assert [(field.name, field.value) for field in play.view.step.form.fields] == [("node_id", "3")]
    for invalid in ("", "1 2", "{running-nodes}"):
        play.submit({"node_id": invalid})
        assert "invalid argument" in play.view.problem and not cluster.calls
    play.submit({"node_id": "1"})
    assert cluster.calls == ["lab.restart(1)", "lab.pause(2)"] and not play.view.problem


def test_a_step_clears_findings_only_on_request(begin, cluster):
    cleared = []
    cluster.stage.cluster.clear_findings = lambda: cleared.append(True)
    play = begin("## First\nRead this.\n\n## Second\nRead this too.\n~~~\nprepare: clear-findings\n~~~\n")
    assert not cleared
    play.next()
    assert cleared == [True]
    with pytest.raises(ValueError, match="Expected syntax: clear-findings"):
        play.give("clear-findings all")
