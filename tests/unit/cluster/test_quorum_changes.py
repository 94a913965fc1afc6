"""Tests for adding and removing controllers in a running cluster (KIP-853)."""

from pathlib import Path

import pytest

from kafkalab.client.quorum import describe_quorum
from kafkalab.cluster.errors import HostError
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.lab.api import Lab

QUICK = {"controller.quorum.fetch.timeout.ms": "300", "controller.quorum.election.timeout.ms": "300"}


def voters(lab: Lab) -> set[int]:
    with lab._admin.task("Describing the quorum", 10.0) as client:
        return {voter.replica_id for voter in describe_quorum(client)[0].current_voters}


@pytest.mark.real_timeouts
def test_a_controller_joins_another_leaves_and_all_is_remembered(tmp_path: Path) -> None:
    with Lab(brokers=1, controllers=3, data_dir=tmp_path, config=QUICK) as lab:
        lab.create_topic("before", 1, 1)
        added = lab.add_controller()
        assert added == 104 and added in lab.controller_ids
        assert voters(lab) == {101, 102, 103, 104}
        leader = lab.describe().controller
        lab.remove_controller(leader)
        assert leader not in lab.controller_ids and voters(lab) == {101, 102, 103, 104} - {leader}
        with lab._admin.task("Unregistering", 10.0) as client:
            assert (
                client.send(None, ApiKey.UNREGISTER_CONTROLLER, {"controller_id": leader}).error_code == Errors.CONTROLLER_ID_NOT_REGISTERED
            )
        lab.create_topic("after", 1, 1)
        left = next(voter_id for voter_id in (101, 102, 103) if voter_id != leader)
        lab.kill(left)
        lab.create_topic("by-two-of-three", 1, 1)
        lab.remove_controller(left)
        lab.create_topic("by-both-of-two", 1, 1)
        with pytest.raises(HostError, match="only a dedicated controller"):
            lab.remove_controller(1)
    with Lab(brokers=1, controllers=3, data_dir=tmp_path, config=QUICK) as lab:
        assert set(lab.controller_ids) == voters(lab) == {101, 102, 103, 104} - {leader, left}
        assert {"before", "after", "by-two-of-three", "by-both-of-two"} <= set(lab.describe().topics)
        first, last = lab.controller_ids
        lab.remove_controller(first)
        with pytest.raises(HostError, match="only voter"):
            lab.remove_controller(last)
        assert set(lab.controller_ids) == voters(lab) == {last}
