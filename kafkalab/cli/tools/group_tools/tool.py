"""Base class for the group tools. It dispatches the list, describe, delete, reset-offsets and delete-offsets actions, prints tables and
reports errors.
"""

import re
from abc import ABC, abstractmethod
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from typing import ClassVar, Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.errors import ToolError, UsageError, as_tool_error, did_you_mean
from kafkalab.cli.tools.frame.java import hash_order, split
from kafkalab.cli.tools.frame.terminal import printed_name
from kafkalab.cli.tools.group_tools.options import ACTIONS, check_group_options
from kafkalab.cli.tools.operations.lookups import brokers_in_service, commas, error_data, lenient_status, require_version
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError, ClientError
from kafkalab.client.group_descriptions import GroupListing, list_groups
from kafkalab.client.groups import request_deletion
from kafkalab.client.metadata import by_topic
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import OFFSETS_TOPIC, TopicPartition
from kafkalab.engine.protocol.apis import ApiKey

Row = Mapping[str, object]
"""A table row: cell values keyed by column title."""
_TOOL_OF_TYPE: Final = {"Classic": "consumer", "Consumer": "consumer", "Share": "share", "Streams": "streams"}
STOP_MEMBERS: Final = (
    "Stop the group's members first; --describe --members shows them. A killed member remains until its session times out."
)


def nested(error: ToolError) -> ToolError:
    """Wrap an error in a Java ``ExecutionException``. Kafka's tools print some admin client errors in this wrapped form."""
    return ToolError(error.java_text, hint=error.hint, error=error.error, exception="java.util.concurrent.ExecutionException")


def assignment_text(partitions: Iterable[TopicPartition]) -> str:
    """Format an assignment, for example ``orders:0,1;payments:2``."""
    return ";".join(
        sorted(
            f"{topic['name']}:{commas(topic['partitions'])}"
            for topic in by_topic((partition, partition.partition) for partition in partitions)
        )
    )


def quoted(groups: Iterable[str]) -> str:
    """Format group names as in Kafka's deletion messages."""
    return ", ".join(f"'{group_id}'" for group_id in hash_order(groups))


class GroupTool(ABC):
    """A tool for one group type. Subclasses implement the type-specific parts."""

    kind: ClassVar[str]
    """The group type that this tool manages: ``consumer``, ``share`` or ``streams``."""
    states: ClassVar[Sequence[str]]
    failure_status: ClassVar[int] = 0
    """The exit status that Kafka's tool returns after a failed request."""
    partial_deletion_end: ClassVar[str] = ""

    def __init__(self, call: ToolCall) -> None:
        self.call = call
        self.has_failed = False

    @property
    def client(self) -> KafkaClient:
        """The Kafka client for this tool invocation."""
        return self.call.client

    def run(self, action: str) -> int:
        """Run an action and return the exit status."""
        self.call.require("bootstrap-server")
        check_group_options(self.call)
        if (timeout_ms := self.call.number("timeout", 30_000)) <= 0:
            raise UsageError("--timeout takes a positive number of milliseconds.")
        if "" in self.call.texts("group"):
            self.call.hint("The name after --group is empty. Check for an unset shell variable.")
        try:
            self.call.properties["default.api.timeout.ms"] = str(timeout_ms)
            dict(zip(ACTIONS, (self.print_list, self.describe, self.delete, self.reset_offsets, self.delete_offsets), strict=True))[
                action
            ]()
        except UsageError:
            raise
        except (ToolError, ClientError) as e:
            error = as_tool_error(e)
            self.fail(f"Executing {self.kind} group command failed due to {error.java_text}", error.hint, error.error)
            return self.failure_status or lenient_status(self.call, error)
        return lenient_status(self.call, self.has_failed)

    @abstractmethod
    def describe(self) -> None:
        """Handle the ``--describe`` action."""

    @abstractmethod
    def reset_offsets(self) -> None:
        """Handle the ``--reset-offsets`` action."""

    @abstractmethod
    def delete_offsets(self) -> None:
        """Handle the ``--delete-offsets`` action."""

    @abstractmethod
    def state_of(self, group: str) -> str:
        """The state of a group."""

    def active_state(self, group: str) -> str | None:
        """Return the group's state if it has members, otherwise None. A missing group is not an error, because resetting its offsets
        creates it.
        """
        try:
            state = self.state_of(group)
        except ToolError as e:
            if e.error is not Errors.GROUP_ID_NOT_FOUND:
                raise
            self.call.hint(self.absence_hint(group, is_reset=True))
            return None
        return None if state in ("Empty", "Dead") else state

    def fail(self, message: str, hint: str | None = None, error: Errors | None = None) -> None:
        """Report a failure on stdout, as Kafka's tools do, and continue."""
        self.has_failed = True
        self.call.print(f"\nError: {message}", {**error_data(ToolError(message, error=error)), "hint": hint}, style="bad")
        self.call.hint(hint)

    def table(self, columns: str, rows: Sequence[Row], *, gap: bool = True, end: str = "") -> None:
        """Print rows as a table. The table is preceded by a blank line unless ``gap`` is false.

        :param columns: the column titles and the widths that Kafka uses, for example ``GROUP:15+, EPOCH:12?, LAG:0``. A column marked ``+``
            grows to fit its content. A column marked ``?`` is shown only with ``--verbose`` or ``--json``.
        """
        widths = {}
        for title, width, marks in re.findall(r" *([^:,]+):(\d+)([+?]*)", columns):
            if "?" not in marks or self.call.has("verbose", "json"):
                widths[title] = max([int(width), *(len(str(row[title])) for row in rows if "+" in marks)])
        if gap:
            self.call.layout(style=None)
        self.call.table(list(widths), [[row[title] for title in widths] for row in rows], widths=list(widths.values()), end=end)

    def assignment_cell(self, partitions: Sequence[TopicPartition], empty: str | None = None) -> object:
        """Format assigned partitions as text, or as a list if ``--json`` is given."""
        return [partition._asdict() for partition in partitions] if self.call.is_json else assignment_text(partitions) or empty

    def coordinator_cell(self, group: str, blanks: str = "  ") -> str | int:
        """Return the group coordinator's address and id, or only the id if ``--json`` is given."""
        node_id = self.client.retry(lambda: self.client.coordinator(group))
        broker = None if self.call.is_json else brokers_in_service(self.client).get(node_id)
        return node_id if broker is None else f"{commas(broker.address, ':')}{blanks}({node_id})"

    @cached_property
    def all_listings(self) -> dict[str, GroupListing]:
        """The groups of all types, keyed by group id."""
        try:
            return {listing.group_id: listing for listing in list_groups(self.client)}
        except ClientError as e:
            raise nested(as_tool_error(e)) from e

    def is_own(self, listing: GroupListing) -> bool:
        """Whether a group has the type that this tool manages."""
        return listing.type.lower() == self.kind

    def listings(self, types: Collection[str] = ()) -> list[GroupListing]:
        """List the groups that this tool manages, filtered by ``--state`` and ``types``."""
        if states := self.chosen("state", "state", self.states):
            require_version(self.call, ApiKey.LIST_GROUPS, 4, "--state")
        own = (listing for listing in self.all_listings.values() if self.is_own(listing))
        names = (listing.group_id for listing in own if (not states or listing.state in states) and (not types or listing.type in types))
        return [self.all_listings[name] for name in hash_order(names)]

    def chosen(self, option: str, noun: str, valid: Sequence[str]) -> set[str]:
        """Return the values listed in an option, matched case-insensitively against ``valid``."""
        text, spelled = self.call.text(option, ""), {word.lower(): word for word in valid}
        try:
            return {spelled[word.strip().lower()] for word in split(text) if text}
        except KeyError as e:
            raise UsageError(f"Invalid {noun} list '{text}'. Valid {option}s are: {', '.join(valid)}") from e

    def groups(self) -> list[str]:
        """The groups selected on the command line."""
        return (
            [listing.group_id for listing in self.listings()]
            if self.call.has("all-groups")
            else list(dict.fromkeys(self.call.texts("group")))
        )

    def print_list(self) -> None:
        """Handle the ``--list`` action."""
        listings = self.listings()
        if self.call.has("state"):
            self.table("GROUP:15+, STATE:0", [{"GROUP": listing.group_id, "STATE": listing.state} for listing in listings], gap=False)
            return
        for listing in listings:
            self.call.print(printed_name(listing.group_id), {"group": listing.group_id, "type": listing.type, "state": listing.state})

    def explain(self, group: str, failure: ClientError) -> ToolError:
        """Convert the exception from a failed group request to a :class:`ToolError`, with a hint about the cause."""
        error = as_tool_error(failure)
        if error.error is Errors.GROUP_ID_NOT_FOUND:
            error.hint = self.absence_hint(group)
        elif error.error in (Errors.NON_EMPTY_GROUP, Errors.GROUP_SUBSCRIBED_TO_TOPIC, Errors.UNKNOWN_MEMBER_ID):
            error.hint = STOP_MEMBERS
        elif isinstance(cause := failure.__cause__, BrokerError) and cause.error is Errors.COORDINATOR_NOT_AVAILABLE:
            error.hint = f"A partition of {OFFSETS_TOPIC} has no leader, or fewer brokers run than offsets.topic.replication.factor."
        return error

    def absence_hint(self, group: str, *, is_reset: bool = False) -> str | None:
        """A hint that explains why the group was not found."""
        with suppress(ToolError):
            if (other := self.all_listings.get(group)) and (tool := _TOOL_OF_TYPE.get(other.type, self.kind)) != self.kind:
                return f"'{group}' is a {other.type.lower()} group; use kafka-{tool}-groups.sh."
            near = did_you_mean(group, self.all_listings.keys() - {group})
            if is_reset:
                return f"Group '{group}' does not exist yet. Resetting its offsets with --execute creates it. {near or ''}".rstrip()
            return f"There is no group '{group}'. {near or 'No member has joined it yet, or it was deleted or has expired.'}"
        return None

    def deletion_error(self, group: str) -> ToolError | None:
        """Check whether a group can be deleted, as far as possible without sending DeleteGroups. Return the error if it cannot."""
        return None

    def delete(self) -> list[str]:
        """Handle the ``--delete`` action, and return the groups that were deleted."""
        groups, failures = self.groups(), {}
        for group in groups:
            try:
                if obstacle := self.deletion_error(group):
                    failures[group] = obstacle
                else:
                    request_deletion(self.client, group)
            except ClientError as e:
                failures[group] = self.explain(group, BrokerError(e.error) if isinstance(e, BrokerError) else e)
            self.call.data({"group": group, **error_data(failures.get(group))})
        deleted = [group_id for group_id in groups if group_id not in failures]
        if not failures:
            self.call.layout(f"Deletion of requested {self.kind} groups ({quoted(deleted)}) was successful.", style="good")
            return deleted
        self.has_failed = True
        self.call.layout(f"\nError: Deletion of some {self.kind} groups failed:", style="bad")
        for group in hash_order(failures):
            self.call.layout(f"* Group '{group}' could not be deleted due to: {failures[group].java_text}", style=None)
            self.call.hint(failures[group].hint)
        if deleted:
            self.call.layout(
                f"\nThese {self.kind} groups were deleted successfully: {quoted(deleted)}{self.partial_deletion_end}", style=None
            )
        return deleted
