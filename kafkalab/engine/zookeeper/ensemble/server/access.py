"""ZooKeeper ACLs for the ``world`` and ``digest`` schemes.

Child znodes do not inherit ACLs. Authenticated identities belong to a connection rather than to its session.
"""

import base64
import hashlib

from kafkalab.engine.zookeeper.ensemble.wire import MAY_ADMIN, OPEN_ACL, ZkCode, ZnodeAcl

Acls = tuple[ZnodeAcl, ...]
Identities = tuple[tuple[str, str], ...]
"""The (scheme, id) pairs that a connection has authenticated as."""


class ZkRejected(Exception):
    """Raised to fail an operation with a ZooKeeper error code."""

    def __init__(self, code: ZkCode) -> None:
        self.code = code


def digest_of(credentials: bytes) -> str:
    """Return the ``digest`` ACL id for the credentials ``user:password``.

    The password is not verified. A wrong password simply produces an id that matches no ACL.
    """
    # The protocol requires SHA-1.
    digest = base64.b64encode(hashlib.sha1(credentials, usedforsecurity=False).digest()).decode()
    return f"{credentials.partition(b':')[0].decode(errors='replace')}:{digest}"


def is_allowed(acls: Acls, permissions: int, identities: Identities) -> bool:
    """Whether an ACL entry grants any of ``permissions``, either to everyone or to one of ``identities``."""
    return acls is OPEN_ACL or any(
        acl.permissions & permissions and (acl.scheme == "world" or (acl.scheme, acl.id) in identities) for acl in acls
    )


def authorize(acls: Acls, permissions: int, identities: Identities) -> None:
    if not is_allowed(acls, permissions, identities):
        raise ZkRejected(ZkCode.NO_AUTH)


def stored_acls(given: Acls, identities: Identities) -> Acls:
    """Normalize ACLs for storage: remove duplicates and replace the ``auth`` scheme with the caller's identities."""
    if given == OPEN_ACL:
        return OPEN_ACL
    stored: list[ZnodeAcl] = []
    for acl in dict.fromkeys(given):
        if acl.scheme == "auth" and identities:
            stored += [ZnodeAcl(acl.permissions, *identity) for identity in identities]
        elif (acl.scheme, acl.id) == ("world", "anyone") or (acl.scheme == "digest" and acl.id.rstrip(":").count(":") == 1):
            stored.append(acl)
        else:
            raise ZkRejected(ZkCode.INVALID_ACL)
    if not stored:
        raise ZkRejected(ZkCode.INVALID_ACL)
    return tuple(stored)


def shown_acls(acls: Acls, identities: Identities) -> Acls:
    """Return the ACLs to show to a client. Password hashes are masked unless the client has ADMIN permission on the znode."""
    if is_allowed(acls, MAY_ADMIN, identities):
        return acls
    return tuple(acl._replace(id=f"{acl.id.partition(':')[0]}:x") if acl.scheme == "digest" else acl for acl in acls)
