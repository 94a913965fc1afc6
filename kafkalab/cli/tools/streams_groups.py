"""kafka-streams-groups.sh: manages the groups of Kafka Streams applications that use group.protocol=streams (KIP-1071)."""

from collections.abc import Collection, Sequence
from typing import TYPE_CHECKING, Any, Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError, UsageError, as_tool_error
from kafkalab.cli.tools.frame.java import show
from kafkalab.cli.tools.frame.options import Option
from kafkalab.cli.tools.group_tools.committed import delete_committed, offset_cells, reset_committed
from kafkalab.cli.tools.group_tools.newer_types import NewerGroupTool
from kafkalab.cli.tools.group_tools.options import (
    ACTIONS,
    ALL_TARGETS,
    EXPORT,
    GROUP_OPTIONS,
    TOPIC_OPTIONS,
    VIEWS,
    bracketed,
    require_mode,
    takes_one_of,
)
from kafkalab.cli.tools.group_tools.resets import named_partitions, print_resets, require_leaders
from kafkalab.cli.tools.group_tools.tool import Row, nested, quoted
from kafkalab.cli.tools.operations.lookups import commas, partition_order, partitions_in_topics
from kafkalab.client.groups import fetch_offsets
from kafkalab.client.offsets import log_ranges
from kafkalab.client.partition_requests import error_of
from kafkalab.client.topics import deletion_request
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.coordinator.group.streams.description import processors_of
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.frameworks import is_streams_topic
from kafkalab.engine.telemetry.streams import ProcessorFacts

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import StreamsGroupDescribeRequest, StreamsGroupDescribeResponse

_STATE_COLUMNS: Final = "GROUP:15+, COORDINATOR (ID):25+, ASSIGNOR:15+, STATE:25, GROUP-EPOCH:15?, TARGET-ASSIGNMENT-EPOCH:25?, #MEMBERS:0"
_MEMBER_COLUMNS: Final = (
    "GROUP:15+, TARGET-ASSIGNMENT-EPOCH:25?, TOPOLOGY-EPOCH:14?, MEMBER:15+, MEMBER-PROTOCOL:15?, MEMBER-EPOCH:15?, "
    "PROCESS:15+, CLIENT-ID:15+, ASSIGNMENTS:0"
)
_OFFSET_COLUMNS: Final = "GROUP:15+, TOPIC:15+, PARTITION:10, CURRENT-OFFSET:15?, LEADER-EPOCH:15?, LOG-END-OFFSET:15?"
_INPUTS: Final = ("all-input-topics", "input-topic")


def _subtopologies(group: StreamsGroupDescribeResponse.Group) -> Sequence[Any]:
    return (group.topology and group.topology.subtopologies) or ()


def _input_topics(group: Any) -> set[str]:
    return {topic for subtopology in _subtopologies(group) for topic in subtopology.source_topics}


def _tasks(assignment: Any, prefix: str = "") -> dict[str, dict[str, Sequence[int]]]:
    roles = ("active", "standby", "warmup")
    return {prefix + role: {tasks.subtopology_id: tasks.partitions for tasks in getattr(assignment, f"{role}_tasks")} for role in roles}


def _topology_text(nodes: Sequence[ProcessorFacts]) -> str:
    """Format a topology like ``Topology.describe()``."""
    predecessors: dict[str, list[str]] = {}
    parts: dict[str, list[ProcessorFacts]] = {}
    title = ""
    for node in nodes:
        for name in node.successors:
            predecessors.setdefault(name, []).append(node.name)
        if node.subtopology_id is not None:
            title = node.subtopology_id
        elif node.role == "source":
            title = f"{len(parts)} for global store (will not generate tasks)"
        parts.setdefault(title, []).append(node)
    lines = ["Topologies:"]
    for title, part in parts.items():
        lines.append(f"   Sub-topology: {title}")
        for node in part:
            uses = {
                "source": f"topics: [{commas(sorted(node.topics), ', ')}]",
                "processor": f"stores: [{commas(sorted(node.stores), ', ')}]",
                "sink": f"topic: {commas(node.topics) or 'null'}",
            }
            lines.append(f"    {node.role.title()}: {node.name} ({uses[node.role]})")
            for arrow, names, without in (("-->", node.successors, "sink"), ("<--", predecessors.get(node.name, ()), "source")):
                if node.role != without:
                    lines.append(f"      {arrow} {commas(sorted(names), ', ') or 'none'}")
        lines.append("")
    return "\n".join([*lines, ""])


class _StreamsGroups(NewerGroupTool):
    kind = "streams"
    states = ("Stable", "Empty", "Dead", "Assigning", "Reconciling", "NotReady")
    failure_status = 1
    partial_deletion_end = "."
    describing_api = ApiKey.STREAMS_GROUP_DESCRIBE
    not_own = "does not exist or is not a streams group"
    alternative = "Applications with group.protocol=classic, the default, are shown by kafka-consumer-groups.sh."

    def describe(self) -> None:
        if self.call.has("topology"):
            for name in self.groups():
                self._print_topology(name)
            return
        for group in map(self.description, self.groups()):
            if self.call.has("state"):
                if not group.members:
                    self.call.print(f"\nError: Streams group '{group.group_id}' has no active members.", style="warning")
                # Omit the ASSIGNOR column if no assignor is reported, as with brokers before Kafka 4.4. Kafka's tool also has no such
                # column before 4.4.
                columns = _STATE_COLUMNS if group.assignor_name else _STATE_COLUMNS.replace("ASSIGNOR:15+, ", "")
                self.table(columns, [{**self.state_row(group, " "), "ASSIGNOR": group.assignor_name}], gap=False)
            elif not group.members:
                way = "--reset-offsets --all-input-topics --to-current --dry-run"
                self.call.hint(f"Streams group '{group.group_id}' has no members. {way} shows its offsets.")
            elif self.call.has("members"):
                self.table(_MEMBER_COLUMNS, [self._member_row(group, member) for member in group.members], gap=False)
            else:
                self._print_offsets(group)

    def _print_topology(self, name: str) -> None:
        body: StreamsGroupDescribeRequest.Body = {"group_ids": [name], "include_topology_description": True}
        (group,) = self.ask(name, ApiKey.STREAMS_GROUP_DESCRIBE, body, lambda response: response.groups).groups
        if group.topology_description is None:
            hint = (
                "This requires Kafka 4.4 clients, Kafka 4.4 or KafkaLab brokers, and a member that has run since the last "
                "coordinator change."
            )
            self.fail(f"No topology description is stored for streams group '{name}'.", hint)
            return
        nodes = processors_of(group.topology_description)
        self.call.print(_topology_text(nodes), {"group": name, "nodes": [node._asdict() for node in nodes]})

    def _member_row(self, group: StreamsGroupDescribeResponse.Group, member: StreamsGroupDescribeResponse.Member) -> Row:
        tasks = _tasks(member.assignment) | (_tasks(member.target_assignment, "target_") if self.call.has("verbose", "json") else {})
        text = "".join(
            f"{role.upper().replace('_', '-')}: " + "".join(f"{name}:[{commas(numbers)}]; " for name, numbers in own.items())
            for role, own in tasks.items()
            if own
        )
        return {
            "GROUP": group.group_id,
            "TARGET-ASSIGNMENT-EPOCH": group.assignment_epoch,
            "TOPOLOGY-EPOCH": group.topology and group.topology.epoch,
            "MEMBER": member.member_id,
            "MEMBER-PROTOCOL": "classic" if member.is_classic else "streams",
            "MEMBER-EPOCH": member.member_epoch,
            "PROCESS": member.process_id,
            "CLIENT-ID": member.client_id,
            "ASSIGNMENTS": tasks if self.call.is_json else text,
        }

    def _print_offsets(self, group: StreamsGroupDescribeResponse.Group) -> None:
        sources = {
            subtopology.subtopology_id: [*subtopology.source_topics, *(topic.name for topic in subtopology.repartition_source_topics)]
            for subtopology in _subtopologies(group)
        }
        tasks = [task for member in group.members for task in member.assignment.active_tasks]
        read = [
            TopicPartition(topic, number) for task in tasks for topic in sources.get(task.subtopology_id, ()) for number in task.partitions
        ]
        # A subtopology's task count is the highest partition count among its input topics.
        existing = partitions_in_topics(self.client, {partition.topic for partition in read})
        partitions = partition_order(partition for partition in read if partition in existing)
        fetched, logs = fetch_offsets(self.client, group.group_id), log_ranges(self.client, partitions)
        rows = []
        for partition in partitions:
            cells = offset_cells(group.group_id, partition, fetched.get(partition), logs[partition].stop)
            rows.append({**cells, "OFFSET-LAG": cells["LAG"] if partition in fetched else len(logs[partition])})
        self.table(f"{_OFFSET_COLUMNS}, OFFSET-LAG:{15 if self.call.has('verbose') else 0}", rows, gap=False)

    def _scope(self, group: str, committed: Collection[TopicPartition]) -> Collection[TopicPartition]:
        if self.call.has("all-input-topics"):
            try:
                inputs = _input_topics(self.description(group))
            except ToolError as e:
                raise nested(e) from e
            return [partition for partition in committed if partition.topic in inputs]
        partitions = named_partitions(self.client, self.call.texts("input-topic"))
        require_leaders(self.client, partitions)
        if strange := [partition for partition in partitions if partition not in committed]:
            self.fail(f"One or more topics are not part of the group '{group}'.", f"The group has no offsets for {commas(strange, ', ')}.")
            return []
        return partitions

    def reset_offsets(self) -> None:
        resets = reset_committed(self, self._scope)
        if self.has_failed and self.call.has("delete-all-internal-topics", "delete-internal-topic"):
            self.call.hint("Groups that were not reset keep their internal topics.")
        for group in (group_id for group_id, offsets in resets.items() if offsets or not self.has_failed):
            failures = self._delete_topics(self._topics_to_delete(group))
            if error := next(iter(failures.values()), None):
                is_unknown = error.error is Errors.UNKNOWN_TOPIC_OR_PARTITION
                reason = "because the topics do not exist." if is_unknown else f"due to {error.java_text}"
                self.fail(f"Deleting internal topics for group '{group}' failed {reason}", f"Not deleted: {commas(failures)}.", error.error)
        print_resets(self, resets, "GROUP:30, TOPIC:30, PARTITION:10, NEW-OFFSET:15")

    def delete_offsets(self) -> None:
        group, topics = self.call.text("group", ""), self.call.texts("input-topic")
        if self.call.has("all-input-topics"):
            topics = [commas(partition, ":") for partition in self._scope(group, fetch_offsets(self.client, group))]
        delete_committed(self, group, topics)

    def _topics_to_delete(self, name: str) -> list[str]:
        if not self.call.has("delete-all-internal-topics"):
            return self.call.texts("delete-internal-topic")
        group, topics = self.description(name), []
        used = {
            topic.name
            for subtopology in _subtopologies(group)
            for topic in (*subtopology.repartition_source_topics, *subtopology.state_changelog_topics)
        }
        for topic in sorted(used - _input_topics(group)):
            if is_streams_topic(topic, [name]):
                topics.append(topic)
            else:
                self.fail(f"The internal topic '{topic}' is not inferred as internal and thus will not be deleted with the group '{name}'.")
        return topics

    def _delete_topics(self, topics: Sequence[str]) -> dict[str, ToolError]:
        body = deletion_request(self.client, topics)
        results = self.call.client.ask_controller(ApiKey.DELETE_TOPICS, body, "responses").responses if topics else ()
        return {result.name or "": as_tool_error(error) for result in results if (error := error_of(result))}

    def delete(self) -> list[str]:
        # Look up the group's internal topics first. They are listed in the group's topology, which is deleted together with the group.
        topics = {group: self._topics_to_delete(group) for group in self.groups() if not self.deletion_error(group)}
        deleted = super().delete()
        failures = {group: self._delete_topics(topics[group]) for group in deleted if topics[group]}
        if any(failures.values()):
            self.has_failed = True
            self.call.print("Deletion of some associated internal topics failed:", style="bad")
        elif failures:
            self.call.print(f"Deletion of associated internal topics of the streams groups ({quoted(failures)}) was successful.")
        for group in filter(failures.get, failures):
            error = next(iter(failures[group].values()))
            self.call.print(f"* Internal topics of the streams group '{group}' could not be deleted due to: {error.java_text}", style="bad")
            for topic in failures[group]:
                self.call.print(f"Failed to delete internal topic: {topic}")
        return deleted


def _run(call: ToolCall) -> int:
    action = call.one_of(*ACTIONS, message=f"Command must include exactly one action: --{', --'.join(ACTIONS[:-1])}, or --{ACTIONS[-1]}.")
    if action == "delete" and call.has(*_INPUTS):
        raise UsageError(
            "Kafka Streams does not support topic-specific offset deletion from a streams group.", hint="Use --delete-offsets."
        )
    if action == "delete-offsets":
        if not (call.has("group") and call.has(*_INPUTS)):
            raise UsageError(f"Option [delete-offsets] takes the [group] and one of these options: {bracketed(_INPUTS)}")
        if len(groups := call.texts("group")) > 1:
            raise UsageError(f"Option [delete-offsets] supports only one [group] at a time, but found: {show(groups)}")
    require_mode(call)
    takes_one_of(call, "topology", "describe")
    call.forbid("topology", *VIEWS)
    takes_one_of(call, "delete-all-internal-topics", "delete", "reset-offsets")
    if action == "reset-offsets" and call.has("delete-all-internal-topics") and not call.has("execute"):
        raise UsageError("Option [delete-all-internal-topics] takes [execute] when [reset-offsets] is used.")
    if call.has("delete-internal-topic") and not (action == "reset-offsets" and call.has("execute")):
        raise UsageError("Option [delete-internal-topic] takes [reset-offsets] when [execute] is used.")
    if action != "reset-offsets" and call.has("dry-run", "execute"):
        raise UsageError("Only Option [reset-offsets] accepts [execute] or [dry-run]")
    call.forbid("input-topic", "list", "describe")
    tool = _StreamsGroups(call)
    return tool.run(action) or int(call.has("topology") and tool.has_failed)


COMMAND: Final = ToolCommand(
    [
        *GROUP_OPTIONS,
        Option("topology", "Describe the processors of the topology."),
        TOPIC_OPTIONS[0]._replace(name="input-topic"),
        Option("all-input-topics", "All source topics of the topology in which the group has offsets."),
        *ALL_TARGETS,
        EXPORT,
        Option("delete-internal-topic", "After a reset, delete this topic; may be repeated.", "TOPIC"),
        Option("delete-all-internal-topics", "After a reset or a deletion, delete the application's changelog and repartition topics."),
    ],
    _run,
    examples=["--bootstrap-server localhost:9092 --describe --group word-count --members"],
)
