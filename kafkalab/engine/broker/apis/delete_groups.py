"""DeleteGroups, versions 0 to 3: deletes empty groups and their offsets.

v1 sends the response before throttling the client. v2 is flexible. v3 adds a message to each error. As in Kafka, errors from the
coordinator have no message.

The logic is in :mod:`~kafkalab.engine.coordinator.group.service`.
"""

from collections.abc import Callable
from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.gather import gather

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import DeleteGroupsRequest, DeleteGroupsResponse


def authorize(access: Access, request: DeleteGroupsRequest) -> None:
    """Require Delete on each group."""
    access.sift(request, "groups_names", AclOperation.DELETE, ResourceType.GROUP)


def handle(services: BrokerServices, ctx: RequestContext[DeleteGroupsResponse.Body], request: DeleteGroupsRequest) -> None:
    """Delete the requested groups. A share group is deleted only after the share coordinators have deleted its state."""

    def delete_states(group_id: str, answer: Callable[[Errors], None]) -> None:
        try:
            groups = services.group_coordinator.share_groups(group_id)
            groups.delete_offsets(
                services.share_state, group_id, None, lambda error, errors: answer(max([error, *errors.values()], key=bool))
            )
        except ApiError as refusal:
            # Ignore all errors here except COORDINATOR_LOAD_IN_PROGRESS. The next step, which deletes the group itself, reports the other
            # errors.
            answer(refusal.error if refusal.error is Errors.COORDINATOR_LOAD_IN_PROGRESS else Errors.NONE)

    def delete(errors: dict[str, Errors]) -> None:
        failed: list[DeleteGroupsResponse.Result.Body] = [
            {"group_id": name, "error_code": error} for name, error in errors.items() if error
        ]
        rest = [name for name, error in errors.items() if not error]
        services.group_coordinator.delete_groups(rest, lambda body: ctx.respond({"results": [*body["results"], *failed]}))

    gather(request.groups_names, delete_states, delete)


def error_response(request: DeleteGroupsRequest, error: Errors, message: str | None, version: int) -> DeleteGroupsResponse.Body:
    """Build a response with the error set on each group."""
    return {
        "results": [
            {"group_id": group_id, "error_code": error, "error_message": message} for group_id in dict.fromkeys(request.groups_names)
        ]
    }
