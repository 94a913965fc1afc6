"""The audit fault that rejects an application's writes until its client gives up on one."""

from collections.abc import Collection, Iterable
from typing import Final

from kafkalab.analysis.requests.partitions import partitions_of
from kafkalab.analysis.requests.row import Row
from kafkalab.engine.telemetry.running_clock import running_s
from kafkalab.testing.audit.application_faults import ApplicationFault
from kafkalab.testing.audit.progress import Work, work_done_by
from kafkalab.testing.audit.runs import Run
from kafkalab.testing.audit.steps import Script, expire_sessions, wait_until
from kafkalab.testing.audit.testbed import NotApplicable, Testbed

ERROR: Final = "NOT_ENOUGH_REPLICAS"
"""A retriable error, so that an application may leave the retries to its client library."""
RETRY_WAIT_S: Final = 10.0
"""A client that has not sent a rejected record again for this long is assumed to have given up."""

_Content = tuple[str, bytes | None, bytes | None]
"""A record's topic, key and value."""


def _reject_writes(testbed: Testbed, baseline: Run) -> Script:
    yield from wait_until(lambda: testbed.is_consuming)
    # Leave other topics writable, so that the application can use a dead-letter topic.
    for topic in sorted((baseline.records and baseline.records.outputs) or baseline.written_topics):
        testbed.host.add_rule("Produce", topic=topic, error=ERROR)
    while (first := testbed.row_matched_by_rule()) is None:
        yield
    testbed.trigger(f"Writes were rejected with {ERROR}.", first, first.arrived_ms)
    # A client may send a record without a key to another partition the next time.
    testbed.progress.accept_any_subject()
    testbed.on_exit = lambda status: _restart_once(testbed, baseline, status)
    awaited = _contents([first])[:1]
    started_at = retried_at = running_s()
    ending = ""
    while not ending:
        _check_for_dead_letters(testbed.rows, baseline.written_topics)
        rejected = [row for row in testbed.rows if row.rule is not None]
        if rejected and set(_contents(rejected)).issuperset(awaited):
            retried_at = running_s()
        if testbed.instances.poll() is not None:
            ending = "until the application exited"
        elif running_s() >= retried_at + RETRY_WAIT_S:
            ending = "until the client stopped retrying the first record"
        elif running_s() >= started_at + testbed.time_limit_s:
            ending = "and the client was still retrying at the time limit"
        else:
            yield
    testbed.host.clear_rules()
    testbed.description = f"Writes were rejected with {ERROR} for {running_s() - started_at:.0f} s, {ending}."
    # The last requests of an application that has just exited arrive with the next rows.
    yield
    _check_for_dead_letters(testbed.rows, baseline.written_topics)


def _contents(rows: Iterable[Row]) -> list[_Content]:
    return [
        (part.topic, record.key, record.value)
        for row in rows
        for part in partitions_of(row)
        if part.error_code
        for record in part.records()
    ]


def _check_for_dead_letters(rows: Iterable[Row], usual_topics: Collection[str]) -> None:
    for topic in (topic for row in rows if work_done_by(row) is Work.PRODUCE for topic in row.topics if topic not in usual_topics):
        raise NotApplicable(
            f"When its writes were rejected, the application wrote to {topic}, which is probably a dead-letter topic. "
            "Its output cannot be compared with the baseline."
        )


def _restart_once(testbed: Testbed, baseline: Run, status: int) -> None:
    """Restart the application as a supervisor would, unless it is a job that claims to have succeeded."""
    testbed.on_exit = None
    if status == 0 and baseline.status is not None:
        return
    testbed.instances.kill()
    expire_sessions(testbed.client)
    testbed.description += f" It was restarted after exiting with status {status}."
    testbed.instances.start()


def _needs_acknowledged_write(baseline: Run) -> str:
    return "" if baseline.has_acknowledged_produce else "The application did not produce with acks=1 or acks=all."


REJECTED_WRITE: Final = ApplicationFault("rejected-write", _reject_writes, _needs_acknowledged_write)
