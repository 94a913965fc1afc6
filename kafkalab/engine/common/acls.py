"""ACL entries and ACL filters, using the numeric codes from the Kafka protocol (KIP-140, KIP-290)."""

from collections.abc import Mapping
from enum import IntEnum
from functools import lru_cache
from ipaddress import IPv4Network, IPv6Address, IPv6Network, ip_address, ip_network
from typing import Any, Final, NamedTuple, Self

CLUSTER_NAME: Final = "kafka-cluster"
"""The name of the only resource of type CLUSTER."""
WILDCARD: Final = "*"
EVERY_USER: Final = "User:*"


class _Code(IntEnum):
    @classmethod
    def _missing_(cls, value: object) -> Self:
        # As in Kafka, map unrecognized codes to UNKNOWN. They may come from a newer Kafka version.
        return cls(0)

    @property
    def word(self) -> str:
        """The name as spelled in Kafka's documentation and CLI, such as ``DescribeConfigs``."""
        return self.name.title().replace("_", "")


class ResourceType(_Code):
    """The type of resource that an ACL protects. ANY is only for filters."""

    UNKNOWN = 0
    ANY = 1
    TOPIC = 2
    GROUP = 3
    CLUSTER = 4
    TRANSACTIONAL_ID = 5
    DELEGATION_TOKEN = 6
    USER = 7


class PatternType(_Code):
    """How an ACL's name pattern is matched against a resource name. ANY and MATCH are valid only in filters."""

    UNKNOWN = 0
    ANY = 1
    MATCH = 2
    LITERAL = 3
    PREFIXED = 4


class AclOperation(_Code):
    """An operation on a resource. The value is also the operation's bit position in the authorized operations field of responses. ANY is
    valid only in filters.
    """

    UNKNOWN = 0
    ANY = 1
    ALL = 2
    READ = 3
    WRITE = 4
    CREATE = 5
    DELETE = 6
    ALTER = 7
    DESCRIBE = 8
    CLUSTER_ACTION = 9
    DESCRIBE_CONFIGS = 10
    ALTER_CONFIGS = 11
    IDEMPOTENT_WRITE = 12
    CREATE_TOKENS = 13
    DESCRIBE_TOKENS = 14
    TWO_PHASE_COMMIT = 15


class Permission(_Code):
    """Whether an ACL entry allows or denies access. ANY is valid only in filters."""

    UNKNOWN = 0
    ANY = 1
    DENY = 2
    ALLOW = 3


_O = AclOperation
OPERATIONS: Final[Mapping[ResourceType, tuple[AclOperation, ...]]] = {
    ResourceType.TOPIC: (_O.READ, _O.WRITE, _O.CREATE, _O.DELETE, _O.ALTER, _O.DESCRIBE, _O.DESCRIBE_CONFIGS, _O.ALTER_CONFIGS),
    ResourceType.GROUP: (_O.READ, _O.DELETE, _O.DESCRIBE, _O.DESCRIBE_CONFIGS, _O.ALTER_CONFIGS),
    ResourceType.CLUSTER: (_O.CREATE, _O.ALTER, _O.DESCRIBE, _O.CLUSTER_ACTION, _O.DESCRIBE_CONFIGS, _O.ALTER_CONFIGS, _O.IDEMPOTENT_WRITE),
    ResourceType.TRANSACTIONAL_ID: (_O.WRITE, _O.DESCRIBE, _O.TWO_PHASE_COMMIT),
    ResourceType.DELEGATION_TOKEN: (_O.DESCRIBE,),
    ResourceType.USER: (_O.CREATE_TOKENS, _O.DESCRIBE_TOKENS),
}
"""The operations that each resource type supports."""
_IMPLIED_BY: Final = {_O.DESCRIBE: (_O.READ, _O.WRITE, _O.DELETE, _O.ALTER), _O.DESCRIBE_CONFIGS: (_O.ALTER_CONFIGS,)}


@lru_cache(maxsize=1_024)
def acl_host(host: str) -> str:
    """Format an address the way Java does, because Kafka matches ACL hosts against the Java string representation."""
    if ":" not in host:
        return host
    address = IPv6Address(host.partition("%")[0])
    return str(address.ipv4_mapped or ":".join(f"{int(group, 16):x}" for group in address.exploded.split(":")))


@lru_cache(maxsize=1_024)
def host_range(text: str) -> IPv4Network | IPv6Network | None:
    """Parse an ACL host in CIDR notation (KIP-1276). Return None if it is not in CIDR notation."""
    if not text.partition("/")[2].isdecimal():
        return None
    try:
        return ip_network(text, strict=False)
    except ValueError:
        return None


def _is_in_range(host: str, text: str) -> bool:
    addresses = host_range(text)
    try:
        return addresses is not None and ip_address(host) in addresses
    except ValueError:
        return False


class AclAction(NamedTuple):
    """An action that a client is attempting, to be checked by the authorizer."""

    principal: str
    host: str
    operation: AclOperation
    resource_type: ResourceType
    resource_name: str


class Acl(NamedTuple):
    """One access control entry. The field names match the metadata record."""

    resource_type: ResourceType
    resource_name: str
    pattern_type: PatternType
    principal: str
    host: str
    operation: AclOperation
    permission_type: Permission

    @classmethod
    def of(cls, resource: Any, entry: Any, pattern_type: int) -> Acl:
        """Build an ACL from a decoded message or metadata record.

        The resource, pattern type and entry are passed separately because the message types nest them differently. The message types also
        use different names for the pattern type field.
        """
        return cls(
            ResourceType(resource.resource_type),
            resource.resource_name,
            PatternType(pattern_type),
            entry.principal,
            entry.host,
            AclOperation(entry.operation),
            Permission(entry.permission_type),
        )

    def covers(self, name: str) -> bool:
        """Whether the entry's pattern matches the name of a resource."""
        if self.pattern_type is PatternType.PREFIXED:
            return name.startswith(self.resource_name)
        return self.resource_name in (name, WILDCARD)

    def concerns(self, principal: str, host: str, operation: AclOperation) -> bool:
        """Whether the ACL applies to a client's operation.

        An ALLOW entry also covers implied operations (Read implies Describe, for example), but a DENY entry does not.
        """
        if self.principal not in (principal, EVERY_USER) or not (self.host in (host, WILDCARD) or _is_in_range(host, self.host)):
            return False
        if self.operation in (operation, AclOperation.ALL):
            return True
        return self.permission_type is Permission.ALLOW and self.operation in _IMPLIED_BY.get(operation, ())


class AclFilter(NamedTuple):
    """A filter for ACL entries. A field that is None or ANY matches any value. ``AclFilter(*acl)`` matches only ``acl``."""

    resource_type: ResourceType = ResourceType.ANY
    resource_name: str | None = None
    pattern_type: PatternType = PatternType.ANY
    principal: str | None = None
    host: str | None = None
    operation: AclOperation = AclOperation.ANY
    permission_type: Permission = Permission.ANY

    def matches(self, acl: Acl) -> bool:
        """Whether an ACL entry matches this filter."""
        if self.pattern_type is PatternType.MATCH:
            has_name = self.resource_name is None or acl.covers(self.resource_name)
        else:
            has_name = self.resource_name in (None, acl.resource_name) and self.pattern_type in (PatternType.ANY, acl.pattern_type)
        return (
            has_name
            and self.resource_type in (ResourceType.ANY, acl.resource_type)
            and self.principal in (None, acl.principal)
            and self.host in (None, acl.host)
            and self.operation in (AclOperation.ANY, acl.operation)
            and self.permission_type in (Permission.ANY, acl.permission_type)
        )
