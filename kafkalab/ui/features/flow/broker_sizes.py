"""Divides the height of the topic diagram's middle column among the brokers and their replicas. Does not use Qt.

After a failover, the room follows the leaders. The broker whose button is under the pointer keeps its place. Nothing else moves a card.
"""

from collections.abc import Mapping, Sequence
from math import ceil
from types import MappingProxyType
from typing import Final, NamedTuple

from kafkalab.ui.features.flow.topic_scene import Broker, partition_name
from kafkalab.ui.widgets.figures.shapes import Box, clamp
from kafkalab.ui.widgets.log_strip.pins import PIN_PITCH, PIN_PITCH_MIN

CARD_GAP: Final = 6
CARD_FOOT: Final = 3
HEAD_HEIGHT, TIGHT_HEAD_HEIGHT = 30, 25
FOLLOWERS_LINE: Final = 17
"""The height of the line that lists a broker's followers when they have no rows."""
LABEL_LINE, TALL_LABEL_LINE = 15, 26
"""The height of a row's label when it is above the strip."""
ROOMY_HEIGHT: Final = 480
NARROW_WIDTH: Final = 430
"""In a narrower card, each row's label is above its strip, or is abbreviated if the rows are low."""
STACKED_ROW_MIN: Final = 54
STRIP_HEIGHT: Final = 23
STRIP_HEIGHT_MAX: Final = 40
READABLE_STRIP_HEIGHT: Final = 18
PIN_HEAD_HEIGHT: Final = 6
READABLE_ROW_HEIGHT: Final = READABLE_STRIP_HEIGHT + PIN_PITCH + 3
"""A leader's strip and one line of pins."""
TALL_STRIP_HEIGHT_MAX, NARROW_STRIP_HEIGHT_MAX = 84, 54
THIN_ROW_HEIGHT: Final = 15
ROW_HEIGHT_MIN: Final = 21
"""If the average row would be lower, followers are folded into their leader's row."""
FOLDED_ROW_MIN, FOLDED_ROW_MAX = 36, 72
TALL_ROW_MIN, TALL_ROW_MAX = 96, 160
ROW_MARGIN: Final = 4
UNFOLDED_PARTITIONS_MAX: Final = 3
"""Up to this many partitions, followers keep their own rows even in a small view, because the lessons on replication point at them."""


class RowSize(NamedTuple):
    height: int
    strip_height: int


def _leaders(broker: Broker) -> int:
    return sum(row.is_main for row in broker.rows)


def _is_idle_and_down(broker: Broker) -> bool:
    return broker.is_down and not _leaders(broker)


class BrokerSizes:
    """The sizes of the brokers' cards and rows.

    :param pin_lines: the number of pins that a leader's row should have room for.
    :param kept: the added heights of the first brokers, which must not change.
    """

    def __init__(self, brokers: Sequence[Broker], column: Box, pin_lines: int, kept: Mapping[int, int] = MappingProxyType({})) -> None:
        self.head_height = HEAD_HEIGHT if column.height >= ROOMY_HEIGHT else TIGHT_HEAD_HEIGHT
        self._pins_height = pin_lines * PIN_PITCH
        room = column.height + CARD_GAP - len(brokers) * (self.head_height + CARD_FOOT + CARD_GAP)
        replicas = sum(broker.replica_count for broker in brokers)
        partitions = sum(row.is_main for broker in brokers for row in broker.rows)
        self._replication_factor = max(replicas / max(partitions, 1), 1)
        average = room / max(replicas, 1)
        least = ROW_HEIGHT_MIN
        is_crowded = average < least and partitions > UNFOLDED_PARTITIONS_MAX and replicas > partitions
        self._may_fold = partitions > UNFOLDED_PARTITIONS_MAX
        self.is_folded = is_crowded or any(broker.followed_partitions for broker in brokers)
        self._followers_height = 0
        if self.is_folded:
            planned = sum(map(self._planned_rows, brokers))
            average = (room - len(brokers) * FOLLOWERS_LINE) / max(planned, 1)
            self._row_height = clamp(average, FOLDED_ROW_MIN, FOLDED_ROW_MAX)
            # The followers are listed in the heading if that keeps the last broker in view.
            spare = int(room - planned * self._row_height) // len(brokers)
            self._followers_height = spare if 0 <= spare < FOLLOWERS_LINE else FOLLOWERS_LINE
        else:
            # Without followers, no row can give room to the pins of another.
            least += PIN_PITCH if replicas == partitions else 0
            self._row_height = clamp(average, least, TALL_ROW_MAX)
        self.is_tall = self._row_height >= TALL_ROW_MIN
        is_narrow = column.width < NARROW_WIDTH
        self._highest_strip = STRIP_HEIGHT_MAX
        self.label_height = 0
        if self.is_tall:
            self.label_height = TALL_LABEL_LINE
            self._highest_strip = NARROW_STRIP_HEIGHT_MAX if is_narrow else TALL_STRIP_HEIGHT_MAX
        elif is_narrow and self._row_height >= STACKED_ROW_MIN and not self.is_folded:
            self.label_height = LABEL_LINE
        self.is_abbreviated = is_narrow and not self.label_height
        self.is_terse = is_narrow and self.is_folded
        """Whether the columns beside the strips give up their words, because the followers' chips need the width."""
        self.added_heights: dict[int, int] = {}
        """How much each broker has gained or given up, compared with an even spread of the leaders."""
        if not self.is_tall:
            self._follow_leaders(brokers, kept)

    def _follow_leaders(self, brokers: Sequence[Broker], kept: Mapping[int, int]) -> None:
        """Divide the height again, so that all leaders have equal rows wherever they are."""
        free = [broker for broker in brokers if broker.node_id not in kept]
        room = sum(map(self._body_height, free)) - sum(kept.values())
        is_uneven = any(_is_idle_and_down(broker) or _leaders(broker) > self._even_share(broker) for broker in brokers)
        if not is_uneven and not any(kept.values()):
            return
        heights = self._divided(free, room)
        self.added_heights = {**kept, **{broker.node_id: heights[broker.node_id] - self._body_height(broker) for broker in free}}

    def _divided(self, brokers: Sequence[Broker], room: int) -> dict[int, int]:
        """Return the height of each broker's rows. Followers get more than the minimum only when the leaders have enough."""
        thin = THIN_ROW_HEIGHT + self.label_height
        counts = {broker.node_id: broker.replica_count - _leaders(broker) for broker in brokers}
        heights = {node_id: FOLLOWERS_LINE if self.is_folded else count * thin for node_id, count in counts.items()}
        leaders = sum(map(_leaders, brokers))
        followers = {broker.node_id: counts[broker.node_id] for broker in brokers if not _is_idle_and_down(broker)}
        spare = room - sum(heights.values())
        wanted = max(self.label_height + STRIP_HEIGHT + 2 * PIN_PITCH + ROW_MARGIN, self._row_height)
        widening = 0 if self.is_folded else clamp((spare - leaders * wanted) // max(sum(followers.values()), 1), 0, self._row_height - thin)
        leader_height = max((spare - widening * sum(followers.values())) // max(leaders, 1), THIN_ROW_HEIGHT)
        for broker in brokers:
            heights[broker.node_id] += _leaders(broker) * leader_height + followers.get(broker.node_id, 0) * widening
        return heights

    def _planned_rows(self, broker: Broker) -> int:
        """Return the number of rows that a broker has when the leaders are evenly spread."""
        return self._even_share(broker) if self.is_folded else broker.replica_count

    def _even_share(self, broker: Broker) -> int:
        return ceil(broker.replica_count / self._replication_factor - 0.01)

    def with_room_for_leaders(self, broker: Broker, *, names_topics: bool) -> Broker:
        """Fold the in-sync followers of a broker that has taken over so many partitions that their rows would not be readable."""
        leaders = _leaders(broker)
        needed = leaders * READABLE_ROW_HEIGHT + (len(broker.rows) - leaders) * THIN_ROW_HEIGHT
        if not self._may_fold or leaders <= self._even_share(broker) or needed <= self._body_height(broker):
            return broker
        folded = [row for row in broker.rows if row.in_isr and not row.is_main]
        names = (partition_name(row, names_topics=names_topics) for row in folded)
        return broker._replace(
            rows=tuple(row for row in broker.rows if row not in folded), followed_partitions=(*broker.followed_partitions, *names)
        )

    def has_followers_line(self, broker: Broker) -> bool:
        """Whether the folded followers are listed below the rows. If the leaders need that room, they are listed in the heading."""
        return bool(broker.followed_partitions) and len(broker.rows) * READABLE_ROW_HEIGHT + FOLLOWERS_LINE <= self._body_height(broker)

    def _body_height(self, broker: Broker) -> int:
        planned = self._planned_rows(broker) * self._row_height + self._followers_height
        # A broker may come to lead all of its replicas.
        return max(planned, broker.replica_count * THIN_ROW_HEIGHT) + self.added_heights.get(broker.node_id, 0)

    def card_height(self, broker: Broker) -> int:
        return self.head_height + self._body_height(broker) + CARD_FOOT

    def rows(self, broker: Broker) -> list[RowSize]:
        """Size a broker's rows. They are equal if there is room. Otherwise, followers give way to the pins below the leaders."""
        leaders = _leaders(broker)
        followers = len(broker.rows) - leaders
        body = self._body_height(broker) - (FOLLOWERS_LINE if self.has_followers_line(broker) else 0)
        wanted = self.label_height + STRIP_HEIGHT + self._pins_height + ROW_MARGIN
        even = min(body // max(len(broker.rows), 1), max(self._row_height, wanted))
        leader_height = follower_height = even
        if leaders and followers and wanted > even:
            thin = min(THIN_ROW_HEIGHT + self.label_height * 3 // 4, even)
            follower_height = clamp((body - leaders * wanted) / followers, thin, even)
            leader_height = (body - followers * follower_height) // leaders
        # Pins share their lines, and then lose their labels, before a leader's strip becomes unreadable.
        room = leader_height - self.label_height - 1
        pins_height = PIN_PITCH + (PIN_PITCH_MIN if room >= READABLE_STRIP_HEIGHT + PIN_PITCH + PIN_PITCH_MIN else 0)
        readable = clamp(room - pins_height, READABLE_STRIP_HEIGHT, STRIP_HEIGHT)
        lowest = clamp(room - PIN_HEAD_HEIGHT, THIN_ROW_HEIGHT - 2, readable) if leaders else STRIP_HEIGHT
        strip_height = clamp(leader_height - wanted + STRIP_HEIGHT, lowest, self._highest_strip)
        heights = (leader_height if row.is_main else follower_height for row in broker.rows)
        return [RowSize(height, min(height - self.label_height - 2, strip_height)) for height in heights]
