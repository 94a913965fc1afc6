"""Tests that a lesson file is parsed as intended, or rejected with the line number of the error."""

import codecs
import re
import sys
from unittest.mock import Mock

import pytest

from kafkalab.cluster.commands.cluster import COMMANDS
from kafkalab.cluster.preset_faults import classic_rule
from kafkalab.lab.workload.orders import CLIENT_ORDERS
from kafkalab.learn.lessons.catalogue import course, find_lesson, lessons_in
from kafkalab.learn.lessons.errors import LessonError
from kafkalab.learn.lessons.outline import LABELS
from kafkalab.learn.lessons.quantities import QUANTITIES
from kafkalab.learn.lessons.reader import HEAD_KEYS, STEP_KEYS, read_lesson
from kafkalab.learn.lessons.settings import STRING_CONFIGS
from kafkalab.learn.lessons.sights import CONTROLS, PAGES
from kafkalab.learn.lessons.waits import silent_waits
from tests.support.lessons import EXAMPLE, MANUAL_PAGE, lesson_file

KOREAN = "# 브로커\n\n소개\n\n## 쓰기 {#write}\n\nHint: 힌트\n\n## 종료 {#kill}\n\nQuestion: {old}?\n\n- [ ] 가\n- [x] 나\n\nButton: 확인\n\nWait: 세션\n\nThen: 끝\n\n## 과제 {#task}\n"  # noqa: E501


def test_a_lesson_file_may_have_the_former_name_of_a_fault(tmp_path):
    (step,) = read_lesson(lesson_file(tmp_path, "# Title\n## Step\n~~~\nprepare: break-client lost-answer shop\n~~~\n")).steps
    call = step.prepare[0].call(Mock())
    assert classic_rule(call.args[0]) == classic_rule("lost-response")


def test_the_manuals_example_is_read(tmp_path):
    lesson = read_lesson(lesson_file(tmp_path, EXAMPLE))
    assert (lesson.id, lesson.title, lesson.minutes, lesson.options.brokers) == ("my-lesson", "A broker dies", 3, 3)
    assert (lesson.options.port, lesson.options.data_dir) == (0, None)
    assert [(step.id, step.right) for step in lesson.steps] == [("write", None), ("kill", 1), ("task", None)]
    assert " ".join(map(str, lesson.steps[0].do[0].words)) == "write orders order {{seq}} count=3"


@pytest.mark.parametrize(
    ("mark", "encoding"),
    [(codecs.BOM_UTF8, "utf-8"), (codecs.BOM_UTF16_LE, "utf-16-le"), (codecs.BOM_UTF16_BE, "utf-16-be"), (b"", "utf-16-le")],
)
def test_files_of_windows_editors_are_the_same_lesson(tmp_path, mark, encoding):
    path = lesson_file(tmp_path, EXAMPLE)
    plain = read_lesson(path)
    path.write_bytes(mark + EXAMPLE.replace("\n", "\r\n").encode(encoding))
    assert read_lesson(path) == plain


@pytest.mark.parametrize(
    ("usual", "typed"), [("## Kill", "##Kill"), ("Hint:", "**Hint:**"), ("Then:", "**Then**:"), ("- [x] ", "-\t[x]\t"), ("do: ", "\tdo:\t")]
)
def test_other_ways_of_typing_are_the_same_lesson(tmp_path, usual, typed):
    assert read_lesson(lesson_file(tmp_path, EXAMPLE.replace(usual, typed))) == read_lesson(lesson_file(tmp_path, EXAMPLE))


def test_curly_quotation_marks_and_dashes_can_be_in_a_value(tmp_path):
    value = "say \u201chello\u201d \u2013 twice"
    lesson = read_lesson(lesson_file(tmp_path, EXAMPLE.replace("order {{seq}}", value)))
    assert str(lesson.steps[0].do[0].words[2]) == value


@pytest.mark.parametrize(
    ("right", "wrong", "told"),
    [
        ("# A broker dies", "A broker dies", "must start with a title"),
        ("## Your turn", "### Your turn", "followed by a heading"),
        ("## Your turn {#task}", "## Your turn {#kill}", "Another step has the id 'kill'"),
        ("## Your turn", "## Restart {old}", "cannot contain live values"),
        ("brokers: 3", "brokres: 3", "Did you mean 'brokers'"),
        ("brokers: 3", "brokers: 300", "from 1 to 9"),
        ("brokers: 3", "brokers 3", "KEY: VALUE"),
        ("brokers: 3", "minutes: 3", "'minutes:' appears twice"),
        ("brokers: 3", "until: running-nodes = 3", "must be inside a step"),
        ("brokers: 3", "setting: num.partition=3", "'num.partitions'"),
        ("brokers: 3", "setting: num.partitions=many", "Invalid value many"),
        ("page: log orders", "page: logs orders", "log"),
        ("do: kill {old}", "do: kil {old}", "'kill'"),
        ("do: kill {old}", "do: kill {olt}", "'old'"),
        ("do: kill {old}", "do: kill", "Usage: kill NODE"),
        ("do: kill {old}", "do: alter-brokers config=a", "alter-brokers KEY=VALUE"),
        ("do: kill {old}", "do: write orders a seconds-ago=inf", "write TOPIC"),
        ("do: kill {old}", "do: write orders '{{sec}}'", "seq"),
        ("until: isr-size orders-0 = 3", "until: record orders ofset > 0", "'offset'"),
        ("do: kill {old}", "do: write orders 'a", "quotation mark"),
        ("do: kill {old}", "do: alter-topic orders retention.m=1", "'retention.ms'"),
        ("remember old =", "remember none =", "a reserved word"),
        ("until: isr-size orders-0 = 3", "until: isr-sise orders-0 = 3", "'isr-size'"),
        ("until: isr-size orders-0 = 3", "until: isr-size orders = 3", "isr-size PARTITION"),
        ("until: isr-size orders-0 = 3", "until: isr-size orders-0=3", "spaces around the operator"),
        ("until: isr-size orders-0 = 3", "until: isr-size orders-0 = 3 and", "spaces around the operator"),
        ("until: isr-size orders-0 = 3", "until: isr-size orders-0 > three", "not a number"),
        ("until: isr-size orders-0 = 3", "until: leader orders-0 = old", "in braces: {old}"),
        ("until: isr-size orders-0 = 3", "until: state 1 = runing", "'running'"),
        ("until: isr-size orders-0 = 3", "until: events LogTruncate > 0", "'LogTruncated'"),
        ("until: isr-size orders-0 = 3", "until: events LogTruncated topik=a > 0", "'topic'"),
        ("until: isr-size orders-0 = 3", "until: requests api:Produse > 0", "Produce"),
        ("'order {{seq}}'", "\u2018order {{seq}}\u2019", "character \u2018 with '"),
        ("'order {{seq}}'", "tea key=\u201cann\u201d", 'character \u201c with "'),
        ("isr-size orders-0", "isr-size orders\u20130", "character \u2013 with -"),
        ("acknowledged orders >= 3", "acknowledged orders ≥ 3", "character ≥ with >="),
        ("```lesson\npage", "```\npage", "Start a block with ```lesson"),
        ("```lesson\ndo: restart {old}\nuntil: isr-size orders-0 = 3\n```", "do: restart {old}", "'do:' must be inside a ```lesson block"),
        ("```lesson\nminutes: 3", "```lesson\nminutes: 3\n\n## Step\n```lesson", "This code block is not closed"),
        ("countdown: 2", "countdown: soon", "number of seconds"),
        ("Hint: Press", "Hnit: Press", "'Hint'"),
        ("Hint: Press", "Failed: Press", "or 'test:' line needs one paragraph"),
        ("point: write", "undo: heal", "directly after the 'wrong:'"),
        ("point: write", "wrong: heal; kil 1", "'kill'"),
        ("point: write", "failed: state 1 = killed", "Wrong number of 'Failed:' paragraphs"),
        ("has all {log-end orders}", "has all {logend orders}", "'log-end'"),
        ("(term:partition)", "(term:partiton)", "'partition'"),
        ("(term:partition)", "(lesson:kees)", "'keys'"),
        ("(term:partition)", "(https://example.invalid/)", "term:ID or lesson:ID"),
        ("[partition](term:partition)", "![partition](../picture.png)", "cannot contain images"),
    ],
)
def test_an_error_is_rejected_with_its_line(tmp_path, right, wrong, told):
    path = lesson_file(tmp_path, EXAMPLE.replace(right, wrong))
    with pytest.raises(LessonError) as refusal:
        read_lesson(path)
    line = EXAMPLE[: EXAMPLE.index(right)].count("\n") + 1
    assert str(refusal.value).startswith(f"{path}:{line}: ") and told in refusal.value.reason


@pytest.mark.parametrize(
    ("content", "told"),
    [
        (b"", ":1: A lesson must start"),
        (b"# Title\n", ":1: A lesson must have at least one step"),
        (b"# Title\n## Step\n```lesson\ndo: heal\n", ":3: This code block is not closed"),
        (b"# Title\n## Step\n```lesson\ndo: heal\n```", ":4: 'do:' requires 'until:'"),
        (b"# Title\n## Step\n- [x] Alone", ":3: Write 'Question:'"),
        ("# Title\n\n한글".encode("cp949"), ":3: This line is neither UTF-8 nor UTF-16"),
        (b"#" * 300_000, ": A lesson file must not exceed 256 KiB"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_a_file_that_is_no_lesson_is_rejected(tmp_path, content, told):
    (tmp_path / "a.md").write_bytes(content)
    with pytest.raises(LessonError, match=re.escape(f"a.md{told}")):
        read_lesson(tmp_path / "a.md")


@pytest.mark.parametrize(
    "line",
    [
        "setting: log.dirs=elsewhere",
        "setting: metadata.log.dir=elsewhere",
        "setting: listeners=PLAINTEXT://127.0.0.1:1",
        "setting: advertised.listeners=PLAINTEXT://127.0.0.1:1",
        "setting: controller.quorum.voters=1@127.0.0.1:1",
        "setting: config.providers=file",
        "setting: listener.name.plaintext.ssl.keystore.location=elsewhere",
        "setting: replica.selector.class=${file:elsewhere:key}",
        "prepare: alter-brokers ssl.keystore.location=elsewhere",
        "prepare: try alter-brokers advertised.listeners=PLAINTEXT://127.0.0.1:1",
        "prepare: start-producer shop orders bootstrap.servers=127.0.0.1:1",
        "prepare: start-consumer shop orders plugin.library.paths=elsewhere",
        "prepare: change-program shop sasl.kerberos.kinit.cmd=elsewhere",
    ],
)
def test_no_setting_reaches_beyond_the_lessons_cluster(tmp_path, line):
    with pytest.raises(LessonError, match=r"my-lesson.md:3: .*(cannot set|not valid here|Unknown client config|cannot contain variables)"):
        read_lesson(lesson_file(tmp_path, f"# Title\n~~~\n{line}\n~~~\n## Step"))


def test_no_text_command_takes_a_file_or_an_address():
    """New commands automatically become available to lessons, so any command that takes a file path or an address must be excluded."""
    parameters = {
        (command.name, parameter.name) for command in (*COMMANDS.values(), *CLIENT_ORDERS.values()) for parameter in command.parameters
    }
    risky = {pair for pair in parameters if re.search("path|file|folder|address|url|server|host|command", pair[1])}
    assert risky == {("add_acl", "host"), ("remove_acl", "host")}


def test_a_translation_supplies_text_and_shares_the_commands(tmp_path):
    path = lesson_file(tmp_path, EXAMPLE)
    lesson_file(tmp_path, KOREAN, "my-lesson.ko.md")
    english, korean = read_lesson(path), read_lesson(path, "ko")
    assert [korean.title, *(step.title for step in korean.steps)] == ["브로커", "쓰기", "종료", "과제"]
    assert [(step.do, step.until) for step in korean.steps] == [(step.do, step.until) for step in english.steps]
    assert read_lesson(path, "de") == english


@pytest.mark.parametrize(
    ("right", "wrong", "told"),
    [
        ("{#kill}", "{#kil}", ":9: 'kil' is not valid here. Did you mean 'kill'?"),
        ("## 과제 {#task}", "", ":1: A translation must have the same steps"),
        ("Hint: 힌트", "", ":5: The translation must have the same number of 'Hint:' entries as the original lesson (expected 1, found 0)"),
        ("[ ] 가\n- [x]", "[x] 가\n- [ ]", ":13: The translation and the original lesson mark different answers"),
        ("{old}", "{olt}", ":11: 'olt' is not valid here"),
        ("소개", "~~~\nbrokers: 1\n~~~", ":3: A translation must contain only text"),
    ],
)
def test_a_translation_that_does_not_match_is_rejected(tmp_path, right, wrong, told):
    lesson_file(tmp_path, KOREAN.replace(right, wrong), "my-lesson.ko.md")
    with pytest.raises(LessonError, match=re.escape(f"my-lesson.ko.md{told}")):
        read_lesson(lesson_file(tmp_path, EXAMPLE), "ko")


def test_a_teachers_directory_is_listed_with_its_errors(tmp_path):
    for name, text in {"my-lesson.md": EXAMPLE, "my-lesson.ko.md": KOREAN, "README.md": "# Read me", "notes.md": "?", "a.txt": ""}.items():
        lesson_file(tmp_path, text, name)
    lesson_file(tmp_path, "\0", "~$my-lesson.md")
    good, bad = lessons_in(tmp_path, "ko")
    assert (good.title, good.intro, good.minutes, good.key) == ("브로커", "소개", 3, str(good.path.resolve()))
    assert bad.problem.startswith(f"{tmp_path / 'notes.md'}:1: ")
    assert find_lesson(str(tmp_path / "my-lesson.ko.md")) == good
    assert lessons_in(tmp_path)[0].intro == "Each partition has one leader. What happens when it dies?"
    assert lessons_in(tmp_path / "gone") == []


@pytest.mark.skipif(sys.platform == "win32", reason="symbolic links need a privilege")
def test_links_to_other_directories_are_not_followed(tmp_path):
    (folder := tmp_path / "class").mkdir()
    lesson_file(folder, EXAMPLE)
    (folder / "other.md").symlink_to(lesson_file(tmp_path, EXAMPLE))
    (folder / "my-lesson.ko.md").symlink_to(lesson_file(tmp_path, KOREAN, "words.md"))
    assert [entry.read().title for entry in lessons_in(folder, "ko")] == ["A broker dies"]


def test_the_manual_has_the_whole_vocabulary():
    sights = [f"{word} {usage}".strip() for word, usage in (*PAGES.items(), *CONTROLS.items())]
    words = [
        *(quantity.usage for quantity in QUANTITIES.values()),
        *HEAD_KEYS,
        *STEP_KEYS,
        *(f"{label}:" for label in LABELS),
        *STRING_CONFIGS,
        *sights,
    ]
    assert [word for word in words if f"`{word}`" not in MANUAL_PAGE] == []


@pytest.mark.integration
def test_every_lesson_of_the_course_is_read_in_both_languages():
    for english, korean in zip(course(), course("ko"), strict=True):
        assert (lesson := english.read()).title == english.title != korean.title == korean.read().title
        assert silent_waits(lesson) == []


@pytest.mark.integration
def test_every_task_of_the_course_declares_wrong_solutions():
    for lesson in (entry.read() for entry in course()):
        tasks = [step for index, step in enumerate(lesson.steps) if lesson.is_task(index)]
        assert tasks and all(task.wrong_solutions for task in tasks), lesson.id


def test_a_quoted_semicolon_does_not_separate_commands(tmp_path):
    lesson = read_lesson(lesson_file(tmp_path, EXAMPLE.replace("point: write", "wrong: write orders 'a; b'; kill 1;")))
    (wrong,) = lesson.steps[0].wrong_solutions
    assert [list(map(str, order.words)) for order in wrong.orders] == [["write", "orders", "a; b"], ["kill", "1"]]


def test_a_paragraph_may_start_with_the_name_of_a_solution_key(tmp_path):
    assert read_lesson(lesson_file(tmp_path, "# Title\n## Step\nwrong: acks=0")).steps[0].text


@pytest.mark.parametrize("config", ["segment.bytes=1000", "message.format.version=2.8"])
def test_topic_configs_are_validated_for_the_lessons_mode(tmp_path, config):
    text = EXAMPLE.replace("brokers: 3", f"brokers: 3\nprepare: create-topic old 1 1 {config}")
    with pytest.raises(LessonError, match=config.partition("=")[0]):
        read_lesson(lesson_file(tmp_path, text))
    lesson = read_lesson(lesson_file(tmp_path, text.replace("brokers: 3", "brokers: 3\nzookeeper: 1")))
    assert str(lesson.head.prepare[0].words[-1]) == config
