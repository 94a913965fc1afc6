"""Tests for how exceptions, stack samples and output are worded for an application's page and its entry."""

import json
from dataclasses import replace

import pytest

from kafkalab.analysis.proof import ALREADY_COMMITTED
from kafkalab.analysis.recording.contents import frame_without_contents
from kafkalab.analysis.recording.frames import RecordedFrame
from kafkalab.analysis.telemetry.applications import ApplicationKey, ErrorCounts, InstanceSummary, PartitionReads, TopicReads
from kafkalab.analysis.telemetry.evidence import ExceptionSummary, Observation, OffsetRange, PrintedException, RecordPosition, StackSample
from kafkalab.analysis.telemetry.findings import FindingsKey, FindingsLevel, SkippedRange, SkippedRecords
from kafkalab.analysis.telemetry.runs import KILL_NOTICES, OutputLine, RunStateChanged
from kafkalab.common.processes.shell import shell_command
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.records.reading.shown import Content
from kafkalab.ui.features.clients.commands import command_words
from kafkalab.ui.features.clients.evidence import Line, clues_of, code_lines, record_title, value_lines
from kafkalab.ui.features.clients.happenings import happenings, with_output
from kafkalab.ui.features.clients.partitions import read_rows
from kafkalab.ui.features.flow.caption_bar import _text_of
from kafkalab.ui.features.groups.skip_dialog import _proven_offsets
from kafkalab.ui.itemmodels.export import table_of
from kafkalab.ui.itemmodels.timeline import RedactedTimeline, TimelineModel
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Partition, Topic
from kafkalab.ui.model.core.states import HealthLevel, Tone
from kafkalab.ui.model.diagnoses.health import Health
from kafkalab.ui.model.listings.output import output_rows
from kafkalab.ui.model.listings.run_controls import errors_in_output
from kafkalab.ui.model.ranking.health import shown_health
from kafkalab.ui.model.ranking.ranked_list import RankedList
from kafkalab.ui.shell.parts.page_head import Diagnosis
from tests.support.window.run_samples import KEY_ERROR, LOCATION, PID, RUN_ID, TRACEBACK, exception_printed, printed, run, summary
from tests.ui.model.listings.test_findings import finding

RECORD = RecordPosition("commands", 0, 99)
CAUSE = ExceptionSummary(
    KEY_ERROR,
    1,
    2_000.0,
    2_000.0,
    explanation="Only the record at offset 99 has no “seats”.",
    fetched=(OffsetRange("commands", 0, 96, 105),),
    matching=(RECORD,),
    evidence="missing-field",
    field="seats",
    record=RECORD,
    may_be_cause=True,
    is_record_proven=True,
    has_ended_process=True,
)
EXITED = {
    "status": "exited",
    "status_reason": "It exited with status 1.",
    "ended_ms": 2_100.0,
    "instances": (InstanceSummary(str(PID), 500.0, 2_100.0, exit_status=1, run_id=RUN_ID),),
}
FAILED_RUN = run(state="exited", exit_status=1, ended_ms=2_100.0, can_restart=True)


def found(kind: str, **fields):
    return replace(finding(kind, application="flights"), **{"text": f"Text of {kind}.", "advice": f"Advice of {kind}."} | fields)


def levels(*exceptions: ExceptionSummary, others=(), **fields) -> dict:
    hints = [found("exception", severity="hint", subject=each.latest.key, text=each.latest.headline, exception=each) for each in exceptions]
    findings = FindingsLevel(findings=(*others, *hints))
    return {**run(), ApplicationKey("flights"): summary(exceptions=exceptions, **fields), FindingsKey(): findings}


def model_with(gauges: dict, *events) -> ClusterModel:
    model = ClusterModel()
    model.topics["commands"] = Topic("commands", partitions={0: Partition("commands", 0)})
    model.apply([], gauges, 0, 3_000.0)
    model.apply(events, {}, 0, 4_000.0)
    return model


def clues(model: ClusterModel):
    return clues_of(model.applications["flights"], RankedList(model).entries, model.now_ms)


def test_the_entry_of_a_crash_leads_with_the_exception_and_links_to_its_record(snapshot):
    guess = found("quits-after-batch", topic="commands", partition=0, offset=96)
    (entry,) = RankedList(model_with(levels(CAUSE, others=[guess], **EXITED))).entries
    assert (entry.headline, entry.redacted_headline, entry.cause, entry.related) == snapshot
    assert [action.action for action in entry.actions] == ["record", "show"]
    assert entry.actions[0].subject == RECORD


def test_a_cause_that_the_brokers_saw_stays_in_the_entry():
    (entry,) = RankedList(model_with(levels(CAUSE, others=[found("max-poll-interval")], **EXITED))).entries
    assert entry.related == ("Text of max-poll-interval.",)
    assert "Advice of max-poll-interval." in entry.cause


@pytest.mark.parametrize("text", ["It exited.", f"It exited. {ALREADY_COMMITTED}"])
def test_the_card_says_once_that_a_restart_skips_the_record(text):
    cause = CAUSE._replace(explanation=f"{CAUSE.explanation} {ALREADY_COMMITTED}")
    skipped = SkippedRecords("", 1, (SkippedRange(0, 99, 100),), 2_100.0)
    skip = found("crash-skips-record", text=text, topic="commands", partition=0, offset=99, skipped=skipped)
    (clue,) = clues(model_with(levels(cause, others=[skip], **EXITED)))
    assert clue.explanation.count(ALREADY_COMMITTED) == 1


def test_the_entry_of_a_stall_leads_with_the_stack(snapshot):
    model = model_with(levels(others=[found("no-progress")], status="stuck", stack=StackSample(LOCATION, "requests.post")))
    (clue,) = clues(model)
    assert (clue.entry.headline, clue.title) == snapshot
    assert clue.tone is Tone.ERROR


def test_the_cause_comes_first_and_a_handled_exception_is_calm():
    handled = ExceptionSummary(KEY_ERROR._replace(type="OSError"), 3, 1_000.0, 2_050.0)
    first, second = clues(model_with(levels(handled, CAUSE, **EXITED)))
    assert (first.record, first.tone) == (RECORD, Tone.ERROR)
    assert (second.record, second.tone) == (None, Tone.MUTED)


def test_only_a_record_that_is_proven_is_called_the_record(snapshot):
    several = CAUSE._replace(record=None, is_record_proven=False, matching=(RECORD, RECORD._replace(offset=101)))
    cases = (CAUSE, CAUSE._replace(is_record_proven=False), several, several._replace(matching=()))
    assert [record_title(clues(model_with(levels(each)))[0]) for each in cases] == snapshot


def test_the_failing_line_is_marked_in_the_source_or_else_in_the_stack_trace():
    (clue,) = clues(model_with(levels(CAUSE)))
    assert [line.text for line in code_lines(clue) if line.is_marked] == ['42      flight.free -= command["seats"]']
    without_source = clue._replace(location=LOCATION._replace(source=()))
    assert [line.text for line in code_lines(without_source) if line.is_marked] == [TRACEBACK[1]]


def test_a_recording_without_contents_still_has_the_type_and_the_location():
    frame = frame_without_contents(RecordedFrame([], levels(CAUSE, **EXITED), 0, 0.0))
    (clue,) = clues(model_with(dict(frame.levels)))
    assert (clue.title, str(clue.location), clue.tone) == ("KeyError: …", "main.py:42", Tone.ERROR)
    assert code_lines(clue) == []


@pytest.mark.parametrize(
    ("field", "evidence", "marked"),
    [
        ("code", "value", ['"code": "CHF"']),
        ("price.code", "value", ['"code": "CHF"']),
        ("ode", "value", []),
        ("seats", "missing-field", ['"seats" is missing']),
    ],
)
def test_the_field_is_marked_or_noted_as_missing(field, evidence, marked):
    data = {"note": '"code": 1', "price": {"code": "CHF"}}
    lines = value_lines(Content("JSON", "", json.dumps(data), json.dumps(data, indent=2)), field, evidence)
    assert [line.text.strip() for line in lines if line.is_marked] == marked


def test_a_value_that_cannot_be_parsed_is_marked_as_a_whole():
    assert value_lines(Content("Text", "", "{oops"), "", "format") == [Line("{oops", is_marked=True)]


def test_the_output_marks_exceptions_gaps_and_restarts(snapshot):
    gap = replace(printed(3_500.0), lines=(OutputLine(3_500.0, "later", omitted_bytes=2_000_000),))
    started = RunStateChanged(at_ms=3_000.0, node_id=-1, run_id=RUN_ID, name="flights", state="running")
    model = model_with(run(), printed(1_000.0, "one"), exception_printed(2_000.0), printed(2_000.0, *TRACEBACK), started, gap)
    rows = output_rows(model, model.applications["flights"])
    assert tuple(row.text for row in rows if row.is_exception) == TRACEBACK
    assert [row.text for row in rows if row.source == "mark"] == snapshot


@pytest.mark.parametrize("reason", KILL_NOTICES)
def test_a_kill_is_told_in_the_output_and_the_timeline(reason):
    killed = RunStateChanged(at_ms=2_120.0, node_id=-1, run_id=RUN_ID, name="flights", state="stopped", kill_reason=reason)
    model = model_with(levels(**EXITED), killed)
    application = model.applications["flights"]
    notice = KILL_NOTICES[reason].format(program="flights")
    assert [row.text for row in output_rows(model, application)] == [notice]
    assert (notice, Tone.WARN) in [(row.headline, row.tone) for row in happenings(model, application, None)]


def test_the_timeline_folds_an_exception_between_the_lines_and_the_exit(snapshot):
    exited = RunStateChanged(at_ms=2_120.0, node_id=-1, run_id=RUN_ID, name="flights", state="exited", exit_status=1)
    repeats = [event for at_ms in (1_900.0, 2_000.0) for event in (printed(at_ms, *TRACEBACK), exception_printed(at_ms))]
    model = model_with(levels(CAUSE, **EXITED), printed(1_000.0, "one", "two"), *repeats, exited)
    application = model.applications["flights"]
    rows = with_output(happenings(model, application, None), model, application, clues(model)[0].entry)
    assert [(row.headline, row.tone.value) for row in rows] == snapshot


def test_the_timeline_shows_the_message_of_a_log_line():
    line = "2027-01-02 15:41:02,051 [main] INFO  com.acme.Flights - Reserved seat 7"
    model = model_with(levels(), printed(1_000.0, line))
    (row,) = with_output([], model, model.applications["flights"], None)
    assert row.headline == "Reserved seat 7"
    assert row.detail == line


def test_the_timeline_has_one_row_for_the_closing_lines_of_gradle():
    report = ("FAILURE: Build failed with an exception.", "* What went wrong:", "1 actionable task: 1 executed", "No JDK.", "* Try:")
    model = model_with(levels(), printed(1_000.0, *report, "BUILD FAILED in 2s", "next"))
    rows = with_output([], model, model.applications["flights"], None)
    assert [row.headline for row in rows] == ["BUILD FAILED in 2s · No JDK.", "next"]


def test_the_command_of_a_service_is_shown_without_its_shell():
    (service,) = run(command=shell_command("python billing.py")).values()
    assert command_words(service) == "python billing.py"


def test_the_message_of_an_exception_is_shown_but_not_stored():
    model = model_with(levels(CAUSE, **EXITED))
    model.apply([], levels(), 0, 5_000.0)
    findings = RankedList(model)
    (resolved,) = findings.resolved()
    stored = repr(findings.memory.to_store(model, [resolved]))
    assert "seats" in resolved.text
    assert "main.py:42" in stored
    assert "seats" not in stored


def test_the_exported_timeline_has_no_message(qapp):
    timeline = TimelineModel(model_with(run(), exception_printed(2_000.0)).timeline)
    assert "seats" in str(table_of(timeline))
    assert "KeyError at main.py:42" in str(table_of(RedactedTimeline(timeline)))
    assert "seats" not in str(table_of(RedactedTimeline(timeline)))


@pytest.mark.parametrize(("is_of_earlier_start", "count"), [(False, 1), (True, 0)])
def test_the_card_drops_an_exception_after_a_restart(is_of_earlier_start: bool, count: int) -> None:
    model = model_with(levels(CAUSE._replace(may_be_cause=False, is_of_earlier_start=is_of_earlier_start)))
    flights = model.applications["flights"]
    assert len(clues_of(flights, [], model.now_ms)) == count


def test_a_crash_in_a_range_offers_a_skip_without_naming_a_record():
    crashes = [found("quits-after-batch", group="flights", topic=topic, subject=topic) for topic in ("markers", "commands")]
    model = model_with(levels(CAUSE._replace(record=None, matching=()), others=crashes, **EXITED) | FAILED_RUN)
    (entry,) = RankedList(model).entries
    assert [action.subject for action in entry.actions if action.action == "skip"] == [("flights", "commands", 0, None)]


def test_a_finding_with_candidates_offers_their_range():
    crash = found("quits-after-batch", group="flights", topic="commands", partition=0, candidates=CAUSE.fetched)
    model = model_with(levels(CAUSE._replace(record=None, matching=()), others=[crash], **EXITED) | FAILED_RUN)
    (entry,) = RankedList(model).entries
    assert [(action.label, action.subject) for action in entry.actions if action.action == "record"] == [
        ("Show records 96-104", ("commands", 0, 96))
    ]


def test_a_banner_separates_the_exception_from_its_explanation(snapshot):
    (entry,) = RankedList(model_with(levels(CAUSE, **EXITED) | FAILED_RUN)).entries
    assert str.__str__(Diagnosis.of_entry(entry).text) == snapshot


def test_a_hang_with_a_stack_has_the_advice_for_the_stall():
    others = [found("same-records-each-start"), found("no-progress", severity="hint")]
    (entry,) = RankedList(model_with(levels(others=others, status="stuck", stack=StackSample(LOCATION)))).entries
    assert entry.cause == "Advice of no-progress."


@pytest.mark.parametrize(("is_lag_known", "lag"), [(True, 0), (False, -1)])
def test_the_table_agrees_with_the_heading_about_records_without_a_commit(is_lag_known, lag):
    partition = PartitionReads(0, first_offset=0, position=61, committed=-1, lag=0, end_offset=61)
    model = model_with(levels(reads=(TopicReads("commands", "flights", 61, True, 0, (partition,)),), is_lag_known=is_lag_known))
    (row,) = read_rows(model, model.applications["flights"], None)
    assert row.amount == lag


def test_the_timeline_says_where_each_finding_is(snapshot):
    others = [found("no-progress", topic="commands", partition=0), found("no-progress", topic="markers", subject="markers")]
    model = model_with(levels(others=others))
    texts = [row.headline for row in reversed(happenings(model, model.applications["flights"], None)) if row.detail]
    assert len(set(texts)) == 2
    assert texts == snapshot


REPORT = "APPLICATION FAILED TO START\n*****\n\nDescription:\n\nPort 8080 is in use.\n\nAction:\n\nFree it."
BUSY_PORT = ExceptionSummary(PrintedException("error", "Port 8080 is in use.", None, text=REPORT), 1, 2_000.0, 2_000.0, may_be_cause=True)


def failed_start(started_ms: float, *exceptions: ExceptionSummary) -> dict:
    instance = InstanceSummary(str(started_ms), started_ms, started_ms + 1_500, exit_status=1, run_id=RUN_ID)
    printed = (each._replace(first_ms=started_ms + 1_000, last_ms=started_ms + 1_000) for each in exceptions)
    return levels(*printed, **EXITED | {"instances": (instance,), "ended_ms": instance.ended_ms})


@pytest.mark.parametrize("has_ended_process", [True, False])
def test_a_failed_start_has_one_name_and_shows_its_report(has_ended_process, snapshot):
    model = model_with(failed_start(1_000.0, BUSY_PORT._replace(has_ended_process=has_ended_process)))
    entries = RankedList(model).entries
    (clue,) = clues_of(model.applications["flights"], entries, model.now_ms)
    assert [entries[0].label, entries[0].headline, *(line.text for line in code_lines(clue))] == snapshot


@pytest.mark.parametrize(("second", "rows"), [(CAUSE, 2), (BUSY_PORT, 1)], ids=["different", "the same"])
def test_only_like_failures_in_a_row_are_one_resolved_problem(second, rows):
    model = model_with(failed_start(1_000.0, BUSY_PORT))
    model.apply([], levels(), 0, 5_000.0)
    model.apply([], failed_start(5_000.0), 0, 7_000.0)
    model.apply([], failed_start(5_000.0, second), 0, 8_000.0)
    model.apply([], levels(), 0, 9_000.0)
    resolved = RankedList(model).resolved()
    assert len(resolved) == rows
    assert BUSY_PORT.latest.message[:-1] in resolved[-1].text
    assert (resolved[0].since_ms >= 5_000.0) is (rows == 2)


def test_a_resolved_exit_is_in_the_past_tense(snapshot):
    model = model_with(failed_start(1_000.0, BUSY_PORT))
    model.apply([], levels(), 0, 5_000.0)
    assert [entry.text for entry in RankedList(model).resolved()] == snapshot


def test_a_stall_does_not_begin_with_an_earlier_starts_exception():
    model = model_with(levels(CAUSE._replace(is_of_earlier_start=True), status="stuck"))
    assert RankedList(model).entries[0].since_ms == 3_000.0


def test_the_card_names_a_proven_record_once():
    named = CAUSE._replace(explanation="It names offset 99.")
    repeated = found("repeated-exception", text="It failed on offset 99.")
    model = model_with(levels(named, others=[repeated], status="stuck"))
    (clue,) = clues_of(model.applications["flights"], RankedList(model).entries, model.now_ms)
    assert clue.explanation == f"{named.explanation} {repeated.advice}"


def test_a_stall_that_the_user_stops_keeps_its_exception():
    model = model_with(levels(CAUSE, status="stuck"))
    stopping = (InstanceSummary(str(PID), run_id=RUN_ID, was_stopped=True),)
    model.apply([], levels(others=[found("no-progress")], status="stuck", instances=stopping), 0, 5_000.0)
    model.apply([], levels(), 0, 6_000.0)
    assert "KeyError" in RankedList(model).resolved()[0].headline


def test_flows_caption_has_only_the_headline():
    (entry,) = RankedList(model_with(levels(CAUSE, **EXITED))).entries
    assert _text_of(Diagnosis.of_entry(entry, names_item=True), has_contents=True) == entry.headline


@pytest.mark.parametrize(
    ("observed", "is_preselected"),
    [
        pytest.param([("offset", 99)], True, id="logged"),
        pytest.param([("variable", 99), ("missing-field", 99)], True, id="agreeing"),
        pytest.param([("offset", 99), ("missing-field", 98)], False, id="another record fits"),
        pytest.param([("offset", 99), ("step", 100)], False, id="another step"),
        pytest.param([("format", 99)], False, id="a parser error"),
        pytest.param([("step", 99)], False, id="a step"),
    ],
)
def test_skip_preselects_only_a_proven_record_that_nothing_disputes(observed, is_preselected):
    observations = tuple(Observation(kind, (RECORD._replace(offset=offset).as_range(),), f"{kind}.") for kind, offset in observed)
    cause = CAUSE._replace(observations=observations, is_record_proven=observed[0][0] in ("offset", "variable"))
    model = model_with(levels(cause, groups=("flights",), observations=observations, **EXITED))
    assert (99 in _proven_offsets(model, "flights", TopicPartition("commands", 0))) is is_preselected
    assert clues(model)[0].record == RECORD


@pytest.mark.parametrize("has_ended_process", [True, False])
def test_only_an_exception_that_ended_the_process_is_called_a_crash(has_ended_process):
    cause = CAUSE._replace(has_ended_process=has_ended_process)
    (entry,) = RankedList(model_with(levels(cause, others=[found("quits-after-batch")], **EXITED))).entries
    assert ("crashed" in f"{entry.label} {entry.headline}") is has_ended_process


@pytest.mark.parametrize(
    ("errors", "is_healthy"),
    [
        (ErrorCounts(10_000, 10_000, "KeyError"), False),
        (ErrorCounts(error_lines=500, error_lines_last_minute=500), False),
        (ErrorCounts(10_000, 3, "KeyError"), True),
    ],
)
def test_the_top_bar_is_not_healthy_during_many_errors(errors, is_healthy):
    model = model_with(levels(errors=errors))
    model.health = Health(HealthLevel.HEALTHY, "Healthy")
    assert (shown_health(model, RankedList(model)).text == "Healthy") is is_healthy


def test_the_error_lines_of_a_program_that_has_not_connected_are_counted():
    model = model_with(run(), printed(2_000.0, "ERROR:root:no config", "starting"))
    assert errors_in_output(model, model.applications["flights"].run).error_lines == 1
