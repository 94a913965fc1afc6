"""Authorization denials, as reported by nodes."""

from typing import Final, Literal, NamedTuple

from kafkalab.engine.common.acls import Acl, AclAction

NAME_KEPT_MAX: Final = 300
"""Resource and client names are truncated to this length, which is longer than any valid topic name."""

Cause = Literal["denied", "not_allowed", "no_acl", "not_loaded"]
"""The reason an action was denied.

- ``denied``: an ACL explicitly denies the action.
- ``not_allowed``: the resource has ACLs, but none of them allows the action.
- ``no_acl``: the resource has no ACLs.
- ``not_loaded``: the ACLs have not been loaded yet.
"""


class Refusal(NamedTuple):
    """Summarizes all the times that a node's authorizer denied the same action. The cause, API and client id come from the most recent
    denial.
    """

    action: AclAction
    cause: Cause
    acl: Acl | None  # the ACL that denies the action, if any
    api: str
    client_id: str
    times: int
    first_ms: float
    last_ms: float
