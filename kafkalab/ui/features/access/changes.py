"""Expresses an ACL change as a cluster command and as a ``kafka-acls`` command line."""

from typing import Final, NamedTuple

from kafkalab.engine.common.acls import WILDCARD, Acl, PatternType, Permission, ResourceType
from kafkalab.ui.bridge.calls import Call, call

_OPTIONS: Final = {ResourceType.USER: "--user-principal"}
"""Maps resource types to ``kafka-acls`` options. A type is listed only if its option name differs from the type name."""


class AclChange(NamedTuple):
    """An ACL to add or to remove."""

    acl: Acl
    adds: bool

    @property
    def reverse(self) -> AclChange:
        """Return the inverse of this ACL change."""
        return AclChange(self.acl, not self.adds)

    @property
    def call(self) -> Call:
        """Build the cluster command for this change, omitting arguments that have default values."""
        acl = self.acl
        options = {
            "prefixed": acl.pattern_type is PatternType.PREFIXED,
            "deny": acl.permission_type is Permission.DENY,
            "host": acl.host != WILDCARD and acl.host,
        }
        words = (acl.principal, acl.operation.word, acl.resource_type.word, acl.resource_name)
        return call(
            "add_acl" if self.adds else "remove_acl", *words, **{name: value for name, value in options.items() if value is not False}
        )

    @property
    def tool(self) -> list[str]:
        """The equivalent Kafka CLI command."""
        acl, side = self.acl, self.acl.permission_type.name.lower()
        words = ["kafka-acls", "--add" if self.adds else "--remove"]
        words += [f"--{side}-principal", acl.principal, "--operation", acl.operation.word]
        option = _OPTIONS.get(acl.resource_type, "--" + acl.resource_type.name.lower().replace("_", "-"))
        if acl.resource_type is ResourceType.CLUSTER:
            words.append(option)
        else:
            words += [f"{option}={acl.resource_name}"] if acl.resource_name.startswith("-") else [option, acl.resource_name]
        if acl.pattern_type is PatternType.PREFIXED:
            words += ["--resource-pattern-type", "prefixed"]
        if acl.host != WILDCARD:
            words += [f"--{side}-host", acl.host]
        return words
