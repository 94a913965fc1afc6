"""Resets and deletes committed offsets. Consumer groups and streams groups store their offsets in the same way."""

from collections.abc import Callable, Collection, Iterable, Mapping
from typing import Any, Final

from kafkalab.cli.tools.frame.errors import ToolError, UsageError
from kafkalab.cli.tools.frame.java import hash_order
from kafkalab.cli.tools.group_tools.resets import Offsets, RequestedReset, listed_partitions
from kafkalab.cli.tools.group_tools.tool import STOP_MEMBERS, GroupTool, quoted
from kafkalab.cli.tools.operations.lookups import commas, known, partition_hint, partition_order, require_topics
from kafkalab.client.errors import ClientError
from kafkalab.client.groups import Committed, commit_offsets, committed_offsets, delete_offsets
from kafkalab.client.partition_requests import error_of
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition

Scope = Callable[[str, Collection[TopicPartition]], Collection[TopicPartition]]
"""A function that selects the partitions to reset. It receives a group and the partitions for which that group has committed offsets."""
GROUP_ERRORS: Final = (Errors.INVALID_GROUP_ID, Errors.GROUP_ID_NOT_FOUND, Errors.GROUP_AUTHORIZATION_FAILED, Errors.NON_EMPTY_GROUP)
_PARTITION_ERRORS: Final = (Errors.GROUP_SUBSCRIBED_TO_TOPIC, Errors.TOPIC_AUTHORIZATION_FAILED, Errors.UNKNOWN_TOPIC_OR_PARTITION)


def reset_committed(tool: GroupTool, scope: Scope) -> dict[str, Offsets]:
    """Compute and return the new offsets, keyed by group. With ``--execute``, also commit them. Nothing is committed until the offsets for
    all groups have been computed.
    """
    if not tool.call.has("topic", "all-topics", "input-topic", "all-input-topics", "from-file"):
        hint = "For streams groups, use --all-input-topics or --input-topic." if tool.kind == "streams" else None
        raise UsageError("One of the reset scopes should be defined: --all-topics, --topic.", hint=hint)
    reset = RequestedReset(tool)
    resets: dict[str, Offsets] = {group: {} for group in hash_order(tool.groups())}
    for group in resets:
        if state := tool.active_state(group):
            message = f"Assignments can only be reset if the group '{group}' is inactive, but the current state is {state}."
            tool.fail(message, STOP_MEMBERS, Errors.NON_EMPTY_GROUP)
        else:
            committed = committed_offsets(tool.client, group)
            resets[group] = reset.offsets(group, scope(group, committed), committed)
    if tool.call.has("execute"):
        _commit(tool, resets)
    return resets


def _commit(tool: GroupTool, resets: Mapping[str, Offsets]) -> None:
    done: list[str] = []
    for group in filter(resets.get, resets):
        try:
            commit_offsets(tool.client, group, {partition: Committed(offset) for partition, offset in resets[group].items()})
        except ClientError as e:
            error = tool.explain(group, e)
            tool.call.hint(f"These groups were reset before '{group}' failed: {quoted(done)}." if done else None)
            raise ToolError(error.message, hint=error.hint, error=error.error) from e
        done.append(group)


def delete_committed(tool: GroupTool, group: str, topics: Iterable[str]) -> None:
    """Delete a group's offsets for whole topics or specific partitions (such as ``orders:0,1``), and print each result."""
    results: dict[TopicPartition, ToolError | None] = {}
    partitions: list[TopicPartition] = []
    for topic in topics:
        try:
            partitions += listed_partitions(topic) if ":" in topic else require_topics(tool.client, [topic])
        except UsageError:
            raise
        except ToolError as e:
            results[TopicPartition(topic, -1)] = e
    try:
        answers = delete_offsets(tool.client, group, partitions)
        results |= {partition: tool.explain(group, error) if (error := error_of(answer)) else None for partition, answer in answers.items()}
        first = next(filter(None, map(results.get, partition_order(partitions))), None)
    except ClientError as e:
        first = tool.explain(group, e)
        results |= dict.fromkeys(partitions, first)
    if first is None:
        tool.call.layout(f"Request succeeded for deleting offsets from group {group}.", style=None)
    else:
        tool.fail(_summary(first), first.hint, first.error)
    rows = [
        {
            "TOPIC": partition.topic,
            "PARTITION": known(partition.partition),
            "STATUS": f"Error: {failure.java_text}" if failure else "Successful",
        }
        for partition, failure in sorted(results.items(), key=lambda result: commas(result[0], ""))
    ]
    tool.table("TOPIC:15+, PARTITION:10, STATUS:15", rows)
    for partition, failure in results.items():
        if failure:
            tool.has_failed = True
            tool.call.hint(failure.hint or partition_hint(tool.client, partition))


def _summary(failure: ToolError) -> str:
    if failure.error in _PARTITION_ERRORS:
        return "Encountered some partition-level error, see the follow-up details."
    if failure.error is None or failure.error in GROUP_ERRORS:
        return failure.message
    return f"Encountered some unknown error: {failure.error.name}"


def offset_cells(group: str, partition: TopicPartition, fetched: Any, end: int | None) -> dict[str, Any]:
    """Build the table cells that ``--describe`` prints for a partition. ``fetched`` is the partition's entry in the OffsetFetch response,
    or None.
    """
    return {
        "GROUP": group,
        "TOPIC": partition.topic,
        "PARTITION": partition.partition,
        "LEADER-EPOCH": fetched and known(fetched.committed_leader_epoch),
        "CURRENT-OFFSET": fetched and fetched.committed_offset,
        "LOG-END-OFFSET": end,
        "LAG": None if fetched is None or end is None else end - fetched.committed_offset,
    }
