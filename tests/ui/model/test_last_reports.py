"""Tests for the offsets of a replica whose last reports were missed."""

import pytest

from kafkalab.engine.telemetry import levels as lv
from kafkalab.ui.model.cluster import ClusterModel
from tests.support.window.log_samples import ORDERS, quiet, tell_log


def after_kill(node_id):
    """Return a model in which a broker went down after it had reported the log end offset 10."""
    model = ClusterModel()
    cluster = quiet(model)
    cluster.kill(node_id)
    cluster.feed(model)
    tell_log(model, 10)
    model.apply([], {lv.ReplicaKey(node_id, *ORDERS): None}, 0, model.now_ms)
    return model


def report(model, node_id, *, end, high_watermark, isr=(), later_epochs=0):
    partition = model.partition(*ORDERS)
    level = lv.ReplicaLevel(bool(isr), partition.leader_epoch + later_epochs, 0, end, high_watermark, 100 * end, 1, isr)
    model.apply([], {lv.ReplicaKey(node_id, *ORDERS): level}, 0, model.now_ms)


@pytest.mark.parametrize(("later_epochs", "expected"), [(0, (12, 11)), (1, (10, 10))])
def test_a_dead_leader_has_what_its_followers_copied_from_it(later_epochs, expected):
    model = after_kill(1)
    report(model, 2, end=12, high_watermark=11, later_epochs=later_epochs)
    leader = model.partition(*ORDERS).replicas[1]
    assert (leader.log_end_offset, leader.high_watermark) == expected


@pytest.mark.parametrize(("isr", "expected"), [((1, 2, 3), 12), ((1, 3), 10)])
def test_a_dead_follower_has_what_was_committed_while_it_was_in_the_isr(isr, expected):
    model = after_kill(2)
    report(model, 1, end=14, high_watermark=12, isr=isr)
    assert model.partition(*ORDERS).replicas[2].log_end_offset == expected
