"""Tests for the quorum and link values available to lessons."""

from contextlib import closing

from kafkalab.engine.telemetry.events import QuorumLeaderElected, VoteAnswered
from kafkalab.engine.telemetry.levels import LinksKey, LinksLevel, LinkState, QuorumKey, QuorumLevel
from kafkalab.learn.lessons.facts import ClusterObserver
from kafkalab.learn.lessons.quantities import QUANTITIES
from tests.support.lessons import PlayedCluster


def read(observer, name, *arguments):
    return QUANTITIES[name].measure(observer.look(), *arguments)


def member(state, log_end_offset):
    return QuorumLevel(state=state, epoch=2, leader_id=102, high_watermark=9, log_end_offset=log_end_offset, voters=(101, 102, 103))


def test_a_vote_is_split_when_two_candidates_reject_each_other_and_none_wins():
    cluster = PlayedCluster()

    def refuse(epoch, *pairs, pre_vote=False):
        for voter, candidate in pairs:
            cluster.hub.emit(VoteAnswered(at_ms=0, node_id=voter, candidate_id=candidate, epoch=epoch, granted=False, pre_vote=pre_vote))

    with closing(ClusterObserver(cluster.stage)) as observer:
        refuse(2, (101, 102), (102, 101), pre_vote=True)
        refuse(3, (101, 102))
        refuse(4, (101, 102), (102, 101))
        cluster.hub.emit(QuorumLeaderElected(at_ms=0, node_id=101, epoch=4, votes=(101, 103), cause=""))
        assert (read(observer, "split-votes"), read(observer, "split-epoch")) == (0, None)
        refuse(5, (101, 102), (102, 101))
        assert (read(observer, "split-votes"), read(observer, "split-epoch")) == (1, 5)


def test_an_observer_and_a_voter_that_is_behind_are_not_in_sync():
    cluster = PlayedCluster()
    for node_id, level in {1: member("observer", 9), 102: member("leader", 9), 103: member("follower", 8)}.items():
        cluster.hub.level(QuorumKey(node_id), level)
    with closing(ClusterObserver(cluster.stage)) as observer:
        assert (read(observer, "voters"), read(observer, "voters-in-sync")) == (3, 1)
        assert [read(observer, "standby-controller", number) for number in (1, 2)] == [103, None]
        assert read(observer, "quorum-state", 101) is None
        cluster.hub.level(QuorumKey(103), member("follower", 9))
        assert read(observer, "voters-in-sync") == 2


def test_a_link_is_cut_for_both_ends_and_delayed_in_one_direction():
    cluster = PlayedCluster()
    cluster.hub.level(LinksKey(), LinksLevel(links=(LinkState(1, 2, True, 0, 0, 0, 0), LinkState(1, 3, False, 1500, 0, 0, 0))))
    with closing(ClusterObserver(cluster.stage)) as observer:
        assert [read(observer, "link", *ends) for ends in ((1, 2), (2, 1), (1, 3))] == ["cut", "cut", "open"]
        assert [read(observer, "link-delay", *ends) for ends in ((1, 3), (3, 1))] == [1500, 0]
