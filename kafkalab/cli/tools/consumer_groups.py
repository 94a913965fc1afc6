"""kafka-consumer-groups.sh: manages consumer groups that use the classic or the consumer protocol."""

from collections.abc import Collection
from typing import Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ILLEGAL_ARGUMENT, ToolError, UsageError, as_tool_error
from kafkalab.cli.tools.frame.java import show
from kafkalab.cli.tools.frame.options import Option
from kafkalab.cli.tools.group_tools.committed import delete_committed, offset_cells, reset_committed
from kafkalab.cli.tools.group_tools.options import ACTIONS, ALL_TARGETS, EXPORT, GROUP_OPTIONS, TOPIC_OPTIONS, check_topic_options
from kafkalab.cli.tools.group_tools.resets import named_partitions, print_resets
from kafkalab.cli.tools.group_tools.tool import GroupTool
from kafkalab.cli.tools.operations.lookups import commas, lenient_status, partition_hint
from kafkalab.client.errors import BrokerError, ClientError
from kafkalab.client.group_descriptions import CONSUMER_PROTOCOLS, GroupDescription, GroupListing, MemberDescription, describe_group
from kafkalab.client.groups import fetch_offsets
from kafkalab.client.offsets import LATEST, list_each_offset
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import TopicPartition

_TYPES: Final = ("Consumer", "Classic")
_REBALANCING: Final = ("PreparingRebalance", "CompletingRebalance", "Assigning", "Reconciling")
_OFFSET_COLUMNS: Final = (
    "GROUP:15+, TOPIC:15+, PARTITION:10, LEADER-EPOCH:15?, CURRENT-OFFSET:15, LOG-END-OFFSET:15, LAG:15, "
    "CONSUMER-ID:15+, HOST:15+, CLIENT-ID:0"
)
_STATE_COLUMNS: Final = (
    "GROUP:15+, COORDINATOR (ID):25+, ASSIGNMENT-STRATEGY:20, STATE:20, GROUP-EPOCH:15?, TARGET-ASSIGNMENT-EPOCH:25?, #MEMBERS:0"
)


def _member_cells(member: MemberDescription | None) -> dict[str, object]:
    return {"CONSUMER-ID": member and member.member_id, "HOST": member and member.host, "CLIENT-ID": member and member.client_id}


class _ConsumerGroups(GroupTool):
    kind = "consumer"
    states = ("Stable", "Empty", "Dead", *_REBALANCING)

    def is_own(self, listing: GroupListing) -> bool:
        return listing.type in _TYPES and listing.protocol in CONSUMER_PROTOCOLS

    def print_list(self) -> None:
        if not (shown := self.call.which("type", "state")):
            super().print_list()
            return
        listings = self.listings(self.chosen("type", "types", _TYPES))
        width = max([15, *(len(listing.group_id) for listing in listings)]) + 10
        rows = [{"GROUP": listing.group_id, "TYPE": listing.type, "STATE": listing.state or "Unknown"} for listing in listings]
        self.table(commas([f"GROUP:{width}", *(f"{column.upper()}:20" for column in shown)]), rows, gap=False)

    def _description(self, name: str) -> GroupDescription:
        self.call.progress(f"Describing {name}")
        try:
            group = describe_group(self.client, name)
        except ClientError as e:
            if isinstance(e, BrokerError) and e.error is Errors.GROUP_ID_NOT_FOUND and self.call.has("all-groups"):
                # The group expired after it was listed. Report it as Dead instead of failing, so that the other groups are still shown.
                return GroupDescription(name, "Dead", "", "", [])
            raise self.explain(name, e) from e
        if group.protocol not in CONSUMER_PROTOCOLS:
            raise ToolError(f"GroupId {name} is not a consumer group ({group.protocol}).", exception=ILLEGAL_ARGUMENT)
        return group

    def state_of(self, group: str) -> str:
        return self._description(group).state

    def describe(self) -> None:
        view = self._print_members if self.call.has("members") else self._print_state if self.call.has("state") else self._print_offsets
        for group in [self._description(name) for name in sorted(self.groups())]:
            if group.state == "Dead":
                self.fail(
                    f"Consumer group '{group.group_id}' does not exist.", self.absence_hint(group.group_id), Errors.GROUP_ID_NOT_FOUND
                )
                continue
            if group.state == "Empty":
                self.call.warn(f"\nConsumer group '{group.group_id}' has no active members.", style="warning")
            elif group.state in _REBALANCING:
                self.call.warn(f"\nWarning: Consumer group '{group.group_id}' is rebalancing.", style="warning")
            view(group)

    def _log_ends(self, partitions: Collection[TopicPartition]) -> dict[TopicPartition, int]:
        offline = Errors.LEADER_NOT_AVAILABLE, Errors.UNKNOWN_TOPIC_OR_PARTITION
        results, failures = list_each_offset(self.client, dict.fromkeys(partitions, LATEST), final=offline)
        for partition, failure in sorted(failures.items()):
            self.call.hint(f"The lag of {partition} is unknown. {partition_hint(self.client, partition) or as_tool_error(failure).message}")
        return {partition: result.offset for partition, result in results.items()}

    def _print_offsets(self, group: GroupDescription) -> None:
        fetched = fetch_offsets(self.client, group.group_id)
        members = sorted(group.members, key=lambda member: -len(member.assignment))
        owners: list[tuple[TopicPartition, MemberDescription | None]] = [
            (partition, member) for member in members for partition in member.assignment
        ]
        owners += [(partition, None) for partition in sorted(fetched.keys() - dict(owners).keys())]
        ends = self._log_ends(dict(owners))
        rows = [
            offset_cells(group.group_id, partition, fetched.get(partition), ends.get(partition)) | _member_cells(member)
            for partition, member in owners
        ]
        if rows:
            self.table(_OFFSET_COLUMNS, rows)
        else:
            self.call.hint(f"Group '{group.group_id}' has neither committed offsets nor assigned partitions.")

    def _print_members(self, group: GroupDescription) -> None:
        is_json = self.call.is_json
        rows = [
            {
                "GROUP": group.group_id,
                **_member_cells(member),
                "GROUP-INSTANCE-ID": member.instance_id if is_json else member.instance_id or "",
                "#PARTITIONS": len(member.assignment),
                "CURRENT-EPOCH": member.epoch,
                "CURRENT-ASSIGNMENT": self.assignment_cell(member.assignment),
                "TARGET-EPOCH": group.assignment_epoch,
                "TARGET-ASSIGNMENT": self.assignment_cell(member.target),
                "UPGRADED": member.is_upgraded if is_json else show(member.is_upgraded),
            }
            for member in group.members
        ]
        instance = "GROUP-INSTANCE-ID:17+, " if is_json or any(member.instance_id for member in group.members) else ""
        upgraded = ", UPGRADED:0?" if is_json or {True, False} <= {member.is_upgraded for member in group.members} else ""
        columns = (
            f"GROUP:15+, CONSUMER-ID:15+, {instance}HOST:15+, CLIENT-ID:15+, #PARTITIONS:15, "
            f"CURRENT-EPOCH:15?, CURRENT-ASSIGNMENT:20+?, TARGET-EPOCH:15?, TARGET-ASSIGNMENT:20+?{upgraded}"
        )
        self.table(columns, rows, end="" if self.call.has("verbose") else " ")

    def _print_state(self, group: GroupDescription) -> None:
        row = {
            "GROUP": group.group_id,
            "COORDINATOR (ID)": self.coordinator_cell(group.group_id),
            "ASSIGNMENT-STRATEGY": group.assignor or None,
            "STATE": group.state,
            "GROUP-EPOCH": group.epoch,
            "TARGET-ASSIGNMENT-EPOCH": group.assignment_epoch,
            "#MEMBERS": len(group.members),
        }
        self.table(_STATE_COLUMNS, [row])

    def reset_offsets(self) -> None:
        def scope(group: str, committed: Collection[TopicPartition]) -> Collection[TopicPartition]:
            return committed if self.call.has("all-topics") else named_partitions(self.client, self.call.texts("topic"))

        if not self.call.has("dry-run", "execute"):
            self.call.warn("WARN: No action will be performed as the --execute option is missing.", style="warning")
        print_resets(self, reset_committed(self, scope))

    def delete_offsets(self) -> None:
        delete_committed(self, self.call.text("group", ""), self.call.texts("topic"))


def _validate_regex(call: ToolCall, text: str) -> int:
    from kafkalab.engine.common.patterns import pattern

    try:
        pattern(text)
        reason = None
    except ApiError as e:
        reason = str(e.message).rpartition("regular expression: ")[2]
    verdict = f"invalid: {reason}" if reason else "valid."
    call.print(f"The regular expression `{text}` is {verdict}", {"regex": text, "valid": reason is None, "reason": reason})
    return lenient_status(call, reason)


def _run(call: ToolCall) -> int:
    actions = (*ACTIONS, "validate-regex")
    action = call.one_of(*actions, message=f"Command must include exactly one action: --{', --'.join(actions)}")
    if action == "validate-regex":
        return _validate_regex(call, call.text(action, ""))
    if action == "delete" and call.has("topic"):
        raise UsageError(
            "The consumer does not support topic-specific offset deletion from a consumer group.", hint="Use --delete-offsets."
        )
    check_topic_options(call)
    return _ConsumerGroups(call).run(action)


COMMAND: Final = ToolCommand(
    [
        *GROUP_OPTIONS,
        *TOPIC_OPTIONS,
        *ALL_TARGETS,
        EXPORT,
        Option(
            "type", "With --list: show group types, or list only groups of the given types.", "[TYPES]", choices=("classic", "consumer")
        ),
        Option("validate-regex", "Validate a subscription pattern (RE2 syntax).", "REGEX"),
    ],
    _run,
    examples=[
        "--bootstrap-server localhost:9092 --describe --group billing",
        "--bootstrap-server localhost:9092 --reset-offsets --group billing --topic orders --by-duration PT2H --execute",
    ],
)
