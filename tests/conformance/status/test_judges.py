"""Tests that the matrix accepts a right history of statuses and rejects the wrong ones."""

from types import SimpleNamespace

import pytest

from tests.conformance.status import bugs, failover, statements
from tests.conformance.status.habits import HABITS
from tests.conformance.status.run import Sample, Track, Truth

KEEPS_UP = "It keeps up with the records that arrive."
RUNS = "Its process is running, but it has closed its connections."
ENDED = Truth(is_running=False, has_exited_instance=True)


def hint(kind: str, text: str = "A text.") -> SimpleNamespace:
    return SimpleNamespace(kind=kind, severity="hint", text=text, is_resolved=False)


def warning(kind: str, text: str = "A text.") -> SimpleNamespace:
    return SimpleNamespace(kind=kind, severity="warning", text=text, is_resolved=False)


def track_of(mode: str, statuses: str, findings: tuple[SimpleNamespace, ...] = (), lines: tuple[str, ...] = (), **facts: object) -> Track:
    """A service that joined at 0 s and is sampled every 10 s. Its unusual order, if it gets one, arrives in partition 2 at 15 s."""
    first = Sample(0.0, "", "A reason.", 1, findings, lines)._replace(**facts)
    samples = [first._replace(at_s=10.0 * index, status=status) for index, status in enumerate(statuses.split())]
    service = SimpleNamespace(library="kafka-go", mode=mode, exit_status=None, orders="orders")
    return Track(service, samples, joined_s=0.0, unusual_id=5, unusual_s=15.0 if mode in bugs.UNUSUAL_MODES else None)


def sample_of(status: str = "ok", **facts: object) -> Sample:
    return Sample(0.0, status, "A reason.", 1)._replace(**facts)


def waited(records: int, seconds: float) -> Truth:
    return Truth(waits_s=(seconds,) * records)


STALL = (warning("no-progress", "It is stuck at offset 1 of orders-2."),)


@pytest.mark.parametrize(
    ("track", "is_right"),
    [
        (track_of("hang", "waiting ok ok stuck stuck", STALL), True),
        (track_of("hang", "ok ok ok", STALL), False),
        (track_of("hang", "ok stuck stuck", STALL), False),
        (track_of("hang", "ok ok stuck ok stuck", STALL), False),
        (track_of("hang", "ok ok falling-behind stuck", STALL), False),
        (track_of("hang", "ok ok waiting stuck", STALL), False),
        (track_of("hang", "ok ok stuck"), False),
        (track_of("hang", "ok ok stuck", (hint("no-progress"),)), False),
        (track_of("hang", "ok ok stuck", STALL, is_certain=False), False),
        (track_of("partition-hangs", "ok ok stuck", STALL, reason="It is stuck on orders-2."), True),
        (track_of("partition-hangs", "ok ok falling-behind", STALL, reason="It is stuck on orders-2."), False),
        (track_of("partition-hangs", "ok ok stuck", STALL, reason="It is stuck on orders."), False),
        (track_of("partition-hangs", "ok ok stuck", STALL, reason="It is stuck on orders-1 and orders-2."), False),
        (track_of("partition-hangs", "ok ok stuck", (warning("no-progress", "orders-0"),), reason="It is stuck on orders-2."), False),
        (track_of("correct", "waiting ok ok"), True),
        (track_of("correct", "ok stuck ok"), False),
        (track_of("correct", "ok ok", STALL), False),
        (track_of("never-commits", "ok ok", (hint("never-commits"),)), True),
        (track_of("never-commits", "ok ok"), False),
    ],
)
def test_history_of_a_bug(track: Track, is_right: bool) -> None:
    assert (not list(bugs.status_problems(track))) == is_right


@pytest.mark.parametrize(
    ("track", "is_right"),
    [
        (track_of("correct", "ok waiting ok"), True),
        (track_of("correct", "ok stuck ok"), False),
        (track_of("correct", "ok waiting"), False),
        (track_of("correct", "ok", findings=(hint("never-left"),)), False),
        (track_of("correct", "ok", lines=("the last Fetch request failed with NOT_LEADER_OR_FOLLOWER",)), False),
    ],
)
def test_history_of_a_failover(track: Track, is_right: bool) -> None:
    assert (not list(failover.problems(track))) == is_right


@pytest.mark.parametrize(
    ("library", "sample", "codes"),
    [
        ("quix-streams", sample_of("ok"), []),
        ("quix-streams", sample_of("waiting"), []),
        ("quix-streams", sample_of("stuck"), ["status stuck"]),
        ("quix-streams", sample_of("stuck", is_certain=False), []),
        ("quix-streams", sample_of("exited"), ["status exited"]),
        ("quix-streams", sample_of("exited", truth=ENDED), []),
        ("quix-streams", sample_of("stopped", truth=ENDED), ["status stopped"]),
        ("quix-streams", sample_of(findings=STALL, is_certain=False), ["warning no-progress"]),
        ("quix-streams", sample_of(findings=(hint("client-per-task"),)), ["hint client-per-task"]),
        ("test-suite", sample_of(findings=(hint("client-per-task"),)), []),
        ("test-suite", sample_of(findings=(warning("client-per-task"),)), ["warning client-per-task"]),
        ("batch-job", sample_of(findings=(hint("lag-at-exit"),), truth=ENDED._replace(waits_s=(1.0,))), []),
        ("batch-job", sample_of(findings=(hint("lag-at-exit"),), truth=ENDED), ["hint lag-at-exit"]),
        ("test-suite", sample_of(findings=(hint("lag-at-exit"),), truth=ENDED._replace(uncommitted=9)), ["hint lag-at-exit"]),
        ("quix-streams", sample_of(reason=KEEPS_UP, truth=waited(50, 20), is_certain=False), ["keeps up"]),
        ("spark", sample_of(reason=KEEPS_UP, truth=waited(50, 20)), []),
        ("spark", sample_of(reason=KEEPS_UP, truth=waited(50, 30)), ["keeps up"]),
        ("spark", sample_of(lag=0, truth=waited(50, 6)), ["no lag"]),
        ("spark", sample_of(reason="No records are waiting for it.", lag=None, truth=waited(50, 6)), ["no lag"]),
        ("spark", sample_of(lag=0, truth=waited(50, 6), is_certain=False), []),
        ("spark", sample_of(lag=None, truth=waited(50, 6)), []),
        ("spark", sample_of(lag=0, truth=waited(50, 1)), []),
        ("spark", sample_of(lag=0, truth=waited(2, 6)), []),
        ("quix-streams", sample_of(lag=30), []),
        ("quix-streams", sample_of(lag=100), ["too much lag"]),
        ("quix-streams", sample_of(lag=100, truth=waited(80, 1)), []),
        ("quix-streams", sample_of(lag=100, truth=Truth(uncommitted=100)), []),
        ("web-ui", sample_of(lag=30), ["too much lag"]),
        ("batch-job", sample_of(reason=RUNS), []),
        ("batch-job", sample_of(reason=RUNS, truth=ENDED), ["process runs"]),
        ("batch-job", sample_of(lines=("exited after 3 s",)), ["process exited"]),
        ("batch-job", sample_of(lines=("exited after 3 s",), truth=ENDED), []),
        ("proxied-billing", sample_of(reason=RUNS), ["process runs"]),
        ("proxied-billing", sample_of(reason="It exited.", truth=ENDED), ["process exited"]),
        ("proxied-billing", sample_of(reason="It may have exited.", truth=ENDED), []),
    ],
)
def test_statements_in_a_sample(library: str, sample: Sample, codes: list[str]) -> None:
    assert [falsehood.code for falsehood in statements.falsehoods([sample], HABITS[library])] == codes


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (sample_of(reason=RUNS), sample_of(reason=RUNS, truth=ENDED)),
        (sample_of(lag=100, truth=waited(100, 1)), sample_of(lag=100)),
    ],
)
def test_statement_may_be_out_of_date_for_a_few_seconds(before: Sample, after: Sample) -> None:
    samples = [before, *(after._replace(at_s=second) for second in range(1, 7))]
    assert [falsehood.sample.at_s for falsehood in statements.falsehoods(samples, HABITS["batch-job"])] == [5, 6]


def test_program_without_a_summary_is_a_problem() -> None:
    assert len(list(statements.problems([], HABITS["spark"]))) == 1


def test_doubts_are_uncertain_statuses_other_than_ok() -> None:
    samples = [sample_of("stuck", is_certain=False), sample_of("ok", is_certain=False), sample_of("waiting")]
    assert statements.count_doubts(samples) == 1


@pytest.mark.parametrize(("lags", "codes"), [((40, 45, 50, 0), []), ((0, 0, 0, 0), ["no lag"] * 4)])
def test_a_reader_without_commits_may_have_no_lag_only_for_a_moment(lags, codes):
    samples = [sample_of(lag=lag, truth=waited(50, 6))._replace(at_s=float(second)) for second, lag in enumerate(lags)]
    assert [falsehood.code for falsehood in statements.falsehoods(samples, HABITS["spark"])] == codes
