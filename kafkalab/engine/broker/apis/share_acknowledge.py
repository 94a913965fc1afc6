"""ShareAcknowledge, versions 1 and 2: accepts, releases or rejects records acquired by a share group member (KIP-932).

v2 can renew acquisition locks (KIP-1222). The request either continues or closes the member's share session. Closing the session releases
any records that the member still holds. The logic is in :mod:`~kafkalab.engine.share.partition`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.share_requests import Outcomes, acknowledge, authorize_member, error_fields, member_of, response_of
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.share.session import CLOSING_EPOCH, OPENING_EPOCH

if TYPE_CHECKING:
    from kafkalab.engine.broker.context import RequestContext
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import ShareAcknowledgeRequest, ShareAcknowledgeResponse

authorize = authorize_member


def handle(services: BrokerServices, ctx: RequestContext[ShareAcknowledgeResponse.Body], request: ShareAcknowledgeRequest) -> None:
    """Respond once the share coordinator has stored the acknowledgements."""
    group_id, member_id = member_of(services, ctx, request)
    if request.share_session_epoch == OPENING_EPOCH:
        raise ApiError(Errors.INVALID_SHARE_SESSION_EPOCH, "A share session can only be opened by a ShareFetch request.")
    session = services.share_leader.session(group_id, member_id, request.share_session_epoch)

    def respond(outcomes: Outcomes) -> None:
        named = [(topic.topic_id, part.partition_index) for topic in request.topics for part in topic.partitions]
        body = response_of(services, ctx, session, {key: error_fields(outcomes.get(key)) for key in named})
        if request.share_session_epoch == CLOSING_EPOCH:
            services.share_leader.close_session(session)
        ctx.respond(body)

    acknowledge(services, ctx, request, session, respond)


def error_response(request: ShareAcknowledgeRequest, error: Errors, message: str | None, version: int) -> ShareAcknowledgeResponse.Body:
    """Build a response with only a top-level error."""
    return {"error_code": int(error), "error_message": message}
