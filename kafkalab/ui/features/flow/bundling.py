"""Folds the nodes of a large graph by name prefix, as the sidebar does. Does not use Qt."""

from collections import defaultdict
from collections.abc import Iterator
from functools import lru_cache
from typing import Final, NamedTuple

from kafkalab.ui.features.flow.project_scene import NodeId
from kafkalab.ui.itemmodels.name_folding import Branch, fold_names

BUNDLES_MAX: Final = 60


class Bundle(NamedTuple):
    """The nodes whose titles share a prefix, or a single node that shares none."""

    title: str
    members: frozenset[NodeId]


@lru_cache(maxsize=2)
def bundled(titles: frozenset[tuple[NodeId, str]]) -> tuple[Bundle, ...]:
    """Return the top level of the sidebar's tree, sorted by name. If there are too many entries, the largest are returned.

    The topics and the applications are cached, because names rarely change.
    """
    keys: defaultdict[str, list[NodeId]] = defaultdict(list)
    for key, title in titles:
        keys[title].append(key)
    bundles = []
    for entry in _opened(Branch("", len(keys), fold_names(keys))):
        if isinstance(entry, str):
            bundles += [Bundle(entry, frozenset({key})) for key in sorted(keys[entry])]
        else:
            bundles.append(Bundle(f"{entry.prefix}*", frozenset(key for name in entry.names() for key in keys[name])))
    largest = set(sorted(bundles, key=lambda bundle: -len(bundle.members))[:BUNDLES_MAX])
    return tuple(bundle for bundle in bundles if bundle in largest)


def _opened(parent: Branch) -> Iterator[Branch | str]:
    for child in parent.children:
        if isinstance(child, Branch) and child.is_heading_in(parent):
            yield from _opened(child)
        else:
            yield child
