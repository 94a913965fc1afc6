"""Tests for polling old, secured and misconfigured clusters, and for attaching from the command line."""

import socket
from contextlib import closing
from typing import Any

import pytest
from typer.testing import CliRunner

from kafkalab.cli.main import commands
from kafkalab.client.errors import ClientError
from kafkalab.cluster.attached import poller
from kafkalab.cluster.attached.host import probe
from kafkalab.common.endpoints import address_text
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.ui.model.attached_cluster import AttachedModel
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.states import NodeState
from tests.support.fakes.fake_broker import FakeBroker

pytestmark = pytest.mark.integration


def _metadata(port: int) -> dict[str, Any]:
    partition = {"partition_index": 0, "leader_id": 0, "replica_nodes": [0, 7], "isr_nodes": [0]}
    brokers = [{"node_id": 0, "host": "127.0.0.1", "port": port}]
    return {"brokers": brokers, "controller_id": 0, "topics": [{"name": "orders", "partitions": [partition]}]}


def _offsets(request: Any) -> dict[str, Any]:
    offset = 50 if request.topics[0].partitions[0].timestamp == -1 else 5
    result = {"offset": offset} if request.replica_id == -1 else {"error_code": Errors.INVALID_REQUEST}
    return {"topics": [{"name": "orders", "partitions": [result]}]}


def _polled(broker: FakeBroker) -> AttachedModel:
    """Return the model built by polling a fake broker. The broker advertises only old versions of the APIs that it implements."""
    broker.versions_max = dict.fromkeys((*broker.answers, ApiKey.API_VERSIONS), 2)
    hub, address = TelemetryHub(), address_text(*broker.address)
    reader, model = hub.open_reader(), AttachedModel(Attachment(address))
    with broker, closing(poller.Poller(address, hub)) as polling:
        for now_ms in (1_000, 2_000):
            polling.poll()
            model.apply(*reader.drain(), now_ms)
    return model


def test_details_hidden_by_an_old_broker_with_acls_stay_unknown(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(poller, "PATIENCE_S", 60)
    broker = FakeBroker({ApiKey.LIST_OFFSETS: _offsets})
    broker.answers |= {
        ApiKey.METADATA: lambda _: _metadata(broker.address[1]),
        ApiKey.DESCRIBE_CONFIGS: lambda _: {"results": [{"error_code": Errors.TOPIC_AUTHORIZATION_FAILED}]},
        ApiKey.LIST_GROUPS: lambda _: {"groups": [{"group_id": "billing"}]},
        ApiKey.DESCRIBE_GROUPS: lambda _: {"groups": [{"group_id": "billing", "group_state": "Empty"}]},
        ApiKey.OFFSET_FETCH: lambda _: {"topics": [{"name": "orders", "partitions": [{"committed_offset": 20}]}]},
    }
    model = _polled(broker)
    partition = model.topics["orders"].partitions[0]
    assert (partition.log_start_offset, partition.high_watermark, model.groups["billing"].lag) == (5, 50, 30)
    assert {
        partition.log_end_offset,
        model.topics["orders"].min_insync_replicas,
        *(replica.size_bytes for replica in partition.replicas.values()),
    } == {-1}
    assert model.nodes[7].state is NodeState.FENCED and model.health.text == "Degraded · 1 under-replicated"
    assert [row.detail for row in model.timeline if "DescribeConfigs" in row.headline] == ["TOPIC_AUTHORIZATION_FAILED"]


def test_a_cluster_whose_controllers_never_answered_is_not_healthy(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(poller, "PATIENCE_S", 60)
    broker = FakeBroker({ApiKey.DESCRIBE_QUORUM: lambda _: None})
    broker.answers[ApiKey.METADATA] = lambda _: {**_metadata(broker.address[1]), "topics": []}
    assert _polled(broker).health.text == "Degraded · no controller responding"


def test_a_listener_that_hangs_up_may_need_sasl() -> None:
    with FakeBroker({ApiKey.METADATA: lambda _: None}) as broker, pytest.raises(ClientError, match="SASL"):
        probe(address_text(*broker.address))


def test_a_wrong_advertised_address_is_named() -> None:
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        port = unused.getsockname()[1]
        with FakeBroker({ApiKey.METADATA: lambda _: _metadata(port)}) as broker, pytest.raises(ClientError, match=f"advertised.*:{port}"):
            probe(address_text(*broker.address))


@pytest.mark.parametrize(
    ("words", "reason"),
    [
        ("--attach a:b:c", "not a valid address"),
        ("--attach ,", "Enter the address"),
        ("--read-only", "--read-only needs --attach"),
        ("--allow-changes", "--allow-changes needs --attach"),
        ("--attach a:b --port 0", "Remove --port"),
    ],
)
def test_the_command_line_explains_what_does_not_fit(words: str, reason: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kafkalab.cli.log_file.redirect_lost_stderr", lambda _: None)
    monkeypatch.setattr("kafkalab.cli.main.set_up_log", lambda _: None)
    result = CliRunner().invoke(commands, ["app", *words.split()])
    assert result.exit_code == 2 and reason in result.output
