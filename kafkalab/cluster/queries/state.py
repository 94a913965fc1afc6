"""Queries that describe the cluster's state or wait until it reaches a given state."""

import threading
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager
from typing import TYPE_CHECKING, Final

from kafkalab.cluster.arguments import check_types
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.nodes.rule_control import WAIT_TIMEOUT_S, RuleControl, check_timeout, too_few_hits
from kafkalab.cluster.queries.applications import status_sentence
from kafkalab.cluster.query import query
from kafkalab.cluster.snapshot import ClusterSnapshot, GroupSnapshot
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.rules import RuleState

if TYPE_CHECKING:
    from kafkalab.cluster.nodes.log_access import LogAccess
    from kafkalab.cluster.nodes.node_supervisor import NodeSupervisor
    from kafkalab.cluster.watchers.findings import FindingsWatch

READY_TIMEOUT_S: Final = 60.0
SNAPSHOT_INTERVAL_S: Final = 0.05
_GROUP_TIMEOUT: Final = translatable("Timed out after {seconds:g} s waiting for group {group}: {reason}.")


class StateQueries:
    """Mixin that adds the state queries to the cluster host. The host implements the private methods declared here."""

    _closing: threading.Event
    _findings: FindingsWatch
    _logs: LogAccess
    _rules: RuleControl
    _supervisor: NodeSupervisor

    @query()
    def describe(self, *, sync: bool = True) -> ClusterSnapshot:
        """Return a snapshot of the cluster that includes everything acknowledged before the call.

        :param sync: if false, use the nodes' periodic reports, whose offsets and groups can be 50 ms old. This is cheaper in a loop.
        """
        check_types(HostError, bool, sync=sync)
        if sync:
            self._supervisor.flush_telemetry()
        return self._snapshot()

    @query()
    def wait_until_healthy(self, timeout: float = READY_TIMEOUT_S) -> None:
        """Wait until all nodes are running, all brokers are online, and every partition has a leader and a full ISR.

        :raises HostError: on timeout. The message names the unmet condition.
        """
        deadline = time.monotonic() + timeout
        self._supervisor.flush_telemetry()
        self._wait_until_healthy(deadline, partitions=True, only_running=False)
        self._wait_until_listening(deadline)

    @query()
    def wait_for_leader(self, topic: str, partition: int = 0, *, other_than: int | None = None, timeout: float = READY_TIMEOUT_S) -> int:
        """Wait until the partition's leader is a running broker, and return that broker's id.

        A killed broker remains the leader in the metadata until its session expires. In that case, this method waits until the failover has
        completed.

        :param other_than: a broker to ignore, such as a leader that was isolated but is still running.
        :raises HostError: on timeout. The message says why there is no leader.
        """
        # Imported lazily, because the app imports this module before it shows its main window.
        from kafkalab.cluster.health import why_no_leader

        check_types(HostError, str, topic=topic)
        check_types(HostError, int, partition=partition)
        check_types(HostError, int | None, other_than=other_than)
        cluster, reason = self._wait_for_snapshot(lambda cluster: why_no_leader(cluster, topic, partition, other_than), timeout)
        if reason is None:
            return cluster.leader(topic, partition)
        text = translatable("Timed out after {seconds:g} s waiting for {topic}-{partition} to have a leader: {reason}.")
        raise HostError(text.format(seconds=timeout, topic=topic, partition=partition, reason=reason))

    @query()
    def wait_for_group(self, group: str, members: int | None = None, *, timeout: float = READY_TIMEOUT_S) -> GroupSnapshot:
        """Wait until a group is stable, and return its state.

        :param members: the exact number of members to wait for. With 0, wait until the group is empty.
        :raises HostError: on timeout. The message gives the group's state.
        """
        from kafkalab.cluster.group_conditions import why_unstable

        check_types(HostError, str, group=group)
        check_types(HostError, int | None, members=members)
        cluster, reason = self._wait_for_snapshot(lambda cluster: why_unstable(cluster.groups.get(group), members), timeout)
        if reason is None:
            return cluster.groups[group]
        raise HostError(_GROUP_TIMEOUT.format(seconds=timeout, group=group, reason=reason))

    @query()
    def wait_for_no_lag(self, group: str, topic: str | None = None, *, timeout: float = READY_TIMEOUT_S) -> None:
        """Wait until a group has committed offsets for all records. Transaction markers and aborted records do not count as lag.

        :param topic: the topic to check. The default is every topic for which the group has assignments or committed offsets.
        :raises HostError: on timeout. The message names a partition with lag, and gives the status of the group's applications.
        """
        from kafkalab.cluster.group_conditions import why_lagging

        check_types(HostError, str, group=group)
        check_types(HostError, str | None, topic=topic)
        _, reason = self._wait_for_snapshot(lambda cluster: why_lagging(cluster, group, topic, self._logs.cells), timeout)
        if reason is not None:
            self._findings.examine()
            readers = [summary for summary in self._findings.summaries.values() if group in summary.groups]
            text = _GROUP_TIMEOUT.format(seconds=timeout, group=group, reason=reason)
            raise HostError(joined((text, *map(status_sentence, readers)), " "))

    @query()
    def wait_for_hits(self, rule_id: int, hits: int = 1, *, timeout: float = WAIT_TIMEOUT_S) -> RuleState:
        """Wait until a rule has fired at least ``hits`` times, and return its state.

        :raises HostError: on timeout, or if the rule does not exist.
        """
        check_types(HostError, int, hits=hits)
        check_timeout(timeout)
        rule = self._rules.handle(rule_id)
        with self._levels_until(time.monotonic() + timeout, kinds=()) as changes:
            if any(rule.hits >= hits for _ in changes):
                return rule.state
        raise too_few_hits(rule.state, hits, timeout)

    def _wait_for_snapshot(self, why_not: Callable[[ClusterSnapshot], str | None], timeout: float) -> tuple[ClusterSnapshot, str | None]:
        """Poll cluster snapshots until a condition is met. ``why_not`` returns None if the condition is met, and an explanation otherwise.

        Return the last snapshot and the last result of ``why_not``. That result is None unless the wait timed out.
        """
        check_types(HostError, int | float, timeout=timeout)
        deadline = time.monotonic() + timeout
        # Flush telemetry first. Stale values could wrongly satisfy the condition, for example because they omit records that were just
        # produced.
        self._supervisor.flush_telemetry()
        reason: str | None = translatable("its state is unknown")
        with self._levels_until(deadline, kinds=()) as changes:
            for _ in changes:
                cluster = self._snapshot()
                reason = why_not(cluster)
                if reason is None:
                    return cluster, None
                # Poll at a fixed interval. Taking a snapshot after every change would slow down failover in a large cluster.
                self._closing.wait(SNAPSHOT_INTERVAL_S)
        return self._snapshot(), reason

    def _snapshot(self) -> ClusterSnapshot:
        raise NotImplementedError

    def _wait_until_healthy(self, deadline: float, *, partitions: bool, only_running: bool) -> None:
        raise NotImplementedError

    def _wait_until_listening(self, deadline: float) -> None:
        raise NotImplementedError

    def _levels_until(
        self, deadline: float, *, kinds: tuple[type[LevelKey], ...] | None = None
    ) -> AbstractContextManager[Iterator[Mapping[LevelKey, Level]]]:
        raise NotImplementedError
