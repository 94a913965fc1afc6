"""Tests the records of a leader that was elected before it had learned the last high watermark."""

from dataclasses import replace

import pytest

from kafkalab.ui.features.flow.paced_topic import _paced_partition
from kafkalab.ui.features.flow.row_contents import lane_of
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.log_view.lanes import RecordKind
from kafkalab.ui.model.state.advances import Gauge
from tests.support.window.log_samples import ORDERS, quiet, tell_log

pytestmark = pytest.mark.integration


@pytest.mark.parametrize(("is_unclean", "is_paced", "first"), [(False, False, 16), (False, True, 16), (True, False, 15)])
def test_what_the_old_leader_replicated_stays_replicated(is_unclean: bool, is_paced: bool, first: int) -> None:
    model = ClusterModel()
    cluster = quiet(model)
    tell_log(model, 16)
    cluster.kill(1)
    cluster.run(model, 10_000, 250)
    tell_log(model, 18, on=(2, 3), high_watermark=15)
    partition = model.partition(*ORDERS)
    if is_unclean:
        partition.election = replace(partition.election, method="unclean")
    if is_paced:
        partition = _paced_partition(partition, {Gauge("log end", partition.leader): 17})
    lane = lane_of(model, partition, partition.leader_replica, 0)
    assert [span.first for span in lane.spans if span.kind is RecordKind.UNREPLICATED] == [first]
