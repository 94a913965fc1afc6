"""Tracks which group the Groups view displays."""

from __future__ import annotations

from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.shell.context import WindowContext


class ChosenGroup:
    """Tracks the most recently selected group. Defaults to the first group in alphabetical order."""

    def __init__(self, context: WindowContext) -> None:
        self._cluster = context.cluster
        self._group_id = ""
        context.selection.changed.connect(self._on_selection_changed)

    def __call__(self) -> Group | None:
        groups = self._cluster.groups
        return groups.get(self._group_id) or groups.get(min(groups, default=""))

    def _on_selection_changed(self, link: Link | None) -> None:
        if link is not None and link.kind is LinkKind.GROUP:
            self._group_id = link.name
