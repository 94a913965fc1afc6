"""Tests that the entry of a dead-letter topic accounts for the records that were resent."""

import pytest

from kafkalab.analysis.ranking import Rank
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Partition, Replica, Topic
from kafkalab.ui.model.ranking.of_records import dead_letter_entries
from kafkalab.ui.model.ranking.resent import ResentRecords

NAME = "orders-dlq"


def topic_of(start=0, end=3, topic_id="first"):
    partition = Partition(NAME, 0, leader=1, replicas={1: Replica(NAME, 0, 1, log_start_offset=start, high_watermark=end)})
    return Topic(NAME, topic_id, partitions={0: partition})


def entry_after(*resends, topic=None, now_ms=2.0):
    resent = ResentRecords()
    for offsets in resends:
        resent.add(topic_of(), [(0, offset) for offset in offsets], 2.0)
    cluster = ClusterModel()
    cluster.now_ms = now_ms
    cluster.topics[NAME] = topic or topic_of()
    (entry,) = dead_letter_entries(cluster, resent)
    return entry


def test_the_entry_says_how_many_were_resent(snapshot):
    assert [entry_after(offsets).headline for offsets in ([], [1], [0, 2], [0, 1, 2])] == snapshot


@pytest.mark.parametrize(("resends", "rank"), [([[0, 1], [2]], Rank.ADVICE), ([[0, 1], [1]], Rank.WARNING)])
def test_it_is_a_warning_until_each_record_was_resent(resends, rank):
    assert entry_after(*resends).rank is rank


@pytest.mark.parametrize("topic", [topic_of(end=4), topic_of(start=3, end=4), topic_of(topic_id="recreated")])
def test_a_new_dead_letter_is_a_warning_again(topic):
    assert entry_after([0, 1, 2], topic=topic).rank is Rank.WARNING


def test_it_is_a_warning_when_rewound_to_before_the_resend():
    assert entry_after([0, 1, 2], now_ms=1.0).rank is Rank.WARNING
