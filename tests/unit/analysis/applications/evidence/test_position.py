"""Tests that the position of a halted handler outranks the looks of a record."""

import json
import re
from dataclasses import replace
from types import SimpleNamespace

import pytest

from kafkalab.analysis.findings.diagnoses.progress import QuitsAfterBatch
from kafkalab.analysis.telemetry.evidence import OffsetRange, PrintedException, RecordPosition, StackSample, StackSampled
from kafkalab.cli.run import _print_summary
from kafkalab.common.known_secrets import KnownSecrets
from kafkalab.testing.incidents import earlier_exception_lines, stepping_lines
from kafkalab.testing.report import application_lines
from kafkalab.ui.model.core.evidence import short_headline
from tests.unit.analysis.applications.evidence.test_exceptions import CHF, HELD_CHF, LINE, REFUSED, Program, orders
from tests.unit.analysis.applications.world import BAD, GOOD, Log

NO_EMAIL = PrintedException("KeyError", "'email'", "python", LINE)
INTERRUPTION = StackSample(LINE, is_interruption=True)
WITH_EMAIL = json.dumps({"amount": 1, "email": "a@example.com"}).encode()


@pytest.fixture
def program(working):
    """It has handled and committed the offsets before 20."""
    working.diagnoses.append(QuitsAfterBatch(working.cluster))
    program = Program(working)
    working.run(2)
    return program


def crash(program, values, commits, exception):
    program.world.write(*values)
    program.world.fetch()
    for offset in commits:
        program.world.commit(offset)
    if exception is not None:
        program.print(exception)
    program.end(1)


def named(world):
    return {finding.offset for finding in world.findings.values() if finding.offset >= 0}


def summary_text(world):
    return "\n".join(application_lines([world.summary], list(world.findings.values())))


@pytest.mark.parametrize(
    ("software", "commits", "offsets", "matches"),
    [
        pytest.param("", [21], {20}, 1, id="the last record that was handed over"),
        pytest.param("", [23], set(), 1, id="only in a batch"),
        pytest.param("", [24], set(), 1, id="only in a whole batch"),
        pytest.param("apache-kafka-java", [24], {20}, 1, id="Java commits its whole batch"),
        pytest.param("apache-kafka-java", [23, 24], {23}, 0, id="a later record was committed alone"),
    ],
)
def test_a_committed_record_that_fits_the_exception(working, program, software, commits, offsets, matches):
    working.software = software
    crash(program, [GOOD, WITH_EMAIL, WITH_EMAIL, WITH_EMAIL], commits, NO_EMAIL)
    assert named(working) == offsets
    assert len(working.summary.exceptions[0].matching) == matches


@pytest.mark.parametrize(
    ("exception", "commits", "skipped"),
    [
        pytest.param(REFUSED, [24], "offsets 20-23", id="no suspect"),
        pytest.param(REFUSED, [22], "offsets 20-21", id="part of the batch"),
        pytest.param(CHF, [21, 22], "offset 21", id="a suspect"),
        pytest.param(HELD_CHF, [24], "offsets 21-23", id="the records after a proven one"),
        pytest.param(HELD_CHF, [21], None, id="not committed"),
    ],
)
def test_a_crash_says_which_records_a_restart_skips(working, program, exception, commits, skipped):
    working.run(5)
    working.write(*orders("EUR", "CHF", "EUR", "EUR"))
    working.fetch()
    for offset in commits:
        working.commit(offset)
    program.print(exception)
    program.end(1)
    expected = [] if skipped is None else [(str(commits[-1]), skipped)]
    for text in (summary_text(working), working.summary.exceptions[0].explanation):
        assert re.findall(r"begins at offset (\d+) .*? skips (?:any of )?(offsets? [\d-]+)", text) == expected


@pytest.mark.parametrize(("idle_s", "is_mentioned"), [(0, True), (20, False)])
def test_a_slow_handler_that_fails_silently_has_committed_its_batch(working, program, idle_s, is_mentioned):
    working.write(GOOD, GOOD, GOOD)
    working.fetch()
    working.run(8)
    working.commit()
    working.run(idle_s, working.commit)
    program.end(1)
    assert ("crash-skips-record" in working.findings) is is_mentioned


def test_commits_choose_among_the_records_that_fit(working, program):
    crash(program, [GOOD, WITH_EMAIL, WITH_EMAIL, GOOD], [21, 22, 23], NO_EMAIL)
    assert named(working) == {23}
    assert working.summary.exceptions[0].records == (RecordPosition("orders", 0, 23),)


def test_an_unusual_record_is_not_named_against_the_exception(working, program):
    crash(program, [GOOD, BAD, GOOD], [], REFUSED)
    assert named(working) == set()
    assert working.findings["quits-after-batch"].candidates == (OffsetRange("orders", 0, 20, 23),)


def test_without_an_exception_an_unusual_record_is_chosen_from_the_range(working, program):
    crash(program, [GOOD, BAD, GOOD], [], None)
    assert named(working) == {21}


def test_a_late_exception_corrects_the_finding(working, program):
    working.write(BAD, GOOD)
    working.fetch()
    working.leave()
    working.run(1)
    assert named(working) == {20}
    program.print(REFUSED)
    program.end(1)
    assert named(working) == set()


def test_the_last_committed_record_stays_in_the_range(working, program):
    crash(program, [GOOD, GOOD, GOOD], [21, 22], REFUSED)
    assert working.findings["quits-after-batch"].candidates == (OffsetRange("orders", 0, 21, 23),)


def test_a_crash_right_after_a_new_record_is_not_about_the_last_committed_one(working, program):
    working.write(BAD)
    working.fetch()
    working.commit()
    working.run(5)
    crash(program, [GOOD], [], None)
    assert named(working) == {21}
    assert "crash-skips-record" not in working.findings


def test_a_partition_that_was_committed_earlier_is_finished(world):
    other = Log(world, "orders", 1)
    world.join()
    world.diagnoses.append(QuitsAfterBatch(world.cluster))
    program = Program(world)
    world.run(3, other.process)
    world.run(3, world.process)
    crash(program, [GOOD, GOOD], [7], REFUSED)
    assert world.findings["quits-after-batch"].candidates == (OffsetRange("orders", 0, 6, 8),)


@pytest.mark.parametrize(
    ("value", "kind", "message", "offsets"),
    [
        (b"{oops", "json.decoder.JSONDecodeError", "Expecting value: line 1 column 1 (char 0)", set()),
        (b"oops", "json.decoder.JSONDecodeError", "Expecting value: line 1 column 1 (char 0)", {21}),
        (None, "json.decoder.JSONDecodeError", "Expecting value: line 1 column 1 (char 0)", set()),
        (None, "JsonParseException", "Unexpected character ('<' (code 60)): expected a value or token 'null'", set()),
        (None, "panic", "unexpected end of JSON input", {21}),
        (b"{oops", "panic", "invalid character '<' looking for beginning of value", set()),
        (b"{oops", "panic", "invalid character 'o' looking for beginning of object key string", {21}),
    ],
)
def test_a_record_must_fit_what_the_parser_says(working, program, value, kind, message, offsets):
    crash(program, [GOOD, value, GOOD], [], PrintedException(kind, message, "python", LINE, text=message))
    assert named(working) == offsets


@pytest.mark.parametrize(("began_before_s", "is_cause"), [(12, False), (0, True)])
def test_an_exception_that_recurred_during_progress_does_not_explain_a_hang(working, program, began_before_s, is_cause):
    working.run(began_before_s, working.process, lambda: program.print(REFUSED))
    working.run(40, working.receive, lambda: program.print(REFUSED))
    assert working.summary.status == "stuck"
    assert working.summary.exceptions[0].may_be_cause == is_cause


@pytest.mark.parametrize(
    ("commits", "has_stack", "offsets"), [([23], False, set()), ([22, 23], False, {23}), ([22, 23], True, set()), ([24], False, {23})]
)
def test_a_hang_beside_an_unusual_record(working, program, commits, has_stack, offsets):
    working.write(GOOD, GOOD, GOOD, BAD, GOOD)
    working.fetch()
    for offset in commits:
        working.commit(offset)
    working.run(40, working.receive)
    if has_stack:
        working.event(StackSampled, node_id=-1, pid=4321, sample=StackSample(LINE))
    working.run(1)
    assert named(working) == offsets


@pytest.mark.parametrize("is_logged", [True, False], ids=["logged before the commit", "printed after the commit"])
def test_an_exception_of_a_process_whose_exit_status_is_unknown(working, is_logged):
    program = Program(working, origin="exec", pid=1, pids=(1, 4321))
    working.run(2)
    working.receive()
    for step in (lambda: program.print(REFUSED), working.commit)[:: 1 if is_logged else -1]:
        working.run(1, step)
    working.leave()
    working.exit()
    program.end(0)
    assert working.summary.exceptions[0].may_be_cause != is_logged


@pytest.mark.parametrize(("step", "stack"), [("receive", INTERRUPTION), ("process", None)])
def test_the_traceback_of_ctrl_c_locates_a_hang(working, program, step, stack):
    working.run(40, getattr(working, step))
    working.event(StackSampled, node_id=-1, pid=4321, sample=INTERRUPTION)
    program.end(130)
    assert working.summary.stack == stack
    assert ("--stacks" in summary_text(working)) is (stack is not None)


def test_ctrl_c_between_two_rare_commits_is_no_hang(working, program):
    working.run(8, working.receive)
    working.event(StackSampled, node_id=-1, pid=4321, sample=INTERRUPTION)
    program.end(130)
    assert working.summary.stack is None


@pytest.mark.parametrize(
    ("commits", "exception"),
    [
        pytest.param([21], HELD_CHF, id="read again"),
        pytest.param([21, 22], HELD_CHF, id="skipped"),
        pytest.param([21, 22], CHF, id="suspect"),
        pytest.param([21], REFUSED, id="range"),
        pytest.param([21], CHF._replace(message="x" * 300 + " 'CHF' is the reason"), id="long message"),
    ],
)
def test_the_summary_has_one_entry_for_a_crash(working, program, commits, exception, snapshot):
    crash(program, orders("EUR", "CHF", "EUR"), commits, exception)
    assert summary_text(working) == snapshot


def test_the_summary_has_one_entry_for_a_hang(working, program, snapshot):
    working.run(40, working.receive)
    working.event(StackSampled, node_id=-1, pid=4321, sample=StackSample(LINE, "requests.post", RecordPosition("orders", 0, 23)))
    working.run(1)
    assert summary_text(working) == snapshot


def test_the_summary_keeps_the_exception_of_an_earlier_start(working, program, snapshot):
    crash(program, orders("EUR", "CHF", "EUR"), [23], CHF)
    program.change(state="running", started_ms=working.cluster.now_ms, pid=4322, pids=(4322,), exit_status=None, ended_ms=None)
    working.run(2)
    assert earlier_exception_lines(working.summary) == snapshot


def test_a_shortened_message_does_not_separate_a_password_from_its_name(working, program):
    message = f"{'x' * 200} password={'y' * 140}made-up {'z' * 30}"
    crash(program, [GOOD], [], REFUSED._replace(message=message))
    finding = working.findings["exception"]
    assert "made-up" not in KnownSecrets().mask(finding.text)
    assert "made-up" not in KnownSecrets().mask(short_headline(finding.exception.latest))


def test_a_shortened_message_keeps_its_reason(working, program):
    crash(program, [GOOD], [], REFUSED._replace(message=f"{'because of ' * 60}a full disk"))
    finding = working.findings["exception"]
    assert "a full disk" in finding.text
    assert short_headline(finding.exception.latest).endswith("a full disk")


def test_a_shortened_message_does_not_keep_only_the_end_of_a_secret_value(working, program):
    secret = f"{'y' * 300}made-up"
    crash(program, [GOOD], [], REFUSED._replace(message=f"{'x' * 200} {secret} was refused"))
    assert "made-up" not in KnownSecrets([secret]).mask(working.findings["exception"].text)


@pytest.mark.parametrize(("earlier", "offsets"), [(None, {23}), (BAD, set())])
def test_a_kind_of_record_that_was_handled_before_is_not_unusual(working, program, earlier, offsets):
    working.write(earlier)
    working.fetch()
    working.commit()
    working.work(1)
    crash(program, [BAD, GOOD], [], None)
    assert named(working) == offsets


def test_a_hang_is_not_blamed_on_a_committed_record_while_another_partition_is_open(world):
    other = Log(world, "orders", 1)
    world.join()
    world.run(10, world.process, other.process)
    world.write(BAD)
    world.fetch()
    world.commit()
    world.run(30, world.receive, other.receive)
    assert world.summary.status == "stuck"
    assert named(world) == set()


def test_an_exception_that_recurred_during_progress_yields_to_a_new_one_at_a_crash(working, program):
    working.run(12, working.process, lambda: program.print(REFUSED))
    program.print(NO_EMAIL)
    crash(program, [GOOD], [], REFUSED)
    assert [each.latest.type for each in working.summary.exceptions if each.may_be_cause] == ["KeyError"]


@pytest.mark.parametrize(("is_resolved", "started_after_ms", "is_shown"), [(True, 1, False), (True, -1, True), (False, 1, True)])
def test_a_summary_leaves_out_the_resolved_findings_of_earlier_runs(working, program, capsys, is_resolved, started_after_ms, is_shown):
    crash(program, [GOOD, BAD], [], None)
    finding = replace(working.findings["quits-after-batch"], is_resolved=is_resolved)
    summary = replace(working.summary, run_ids=("run",), findings=(finding,))
    _print_summary(SimpleNamespace(applications=lambda: [summary]), "run", started_ms=finding.last_ms + started_after_ms)
    assert (finding.text in capsys.readouterr().err) == is_shown


def test_a_record_that_was_fetched_after_leaving_the_group_is_not_blamed(working, program):
    working.write(GOOD)
    working.fetch()
    working.commit()
    working.leave()
    working.cluster.now_ms += 300
    crash(program, [GOOD], [], REFUSED)
    assert 21 not in named(working)


def test_a_stall_without_a_stack_sample_gets_the_command_that_steps(working, program):
    assert not stepping_lines(working.summary, "COMMAND")
    working.write(*orders("EUR", "CHF", "EUR"))
    working.fetch()
    working.commit(21)
    working.run(120)
    summary = replace(working.summary, findings=tuple(working.findings.values()))
    assert [finding.kind for finding in summary.findings] == ["no-progress"]
    (line,) = stepping_lines(summary, "COMMAND")
    assert line.endswith("COMMAND")
