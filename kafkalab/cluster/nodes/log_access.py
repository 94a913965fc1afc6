"""Reads, rolls and cleans the logs of individual replicas, whether nodes run in threads or processes."""

import time
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import CancelledError
from functools import partial
from typing import Any, Final, NamedTuple

from kafkalab.analysis.log_cells import PIECE_BYTES, Cells, read_cells
from kafkalab.cluster.arguments import check_types
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.nodes.node_supervisor import NodeSupervisor, RunState
from kafkalab.cluster.processes.child_process import ChildEnded
from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.pieces import LogPiece
from kafkalab.engine.record.batch import HEADER_BYTES, read_header
from kafkalab.engine.replica.upkeep import ReplicaUpkeep, UpkeepRefused
from kafkalab.engine.server.node import KafkaNode
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import PartitionKey, PartitionLevel, ReplicaKey, ReplicaLevel, TopicKey
from kafkalab.engine.telemetry.view import LevelView

WaitForLevels = Callable[[Callable[[Mapping[LevelKey, Level]], bool], float, str], bool]

ANSWER_WAIT_S: Final = 15.0
CATCH_UP_WAIT_S: Final = 2.0
"""How long to wait for in-sync followers to catch up, so that all replicas are at the same offset when their logs are rolled or cleaned."""
CLEANING_POLL_S: Final = 0.02


class _Replica(NamedTuple):
    node_id: int
    tp: TopicPartition

    def refusal(self, why: str) -> HostError:
        return HostError(translatable("{partition} on broker {node_id}: {why}").format(partition=self.tp, node_id=self.node_id, why=why))


class LogAccess:
    """Provides access to replica logs.

    Methods can be called from any thread except a node's own thread, and raise :class:`HostError` on failure.
    """

    def __init__(self, supervisor: NodeSupervisor, hub: TelemetryHub, wait_for_levels: WaitForLevels) -> None:
        self._supervisor = supervisor
        self._hub = hub
        self._wait_for_levels = wait_for_levels

    def cells(self, node_id: int, topic: str, partition: int, first_offset: int, end_offset: int) -> Cells:
        """Read a small offset range from one replica."""
        replica = _checked_replica(node_id, topic, partition, first_offset=first_offset, end_offset=end_offset)
        try:
            return read_cells(lambda offset: self._ask(replica, ReplicaUpkeep.read, offset, PIECE_BYTES), first_offset, end_offset)
        except ApiError as e:
            raise replica.refusal(_failure_reason(e)) from e

    def batch(self, node_id: int, topic: str, partition: int, offset: int) -> LogPiece:
        """Read the batch that contains ``offset`` from one replica."""
        replica = _checked_replica(node_id, topic, partition, offset=offset)
        piece = self._ask(replica, ReplicaUpkeep.read, offset, 0)
        if not piece.log_start_offset <= offset < piece.log_end_offset:
            text = translatable("Offset {offset} is out of range (log start offset {start}, log end offset {end}).")
            raise replica.refusal(text.format(offset=offset, start=piece.log_start_offset, end=piece.log_end_offset))
        if len(piece.data) < HEADER_BYTES or read_header(piece.data).base_offset > offset:
            raise replica.refusal(translatable("Compaction has removed the batch at offset {offset}.").format(offset=offset))
        return piece

    def roll(self, topic: str, partition: int | None, node_id: int | None) -> None:
        """Roll the log of every eligible replica. Fail if no replica is eligible."""
        self._call_on_all(self._replicas(topic, partition, node_id), ReplicaUpkeep.roll)

    def clean(self, topic: str, partition: int | None, node_id: int | None, timeout: float) -> int:
        """Clean the log of every eligible replica. Fail if no replica is eligible.

        Return the number of records removed by compaction, counted once per partition rather than once per replica.
        """
        check_types(HostError, int | float, timeout=timeout)
        deadline = time.monotonic() + timeout
        removed: dict[TopicPartition, int] = {}
        for replica, is_compacting in self._call_on_all(self._replicas(topic, partition, node_id), ReplicaUpkeep.clean).items():
            if is_compacting:
                while (request := self._ask(replica, ReplicaUpkeep.cleaning)).is_open:
                    if time.monotonic() >= deadline:
                        raise replica.refusal(translatable("Compaction is still running after {seconds:g} s.").format(seconds=timeout))
                    time.sleep(CLEANING_POLL_S)
                removed[replica.tp] = max(removed.get(replica.tp, 0), request.records_dropped)
        return sum(removed.values())

    def _replicas(self, topic: str, partition: int | None, node_id: int | None) -> list[_Replica]:
        """Wait for the followers to catch up, and return the selected replicas. Each partition's leader is listed before its followers."""
        check_types(HostError, str, topic=topic)
        check_types(HostError, int | None, partition=partition, node=node_id)
        self._supervisor.flush_telemetry()
        view = LevelView(self._hub.topic_levels(topic))
        if (known := view.get(TopicKey(topic))) is None:
            raise HostError(translatable("Topic {topic!r} does not exist.").format(topic=topic))
        if partition is not None and not 0 <= partition < known.partitions:
            text = translatable("Topic {topic!r} has no partition {partition}. Use a partition from 0 to {last}.")
            raise HostError(text.format(topic=topic, partition=partition, last=known.partitions - 1))
        replicas: list[_Replica] = []
        awaited: dict[ReplicaKey, tuple[int, int]] = {}
        for number in range(known.partitions) if partition is None else (partition,):
            if (level := view.get(PartitionKey(topic, number))) is not None:
                tp = TopicPartition(topic, number)
                chosen = [replica_id for replica_id in sorted(level.replicas, key=level.leader.__ne__) if node_id in (None, replica_id)]
                replicas += [_Replica(replica_id, tp) for replica_id in chosen]
                awaited |= self._target_offsets(tp, level, chosen)
        if not replicas:
            name = topic if partition is None else TopicPartition(topic, partition)
            raise HostError(translatable("Node {node_id} has no replica of {name}.").format(node_id=node_id, name=name))
        self._wait_for_levels(
            lambda now: all(_has_reached(LevelView(now).get(key), *ends) for key, ends in awaited.items()), CATCH_UP_WAIT_S, topic
        )
        return replicas

    def _target_offsets(self, tp: TopicPartition, level: PartitionLevel, chosen: Sequence[int]) -> dict[ReplicaKey, tuple[int, int]]:
        followers = [
            replica_id for replica_id in chosen if replica_id in level.isr and replica_id != level.leader and self._is_running(replica_id)
        ]
        if not followers or not self._is_running(level.leader):
            return {}
        try:
            ends = self._ask(_Replica(level.leader, tp), ReplicaUpkeep.ends)
        except HostError:
            return {}
        return {ReplicaKey(replica_id, *tp): ends for replica_id in followers}

    def _is_running(self, node_id: int) -> bool:
        node = self._supervisor.nodes.get(node_id)
        return node is not None and node.state is RunState.RUNNING

    def _call_on_all[T](self, replicas: Sequence[_Replica], method: Callable[[ReplicaUpkeep], T]) -> dict[_Replica, T]:
        """Call ``method`` on each replica and return the successful results.

        If every replica rejects the call, raise the error from the first running replica.
        """
        answers: dict[_Replica, T] = {}
        refusals: list[HostError] = []
        for replica in sorted(replicas, key=lambda replica: not self._is_running(replica.node_id)):
            try:
                answers[replica] = self._ask(replica, method)
            except HostError as e:
                refusals.append(e)
        if not answers:
            raise refusals[0]
        return answers

    def _ask[T](self, replica: _Replica, method: Callable[..., T], *args: int) -> T:
        with self._supervisor.changed:
            node = self._supervisor.node(replica.node_id)
            state, runner = node.state, node.runner
        if node.spec.is_zookeeper:
            raise HostError(translatable("Node {node_id} has no replica of {name}.").format(node_id=replica.node_id, name=replica.tp))
        if state is not RunState.RUNNING or runner is None:
            raise replica.refusal(translatable("The broker is not running (state: {state}).").format(state=translatable(state.value)))
        try:
            answer: T | UpkeepRefused = runner.visit(partial(_run_on_node, replica.tp, method, args), ANSWER_WAIT_S)
        except (TimeoutError, CancelledError, ChildEnded) as e:
            raise replica.refusal(translatable("The broker did not respond.")) from e
        if isinstance(answer, UpkeepRefused):
            raise replica.refusal(answer.args[0])
        return answer


def _checked_replica(node_id: int, topic: str, partition: int, **offsets: int) -> _Replica:
    check_types(HostError, str, topic=topic)
    check_types(HostError, int, node_id=node_id, partition=partition, **offsets)
    return _Replica(node_id, TopicPartition(topic, partition))


def _run_on_node(tp: TopicPartition, method: Callable[..., Any], args: tuple[int, ...], node: KafkaNode) -> Any:
    """Run a log operation on the node's thread. Errors are returned rather than raised, because an exception would stop the node."""
    upkeep = None if node.replica_manager is None else node.replica_manager.upkeep(tp)
    if upkeep is None:
        return UpkeepRefused(translatable("The replica is offline or is not hosted on this node."))
    try:
        return method(upkeep, *args)
    except UpkeepRefused as e:
        return e
    except (ApiError, OSError) as e:
        return UpkeepRefused(_failure_reason(e))


def _failure_reason(error: ApiError | OSError) -> str:
    why = error.message or error.error.name if isinstance(error, ApiError) else error.strerror or str(error)
    return translatable("Cannot access the log files: {why}").format(why=why)


def _has_reached(level: ReplicaLevel | None, log_end_offset: int, high_watermark: int) -> bool:
    return level is not None and level.log_end_offset >= log_end_offset and level.high_watermark >= high_watermark
