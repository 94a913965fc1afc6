"""Tests that the entry of a dead-letter topic counts its records, and accounts for those that were resent."""

import pytest

from kafkalab.analysis.ranking import Rank
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.entities import Partition, Replica, Topic
from kafkalab.ui.model.ranking.of_records import dead_letter_entries
from kafkalab.ui.model.ranking.resent import ResentRecords

NAME = "orders-dlq"


def topic_of(start=0, end=3, topic_id="first", compacted=0):
    replica = Replica(NAME, 0, 1, log_start_offset=start, high_watermark=end, empty_offsets=compacted)
    partition = Partition(NAME, 0, leader=1, replicas={1: replica})
    return Topic(NAME, topic_id, partitions={0: partition})


def entry_after(*resends, topic=None, now_ms=2.0, attachment=None):
    resent = ResentRecords()
    for offsets in resends:
        resent.add(topic_of(), [(0, offset) for offset in offsets], 2.0)
    cluster = ClusterModel()
    cluster.now_ms = now_ms
    cluster.attachment = attachment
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


def test_compacted_records_are_not_counted():
    assert entry_after(topic=topic_of(end=9, compacted=6)).label == entry_after().label


def test_a_resent_record_that_was_compacted_does_not_stand_for_its_successor():
    assert entry_after([0, 1], topic=topic_of(compacted=1)).rank is Rank.WARNING


def test_the_count_of_an_attached_cluster_is_an_upper_bound(snapshot):
    entry = entry_after(attachment=Attachment("localhost:9092"))
    assert [entry.headline, entry.label] == snapshot


def test_a_follower_gives_the_count_until_the_new_leader_has_reported():
    topic = topic_of()
    topic.partitions[0].leader = 2
    topic.partitions[0].replicas[2] = Replica(NAME, 0, 2, high_watermark=-1)
    assert entry_after(topic=topic).label == entry_after().label
