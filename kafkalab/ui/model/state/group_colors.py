"""Gives each group the color that it has in every diagram."""

from collections import Counter
from typing import Final

from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.theme.tokens import GROUP_COLOURS_ON_LIGHT

_INDEXES: Final = range(len(GROUP_COLOURS_ON_LIGHT))


class GroupColors:
    """A group keeps its color until it is deleted. It gets the one that is rarest among its first topic's groups, and then among all."""

    def __init__(self) -> None:
        self._first_topics: dict[str, str] = {}
        self._uses: Counter[int] = Counter()
        self._uses_by_topic: Counter[tuple[str, int]] = Counter()

    def give(self, group: Group, topic: str) -> None:
        """Color a group that has begun to read a topic, unless it has a color."""
        if group.group_id not in self._first_topics:
            group.color_index = min(_INDEXES, key=lambda index: (self._uses_by_topic[topic, index], self._uses[index]))
            self._first_topics[group.group_id] = topic
            self._uses[group.color_index] += 1
            self._uses_by_topic[topic, group.color_index] += 1

    def release(self, group: Group) -> None:
        """Free the color of a deleted group."""
        if (topic := self._first_topics.pop(group.group_id, None)) is not None:
            key = topic, group.color_index
            self._uses[group.color_index] -= 1
            self._uses_by_topic[key] -= 1
            if not self._uses_by_topic[key]:
                del self._uses_by_topic[key]
