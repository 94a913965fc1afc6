"""Authorizes operations like Kafka's StandardAuthorizer (KIP-801).

Super users may perform any operation. For other principals, a DENY ACL takes precedence over an ALLOW ACL. If neither matches, the action
is denied, unless the resource has no ACLs at all and ``allow.everyone.if.no.acl.found`` is set.
"""

import uuid
from collections.abc import Callable
from typing import Final, NamedTuple

from kafkalab.engine.common.acl_index import AclIndex
from kafkalab.engine.common.acls import Acl, AclAction, PatternType, Permission
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.telemetry.refusals import NAME_KEPT_MAX, Cause

DECISIONS_KEPT_MAX: Final = 10_000


class Denial(NamedTuple):
    """The reason an action is denied."""

    cause: Cause
    acl: Acl | None = None


class Authorizer:
    """A metadata publisher that authorizes actions and caches its decisions until an ACL changes.

    :param is_caught_up: whether the node has loaded all the metadata that was committed before it started. Until it has, only super users
        are allowed, because a DENY ACL may not have been loaded yet.
    """

    def __init__(self, config: BrokerConfig, is_caught_up: Callable[[], bool]) -> None:
        # The separator is a semicolon, because certificate subject names contain commas.
        self._super_users = frozenset(filter(None, map(str.strip, (config.get_string("super.users") or "").split(";"))))
        self._is_open_without_acl = config.get_boolean("allow.everyone.if.no.acl.found")
        self._is_caught_up = is_caught_up
        self._is_loaded = False
        self.index: AclIndex[uuid.UUID] = AclIndex()
        self._decisions: dict[AclAction, Denial | None] = {}

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Apply ACL creations and deletions."""
        if not delta.changed_acls:
            return
        self._decisions.clear()
        for acl_id in sorted(delta.changed_acls):
            record = image.acls.get(acl_id)
            self.index.put(acl_id, None if record is None else Acl.of(record, record, record.pattern_type))

    def is_super_user(self, principal: str) -> bool:
        """Whether the principal is in ``super.users``."""
        return principal in self._super_users

    def denial(self, action: AclAction) -> Denial | None:
        """Return the reason why the action is denied, or None if it is allowed."""
        if action.principal in self._super_users:
            return None
        if not self._is_loaded:
            if not self._is_caught_up():
                return Denial("not_loaded")
            self._is_loaded = True
        try:
            return self._decisions[action]
        except KeyError:
            denial = self._decide(action)
        if len(action.resource_name) <= NAME_KEPT_MAX:
            if len(self._decisions) >= DECISIONS_KEPT_MAX:
                self._decisions.clear()
            self._decisions[action] = denial
        return denial

    def allows_on_any(self, action: AclAction) -> bool:
        """Whether the action is allowed on at least one resource of the given type, regardless of name (KIP-679)."""
        # For each relevant ACL, build a resource name that the ACL matches, and test the action against that name. Append a NUL to prefixes
        # so that the name cannot also match a literal ACL. Also test the empty name, which only wildcard ACLs match.
        names = (
            acl.resource_name + ("\0" if acl.pattern_type is PatternType.PREFIXED else "")
            for acl in self.index.acls.values()
            if acl.resource_type is action.resource_type and acl.concerns(*action[:3])
        )
        return any(self.denial(action._replace(resource_name=name)) is None for name in ("", *names))

    def _decide(self, action: AclAction) -> Denial | None:
        if (acl := self.index.deciding(action)) is not None:
            return None if acl.permission_type is Permission.ALLOW else Denial("denied", acl)
        if any(self.index.of_resource(action.resource_type, action.resource_name)):
            return Denial("not_allowed")
        return None if self._is_open_without_acl else Denial("no_acl")


def authorizer_of(config: BrokerConfig, is_caught_up: Callable[[], bool]) -> Authorizer | None:
    """The node's authorizer, if one is configured."""
    return Authorizer(config, is_caught_up) if config.get("authorizer.class.name") else None
