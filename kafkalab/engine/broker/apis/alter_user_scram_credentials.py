"""AlterUserScramCredentials, version 0: sets and deletes users' SCRAM credentials (KIP-554, RFC 5802).

Clients send the salted password. The cluster stores only two keys derived from it, which cannot be used to recover the password.
Credentials never appear in logs or responses.
"""

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.levels import SCRAM_SINCE, metadata_version_of
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.metadata.scram_arguments import ITERATIONS_MAX, ITERATIONS_MIN, SCRAM_MECHANISMS
from kafkalab.engine.protocol.metadata_records import MetadataRecord, RemoveUserScramCredentialRecord

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AlterUserScramCredentialsRequest, AlterUserScramCredentialsResponse

MECHANISMS: Final = {mechanism.number: mechanism for mechanism in SCRAM_MECHANISMS.values()}
_DUPLICATE_USER: Final = "A user credential cannot be altered twice in the same request"

authorize = on_cluster(AclOperation.ALTER)


def handle(
    services: ControllerServices, ctx: RequestContext[AlterUserScramCredentialsResponse.Body], request: AlterUserScramCredentialsRequest
) -> None:
    """Apply the credential changes. The change for each user succeeds or fails independently. A user may appear only once in the
    request.
    """
    services.submit(ctx, request, _plan, error_response)


def _plan(controller: QuorumController, request: AlterUserScramCredentialsRequest) -> Plan[AlterUserScramCredentialsResponse.Body]:
    plans: dict[str, MetadataRecord] = {}
    refusals: dict[str, ApiError] = {}
    changes: list[tuple[str, Callable[[], MetadataRecord]]] = [
        (deletion.name, partial(_deletion, controller, deletion)) for deletion in request.deletions
    ]
    changes += [(upsertion.name, partial(_upsertion, upsertion)) for upsertion in request.upsertions]
    for name, record in changes:
        if name in refusals:
            continue
        try:
            if plans.pop(name, None) is not None:
                raise ApiError(Errors.DUPLICATE_RESOURCE, _DUPLICATE_USER)
            if metadata_version_of(controller.image) < SCRAM_SINCE:
                raise ApiError(Errors.UNSUPPORTED_VERSION, "The current metadata.version does not support SCRAM")
            plans[name] = record()
        except ApiError as refusal:
            refusals[name] = refusal
    rows: list[AlterUserScramCredentialsResponse.Result.Body] = [{"user": name, "error_code": 0, "error_message": None} for name in plans]
    rows += [{"user": name, "error_code": int(refusal.error), "error_message": refusal.message} for name, refusal in refusals.items()]
    return Plan(response={"throttle_time": 0, "results": rows}, records=list(plans.values()))


def _deletion(controller: QuorumController, change: AlterUserScramCredentialsRequest.Deletion) -> MetadataRecord:
    _check(change)
    if (change.mechanism, change.name) not in controller.image.scram_credentials:
        raise ApiError(Errors.RESOURCE_NOT_FOUND, "Attempt to delete a user credential that does not exist")
    return RemoveUserScramCredentialRecord(name=change.name, mechanism=change.mechanism)


def _upsertion(change: AlterUserScramCredentialsRequest.Upsertion) -> MetadataRecord:
    _check(change)
    if change.iterations < ITERATIONS_MIN:
        raise ApiError(Errors.UNACCEPTABLE_CREDENTIAL, "Too few iterations")
    if change.iterations > ITERATIONS_MAX:
        raise ApiError(Errors.UNACCEPTABLE_CREDENTIAL, "Too many iterations")
    if not change.salted_password:
        raise ApiError(Errors.UNACCEPTABLE_CREDENTIAL, "The salted password must not be empty")
    return MECHANISMS[change.mechanism].credential(change.name, bytes(change.salted_password), bytes(change.salt), change.iterations)


def _check(change: AlterUserScramCredentialsRequest.Deletion | AlterUserScramCredentialsRequest.Upsertion) -> None:
    if not change.name:
        raise ApiError(Errors.UNACCEPTABLE_CREDENTIAL, "Username must not be empty")
    if change.mechanism not in MECHANISMS:
        raise ApiError(Errors.UNSUPPORTED_SASL_MECHANISM, "Unknown SCRAM mechanism")


def error_response(
    request: AlterUserScramCredentialsRequest, error: Errors, message: str | None, version: int
) -> AlterUserScramCredentialsResponse.Body:
    """Build a response with the error set on each user, sorted by user name."""
    names = sorted({deletion.name for deletion in request.deletions} | {upsertion.name for upsertion in request.upsertions})
    return {"throttle_time": 0, "results": [{"user": name, "error_code": int(error), "error_message": message} for name in names]}
