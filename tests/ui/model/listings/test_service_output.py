"""Tests for how the output of services is merged, folded and filtered."""

import json
from dataclasses import replace

import pytest

from kafkalab.analysis.output.exceptions import ExceptionReader
from kafkalab.analysis.output.log_formats import Level
from kafkalab.analysis.telemetry.evidence import RecordPosition
from kafkalab.analysis.telemetry.runs import OUTPUT_LINES_MAX, OutputLine
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.listings.output_entries import ENTRY_LINES_MAX, REPEATS_MS_MAX
from kafkalab.ui.model.listings.service_output import MergedOutput, OutputFilter, ShownRow, printed_rows
from tests.support.printed_traces import SAMPLES
from tests.support.window.run_samples import KEY_ERROR, RUN_ID, TRACEBACK, exception_printed, printed, run

OTHER = "run-2"
CONFIG_DUMP = ("[main] INFO o.a.k.ConsumerConfig - ConsumerConfig values: ", "\tgroup.id = a", "\tmax.poll.records = 500", "")
FOLDED_TRACE = "▸ KeyError: 'seats' (4 lines)"


class Output:
    def __init__(self) -> None:
        self.model = ClusterModel()
        self.model.apply([], run() | run(id=OTHER, name="hotels"), 0, 500.0)
        self.merged = MergedOutput()

    def add(self, *events) -> None:
        self.model.apply(events, {}, 0, events[-1].at_ms)
        self.merged.update(self.model, [RUN_ID, OTHER])
        while self.merged.is_behind:
            self.merged.update(self.model, [RUN_ID, OTHER])

    def rows(self, **wanted) -> list[ShownRow]:
        return self.merged.rows(OutputFilter(**wanted))

    def texts(self, **wanted) -> list[str]:
        return [row.text for row in self.rows(**wanted)]


@pytest.fixture
def output() -> Output:
    return Output()


def test_services_are_merged_by_time(output):
    output.add(printed(1_000, "a"), printed(3_000, "c"))
    output.add(printed(2_000, "b", run_id=OTHER))
    assert output.texts() == ["a", "b", "c"]


def test_an_unknown_format_stays_as_it_is(output):
    lines = ["{", '  "id": 1', "}", "", ""]
    output.add(printed(1_000, *lines))
    assert output.texts() == lines


def test_a_config_dump_folds_and_unfolds(output):
    output.add(printed(1_000, *CONFIG_DUMP, "next"))
    assert output.texts() == ["▸ ConsumerConfig values (3 lines)", "next"]
    output.merged.toggle(output.rows()[0].key)
    assert [text.strip() for text in output.texts()] == ["▾ ConsumerConfig values:", "group.id = a", "max.poll.records = 500", "next"]


def test_the_closing_lines_of_gradle_fold_into_one_row(output):
    report = [
        *("> Task :run FAILED", "", "FAILURE: Build failed with an exception.", ""),
        *("* What went wrong:", "Execution failed for task ':run'.", "", "* Try:", "> Run with --scan to get full insights.", ""),
        *("BUILD FAILED in 9s", "2 actionable tasks: 2 executed"),
    ]
    for line in ("last words", *report, "next"):
        output.add(printed(1_000, line))
    assert output.texts() == ["last words", "▸ BUILD FAILED in 9s · Execution failed for task ':run'. (12 lines)", "next"]


def test_a_notice_of_gradle_does_not_fold_the_programs_output(output):
    output.add(printed(1_000, "> Task :run FAILED", "last words"))
    assert output.texts() == ["> Task :run FAILED", "last words"]


def test_a_message_that_starts_with_a_line_break_shows_its_first_words(output):
    output.add(printed(1_000, "[main] INFO a.B - ", "*****", "* Try this", "*****", "[main] INFO a.B - next"))
    assert output.texts() == ["▸ * Try this (4 lines)", "next"]


def test_a_stack_trace_folds_when_its_exception_arrives_later(output):
    output.add(printed(1_000, "before", *TRACEBACK), printed(1_100, "a", "b", "c"))
    output.add(exception_printed(1_000))
    assert output.texts() == ["before", FOLDED_TRACE, "a", "b", "c"]


def test_repeated_stack_traces_fold_into_one_row_even_if_they_arrive_line_by_line(output):
    output.add(exception_printed(1_000))
    for line in TRACEBACK * 3:
        output.add(printed(1_000, line))
    assert output.texts() == [f"{FOLDED_TRACE}  × 3"]


def test_a_stack_trace_has_the_level_of_its_log_line(output):
    output.add(printed(1_000, "WARNING:root:retrying", *TRACEBACK), exception_printed(1_000))
    assert [row.entry.level for row in output.rows()] == [Level.WARN, Level.WARN]


def test_a_stack_trace_in_json_folds_below_its_message(output):
    line = json.dumps({"level": "error", "message": "failed", "exc_info": "\n".join(TRACEBACK)})
    output.add(printed(1_000, line, "next"), exception_printed(1_000))
    assert output.texts() == ["▸ failed · KeyError: 'seats' (5 lines)", "next"]
    output.merged.toggle(output.rows()[0].key)
    assert len({row.key for row in output.rows()}) == 6


@pytest.mark.parametrize("name", SAMPLES)
def test_folding_loses_no_line_of_a_real_trace(output, name):
    lines = SAMPLES[name].text.split("\n")
    reader = ExceptionReader()
    found = [each for line in lines for each in reader.feed(OutputLine(1_000, line))] + reader.flush()
    for event in (*(printed(1_000, line) for line in lines), *(exception_printed(1_000, each.exception) for each in found)):
        output.add(event)
    assert output.texts(is_as_printed=True) == lines


def test_repeats_fold_although_their_times_differ(output):
    output.add(*(printed(second * 1_000, f"09:14:0{second} WARN slow") for second in (1, 2, 3)))
    assert output.texts() == ["▸ slow  × 3"]


@pytest.mark.parametrize("lines", [("order 1", "order 2"), ("INFO:a:x", "ERROR:a:x"), ("INFO:a:x", "INFO:b:x"), ("a", "b", "a")])
def test_lines_that_differ_are_no_repeats(output, lines):
    output.add(printed(1_000, *lines))
    assert len(output.rows()) == len(lines)


def test_a_line_that_keeps_repeating_appears_again(output):
    output.add(printed(1_000, "slow"), printed(2_000 + REPEATS_MS_MAX, "slow"))
    assert output.texts() == ["slow", "slow"]


def test_a_gap_separates_repeats_and_passes_the_level_filter(output):
    gap = replace(printed(2_000), lines=(OutputLine(2_000, "ERROR slow", omitted_bytes=2_000_000),))
    output.add(printed(1_000, "ERROR slow"), gap)
    assert [row.entry.is_mark for row in output.rows(level=Level.ERROR)] == [False, True, False]


def test_the_level_filter_keeps_stack_traces(output):
    output.add(printed(1_000, "INFO calm", "plain", *TRACEBACK, "WARN slow"), exception_printed(1_000))
    assert output.texts(level=Level.WARN) == [FOLDED_TRACE, "slow"]


def test_a_search_shows_the_matching_lines_of_a_fold(output):
    output.add(printed(1_000, *CONFIG_DUMP, "next"))
    assert [text.strip() for text in output.texts(text="max.poll")] == ["▸ ConsumerConfig values (3 lines)", "max.poll.records = 500"]


def test_a_search_finds_a_logger_and_the_decoded_text_of_json(output):
    output.add(printed(1_000, "INFO:주문:a", json.dumps({"level": "info", "msg": "주문"}), "other"))
    assert output.texts(text="주문") == ["a", "주문"]


def test_a_filter_finds_a_line_that_a_busy_service_has_pushed_out_of_view(output):
    output.add(printed(1_000, "ERROR rare"), printed(2_000, *map(str, range(OUTPUT_LINES_MAX)), run_id=OTHER))
    assert len(output.rows()) == OUTPUT_LINES_MAX
    assert output.texts(level=Level.ERROR) == ["rare"]


@pytest.mark.parametrize("line", ["line {}", "the same", "\tindented {}"])
def test_dropped_lines_are_not_kept(output, line):
    output.add(printed(1_000, "INFO first"))
    for batch in range(20):
        output.add(printed(1_000, *(line.format(batch * 500 + number) for number in range(500))))
    kept = {row.entry for row in output.rows(text=line[:4].strip())}
    assert sum(entry.line_count for entry in kept) <= OUTPUT_LINES_MAX + ENTRY_LINES_MAX
    assert output.texts(text="first") == []


def test_a_stack_trace_links_to_the_record_that_the_hook_saw(output):
    record = RecordPosition("commands", 0, 7)
    output.add(printed(1_000, *TRACEBACK), exception_printed(1_000, KEY_ERROR._replace(held_record=record)))
    assert output.rows()[0].message.record == record


def test_a_stack_trace_that_may_be_about_a_newer_record_links_to_neither(output):
    exception = KEY_ERROR._replace(held_record=RecordPosition("commands", 0, 7), newer_held_record=RecordPosition("commands", 0, 9))
    output.add(printed(1_000, *TRACEBACK), exception_printed(1_000, exception))
    assert output.rows()[0].message.record is None


def test_like_exceptions_that_were_read_at_once_link_to_no_record(output):
    exceptions = [exception_printed(1_000, KEY_ERROR._replace(held_record=RecordPosition("commands", 0, offset))) for offset in (7, 8)]
    output.add(printed(1_000, *TRACEBACK, "between", *TRACEBACK), *exceptions)
    assert [row.message.record for row in output.rows()] == [None, None, None]


def skipping(orders):
    return [line for order in orders for line in (f"skipping order {order}", *TRACEBACK)]


@pytest.mark.parametrize(("orders", "ending"), [([7] * 5, ""), (range(8, 13), ", with other numbers")])
def test_a_line_and_its_stack_trace_fold_as_a_group(output, orders, ending):
    output.add(exception_printed(1_000))
    for line in (*skipping(orders), "next"):
        output.add(printed(1_000, line))
    count = f"▸ The 2 messages above repeat 4 more times{ending}"
    assert output.texts() == [f"skipping order {orders[0]}", FOLDED_TRACE, count, "next"]


def test_a_group_hides_no_line_from_unfolding_copying_or_searching(output):
    lines = skipping(range(4))
    output.add(printed(1_000, *lines), exception_printed(1_000))
    assert [row.text for _, row in printed_rows(output.rows())] == lines
    assert output.texts(text="order 2") == ["skipping order 2"]
    output.merged.toggle(output.rows()[-1].key)
    output.add(printed(1_000, "next"))
    assert [text for text in output.texts() if "order" in text] == [f"skipping order {order}" for order in range(4)]
    assert [row.text for _, row in printed_rows(output.rows())] == [*lines, "next"]


def test_a_group_counts_only_what_passes_the_level_filter(output):
    output.add(printed(1_000, *["INFO trying", "ERROR refused"] * 3))
    assert output.texts(level=Level.ERROR) == ["refused", "▸ The message above repeats 2 more times"]


@pytest.mark.parametrize("lines", [["a", "b"] * 2, ["got 1", "ok", "got 2", "ok", "got 3", "ok"], [""] * 6])
def test_what_is_no_repeating_group(output, lines):
    output.add(printed(1_000, *lines))
    assert output.texts() == lines


def test_another_line_ends_a_group(output):
    output.add(printed(1_000, *["a", "b"] * 3, "a", "rare"))
    assert output.texts() == ["a", "b", "▸ The 2 messages above repeat 2 more times", "a", "rare"]
