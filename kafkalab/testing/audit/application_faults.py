"""The faults that an audit injects into the application itself or its input: crashing the application, starting a second instance, and
sending unusual records.

To crash the application at an exact point, such as a commit, a fault injection rule first blocks the corresponding request.
"""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from typing import Final

from kafkalab.cluster.errors import RuleRejected
from kafkalab.cluster.nodes.rule_control import held_in
from kafkalab.engine.telemetry.running_clock import running_s
from kafkalab.records.writing.producer import NewRecord
from kafkalab.testing.audit.feed import Feed
from kafkalab.testing.audit.finite_feed import ExtraRecord, Stage, numbered_record
from kafkalab.testing.audit.progress import COMMIT_APIS, WORK_OF, Work, is_commit
from kafkalab.testing.audit.runs import Run
from kafkalab.testing.audit.steps import (
    AUTO_COMMIT_WAIT_S,
    DISCONNECT_WAIT_S,
    UNTIL_REMOVED_MS,
    WRITE_WAIT_S,
    Script,
    expire_sessions,
    kill_application,
    wait_until,
)
from kafkalab.testing.audit.testbed import NotApplicable, Testbed, describe_request

ACKNOWLEDGMENT_WAIT_S: Final = 0.5
_SHARED_INSTANCE_ID: Final = ("FENCED_INSTANCE_ID", "UNRELEASED_INSTANCE_ID")
MALFORMED_VALUE: Final = b'{"malformed\xff'
"""This value is not valid UTF-8, JSON or Protobuf, and has no Schema Registry header."""


@dataclass(frozen=True, slots=True)
class ApplicationFault:
    """An audit test case that is tailored to the application. Both callbacks receive the results of the fault-free baseline run."""

    name: str
    inject: Callable[[Testbed, Run], Script]
    obstacle: Callable[[Run], str]
    """A callback that explains why this fault cannot be tested on the application. It returns an empty string if the fault can be
    tested.
    """
    adds_bad_record: bool = False
    """Whether the fault adds an invalid record to each input topic. Such a fault is injected only if the user requests it."""


# --- crashes ---------------------------------------------------------------------------------------


def _crash_at_commit(testbed: Testbed, baseline: Run, *, is_applied: bool) -> Script:
    host = testbed.host
    api = next(api for api in COMMIT_APIS if api in baseline.commit_apis)
    # Ignore commits made before the first input record, because a crash at that point cannot lose or duplicate anything.
    yield from wait_until(lambda: testbed.is_consuming)
    if is_applied and api != "ShareFetch":
        host.add_rule(api, delay_ms=UNTIL_REMOVED_MS, after_work=True)
    else:
        host.add_rule(api, hold=True)
    while (row := next((row for row in testbed.rows if row.rule is not None and is_commit(row)), None)) is None:
        if api == "ShareFetch":
            _release_plain_fetches(testbed)
        yield
    testbed.is_underway = True
    if is_applied and api == "ShareFetch":
        host.clear_rules()
        host.flush_telemetry()
    elif not is_applied and "Produce" in baseline.apis:
        yield from wait_until(lambda: "Produce" in testbed.progress.apis or testbed.instances.poll() is not None, WRITE_WAIT_S)
    yield from kill_application(testbed)
    expected = baseline.output_behind_commits if is_applied else {}
    if expected:
        yield from _await_last_requests(testbed)
    # The first commit is often safe even if later ones are not, for example in a worker pool.
    needs_second_crash = expected and testbed.order.topic_behind_commits(expected) is None
    testbed.order.forget_uncommitted_writes(expected)
    moment = f"just {'after' if is_applied else 'before'} {describe_request(row)} took effect"
    yield from _restart(testbed, f"The application was killed {moment}, and restarted.")
    if needs_second_crash and testbed.progress.resumed_ms is not None:
        yield from _crash_at_early_commit(testbed, baseline)


def _await_last_requests(testbed: Testbed) -> Script:
    """Wait for the commits and writes that a killed application had queued. The brokers still apply them."""
    testbed.needs_current_rows = True
    yield
    yield from wait_until(lambda: not any(row.api == "Produce" or is_commit(row) for row in testbed.rows), DISCONNECT_WAIT_S)
    testbed.needs_current_rows = False


def _crash_at_early_commit(testbed: Testbed, baseline: Run) -> Script:
    """Crash the application when it has committed a record whose output is still missing. Commits are not held, because that would give the
    output time to catch up.
    """
    order, expected = testbed.order, baseline.output_behind_commits
    testbed.feed.release(Stage.AFTER_FAULT)
    testbed.needs_current_rows = True
    deadline = running_s() + baseline.duration_s + testbed.time_limit_s
    while not order.has_written(expected) and running_s() < deadline:
        if order.topic_behind_commits(expected):
            # Stop further writes, and let those that the brokers have already accepted finish.
            testbed.host.add_rule("Produce", hold=True)
            yield from wait_until(lambda: not order.topic_behind_commits(expected), ACKNOWLEDGMENT_WAIT_S)
            if topic := order.topic_behind_commits(expected):
                yield from kill_application(testbed)
                yield from _restart(testbed, f"{testbed.description} It was killed again when a commit was ahead of its output to {topic}.")
                break
            testbed.host.clear_rules()
        yield
    testbed.needs_current_rows = False


def _release_plain_fetches(testbed: Testbed) -> None:
    """Let any blocked ShareFetch requests proceed if they carry no acknowledgments."""
    for held in held_in(testbed.host.hub.levels()):
        if not any("acknowledgement_batches" in field.path for field in held.fields):
            # Ignore the error if the client has disconnected in the meantime.
            with suppress(RuleRejected):
                testbed.host.release(held.id)


def _crash_during_write(testbed: Testbed, baseline: Run) -> Script:
    def has_committed() -> bool:
        return any(is_commit(row) and row.is_finished and not row.error_code for row in testbed.rows)

    yield from wait_until(lambda: testbed.is_consuming)
    testbed.host.add_rule("Produce", hold=True)
    while (write := testbed.row_matched_by_rule()) is None:
        yield
    testbed.is_underway = True
    # While the Produce request is held back, give the application time to commit its input offsets. An application that does not wait for
    # acknowledgments will commit at this point.
    patience_s = AUTO_COMMIT_WAIT_S if baseline.commit_apis else WRITE_WAIT_S
    yield from wait_until(lambda: has_committed() or testbed.instances.poll() is not None, patience_s)
    yield from kill_application(testbed)
    yield from _restart(testbed, f"The application was killed while {describe_request(write)} was in flight, and restarted.")


def _restart(testbed: Testbed, description: str) -> Script:
    expire_sessions(testbed.client)
    testbed.trigger(description)
    testbed.has_restarted_application = True
    testbed.instances.start()
    yield from wait_until(lambda: testbed.progress.resumed_ms, testbed.time_limit_s)


def _needs_commit(baseline: Run) -> str:
    return "" if baseline.commit_apis else "The application committed no offsets or transactions."


def _needs_write(baseline: Run) -> str:
    return "" if "Produce" in baseline.apis else "The application did not produce."


# --- a second instance -----------------------------------------------------------------------------


def _add_instance(testbed: Testbed, baseline: Run) -> Script:
    def member_ids() -> set[str]:
        return {member.member_id for group in testbed.host.describe(sync=False).groups.values() for member in group.members}

    def has_joined() -> bool:
        for row in testbed.rows:
            if row.error in _SHARED_INSTANCE_ID or (row.api == "InitProducerId" and row.transactional_id in transactional_ids):
                config = "transactional.id" if row.transactional_id else "group.instance.id"
                raise NotApplicable(
                    f"Both instances use the same {config}. Include KAFKALAB_AUDIT_INSTANCE in that config to test a second instance."
                )
        return bool(member_ids() - first_members)

    def is_rebalanced() -> bool:
        return has_joined() and all(group.state == "Stable" for group in testbed.host.describe(sync=False).groups.values() if group.members)

    while not (testbed.is_consuming and (first_members := member_ids())):
        yield
    transactional_ids = set(testbed.progress.transactional_ids)
    testbed.is_underway = True
    second = testbed.instances.start()
    yield
    yield from wait_until(lambda: has_joined() or second.poll() is not None, testbed.time_limit_s)
    if not has_joined():
        raise NotApplicable("A second instance did not join a group. If it needs its own port or directory, use KAFKALAB_AUDIT_INSTANCE.")
    testbed.trigger("A second instance joined.")
    yield from wait_until(is_rebalanced, testbed.time_limit_s)


def _needs_group_service(baseline: Run) -> str:
    if not any(WORK_OF[api] is Work.MEMBERSHIP for api in baseline.apis):
        return "The application did not join a group."
    return "" if baseline.status is None else "The application exits on its own."


# --- unusual input ---------------------------------------------------------------------------------


def _add_record(extra: ExtraRecord, description: str, testbed: Testbed, baseline: Run) -> Script:
    yield from wait_until(lambda: testbed.is_consuming)
    testbed.feed.release(Stage.BEFORE_FAULT)
    testbed.feed.insert(extra)
    testbed.trigger(description)


def _new_record(value: bytes | None, feed: Feed) -> NewRecord:
    """Build a record with an unused key, so that it does not replace any of the regular input records."""
    return feed.record(feed.size)._replace(key=b"%d" % feed.size, value=value)


def _needs_feed(baseline: Run) -> str:
    return "" if baseline.records is not None and baseline.records.inputs else "This fault needs --feed and a comparison of records."


DUPLICATE_RECORD: Final = ApplicationFault(
    "duplicate-record", partial(_add_record, lambda feed: numbered_record(feed, 0), "The first record was fed twice."), _needs_feed
)
APPLICATION_FAULTS: Final = (
    ApplicationFault("crash-after-commit", partial(_crash_at_commit, is_applied=True), _needs_commit),
    ApplicationFault("crash-before-commit", partial(_crash_at_commit, is_applied=False), _needs_commit),
    ApplicationFault("crash-during-write", _crash_during_write, _needs_write),
    ApplicationFault("second-instance", _add_instance, _needs_group_service),
    DUPLICATE_RECORD,
    ApplicationFault(
        "malformed-record",
        partial(_add_record, partial(_new_record, MALFORMED_VALUE), "A record with a malformed value was fed."),
        _needs_feed,
        adds_bad_record=True,
    ),
    ApplicationFault(
        "tombstone",
        partial(_add_record, partial(_new_record, None), "A record with a null value was fed."),
        _needs_feed,
        adds_bad_record=True,
    ),
)
