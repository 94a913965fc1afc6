"""Describes denied requests. For each request, suggests an ACL change that would allow it."""

from collections.abc import Iterable
from typing import Final, NamedTuple

from kafkalab.analysis.requests.row import Row
from kafkalab.engine.common.acl_index import AclIndex
from kafkalab.engine.common.acls import (
    CLUSTER_NAME,
    EVERY_USER,
    WILDCARD,
    Acl,
    AclAction,
    AclOperation,
    PatternType,
    Permission,
    ResourceType,
)
from kafkalab.engine.telemetry.levels import RefusalsLevel
from kafkalab.engine.telemetry.refusals import NAME_KEPT_MAX, Refusal
from kafkalab.ui.features.access.changes import AclChange
from kafkalab.ui.language import tr, translatable

_CAUSES: Final = {
    "not_allowed": translatable("no ACL on the resource allows it"),
    "no_acl": translatable("the resource has no ACL"),
    "not_loaded": translatable("the node had not loaded the ACLs yet"),
}
_HINTS: Final = {
    AclOperation.DESCRIBE: translatable(
        "Clients need the Describe permission, and usually Read or Write as well. Read and Write both imply Describe."
    ),
    AclOperation.IDEMPOTENT_WRITE: translatable(
        "This operation is also allowed for users with Write permission on at least one topic, which producers need anyway."
    ),
    AclOperation.CLUSTER_ACTION: translatable("Only brokers and controllers need this permission. Add their principal to super.users."),
}


class AclVerdict(NamedTuple):
    """An action that the authorizer denied, and how the current ACLs apply to it. Denials of the same action on different nodes are
    combined.
    """

    refusal: Refusal
    deciding: Acl | None

    @property
    def is_allowed_now(self) -> bool:
        """Whether the current ACLs allow the action: an ALLOW ACL matches, and no DENY ACL does."""
        return self.deciding is not None and self.deciding.permission_type is Permission.ALLOW

    @property
    def remedy(self) -> AclChange | None:
        """Suggest the next ACL change that is needed to allow the denied action. The change is as small as possible. If a DENY ACL matches,
        it must be removed first, because it overrides any ALLOW ACL.
        """
        if self.deciding is not None:
            return None if self.is_allowed_now else AclChange(self.deciding, adds=False)
        principal, _, operation, resource_type, name = self.refusal.action
        # These names come from the client, and are not always safe to copy into an ACL. A wildcard would grant far more access than the
        # client asked for. A truncated name would not match the resource.
        if name in ("", WILDCARD) or principal == EVERY_USER or len(name) >= NAME_KEPT_MAX or not (name + principal).isprintable():
            return None
        if self.refusal.cause == "not_loaded":
            return None
        return AclChange(Acl(resource_type, name, PatternType.LITERAL, principal, WILDCARD, operation, Permission.ALLOW), adds=True)

    @property
    def rule(self) -> str:
        """The reason for the denial."""
        acl = self.refusal.acl
        return tr(_CAUSES[self.refusal.cause]) if acl is None else acl_words(acl)

    @property
    def advice(self) -> str:
        """The suggested fix, or a note on what has changed since the request was denied."""
        if self.deciding is not None:
            text = tr("✓ Allowed now by: {acl}") if self.is_allowed_now else tr("The request is denied until this ACL is removed: {acl}")
            return text.format(acl=acl_words(self.deciding))
        if self.refusal.cause == "not_loaded":
            return tr(
                "During startup, a controller only accepts requests from super users. Add the principal used by the brokers and "
                "controllers to super.users."
            )
        if self.remedy is None:
            return tr("Cannot suggest an ACL because the name is empty, a wildcard, unprintable or too long.")
        if self.refusal.acl is not None:
            return tr("The ACL that denied this request has been removed, but there is still no ACL that allows the request.")
        action = self.refusal.action
        if action.operation is AclOperation.DESCRIBE and self.refusal.api not in ("Metadata", "FindCoordinator"):
            return ""
        return tr(_HINTS[action.operation]) if action.operation in _HINTS else ""


def verdicts_of(levels: Iterable[RefusalsLevel], acls: AclIndex[int] | None) -> list[AclVerdict]:
    """Evaluate each denied action against the current ACLs.

    The results are sorted by the time of each action's first denial, newest first. Using the first denial keeps table rows from moving when
    clients retry.
    """
    merged: dict[AclAction, Refusal] = {}
    for refusal in sorted((denial for level in levels for denial in level.refusals), key=lambda denial: denial.last_ms):
        if (older := merged.get(refusal.action)) is not None:
            refusal = refusal._replace(times=refusal.times + older.times, first_ms=min(refusal.first_ms, older.first_ms))
        merged[refusal.action] = refusal
    ordered = sorted(merged.values(), key=lambda denial: (-denial.first_ms, denial.action))
    return [AclVerdict(denial, denial.acl if acls is None else acls.deciding(denial.action)) for denial in ordered]


def verdicts_about(request: Row, verdicts: Iterable[AclVerdict]) -> list[AclVerdict]:
    """Select the denials of a request's sender and resources. A denial has only its latest API, so the API merely breaks ties."""
    sender = request.connection.principal, request.connection.address.rpartition(":")[0].strip("[]")
    names = {
        ResourceType.TOPIC: request.topics,
        ResourceType.GROUP: request.groups,
        ResourceType.TRANSACTIONAL_ID: (request.transactional_id,) if request.transactional_id else (),
        ResourceType.CLUSTER: (CLUSTER_NAME,) if request.error == "CLUSTER_AUTHORIZATION_FAILED" else (),
    }
    found = []
    for verdict in verdicts:
        principal, host, _, resource_type, name = verdict.refusal.action
        named = [whole[:NAME_KEPT_MAX] for whole in names.get(resource_type, ())]
        if (principal, host) == sender and (name in named if named else verdict.refusal.api == request.api):
            found.append(verdict)
    return [verdict for verdict in found if verdict.refusal.api == request.api] or found


def resource_words(resource_type: ResourceType, name: str) -> str:
    """Format a resource, for example ``Topic orders``. Resource types and operations are not translated, to match Kafka's tools."""
    if resource_type is ResourceType.CLUSTER:
        return resource_type.word
    return f"{resource_type.word} {name if name.isprintable() else ascii(name)}"


def acl_words(acl: Acl) -> str:
    """Format an ACL, for example ``DENY · User:bob · Read · Topic pay-*``."""
    name = acl.resource_name + (WILDCARD if acl.pattern_type is PatternType.PREFIXED else "")
    who = acl.principal if acl.host == WILDCARD else f"{acl.principal} @ {acl.host}"
    return " · ".join((acl.permission_type.name, who, acl.operation.word, resource_words(acl.resource_type, name)))
