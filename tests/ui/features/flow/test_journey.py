"""Tests that the last step of a record's journey agrees with the trace."""

import pytest

from kafkalab.analysis.requests.transfers import Transfers
from kafkalab.engine.telemetry.share import InFlightKey, InFlightLevel, RangeInFlight, Setback
from kafkalab.ui.features.flow.journey import JourneyBuilder
from kafkalab.ui.features.flow.topic_clients import groups_of
from kafkalab.ui.model.cluster import ClusterModel
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec


@pytest.mark.parametrize(
    ("offset", "is_done"), [(2, True), (3, False), (4, False), (5, True)], ids=["finished", "archived", "acquired", "accepted out of order"]
)
def test_a_share_group_commits_records_one_by_one(offset: int, is_done: bool) -> None:
    cluster = SampleCluster(topics=[TopicSpec("orders", 1)], members=1)
    cluster.advance(1_000)
    events, levels, _ = cluster.drain()
    flight = InFlightLevel(
        leader_epoch=99,
        start_offset=4,
        end_offset=8,
        lock_duration_ms=1,
        delivery_limit=5,
        ranges=(RangeInFlight(4, 4, "acquired", 1), RangeInFlight(5, 7, "acknowledged", 1)),
        given_up=(Setback(0, 3, 3, "rejected", 1, "app", True),),
    )
    model = ClusterModel()
    model.apply(events, {**levels, InFlightKey(1, "billing", "orders", 0): flight}, 0, cluster.now_ms)
    builder = JourneyBuilder(model, model.partition("orders", 0), offset, None, Transfers())
    assert builder.build(groups_of(model, "orders"), is_lost=False).steps[-1].is_done is is_done
