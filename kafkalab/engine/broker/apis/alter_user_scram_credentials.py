"""AlterUserScramCredentials, version 0: sets and deletes the SCRAM credentials of users (KIP-554, RFC 5802).

Clients send the salted password. Only the two keys derived from it are stored, from which the password cannot be
recovered. None of this appears in logs or responses.
"""

from __future__ import annotations

from typing import Any, Final

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.levels import SCRAM_SINCE, metadata_version_of
from kafkalab.engine.controller.operation import Body, Plan
from kafkalab.engine.metadata.scram_arguments import ITERATIONS_MAX, ITERATIONS_MIN, SCRAM_MECHANISMS
from kafkalab.engine.protocol.metadata_records import MetadataRecord, RemoveUserScramCredentialRecord

MECHANISMS: Final = {mechanism.number: mechanism for mechanism in SCRAM_MECHANISMS.values()}
_DUPLICATE_USER: Final = "A user credential cannot be altered twice in the same request"

authorize = on_cluster(AclOperation.ALTER)


def handle(services: ControllerServices, ctx: RequestContext, request: Any) -> None:
    """Each user succeeds or fails separately, and may be named only once."""
    services.submit(ctx, request, _plan, error_response)


def _plan(controller: QuorumController, request: Any) -> Plan:
    plans: dict[str, MetadataRecord] = {}
    refusals: dict[str, ApiError] = {}
    for change in (*request.deletions, *request.upsertions):
        if change.name in refusals:
            continue
        try:
            if plans.pop(change.name, None) is not None:
                raise ApiError(Errors.DUPLICATE_RESOURCE, _DUPLICATE_USER)
            if metadata_version_of(controller.image) < SCRAM_SINCE:
                raise ApiError(Errors.UNSUPPORTED_VERSION, "The current metadata.version does not support SCRAM")
            plans[change.name] = _upsertion(change) if hasattr(change, "salted_password") else _deletion(controller, change)
        except ApiError as refusal:
            refusals[change.name] = refusal
    rows = [{"user": name, "error_code": 0, "error_message": None} for name in plans]
    rows += [{"user": name, "error_code": int(refusal.error), "error_message": refusal.message} for name, refusal in refusals.items()]
    return Plan(response={"throttle_time": 0, "results": rows}, records=list(plans.values()))


def _deletion(controller: QuorumController, change: Any) -> MetadataRecord:
    _check(change)
    if (change.mechanism, change.name) not in controller.image.scram_credentials:
        raise ApiError(Errors.RESOURCE_NOT_FOUND, "Attempt to delete a user credential that does not exist")
    return RemoveUserScramCredentialRecord(name=change.name, mechanism=change.mechanism)


def _upsertion(change: Any) -> MetadataRecord:
    _check(change)
    if change.iterations < ITERATIONS_MIN:
        raise ApiError(Errors.UNACCEPTABLE_CREDENTIAL, "Too few iterations")
    if change.iterations > ITERATIONS_MAX:
        raise ApiError(Errors.UNACCEPTABLE_CREDENTIAL, "Too many iterations")
    return MECHANISMS[change.mechanism].credential(change.name, bytes(change.salted_password), bytes(change.salt), change.iterations)


def _check(change: Any) -> None:
    if not change.name:
        raise ApiError(Errors.UNACCEPTABLE_CREDENTIAL, "Username must not be empty")
    if change.mechanism not in MECHANISMS:
        raise ApiError(Errors.UNSUPPORTED_SASL_MECHANISM, "Unknown SCRAM mechanism")


def error_response(request: Any, error: Errors, message: str | None, version: int) -> Body:
    """The error is returned for each user, in the order of names."""
    names = sorted({change.name for change in (*request.deletions, *request.upsertions)})
    return {"throttle_time": 0, "results": [{"user": name, "error_code": int(error), "error_message": message} for name in names]}
