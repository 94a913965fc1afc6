"""Tests that members are tracked correctly regardless of whether the event or the captured request arrives first."""

from types import SimpleNamespace

import pytest

from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.members import Members
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.rebalances import MemberStep, RebalanceStepped


@pytest.mark.parametrize(("joined_ms", "is_member"), [(10.0, False), (30.0, True)])
def test_member_removal_and_join_are_ordered_by_time_not_by_arrival(joined_ms: float, is_member: bool) -> None:
    members = Members()
    gone = (MemberStep("a", "gone"),)
    members.record_removed_members(
        RebalanceStepped(at_ms=20.0, node_id=1, group_id="billing", coordinator_epoch=0, generation=1, members=gone)
    )
    members.learn(
        SimpleNamespace(
            row=SimpleNamespace(api_key=ApiKey.JOIN_GROUP, error_code=0, topics=("orders",)),
            request=SimpleNamespace(protocol_type="consumer", group_id="billing", group_instance_id=None, rebalance_timeout=1_000),
            response=SimpleNamespace(member_id="a"),
            client=Client("job.py", "brief"),
            at_ms=joined_ms,
            id=1,
            connection=(1, 0.0, 1),
        )
    )
    assert bool(members.of_client(Client("job.py", "brief"), 40.0)) is is_member
