"""Parses an ACL from user input. It also detects ACLs that Kafka would accept but that could never match a request."""

from collections.abc import Iterable
from ipaddress import ip_address
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.acls import (
    CLUSTER_NAME,
    OPERATIONS,
    WILDCARD,
    Acl,
    AclOperation,
    PatternType,
    Permission,
    ResourceType,
    acl_host,
    host_range,
)

TEXT_BYTES_MAX: Final = 32_767


def parse_acl(principal: str, operation: str, resource_type: str, name: str, *, prefixed: bool, deny: bool, host: str) -> Acl:
    """Parse an ACL. ``DescribeConfigs``, ``DESCRIBE_CONFIGS`` and ``describe-configs`` are equivalent. A cluster resource needs no name.

    :raises ValueError: for an unknown operation or resource type.
    """
    kind = _parse_code(OPERATIONS, resource_type)
    return Acl(
        kind,
        name or (CLUSTER_NAME if kind is ResourceType.CLUSTER else ""),
        PatternType.PREFIXED if prefixed else PatternType.LITERAL,
        principal,
        host,
        _parse_code((candidate for candidate in AclOperation if candidate >= AclOperation.ALL), operation),
        Permission.DENY if deny else Permission.ALLOW,
    )


def checked(acl: Acl) -> Acl:
    """Validate and return the ACL. An ACL that could never match a request is rejected.

    :raises ValueError: if the ACL can never match. The message suggests a correction.
    """
    if any(len(text.encode()) > TEXT_BYTES_MAX for text in (acl.principal, acl.resource_name)):
        raise ValueError(translatable("Names in an ACL must not exceed 32,767 bytes."))
    kind, _, user = acl.principal.partition(":")
    if not kind or not user or (kind != "User" and kind.lower() == "user"):
        raise ValueError(translatable("Enter a principal such as User:alice, or User:* for all users."))
    is_literal_star = acl.resource_name == WILDCARD and acl.pattern_type is PatternType.LITERAL
    if acl.resource_type is ResourceType.TOPIC and WILDCARD in acl.resource_name and not is_literal_star:
        raise ValueError(
            translatable("The * wildcard only works as the entire resource name. To match a prefix, remove the * and use a prefixed ACL.")
        )
    if acl.host != WILDCARD and host_range(acl.host) is None:
        try:
            host = acl_host(str(ip_address(acl.host)))
        except ValueError:
            raise ValueError(
                translatable("The host must be an IP address, a range such as 10.0.0.0/8, or * for all: Kafka does not match host names.")
            ) from None
        if host != acl.host:
            raise ValueError(
                translatable(
                    "Enter this host as {host}. Kafka compares hosts as strings, so other forms of the address do not match."
                ).format(host=host)
            )
    return acl


def _parse_code[Code: (AclOperation, ResourceType)](codes: Iterable[Code], word: str) -> Code:
    known = {code.word.lower(): code for code in codes}
    try:
        return known[word.lower().replace("_", "").replace("-", "")]
    except KeyError:
        choices = ", ".join(code.word for code in known.values())
        raise ValueError(translatable("{word!r} is not one of {choices}.").format(word=word, choices=choices)) from None
