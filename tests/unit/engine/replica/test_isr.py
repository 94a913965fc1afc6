"""Unit tests for the leader's ISR tracking. test_replication.py tests ISR tracking together with logs and a controller."""

import uuid

import pytest

from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.metadata_records import BrokerRegistrationChangeRecord, RegisterBrokerRecord
from kafkalab.engine.replica.isr import Isr
from kafkalab.engine.replica.registered_brokers import RegisteredBrokers
from kafkalab.engine.replica.remote import UNKNOWN_BROKER_EPOCH

LAG_MS = 100.0
END = 10


@pytest.fixture
def image() -> MetadataImage:
    """Brokers 1 to 3, with epochs 11 to 13."""
    image = MetadataImage()
    for broker_id in (1, 2, 3):
        epoch = 10 + broker_id
        image.replay(RegisterBrokerRecord(broker_id=broker_id, broker_epoch=epoch, incarnation_id=uuid.UUID(int=epoch)), offset=epoch)
        image.replay(BrokerRegistrationChangeRecord(broker_id=broker_id, broker_epoch=epoch, fenced=-1), offset=epoch)
    return image


@pytest.fixture
def isr(image: MetadataImage) -> Isr:
    """Broker 1 leads, 2 is in sync."""
    isr = Isr(1, RegisteredBrokers(image), LAG_MS)
    isr.assign((1, 2, 3))
    isr.commit((1, 2))
    return isr


def test_a_replica_joins_with_everything_that_is_required(isr: Isr) -> None:
    replica = isr.remotes[3]
    replica.fetched(4, 0, 13, END, 0.0)
    assert not isr.may_join(replica, 5, END, 0.0)
    assert isr.may_join(replica, 4, END, 0.0)


def test_an_isr_that_is_too_small_takes_only_replicas_that_are_caught_up(isr: Isr) -> None:
    isr.min_size = 3
    replica = isr.remotes[3]
    replica.fetched(4, 0, 13, END, 0.0)
    assert not isr.may_join(replica, 4, END, 0.0)
    replica.fetched(END, 0, 13, END, 1.0)
    assert isr.may_join(replica, 4, END, 1.0)


def test_a_fenced_or_restarted_broker_does_not_join(isr: Isr, image: MetadataImage) -> None:
    replica = isr.remotes[3]
    replica.fetched(END, 0, 12, END, 0.0)
    assert not isr.may_join(replica, 0, END, 0.0)
    replica.fetched(END, 0, 13, END, 0.0)
    assert isr.may_join(replica, 0, END, 0.0)
    image.replay(BrokerRegistrationChangeRecord(broker_id=3, broker_epoch=13, fenced=1), offset=99)
    assert not isr.may_join(replica, 0, END, 0.0)


def test_in_a_new_leader_epoch_a_replica_has_to_fetch_before_it_joins(isr: Isr) -> None:
    """The replica may have been removed and re-added in one metadata update, leaving it with an empty log."""
    replica = isr.remotes[3]
    replica.fetched(END, 0, 13, END, 0.0)
    assert isr.may_join(replica, 0, END, 0.0)
    replica.reset(1.0, END, is_same_leader=True, in_sync=False)
    assert not isr.may_join(replica, 0, END, 1.0)
    assert not isr.is_about_to_join(replica, END, 1.0)
    replica.fetched(END, 0, 13, END, 2.0)
    assert isr.may_join(replica, 0, END, 2.0)


def test_a_member_that_was_removed_is_waited_for_only_once_it_fetches_again(isr: Isr) -> None:
    """The replica's disk may have failed while its broker is still alive."""
    replica = isr.remotes[2]
    replica.fetched(END, 0, 12, END, 0.0)
    assert isr.is_about_to_join(replica, END + 1, 1.0)
    isr.commit((1,))
    assert not isr.is_about_to_join(replica, END + 1, 1.0)
    replica.fetched(END, 0, 12, END + 1, 2.0)
    assert isr.is_about_to_join(replica, END + 1, 2.0)


def test_while_a_change_is_in_flight_the_larger_isr_counts(isr: Isr) -> None:
    isr.remotes[3].fetched(END, 0, 13, END, 0.0)
    proposal = isr.propose((1, 2, 3), 3, 5, 6)
    # Broker 2 has not fetched in this leader epoch.
    assert (proposal.broker_epochs, proposal.leader_epoch, proposal.partition_epoch) == ((11, UNKNOWN_BROKER_EPOCH, 13), 5, 6)
    assert (isr.committed, isr.maximal, isr.remotes[3].in_maximal_isr) == ((1, 2), {1, 2, 3}, True)
    isr.commit((1, 2))
    assert (isr.pending, isr.maximal, isr.remotes[3].in_maximal_isr) == (None, {1, 2}, False)
    isr.propose((1,), None, 5, 6)
    assert isr.maximal == {1, 2}


def test_an_isr_member_lags_only_after_the_maximum_lag_time(isr: Isr) -> None:
    isr.remotes[2].fetched(END, 0, 12, END, 0.0)
    assert isr.lagging(END, 10 * LAG_MS) == ()
    assert isr.lagging(END + 1, LAG_MS) == ()
    assert isr.lagging(END + 1, LAG_MS + 1) == (2,)
