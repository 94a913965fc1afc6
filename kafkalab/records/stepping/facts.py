"""Picks what a stepping application has done from the cluster's telemetry."""

from collections.abc import Callable, Iterable

from kafkalab.analysis.stepping.history import StepHistory
from kafkalab.analysis.telemetry.evidence import ExceptionPrinted, RecordPosition
from kafkalab.analysis.telemetry.runs import OutputPrinted, Run, RunKey, RunStateChanged
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.ledger_reports import NodeReport
from kafkalab.engine.telemetry.levels import GroupKey, GroupOffsetKey, TransactionKey
from kafkalab.engine.telemetry.view import LevelView
from kafkalab.records.stepping.scope import SteppingScope


class FactCollector:
    """Adds facts to a history. It remembers the runs and groups, because a program that has exited has no connection that names them.

    :param clock_offset_ms: returns how far a node's clock is ahead.
    """

    def __init__(self, history: StepHistory, clock_offset_ms: Callable[[int], int]) -> None:
        self._history = history
        self._clock_offset_ms = clock_offset_ms
        self._applications: frozenset[str] = frozenset()
        self._run_ids: set[str] = set()
        self._groups: set[str] = set()
        self._partitions: set[TopicPartition] = set()
        self._committed: dict[GroupOffsetKey, int] = {}
        self._ended_transactions: dict[str, int] = {}
        """When the latest known one began, for each of the application's transactional ids."""

    def follow(self, scope: SteppingScope, partitions: Iterable[TopicPartition]) -> None:
        self._applications = scope.applications
        self._run_ids |= scope.run_ids
        self._groups |= scope.groups
        self._ended_transactions = {name: self._ended_transactions.get(name, -1) for name in scope.transactional_ids}
        self._partitions = self._partitions.union(partitions) - scope.given_away

    def take_events(self, events: Iterable[Event], view: LevelView) -> None:
        own = [
            each for each in events if isinstance(each, OutputPrinted | ExceptionPrinted | RunStateChanged) and each.run_id in self._run_ids
        ]
        # Exceptions go first, so that their stack traces do not use up a step's lines.
        for event in sorted(own, key=lambda each: not isinstance(each, ExceptionPrinted)):
            run = view.get(RunKey(event.run_id))
            if isinstance(event, OutputPrinted):
                self._history.take_lines((line.at_ms, line.text) for line in event.lines if self._follows_a_step(run, line.at_ms))
            elif not self._follows_a_step(run, event.at_ms):
                continue
            elif isinstance(event, ExceptionPrinted):
                self._history.take_exception(event.exception, event.repeats, event.at_ms)
            elif event.state == "stopped" or event.was_asked_to_end:
                self._history.take_exit(None, event.at_ms)
            elif event.state == "exited":
                self._history.take_exit(event.exit_status, event.at_ms)

    def _follows_a_step(self, run: Run | None, at_ms: float) -> bool:
        """False if the program was started after the latest delivery, so that it cannot have received that record."""
        if run is None or run.origin == "log" or at_ms < run.started_ms:
            return True
        return self._history.has_delivery_between(run.started_ms, at_ms)

    def take_reports(self, reports: Iterable[NodeReport]) -> None:
        for report in reports:
            for written in report.written:
                if written.application not in self._applications:
                    continue
                for start, end, at_ms in zip(written.runs[::3], written.runs[1::3], written.runs[2::3], strict=True):
                    first = RecordPosition(written.place.topic, written.place.partition, start)
                    self._history.take_write(first, end - start, at_ms)

    def take_commits(self, view: LevelView) -> None:
        """Add the commits that have changed an offset. The gauges also show those that were part of a transaction."""
        for group in self._groups:
            state = view.get(GroupKey(group))
            offset_ms = 0 if state is None else self._clock_offset_ms(state.coordinator_id)
            for partition in self._partitions:
                key = GroupOffsetKey(group, *partition)
                level = view.get(key)
                if level is not None and level.offset != self._committed.get(key):
                    self._committed[key] = level.offset
                    self._history.take_commit(RecordPosition(*partition, level.offset), level.commit_ms - offset_ms)

    def take_transactions(self, view: LevelView) -> None:
        """Add the transactions that have ended. A gauge shows only the latest, so one of several in quick succession can be missed."""
        for transactional_id, known_ms in self._ended_transactions.items():
            level = view.get(TransactionKey(transactional_id))
            if level is None or level.started_ms == known_ms or not level.state.endswith(("Commit", "Abort")):
                continue
            self._ended_transactions[transactional_id] = level.started_ms
            offset_ms = self._clock_offset_ms(level.coordinator_id)
            is_committed = level.state.endswith("Commit")
            self._history.take_transaction(level.started_ms - offset_ms, level.changed_ms - offset_ms, is_committed=is_committed)
