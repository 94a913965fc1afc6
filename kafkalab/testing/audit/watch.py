"""Controls one run of the application being audited. This module injects the fault, schedules the input records, and decides when the run
can be evaluated.
"""

import math
import threading
from collections.abc import Collection
from typing import Final

from kafkalab.engine.telemetry.running_clock import running_ms
from kafkalab.testing.audit.application_faults import ApplicationFault
from kafkalab.testing.audit.comparison import RunRecords
from kafkalab.testing.audit.counts import counts_of
from kafkalab.testing.audit.explanations import without_topic_hints
from kafkalab.testing.audit.faults import Fault
from kafkalab.testing.audit.finite_feed import Stage
from kafkalab.testing.audit.instances import Interrupted, pause
from kafkalab.testing.audit.plans import AuditSetup, TrialPlan
from kafkalab.testing.audit.progress import WORK_OF, Work
from kafkalab.testing.audit.runs import Injection, Run
from kafkalab.testing.audit.stalls import describe_stall
from kafkalab.testing.audit.steps import Script
from kafkalab.testing.audit.testbed import NotApplicable, Testbed
from kafkalab.testing.audit.tracker import RecordTracker

SETTLE_MS: Final = 2_000
"""How long to keep watching an application after it appears to have recovered. A client library may retry for a while before it reports an
error to the application.
"""
REFRESH_MS: Final = 500


class Watch:
    """Starts the application and monitors its requests and records."""

    def __init__(
        self, setup: AuditSetup, plan: TrialPlan | None, testbed: Testbed, cluster_started_ms: float, interrupted: threading.Event
    ) -> None:
        self._setup, self._plan, self._testbed, self._interrupted = setup, plan, testbed, interrupted
        self._progress, self._feed = testbed.progress, testbed.feed
        self._fault = plan.fault if plan else None
        self._reference = plan.reference if plan else None
        self._tracks_records = setup.checks_records if plan is None else plan.reference is not None
        endless_topics = plan.baseline.records.endless_topics if plan and plan.baseline.records else ()
        self._tracker = RecordTracker(testbed.client, testbed.feed, self._output_topics(), endless_topics, setup.matchers)
        self._script = self._inject()
        self._watch_ms, self._limit_ms = setup.watch_s * 1000, setup.time_limit_s * 1000
        self._cluster_started_ms = cluster_started_ms
        self._started_ms = self._fed_ms = self._refreshed_ms = running_ms()
        self._fault_ended_ms: float | None = None
        self._extended_ms = 0.0
        self._missing_at_extension = math.inf

    def run(self) -> Run:
        """Run the application until it exits or the test case's outcome is known."""
        self._prepare()
        instances = self._testbed.instances
        instances.start()
        self._started_ms = running_ms()
        while True:
            pause(self._interrupted)
            has_exited = instances.poll() is not None
            try:
                self._advance(sync=has_exited or self._testbed.needs_current_rows)
            except NotApplicable as obstacle:
                return self._result(None, str(obstacle))
            if has_exited and self._testbed.on_exit is not None and (status := instances.poll()) is not None:
                self._testbed.on_exit(status)
            # Check again, because the code that injects the fault may have restarted the instance that exited.
            if has_exited and (status := instances.poll()) is not None:
                return self._result(status)
            if self._is_finished():
                return self._result(None)

    def _output_topics(self) -> Collection[str] | None:
        if self._fault is not None and self._reference is not None:
            return self._reference.records.outputs.keys()
        return self._setup.output_topics or None

    # --- advancing the fault and the feed --------------------------------------------------------

    def _inject(self) -> Script:
        if (plan := self._plan) is not None and (fault := plan.fault) is not None:
            yield from fault.inject(self._testbed, plan.api) if isinstance(fault, Fault) else fault.inject(self._testbed, plan.baseline)
        self._fault_ended_ms = running_ms()

    def _prepare(self) -> None:
        self._testbed.is_consuming = self._setup.preloads_feed or not self._feed.partitions
        next(self._script, None)
        if self._setup.preloads_feed:
            self._feed.release(Stage.AFTER_FAULT, interval_s=0)
        pause(self._interrupted)
        while self._feed.is_writing:
            pause(self._interrupted)

    def _advance(self, *, sync: bool) -> None:
        testbed = self._testbed
        finished = testbed.read_requests(sync=sync)
        for row in finished:
            self._tracker.take(row)
            testbed.order.take(row)
        testbed.is_consuming = testbed.is_consuming or self._is_ready_for_input()
        next(self._script, None)
        for row in finished:
            self._progress.take(row)
        if testbed.is_consuming:
            self._advance_feed()
        if self._feed.is_writing:
            self._fed_ms = running_ms()
        elif self._tracks_records and self._fault_ended_ms is not None and running_ms() >= self._refreshed_ms + REFRESH_MS:
            self._refreshed_ms = running_ms()
            self._tracker.refresh()

    def _is_ready_for_input(self) -> bool:
        """Whether the audit can start writing input records. A consumer that starts at the end of the log would skip records that are
        written too early.
        """
        fetches = self._tracker.fetches
        for row in self._testbed.history.unfinished:
            fetches.take(row)
        if all(fetches.positioned.issuperset(partitions) for partitions in self._feed.partitions.values()):
            return True
        # The application may never read some of the partitions, so stop waiting after a timeout.
        first_fetch_ms = self._progress.first_ms.get(Work.FETCH)
        return running_ms() >= (self._started_ms + self._limit_ms if first_fetch_ms is None else first_fetch_ms + self._watch_ms)

    def _advance_feed(self) -> None:
        feed = self._feed
        if self._fault_ended_ms is not None:
            feed.release(Stage.AFTER_FAULT)
        elif not feed.released:
            feed.release(Stage.BEFORE_FAULT)
        elif feed.released < len(Stage) and not self._testbed.is_underway and running_ms() >= self._fed_ms + self._watch_ms:
            # Produce more input records. Without them, the application may never send the request that triggers the fault.
            feed.release(Stage(feed.released + 1))

    # --- deciding when to stop -------------------------------------------------------------------

    def _is_finished(self) -> bool:
        """Whether this audit run can end before the application exits. It can end once the result is clear or the time limit has
        expired.
        """
        if self._plan is None:
            return self._is_baseline_finished()
        baseline = self._plan.baseline
        allowed_ms = baseline.duration_s * 1000 + self._limit_ms
        if self._fault_ended_ms is None:
            return not self._testbed.is_underway and running_ms() >= self._started_ms + allowed_ms
        if running_ms() >= max(self._settled_ms, self._fed_ms, self._extended_ms) + allowed_ms and not self._extend_if_catching_up():
            return True
        # If the application exited on its own in the fault-free run, wait for it to exit in this run too. The exception is a fault that
        # targets the application itself, because a job that expects a fixed number of records may never exit after a restart.
        if baseline.status is not None and not (isinstance(self._fault, ApplicationFault) and self._feed.partitions):
            return False
        if self._fault is not None and self._progress.resumed_ms is None:
            return running_ms() >= self._fault_ended_ms + self._limit_ms
        if running_ms() < self._settled_ms + (self._limit_ms if self._missing_work(baseline) else 0):
            return False
        return self._is_input_complete and self._has_drained()

    def _extend_if_catching_up(self) -> bool:
        """Extend the time limit if a slow application is still catching up. Otherwise, records that it has yet to process would be reported
        as missing.
        """
        if self._reference is None or self._idle_ms >= self._limit_ms:
            return False
        missing = sum(comparison.missing for comparison in self._reference.compare(self._tracker.records()))
        if not 0 < missing < self._missing_at_extension:
            return False
        self._extended_ms = running_ms()
        self._missing_at_extension = missing
        return True

    def _is_baseline_finished(self) -> bool:
        began_ms = self._progress.began_ms
        if began_ms is None:
            return running_ms() >= self._started_ms + self._limit_ms
        if not self._feed.partitions:
            return running_ms() >= began_ms + self._watch_ms
        is_overdue = running_ms() >= self._fed_ms + self._limit_ms + self._watch_ms
        return self._is_input_complete and (self._idle_ms >= self._watch_ms or is_overdue)

    def _has_drained(self) -> bool:
        """Whether the application has been idle for long enough to assume that it will not read or write any more records."""
        if self._reference is None:
            return True
        if self._idle_ms < SETTLE_MS:
            return False
        comparisons = self._reference.compare(self._tracker.records())
        checked = {comparison.action for comparison in comparisons}
        incomplete = {comparison.action for comparison in comparisons if comparison.missing}
        if not incomplete:
            # The --verify command checks the application's side effects outside Kafka. The audit cannot observe them, and they may happen
            # after the last Kafka request, so wait until the application has been idle for a while.
            return not self._setup.verify or self._idle_ms >= self._watch_ms
        is_input_committed = "committed" in checked - incomplete and not self._tracker.has_open_transaction
        return self._idle_ms >= (self._watch_ms if is_input_committed else self._limit_ms)

    @property
    def _is_input_complete(self) -> bool:
        return self._feed.released == len(Stage) and not self._feed.is_writing

    @property
    def _idle_ms(self) -> float:
        return self._refreshed_ms - max(self._tracker.changed_at * 1000, self._fed_ms, self._progress.resumed_ms or 0.0)

    @property
    def _settled_ms(self) -> float:
        return max(self._progress.resumed_ms or 0.0, self._fault_ended_ms or 0.0) + SETTLE_MS

    def _missing_work(self, baseline: Run) -> frozenset[Work]:
        return frozenset(work for work in baseline.steady_work if self._progress.last_ms.get(work, 0.0) < self._settled_ms)

    # --- the result ------------------------------------------------------------------------------

    def _result(self, status: int | None, obstacle: str = "") -> Run:
        # Check for an interrupt first. On Windows, Ctrl+C also terminates the application, and the audit must not mistake that exit for the
        # application's own behavior.
        if self._interrupted.is_set():
            raise Interrupted
        progress, host, ended_ms = self._progress, self._testbed.host, running_ms()
        strike = self._fault_result(self._plan, ended_ms) if self._plan and self._testbed.description and not obstacle else None
        records = None if obstacle else self._final_records(status)
        order = self._testbed.order
        output = order.output(records.outputs) if records and self._plan is None else {}
        stall = describe_stall(records, self._feed, order) if records and self._plan is None and status is None else ""
        if status is not None:
            host.mark_applications_exited()
        return Run(
            status=status,
            duration_s=(ended_ms - self._started_ms) / 1000,
            worked_s=(ended_ms - (progress.began_ms or ended_ms)) / 1000,
            has_connected=progress.has_connected,
            apis=frozenset(progress.apis),
            commit_apis=frozenset(progress.commit_apis),
            has_acknowledged_produce=progress.has_acknowledged_produce,
            written_topics=frozenset(progress.written_topics),
            unsafe_acks=progress.unsafe_acks,
            # If the input is finite, the application eventually goes idle, so a lack of requests is not a failure. The audit compares the
            # records instead, to determine whether processing continued after the fault.
            steady_work=frozenset() if self._feed.partitions else progress.steady_work(ended_ms),
            strike=strike,
            obstacle=obstacle,
            records=records,
            output_behind_commits=output if order.has_committed_early(output) else {},
            stall=stall,
            applications=tuple(host.applications()),
            findings=without_topic_hints(host.findings(), self._setup),
            counts=counts_of(host),
        )

    def _final_records(self, status: int | None) -> RunRecords | None:
        is_running_baseline = self._plan is None and status is None
        if is_running_baseline and self._feed.partitions and not self._setup.requires_comparison:
            # A service may report its health forever. Its other topics can still show that it loses records.
            self._tracker.leave_out_topics_written_since((self._refreshed_ms - self._watch_ms) / 1000)
        if not self._tracks_records or (is_running_baseline and self._idle_ms < self._watch_ms / 2):
            return None
        # If the fault stopped a broker, that broker must be running again before its partitions can be read.
        if self._testbed.has_outage:
            for _ in self._script:
                pause(self._interrupted)
        while self._feed.is_writing:
            pause(self._interrupted)
        if status is not None:
            self._await_last_writes()
        self._tracker.refresh()
        return self._tracker.records()

    def _await_last_writes(self) -> None:
        """Wait until the last records have been replicated and their transaction markers have been written. This can happen after the
        application has exited.
        """
        exited_ms = running_ms()
        while running_ms() < exited_ms + self._watch_ms:
            self._tracker.refresh()
            if not self._tracker.has_open_transaction and running_ms() >= max(exited_ms, self._tracker.changed_at * 1000) + REFRESH_MS:
                return
            self._testbed.client.pause(REFRESH_MS / 1000)

    def _fault_result(self, plan: TrialPlan, ended_ms: float) -> Injection:
        progress = self._progress
        recovery_ms = None if progress.resumed_ms is None else progress.resumed_ms - progress.struck_ms
        if recovery_ms is not None and isinstance(plan.fault, Fault) and plan.fault.repeats:
            recovery_ms = max(recovery_ms, progress.longest_pause_ms)
        return Injection(
            text=self._testbed.description,
            work=Work.ANY if progress.struck is None else WORK_OF[progress.struck.api],
            at_s=(progress.struck_ms - self._cluster_started_ms) / 1000,
            watched_s=max(0.0, ended_ms - progress.struck_ms) / 1000,
            recovery_s=None if recovery_ms is None else recovery_ms / 1000,
            missing=self._missing_work(plan.baseline),
            has_outage=self._testbed.has_outage,
            has_restarted_application=self._testbed.has_restarted_application,
        )
