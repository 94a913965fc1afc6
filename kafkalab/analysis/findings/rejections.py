"""Tracks each error that a client receives until the client retries the operation successfully."""

import math
from dataclasses import dataclass
from typing import Final, NamedTuple

from kafkalab.analysis.applications.state import SETUP_APIS
from kafkalab.analysis.error_catalog import MEMBERSHIP_ERRORS, is_expected, is_recoverable
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.sampling import ConnectionId, Seen
from kafkalab.analysis.telemetry.findings import RequestId
from kafkalab.engine.broker.response_errors import FoundError, find_errors
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey, ApiRole
from kafkalab.engine.telemetry.requests import ERRORS_KEPT_MAX, TEXT_KEPT_MAX
from kafkalab.engine.telemetry.ring import Delivery

_GROUP_ROLES: Final = (ApiRole.HEARTBEAT, ApiRole.MEMBERSHIP, ApiRole.COMMIT)
_MEMBERSHIP: Final = "membership"
"""A placeholder that replaces the API name when an error concerns group membership. These errors are not tied to one API, because a member
recovers by rejoining the group rather than by retrying the request.
"""
_NON_MEMBER_COMMIT: Final = "non-member commit"
"""A pseudo API name for offset commits from clients that are not group members. It keeps these commits separate from members' commits.
Otherwise, if a non-member's commit were rejected, a member's commit from the same application could be mistaken for a successful retry.
"""
_ANY_WORK: Final = "any work"
"""A pseudo API name for all requests that a client library does not send by itself."""


class Operation(NamedTuple):
    """Identifies the operation that a client attempted. A request and its retries map to the same operation."""

    client_name: str
    api: str
    # The partition for a Produce request, or the topic, group or transactional id for other requests. Empty if the request has none of
    # these.
    resource: str


@dataclass(slots=True, kw_only=True)
class Rejection:
    """A series of consecutive attempts at an operation that all failed with the same error."""

    client: Client
    api: str
    role: ApiRole | None
    error: str
    message: str
    resource: str
    group: str
    topic: str
    is_final: bool  # The records themselves are invalid, so a retry can never succeed
    expects_topic: bool  # the Metadata request allowed auto-creation, so it was not just an existence check
    is_from_non_member: bool  # a commit was rejected because its sender never joined the group
    connection: ConnectionId
    first_ms: float
    last_ms: float
    requests: tuple[RequestId, RequestId]  # the first and the latest request
    count: int  # the attempts since the operation last succeeded

    @property
    def is_question(self) -> bool:
        """Whether this is an admin request that changes nothing."""
        return self.role is ApiRole.ADMIN and ("Describe" in self.api or self.api.startswith("List"))


class Rejections:
    """Matches rejected requests with their successful retries.

    Requests are ordered by timestamp. Nodes report their requests independently, so the reports may arrive out of order.
    """

    def __init__(self) -> None:
        self._failures: Recent[tuple[Operation, str], Rejection] = Recent(500)
        self._succeeded_ms: Recent[Operation, float] = Recent(10_000)
        # The last time that a successful request was left out of the sample, keyed by client name and API.
        self._skipped_ms: Recent[tuple[str, str], float] = Recent()
        self._worked_ms: Recent[tuple[str, str], float] = Recent()  # the last success, keyed by client name and API
        self._member_connections: Recent[ConnectionId, None] = Recent()

    def learn(self, seen: Seen) -> None:
        row = seen.row
        if row.delivery not in (Delivery.DELIVERED, Delivery.NOT_EXPECTED):
            return
        name = str(seen.client)
        ended_ms = seen.at_ms + row.latency_ms
        resources = set(map(str, seen.partitions) if row.api_key == ApiKey.PRODUCE else row.topics)
        if row.role in (ApiRole.HEARTBEAT, ApiRole.MEMBERSHIP):
            self._member_connections[seen.connection] = None
        if row.error_code:
            errors = [] if seen.response is None else find_errors(row.api_key, row.version, seen.response)
            failed = {_resource_of(seen, found): found for found in errors or [FoundError(row.error_code)]}
            for resource, found in failed.items():
                self._add_failure(seen, resource, found, ended_ms)
            is_partial = failed.keys() <= resources and len(errors) < ERRORS_KEPT_MAX
            resources = resources - failed.keys() if is_partial else set()
        else:
            resources |= {*row.groups, row.transactional_id}
            if seen.weight > 1:
                self._skipped_ms[name, row.api] = ended_ms
            if row.role in _GROUP_ROLES and row.groups:
                self._add_success(Operation(name, _MEMBERSHIP, row.groups[0]), ended_ms)
                if self._is_non_member_commit(seen):
                    self._add_success(Operation(name, _NON_MEMBER_COMMIT, row.groups[0]), ended_ms)
        for resource in resources:
            self._add_success(Operation(name, row.api, resource), ended_ms)
        if resources:
            self._add_work(name, row.api, ended_ms)
            if row.api_key not in SETUP_APIS:
                self._add_work(name, _ANY_WORK, ended_ms)

    def has_carried_on(self, rejection: Rejection) -> bool:
        """Whether the client has done other work since a rejection.

        After an admin request or a lookup, any work counts. Otherwise, only the same API does: a service whose writes are rejected may
        well keep fetching and committing.
        """
        api = _ANY_WORK if rejection.role in (ApiRole.ADMIN, ApiRole.LOOKUP) else rejection.api
        return self._worked_ms.get((str(rejection.client), api), -math.inf) >= rejection.last_ms

    def is_isolated(self, rejection: Rejection) -> bool:
        """Whether only some records were invalid, and the partition has accepted others since."""
        operation = Operation(str(rejection.client), rejection.api, rejection.resource)
        return rejection.is_final and self._succeeded_ms.get(operation, -math.inf) > rejection.last_ms

    def unresolved(self) -> list[Rejection]:
        """Return the rejected operations that have not yet been retried successfully, oldest first."""
        for (operation, error), rejection in list(self._failures.items()):
            if self._has_recovered(operation, rejection):
                del self._failures[operation, error]
        return list(self._failures.values())

    def discard(self, client: Client, error: str) -> None:
        """Stop tracking the requests from this client that were rejected with the given error."""
        for key, rejection in list(self._failures.items()):
            if (rejection.client, rejection.error) == (client, error):
                del self._failures[key]

    def _is_non_member_commit(self, seen: Seen) -> bool:
        """Whether a commit came from outside the group. A member that is about to rejoin can also commit without a member id, so this also
        checks that no member has used the connection.
        """
        if seen.row.api_key != ApiKey.OFFSET_COMMIT or seen.connection in self._member_connections:
            return False
        return seen.request is not None and not seen.request.member_id

    def _has_recovered(self, operation: Operation, rejection: Rejection) -> bool:
        if rejection.is_from_non_member and rejection.connection in self._member_connections:
            return True
        succeeded_ms = self._succeeded_ms.get(operation, -math.inf)
        if is_recoverable(rejection.error):
            # Only a sample of the requests is analyzed, so a successful retry may have been missed.
            succeeded_ms = max(succeeded_ms, self._skipped_ms.get((operation.client_name, operation.api), -math.inf))
        return succeeded_ms > rejection.last_ms and not rejection.is_final

    def _add_success(self, operation: Operation, ended_ms: float) -> None:
        self._succeeded_ms[operation] = max(ended_ms, self._succeeded_ms.get(operation, ended_ms))

    def _add_work(self, name: str, api: str, ended_ms: float) -> None:
        self._worked_ms[name, api] = max(ended_ms, self._worked_ms.get((name, api), ended_ms))

    def _add_failure(self, seen: Seen, resource: str, found: FoundError, ended_ms: float) -> None:
        row = seen.row
        error = Errors.name_of(found.code)
        is_injected = row.rule is not None and row.rule.detail == error
        if is_injected or is_expected(row.api_key, error):
            return
        api = row.api
        if error in MEMBERSHIP_ERRORS:
            api = _NON_MEMBER_COMMIT if self._is_non_member_commit(seen) else _MEMBERSHIP
        operation = Operation(str(seen.client), api, resource)
        rejection = Rejection(
            client=seen.client,
            api=row.api,
            role=row.role,
            error=error,
            message=found.message[:TEXT_KEPT_MAX],
            resource=resource,
            group=next(iter(row.groups), ""),
            topic=_topic_of(seen, found),
            is_final=_is_final(seen, resource, found),
            expects_topic=row.api_key == ApiKey.METADATA and seen.request is not None and seen.request.allow_auto_topic_creation,
            is_from_non_member=api == _NON_MEMBER_COMMIT,
            connection=seen.connection,
            first_ms=ended_ms,
            last_ms=ended_ms,
            requests=(seen.id, seen.id),
            count=1,
        )
        earlier = self._failures.get((operation, error))
        if earlier is not None and not self._has_recovered(operation, earlier):
            rejection.first_ms = min(earlier.first_ms, ended_ms)
            rejection.last_ms = max(earlier.last_ms, ended_ms)
            rejection.requests = (earlier.requests[0], seen.id)
            if self._succeeded_ms.get(operation, -math.inf) <= earlier.last_ms:
                rejection.count += earlier.count
            rejection.is_final |= earlier.is_final
        self._failures[operation, error] = rejection


def _topic_of(seen: Seen, found: FoundError) -> str:
    name = found.name or ("" if found.topic_id is None else seen.row.topic_name(found.topic_id))
    return name if name in seen.row.topics else ""


def _resource_of(seen: Seen, found: FoundError) -> str:
    row = seen.row
    topic = _topic_of(seen, found)
    if not topic or row.role in _GROUP_ROLES:
        return found.name if found.name in row.groups else next(iter(row.groups), row.transactional_id)
    return f"{topic}-{found.partition}" if row.api_key == ApiKey.PRODUCE else topic


def _is_final(seen: Seen, resource: str, found: FoundError) -> bool:
    if found.code in (Errors.MESSAGE_TOO_LARGE, Errors.RECORD_LIST_TOO_LARGE):
        # Treat the error as permanent only for a single-record batch, because a producer can split a larger batch and retry.
        return any(str(part) == resource and part.record_count == 1 for part in seen.partitions)
    return found.code in (Errors.INVALID_RECORD, Errors.INVALID_TIMESTAMP)
