"""Tests that cluster messages reach the UI with their templates and have Korean translations."""

import re

import pytest

from kafkalab.cluster.errors import HostError
from kafkalab.cluster.options import ClusterOptions
from kafkalab.engine.telemetry.events import NodeKilled, QuorumLeaderElected, TopicCreationFailed
from kafkalab.lab.remote_host import RemoteClusterHost
from kafkalab.simulator.run import RunSettings, run_seed
from kafkalab.ui.language import tr_message
from tests.support.thorough import thorough
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.integration, pytest.mark.usefixtures("korean")]

ENGLISH_PHRASE = re.compile(r"[a-z]{2} [a-z]{2}")


@pytest.mark.expects_warnings
@pytest.mark.parametrize("protocol", ["classic", thorough("consumer")])
def test_no_cause_of_a_simulated_failure_stays_english(protocol):
    outcomes = run_seed(1, RunSettings(minutes=0.5, partitions=3, producers=1, rate=1.0, kinds=("kill",), group_protocol=protocol))
    causes = {tr_message(getattr(timed.event, "cause", "")) for timed in outcomes.events}
    assert len(causes) > 10
    assert [cause for cause in causes if ENGLISH_PHRASE.search(cause)] == []


def test_templates_come_from_a_node_process_through_the_host_process(tmp_path):
    host = RemoteClusterHost(ClusterOptions(brokers=1, controllers=1, combined=True, port=0, data_dir=tmp_path, isolation="process"))
    reader, causes = host.hub.open_reader(), {}

    def was_told(kind):
        causes.update((type(event), tr_message(getattr(event, "cause", ""))) for event in reader.drain(10_000)[0])
        return kind in causes

    try:
        host.start()
        host.wait_until_ready(60)
        with pytest.raises(HostError):
            host.create_topic("..")
        with pytest.raises(HostError) as refused:
            host.resume(1)
        wait_for(lambda: was_told(TopicCreationFailed), "the refusal is reported")
        host.power_loss(1)
        wait_for(lambda: was_told(NodeKilled), "the power loss is reported")
    finally:
        host.close()
    assert str(refused.value) == "Node 1 cannot be resumed because it is running."
    assert tr_message(str(refused.value)) == "노드 1을 재개할 수 없습니다. 현재 상태: 실행 중."
    assert causes[QuorumLeaderElected] == "유일한 투표자"
    assert causes[TopicCreationFailed] == "토픽 이름으로 쓸 수 없습니다: .."
    assert causes[NodeKilled] == "전원 차단"
