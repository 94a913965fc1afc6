"""Fetches the timestamp of the record at each committed offset, so that lag can be shown as a duration. Timestamps are fetched only while
consumer groups are on screen.
"""

from functools import cached_property, partial
from typing import TYPE_CHECKING, Final

from PySide6.QtCore import QObject

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENT

if TYPE_CHECKING:
    from kafkalab.client.client import KafkaClient
    from kafkalab.ui.shell.changes.query import Query

ASK_INTERVAL_S: Final = 1.0
ATTACHED_ASK_INTERVAL_S: Final = 10.0
PLACES_PER_S: Final = 25
"""The number of timestamps is limited, because each one needs a whole batch."""
Place = tuple[str, TopicPartition]


class RecordTimes(QObject):
    """Polls the timestamp of the record at each committed offset, to compute lag in units of time. If a poll fails, the UI falls back to an
    estimate until the next poll.
    """

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context)
        self._context = context
        self._cluster = context.player.history.live
        self._history = context.player.history
        self._tracker = self._history.live.group_tracker
        self._due: list[tuple[Place, int, int]] = []
        context.changed.connect(self._fetch_if_due)

    @cached_property
    def _query(self) -> Query:
        # Import lazily, so that loading the Kafka client does not delay the window's first paint.
        from kafkalab.ui.shell.changes.query import Query

        return Query(self._context, self, lambda _: None)

    def _fetch_if_due(self) -> None:
        stage = self._context.stage
        is_wanted = not self._context.is_past and (stage.current == CLIENT or stage.tab.key == "groups")
        if is_wanted != self._tracker.is_fetching_times:
            self._history.edit(partial(_set_fetching, is_wanted))
        interval_s = ASK_INTERVAL_S if self._cluster.can("read_freely") else ATTACHED_ASK_INTERVAL_S
        if not is_wanted or not self._query.is_due(interval_s):
            return
        if due := self._due or self._missing_timestamps(list(self._cluster.groups.values())):
            shown = stage.page.subject and stage.page.subject.name
            due.sort(key=lambda entry: entry[0][0] != shown)
            count = round(PLACES_PER_S * interval_s)
            self._due = due[count:]
            self._query.ask(lambda client: _record_times(client, due[:count]), lambda times: self._history.edit(partial(_add_times, times)))

    def _missing_timestamps(self, groups: list[Group]) -> list[tuple[Place, int, int]]:
        """List the committed offsets whose record timestamp still has to be fetched. Each entry includes the partition's log
        start offset.
        """
        return [
            ((group.group_id, tp), place.committed, partition.log_start_offset)
            for group in groups
            for tp, place in group.partitions.items()
            if place.lag
            and self._tracker.is_before_samples(tp, place.committed)
            and self._tracker.record_times.get((group.group_id, tp), (-1,))[0] != place.committed
            and (partition := self._cluster.partition(*tp)) is not None
        ]


def _set_fetching(is_fetching: bool, cluster: ClusterModel) -> None:
    cluster.group_tracker.is_fetching_times = is_fetching


def _add_times(times: dict[Place, tuple[int, int]], cluster: ClusterModel) -> None:
    cluster.group_tracker.record_times.update(times)


def _record_times(client: KafkaClient, due: list[tuple[Place, int, int]]) -> dict[Place, tuple[int, int]]:
    from kafkalab.records.tracing.timestamps import timestamps_at

    positions = {(place, committed): (place[1], max(committed, log_start)) for place, committed, log_start in due}
    found = timestamps_at(client, positions.values())
    return {place: (committed, found[position]) for (place, committed), position in positions.items() if position in found}
