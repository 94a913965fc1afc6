"""DescribeUserScramCredentials, version 0: returns each user's SCRAM mechanisms and iteration counts (KIP-554).

Brokers respond from their own copy of the metadata. Keys and salts are never returned.
"""

from collections import Counter
from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import Services
    from kafkalab.engine.protocol.messages import DescribeUserScramCredentialsRequest, DescribeUserScramCredentialsResponse

authorize = on_cluster(AclOperation.DESCRIBE)


def handle(
    services: Services, ctx: RequestContext, request: DescribeUserScramCredentialsRequest
) -> DescribeUserScramCredentialsResponse.Body:
    """Describe the requested users. If the request lists no users, describe every user that has a credential."""
    by_user: dict[str, list[DescribeUserScramCredentialsResponse.CredentialInfo.Body]] = {}
    for (mechanism, name), credential in sorted(services.image.scram_credentials.items()):
        by_user.setdefault(name, []).append({"mechanism": mechanism, "iterations": credential.iterations})
    counts = Counter([user.name for user in request.users] if request.users else sorted(by_user))
    rows: list[DescribeUserScramCredentialsResponse.Result.Body] = []
    for name, count in counts.items():
        if count > 1:
            message = f"Cannot describe SCRAM credentials for the same user twice in a single request: {name}"
            rows.append({"user": name, "error_code": int(Errors.DUPLICATE_RESOURCE), "error_message": message, "credential_infos": ()})
        elif name not in by_user:
            message = f"Attempt to describe a user credential that does not exist: {name}"
            rows.append({"user": name, "error_code": int(Errors.RESOURCE_NOT_FOUND), "error_message": message, "credential_infos": ()})
        else:
            rows.append({"user": name, "error_code": 0, "error_message": None, "credential_infos": by_user[name]})
    return {"throttle_time": 0, "error_code": 0, "error_message": "", "results": rows}


def error_response(
    request: DescribeUserScramCredentialsRequest, error: Errors, message: str | None, version: int
) -> DescribeUserScramCredentialsResponse.Body:
    """Build a response with the error set at the top level and on each user. As in Kafka, the user names are omitted."""
    rows: list[DescribeUserScramCredentialsResponse.Result.Body] = [
        {"error_code": int(error), "error_message": message} for _ in request.users or ()
    ]
    return {"throttle_time": 0, "error_code": int(error), "error_message": message, "results": rows}
