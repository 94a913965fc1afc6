"""What an authorizer has refused, as nodes report it."""

from __future__ import annotations

from typing import Final, Literal, NamedTuple

from kafkalab.engine.common.acls import Acl, AclAction

NAME_KEPT_MAX: Final = 300
"""Names of resources and clients are cut to this length. No topic has a name this long."""

Cause = Literal["denied", "not_allowed", "no_acl", "not_loaded"]
"""An entry denies it; the resource has entries, but none allows it; the resource has no entry; the node has not read the
entries yet."""


class Refusal(NamedTuple):
    """All refusals of one action by one node. Cause, API and client id are those of the last one."""

    action: AclAction
    cause: Cause
    acl: Acl | None  # the entry that denies it
    api: str
    client_id: str
    times: int
    first_ms: float
    last_ms: float
