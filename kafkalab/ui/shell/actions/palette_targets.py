"""Finds the topics, partitions and groups that an action can run on, from the kinds in its ``on`` and the answers of its ``why_not``."""

from collections.abc import Iterator
from typing import Final, NamedTuple

from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.widgets.actions import Action

_ITEM_KINDS: Final = frozenset({*TOPIC_KINDS, LinkKind.GROUP, LinkKind.APPLICATION, LinkKind.CLIENT})


class Target(NamedTuple):
    """An item that an action applies to."""

    link: Link
    name: str
    reason: str
    """Why the action cannot run on this item now. Empty if it can."""


def asked_kinds(action: Action) -> list[LinkKind]:
    """Return the kinds of item that the palette may ask for before it runs an action."""
    if LinkKind.NODE in action.on:
        return []
    part = LinkKind.TOPIC if LinkKind.TOPIC in action.on else LinkKind.PARTITION
    return [kind for kind in (part, LinkKind.GROUP) if kind in action.on]


def needs_item(action: Action) -> bool:
    """Whether an action makes sense only for an item, and not for a list page or the whole cluster."""
    return bool(asked_kinds(action)) and _ITEM_KINDS.issuperset(action.on)


def item_in_view(context: WindowContext, action: Action) -> Link | None:
    """Return the selected item or else the page's item, if the action applies to it."""
    links = (context.selection.link, context.stage.page.subject)
    return next((link for link in links if link is not None and link.kind in action.on and context.cluster.exists(link)), None)


def targets_of(context: WindowContext, action: Action) -> Iterator[Target]:
    """Yield each item that would offer the action if it were selected."""
    for link, name in _items(context, action):
        with context.selection.assuming(link):
            target = Target(link, name, action.why_not()) if action.is_offered() else None
        if target is not None:
            yield target


def _items(context: WindowContext, action: Action) -> Iterator[tuple[Link, str]]:
    cluster = context.cluster
    kinds = asked_kinds(action)
    if LinkKind.TOPIC in kinds:
        yield from ((topic.link, topic.name) for topic in cluster.sorted_topics)
    if LinkKind.GROUP in kinds:
        yield from ((cluster.groups[name].link, name) for name in sorted(cluster.groups))
        if LinkKind.APPLICATION in action.on:
            # The other applications are reached through their groups.
            yield from ((app.link, app.label) for app in cluster.applications.values() if not app.groups)
    if LinkKind.PARTITION in kinds:
        for topic in cluster.sorted_topics:
            yield from ((partition.link, str(partition.topic_partition)) for partition in topic.sorted_partitions)
