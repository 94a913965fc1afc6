"""Starts, monitors and cancels the reassignments in a plan."""

import sys
import time
from collections.abc import Mapping, Sequence
from typing import Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.errors import ToolError, as_tool_error, refusal
from kafkalab.cli.tools.operations.lookups import (
    brokers_in_service,
    commas,
    in_service_hint,
    partition_hint,
    partition_order,
    partitions_in_topics,
    require_topics,
    require_version,
)
from kafkalab.cli.tools.reassign_partitions.plans import UNKNOWN_TOPIC, current_plan, read_plan
from kafkalab.cli.tools.reassign_partitions.throttles import clear_throttles, plural, set_throttles
from kafkalab.client.errors import BrokerError
from kafkalab.client.log_dirs import TopicPartitionReplica, describe_log_dirs, move_to_dirs, replica_dirs
from kafkalab.client.reassignments import alter_reassignments, list_reassignments
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey

_POLL_S: Final = 0.1


class MoveRefused(ToolError):
    """A failure that Kafka's tool prints without the ``Error:`` prefix."""


def list_in_progress(call: ToolCall) -> None:
    """Print the inter-broker reassignments in progress."""
    moves = list_reassignments(call.client)
    call.layout("Current partition reassignments:" if moves else "No partition reassignments found.")
    for partition, move in sorted(moves.items()):
        lists = {"replicas": move.replicas, "adding": move.adding_replicas, "removing": move.removing_replicas}
        call.print(
            f"{partition}: " + " ".join(f"{name}: {commas(ids)}." for name, ids in lists.items() if ids), partition._asdict() | lists
        )


def execute(call: ToolCall) -> None:
    """Print the rollback plan, then apply the throttles and start the reassignments."""
    plan, timeout_ms, client = read_plan(call), call.number("timeout", 10_000, bits=64), call.client
    if not call.has("additional") and list_reassignments(client):
        raise MoveRefused(
            "Cannot execute because there is an existing partition assignment.  Use --additional to override this and create a new "
            "partition assignment in addition to the existing one. The --additional flag can also be used to change the throttle by "
            "resubmitting the current reassignment."
        )
    brokers = brokers_in_service(client)
    if absent := plan.brokers - brokers.keys():
        raise ToolError(f"Unknown broker id {min(absent)}", hint=in_service_hint(brokers))
    states = require_topics(client, {partition.topic for partition in plan.replicas}, UNKNOWN_TOPIC)
    if missing := partition_order(partition for partition in plan.replicas if partition not in states):
        message = f"Unable to find partition: {commas(missing, ', ')}"
        raise refusal(Errors.UNKNOWN_TOPIC_OR_PARTITION, message, hint=partition_hint(client, missing[0]))
    if keeps_factor := call.has("disallow-replication-factor-change"):
        require_version(call, ApiKey.ALTER_PARTITION_REASSIGNMENTS, 1, "--disallow-replication-factor-change")
    present = current_plan(client, {partition: states[partition] for partition in plan.replicas}, brokers)
    advice = "Save this to use as the --reassignment-json-file option during rollback"
    call.print(f"Current partition replica assignment\n\n{present}\n\n{advice}", present.data())
    set_throttles(call, plan)
    if refusals := client.retry(lambda: alter_reassignments(client, plan.replicas, may_change_factor=not keeps_factor)):
        hint = "The other partitions of the plan are moving; --list shows them." if len(refusals) < len(plan.replicas) else None
        raise MoveRefused(f"Error reassigning partition(s):\n{_lines(refusals)}", hint=hint)
    call.print(f"Successfully started partition {plural('reassignment', plan.replicas)} for {commas(sorted(plan.replicas))}", style="good")
    _move_between_dirs(call, plan.dirs, timeout_ms)


def _lines(refusals: Mapping[TopicPartition, BrokerError]) -> str:
    return "\n".join(f"{key}: {as_tool_error(refusals[key]).message}" for key in sorted(refusals))


def _move_between_dirs(call: ToolCall, pending: Mapping[TopicPartitionReplica, str], timeout_ms: int) -> None:
    deadline = time.monotonic() + timeout_ms / 1000
    call.progress("Waiting for brokers to create their new replicas")
    while True:
        refusals = move_to_dirs(call.client, pending)
        for replica, refused in refusals.items():
            if refused.error is not Errors.REPLICA_NOT_AVAILABLE:
                cause = as_tool_error(refused).message
                if refused.error is Errors.LOG_DIR_NOT_FOUND:
                    cause += (
                        " Available log directories: "
                        f"{', '.join(directory.log_dir for directory in describe_log_dirs(call.client, replica.broker, []))}"
                    )
                raise ToolError(f"Failed to alter dir for {replica}", hint=cause, error=refused.error)
        for moved in sorted(pending.keys() - refusals.keys()):
            call.print(
                f"Successfully started moving log directory to {pending[moved]} for replica {moved.partition} with broker {moved.broker} "
            )
        if not (pending := {replica: pending[replica] for replica in refusals}):
            return
        if time.monotonic() >= deadline:
            raise MoveRefused(f"Timed out before log directory {plural('move', pending)} could be started for: {commas(sorted(pending))}")
        call.client.pause(_POLL_S)


def cancel(call: ToolCall) -> None:
    """Cancel the plan's inter-broker reassignments, and revert its log directory moves."""
    plan, timeout_ms, client = read_plan(call), call.number("timeout", 10_000, bits=64), call.client
    if plan.dirs and call.has("bootstrap-controller"):
        raise ToolError("The plan specifies log directories, which controllers cannot look up.", hint="Use --bootstrap-server.")
    if moving := sorted(list_reassignments(client).keys() & plan.replicas.keys()):
        if refusals := client.retry(lambda: alter_reassignments(client, dict.fromkeys(moving))):
            raise MoveRefused(f"Error cancelling partition {plural('reassignment', refusals)} for:\n{_lines(refusals)}")
        call.print(f"Successfully cancelled partition {plural('reassignment', moving)} for: {commas(moving)}", style="good")
    else:
        call.print("None of the specified partition reassignments are active.")
    for partition in sorted(plan.replicas):
        call.data({**partition._asdict(), "cancelled": partition in moving})
    dirs = replica_dirs(client, plan.dirs)
    if back := {replica: path for replica, path in dirs.current.items() if replica in dirs.future}:
        _move_between_dirs(call, back, timeout_ms)
    else:
        # Kafka's tool does not end this message with a newline. Add the newline only if stdout is a terminal or --json is given.
        call.print("None of the specified partition moves are active.", end="\n" if call.is_json or sys.stdout.isatty() else "")
    clear_throttles(call, plan)


def verify(call: ToolCall) -> None:
    """Print the status of each reassignment in the plan. Also remove the throttles if no reassignment is in progress anywhere in the
    cluster.
    """
    plan, moving = read_plan(call), list_reassignments(call.client)
    states, brokers = partitions_in_topics(call.client, {partition.topic for partition in plan.replicas}), brokers_in_service(call.client)
    call.layout("Status of partition reassignment:")
    for partition, target in sorted(plan.replicas.items()):
        replicas = list(states[partition].replicas) if partition in states else []
        status, line = _partition_status(partition, target, None if partition in moving else replicas)
        call.print(line, {**partition._asdict(), "status": status, "replicas": replicas, "target_replicas": target})
        if status != "completed":
            call.hint(partition_hint(call.client, partition))
        if partition in moving and (absent := set(moving[partition].adding_replicas) - brokers.keys()):
            call.hint(f"Broker {min(absent)} is offline, so reassignments to it are blocked. Start it, or use --cancel.")
    dirs = replica_dirs(call.client, plan.dirs)
    for replica, path in sorted(plan.dirs.items()):
        status, line = _dir_status(replica, path, dirs.current.get(replica), dirs.future.get(replica))
        call.print(line, {**replica.partition._asdict(), "status": status, "broker": replica.broker, "target_log_dir": path})
    if not plan.dirs:
        call.layout(style=None)
    if not moving and not dirs.future and plan.dirs.keys() <= dirs.current.keys():
        clear_throttles(call, plan)
    elif moving and not moving.keys() & plan.replicas.keys():
        call.hint("The throttles stay while partitions outside this plan are moving; --list shows them.")


def _partition_status(partition: TopicPartition, target: Sequence[int], settled: list[int] | None) -> tuple[str, str]:
    if settled is None:
        return "in_progress", f"Reassignment of partition {partition} is still in progress."
    if settled == target:
        return "completed", f"Reassignment of partition {partition} is completed."
    difference = f"replica set is {commas(settled)} rather than {commas(target)}"
    return "different", f"There is no active reassignment of partition {partition}, but {difference}."


def _dir_status(replica: TopicPartitionReplica, target: str, current: str | None, future: str | None) -> tuple[str, str]:
    broker, partition = replica
    if current is None:
        guess = "There is likely an offline log directory on the broker."
        return "missing", f"Partition {partition} is not found in any live log dir on broker {broker}. {guess}"
    if future == target:
        return "in_progress", f"Reassignment of replica {replica} is still in progress."
    if future is not None:
        return "different", f"Partition {partition} on broker {broker} is being moved to log dir {future} instead of {target}."
    if current != target:
        return "different", f"Partition {partition} on broker {broker} is not being moved from log dir {current} to {target}."
    return "completed", f"Reassignment of replica {replica} completed successfully."
