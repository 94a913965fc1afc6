"""Indexes ACLs by resource pattern, so that an authorization check reads only the ACLs for the resource being accessed."""

from collections import Counter
from collections.abc import Iterator

from kafkalab.engine.common.acls import WILDCARD, Acl, AclAction, AclFilter, PatternType, Permission, ResourceType


class AclIndex[Id]:
    """An index of ACL entries and their ids."""

    def __init__(self) -> None:
        self.acls: dict[Id, Acl] = {}
        self._by_pattern: dict[tuple[ResourceType, str, PatternType], dict[Id, Acl]] = {}
        self._prefix_lengths: Counter[int] = Counter()

    def put(self, acl_id: Id, acl: Acl | None) -> None:
        """Store an ACL under ``acl_id``, or remove the entry if ``acl`` is None."""
        if (old := self.acls.pop(acl_id, None)) is not None:
            entries = self._by_pattern[old[:3]]
            del entries[acl_id]
            if not entries:
                del self._by_pattern[old[:3]]
            if old.pattern_type is PatternType.PREFIXED:
                self._prefix_lengths -= Counter([len(old.resource_name)])
        if acl is not None:
            self.acls[acl_id] = self._by_pattern.setdefault(acl[:3], {})[acl_id] = acl
            if acl.pattern_type is PatternType.PREFIXED:
                self._prefix_lengths[len(acl.resource_name)] += 1

    def matching(self, wanted: AclFilter) -> dict[Id, Acl]:
        """Return the ACL entries that match a filter."""
        candidates = self.acls
        is_exact = wanted.resource_type is not ResourceType.ANY and wanted.pattern_type in (PatternType.LITERAL, PatternType.PREFIXED)
        if is_exact and wanted.resource_name is not None:
            candidates = self._by_pattern.get((wanted.resource_type, wanted.resource_name, wanted.pattern_type), {})
        return {acl_id: acl for acl_id, acl in candidates.items() if wanted.matches(acl)}

    def of_resource(self, resource_type: ResourceType, name: str) -> Iterator[Acl]:
        """Yield the ACL entries whose patterns match a resource, regardless of principal."""
        prefixes = [(name[:length], PatternType.PREFIXED) for length in self._prefix_lengths if length <= len(name)]
        for pattern in ((name, PatternType.LITERAL), *prefixes, (WILDCARD, PatternType.LITERAL)):
            if entries := self._by_pattern.get((resource_type, *pattern)):
                yield from entries.values()

    def deciding(self, action: AclAction) -> Acl | None:
        """Return the ACL that allows or denies the action, if any. A DENY entry takes precedence over an ALLOW entry."""
        allowing = None
        for acl in self.of_resource(action.resource_type, action.resource_name):
            if acl.concerns(action.principal, action.host, action.operation):
                if acl.permission_type is not Permission.ALLOW:
                    return acl
                allowing = allowing or acl
        return allowing
