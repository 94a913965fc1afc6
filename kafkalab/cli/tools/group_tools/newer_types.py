"""Base class for the share group and streams group tools. Not every broker supports the APIs that these tools use."""

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from functools import cached_property
from typing import TYPE_CHECKING, Any, ClassVar

from kafkalab.cli.tools.frame.errors import ILLEGAL_ARGUMENT, ToolError, refusal
from kafkalab.cli.tools.group_tools.tool import STOP_MEMBERS, GroupTool, Row
from kafkalab.client.coordinators import Results, ask_coordinator, itself
from kafkalab.client.errors import ClientError
from kafkalab.client.group_descriptions import GroupListing
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import API_SPECS
from kafkalab.engine.protocol.messages import BodyT, DecodedT

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import Api, BodyFor


class NewerGroupTool(GroupTool):
    """A tool for share groups or streams groups."""

    describing_api: ClassVar[Api]
    not_own: ClassVar[str]
    """The error message that Kafka prints if a group is not of the type that this tool manages."""
    alternative: ClassVar[str] = "They are not available in ZooKeeper mode."

    @cached_property
    def lack(self) -> str | None:
        """Explain why the cluster does not support this group type, or return None if it does."""
        if self.client.retry(lambda: self.client.version(None, self.describing_api)) is not None:
            return None
        return (
            f"This cluster has no {self.kind} groups: its brokers do not serve {API_SPECS[self.describing_api].name}. "
            f"Apache Kafka has them by default since 4.2. {self.alternative}"
        )

    def listings(self, types: Collection[str] = ()) -> list[GroupListing]:
        listings = super().listings(types)
        self.call.hint(self.lack)
        return listings

    def explain(self, group: str, failure: ClientError) -> ToolError:
        error = super().explain(group, failure)
        if error.error is Errors.UNSUPPORTED_VERSION:
            error.hint = self.lack or f"The feature is off; turn it on with kafka-features.sh upgrade --feature {self.kind}.version=1."
        return error

    def ask(self, group: str, api_key: Api[BodyT, DecodedT], body: BodyFor[BodyT], results: Results[DecodedT] = itself) -> DecodedT:
        """Send a request to a group's coordinator and return the response."""
        with self.asking(group, api_key):
            return ask_coordinator(self.client, group, api_key, body, results)

    @contextmanager
    def asking(self, group: str, api_key: Api[Any, Any]) -> Iterator[None]:
        """Context manager that converts a failed group request into a tool error."""
        if self.lack:
            raise refusal(Errors.UNSUPPORTED_VERSION, f"The node does not support {api_key.name}", hint=self.lack)
        try:
            yield
        except ClientError as e:
            raise self.explain(group, e) from e

    def description(self, group: str) -> Any:
        """Send a describe request for a group, and return the group's entry in the response."""
        return self.ask(group, self.describing_api, {"group_ids": [group]}, lambda response: response.groups).groups[0]

    def state_of(self, group: str) -> str:
        """The state of a group."""
        return str(self.description(group).group_state)

    def state_row(self, group: Any, blanks: str) -> Row:
        """Build a group's table row for ``--describe --state``."""
        return {
            "GROUP": group.group_id,
            "COORDINATOR (ID)": self.coordinator_cell(group.group_id, blanks),
            "STATE": group.group_state,
            "GROUP-EPOCH": group.group_epoch,
            "ASSIGNMENT-EPOCH": group.assignment_epoch,
            "TARGET-ASSIGNMENT-EPOCH": group.assignment_epoch,
            "#MEMBERS": len(group.members),
        }

    def deletion_error(self, group: str) -> ToolError | None:
        # Check the type first, because a DeleteGroups request deletes groups of any type.
        listing = self.all_listings.get(group)
        if listing is None or not self.is_own(listing):
            return ToolError(f"Group '{group}' {self.not_own}.", exception=ILLEGAL_ARGUMENT, hint=self.lack or self.absence_hint(group))
        if listing.state != "Empty":
            return refusal(Errors.NON_EMPTY_GROUP, f"{self.kind.title()} group '{group}' is not EMPTY.", hint=STOP_MEMBERS)
        return None
