"""kafka-share-groups.sh: manages share groups (KIP-932). Share groups provide queue semantics by letting several members consume the same
partition.
"""

from typing import TYPE_CHECKING, Any, Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError, UsageError, as_tool_error, refusal
from kafkalab.cli.tools.group_tools.committed import GROUP_ERRORS
from kafkalab.cli.tools.group_tools.newer_types import NewerGroupTool
from kafkalab.cli.tools.group_tools.options import (
    ACTIONS,
    ALL_TARGETS,
    EXPORT,
    GROUP_OPTIONS,
    GROUP_SCOPES,
    TOPIC_OPTIONS,
    check_topic_options,
    require_mode,
    takes_one_of,
)
from kafkalab.cli.tools.group_tools.resets import RequestedReset, named_partitions, print_resets
from kafkalab.cli.tools.group_tools.tool import STOP_MEMBERS, Row
from kafkalab.cli.tools.operations.lookups import known
from kafkalab.client.group_descriptions import partitions_in
from kafkalab.client.groups import Committed
from kafkalab.client.partition_requests import error_of
from kafkalab.client.share_offsets import alter_start_offsets, describe_start_offsets
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ShareGroupDescribeResponse

_TARGETS: Final = [option for option in ALL_TARGETS if option.name not in ("by-duration", "shift-by")]
_MEMBER_COLUMNS: Final = "GROUP:15+, CONSUMER-ID:15+, HOST:15+, CLIENT-ID:15+, #PARTITIONS:12, MEMBER-EPOCH:13?, ASSIGNMENT:0"
_STATE_COLUMNS: Final = "GROUP:15+, COORDINATOR (ID):25+, STATE:15, GROUP-EPOCH:12?, ASSIGNMENT-EPOCH:17?, #MEMBERS:0"


class _ShareGroups(NewerGroupTool):
    kind = "share"
    states = ("Stable", "Empty", "Dead")
    describing_api = ApiKey.SHARE_GROUP_DESCRIBE
    not_own = "is not a share group"

    def deletion_error(self, group: str) -> ToolError | None:
        obstacle = super().deletion_error(group)
        # If the group is not a share group, report it as not found, as Kafka's share group tool does. Kafka's streams group tool handles
        # this case differently.
        return obstacle if obstacle is None or obstacle.error else refusal(Errors.GROUP_ID_NOT_FOUND, obstacle.message, hint=obstacle.hint)

    def _offsets(self, group: str) -> dict[TopicPartition, Any]:
        with self.asking(group, ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS):
            described = describe_start_offsets(self.client, group)
        offsets = {}
        for partition, result in described.items():
            if error := error_of(result):
                self.call.hint(f"{partition} is left out: {as_tool_error(error).message}")
            else:
                offsets[partition] = result
        return offsets

    def describe(self) -> None:
        for group in [self.description(name) for name in sorted(self.groups())]:
            if not self.call.has("members", "state"):
                self._print_offsets(group.group_id)
                continue
            if not group.members:
                self.call.warn(f"\nShare group '{group.group_id}' has no active members.", style="warning")
            if self.call.has("state"):
                self.table(_STATE_COLUMNS, [self.state_row(group, "  ")])
            elif members := sorted(group.members, key=lambda member: member.member_id):
                self.table(_MEMBER_COLUMNS, [self._member_row(group.group_id, member) for member in members])

    def _member_row(self, group: str, member: ShareGroupDescribeResponse.Member) -> Row:
        partitions = partitions_in(member.assignment)
        return {
            "GROUP": group,
            "CONSUMER-ID": member.member_id,
            "HOST": member.client_host,
            "CLIENT-ID": member.client_id,
            "#PARTITIONS": len(partitions),
            "MEMBER-EPOCH": member.member_epoch,
            "ASSIGNMENT": self.assignment_cell(partitions, ""),
        }

    def _print_offsets(self, group: str) -> None:
        rows = []
        for (topic, number), result in sorted(self._offsets(group).items()):
            cells = {"LEADER-EPOCH": known(result.leader_epoch), "START-OFFSET": result.start_offset, "LAG": known(result.lag)}
            rows.append(
                {"GROUP": group, "TOPIC": topic, "PARTITION": number, **(cells if result.start_offset >= 0 else dict.fromkeys(cells))}
            )
        if rows:
            self.table("GROUP:15+, TOPIC:15+, PARTITION:10, LEADER-EPOCH:13?, START-OFFSET:13, LAG:0", rows)
        else:
            self.call.print(f"\nShare group '{group}' has no offset information.")

    def reset_offsets(self) -> None:
        group, topics = self.call.text("group", ""), self.call.texts("topic")
        try:
            if self.active_state(group):
                raise refusal(Errors.NON_EMPTY_GROUP, f"Share group '{group}' is not empty.", hint=STOP_MEMBERS)
        except ToolError as e:
            # Kafka's tool exits with status 1 for these failures, but not for others. Raise a usage error to get the same status.
            raise UsageError(e.message, hint=e.hint, error=e.error) from e
        before = self._offsets(group) if not topics or self.call.has("to-current") else {}
        starts = {partition: Committed(result.start_offset) for partition, result in before.items() if result.start_offset >= 0}
        offsets = RequestedReset(self).offsets(group, named_partitions(self.client, topics) if topics else before, starts)
        if self.call.has("execute"):
            with self.asking(group, ApiKey.ALTER_SHARE_GROUP_OFFSETS):
                alter_start_offsets(self.client, group, offsets)
        print_resets(self, {group: offsets} if offsets else {})

    def delete_offsets(self) -> None:
        group, topics = self.call.text("group", ""), sorted(set(self.call.texts("topic")))
        try:
            response = self.ask(
                group, ApiKey.DELETE_SHARE_GROUP_OFFSETS, {"group_id": group, "topics": [{"topic_name": topic} for topic in topics]}
            )
            failures = {result.topic_name: as_tool_error(error) for result in response.responses if (error := error_of(result))}
        except ToolError as e:
            self.fail(e.message if e.error in GROUP_ERRORS else f"Encounter some unknown error: {e.java_text}", e.hint, e.error)
            failures = dict.fromkeys(topics, e)
        self.has_failed = bool(failures)
        rows = [{"TOPIC": topic, "STATUS": f"Error: {failures[topic].message}" if topic in failures else "Successful"} for topic in topics]
        self.table("TOPIC:15+, STATUS:0", rows)


def _run(call: ToolCall) -> int:
    action = call.one_of(*ACTIONS, message=f"Command must include exactly one action: --{', --'.join(ACTIONS)}.")
    if action == "delete":
        both = "Option [delete] takes either [group] or [all-groups], not both."
        call.one_of(*GROUP_SCOPES, message=both if call.has("group") else "Option [delete] takes the options [group] or [all-groups]")
        if call.has("topic"):
            raise UsageError("Option [delete] does not take the option: [topic]", hint="Use --delete-offsets.")
    require_mode(call)
    if action == "reset-offsets":
        call.one_of("group", message="Option [reset-offsets] takes the option: [group]")
        takes_one_of(call, action, "all-topics", "from-file", "topic")
        call.forbid(*call.which("topic", "all-topics", "from-file"))
        takes_one_of(call, action, *sorted(option.name for option in _TARGETS))
    check_topic_options(call)
    return _ShareGroups(call).run(action)


COMMAND: Final = ToolCommand(
    [*GROUP_OPTIONS, *TOPIC_OPTIONS, *_TARGETS, EXPORT], _run, examples=["--bootstrap-server localhost:9092 --describe --group workers"]
)
