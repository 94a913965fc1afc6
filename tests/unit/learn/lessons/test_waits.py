"""Tests for which steps need a countdown."""

import pytest

from kafkalab.learn.lessons.reader import read_lesson
from kafkalab.learn.lessons.waits import silent_waits
from tests.support.lessons import lesson_file

KILL = "do: kill 1\nuntil: fenced 1 = yes\n"
WAIT = "wait fenced 1 = yes"
TRIAL = "Button: Try\nFailed: No.\n"
QUESTION = "Question: Well?\n- [x] Yes\n- [ ] No\n\nButton: See\n"


@pytest.mark.parametrize(
    ("session_ms", "block", "words", "told"),
    [
        (2000, "until: fenced 1 = yes\n", "", "it only waits"),
        (2000, f"{KILL}steady: 8\n", "", ""),
        (2000, f"{KILL}steady: 9\n", "", "'steady' is over 8 s"),
        (2000, f"{KILL}test: heal\n", TRIAL, ""),
        (2000, f"{KILL}test: {WAIT}\n", TRIAL, "its trial may wait"),
        (2000, f"{KILL}test: {WAIT} at-most 8\n", TRIAL, ""),
        (2000, f"{KILL}test: {WAIT} at-most 5\ntest: {WAIT} at-most 4\n", TRIAL, "its trial may wait"),
        (2000, f"{KILL}do: {WAIT}\nexpect: state 1 = killed\n", QUESTION, "its button may wait"),
        (8000, KILL, "", ""),
        (9000, KILL, "", "it waits for broker.session.timeout.ms"),
        (9000, "do: kill 1\nuntil: state 1 = killed\n", "", ""),
        (2000, "do: crash-program a\nuntil: members g = 0\n", "", "it waits for a crashed consumer's session to expire"),
    ],
)
def test_a_step_that_may_take_long_needs_a_countdown(tmp_path, session_ms, block, words, told):
    def found(block, words):
        text = f"# Title\n~~~\nsetting: broker.session.timeout.ms={session_ms}\n~~~\n## Step\n~~~\n{block}~~~\n{words}"
        return silent_waits(read_lesson(lesson_file(tmp_path, text)))

    assert [wait.startswith(f"step 1 (line 5): {told}") for wait in found(block, words)] == ([True] if told else [])
    assert found(f"{block}countdown: 9\n", f"{words}Wait: for it") == []
