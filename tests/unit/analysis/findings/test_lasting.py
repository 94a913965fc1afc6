"""Tests for event findings that remain active as long as their cause persists."""

from types import SimpleNamespace
from typing import Any, cast

from kafkalab.analysis.findings.diagnoses.reading import BeganAtEnd
from kafkalab.analysis.findings.diagnoses.typos import TopicByTypo
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.levels import PartitionKey, PartitionLevel, ReplicaKey, ReplicaLevel
from tests.support.clients.wire import fetch
from tests.unit.analysis.requests.rows import row_of


def stands_an_hour_later(diagnosis: ClientDiagnosis) -> bool:
    diagnosis.cluster.now_ms += 3_600_000
    diagnosis.expire_stale()
    (finding,) = diagnosis.findings.values()
    return not finding.is_resolved


def test_a_mistyped_topic_finding_stays_active_until_the_topic_is_deleted() -> None:
    diagnosis = TopicByTypo(cluster := ClusterMirror())
    request = (ApiKey.METADATA, 8, {"topics": [{"name": "invocies"}], "allow_auto_topic_creation": True})
    diagnosis.on_request(Seen(row_of(request, {"topics": [{"name": "invocies", "error_code": 3}]}, error_code=3)))
    for order, name in enumerate(("invoices", "invocies")):
        cluster.topics[name] = cast(Any, SimpleNamespace(order=order, internal=False))
    diagnosis.review()
    assert stands_an_hour_later(diagnosis)
    del cluster.topics["invocies"]
    assert not stands_an_hour_later(diagnosis)


def test_a_start_at_latest_finding_stays_active_while_its_consumer_is_connected() -> None:
    def topics(**fields: int) -> dict[str, Any]:
        return {"topics": [{"name": "t", "partitions": [{"partition_index": 0, **fields}]}]}

    diagnosis = BeganAtEnd(cluster := ClusterMirror())
    cluster.levels[PartitionKey("t", 0)] = PartitionLevel(1, 0, 0, (1,), (1,))
    cluster.levels[ReplicaKey(1, "t", 0)] = ReplicaLevel(True, 0, 0, 7, 7, 0, 1)
    asked = {"group_id": "billing", "topics": [{"name": "t", "partition_indexes": [0]}]}
    for row in (
        row_of((ApiKey.OFFSET_FETCH, 5, asked), topics(committed_offset=-1)),
        row_of((ApiKey.LIST_OFFSETS, 5, topics(timestamp=-1)), topics(offset=7)),
        row_of(fetch("t", 7)),
    ):
        cluster.take_row(Seen(row))
        diagnosis.on_request(Seen(row))
    assert stands_an_hour_later(diagnosis)
    cluster.levels[ReplicaKey(1, "t", 0)] = ReplicaLevel(True, 0, 0, 8, 8, 0, 1)
    assert stands_an_hour_later(diagnosis)
    cluster.connections.clear()
    assert not stands_an_hour_later(diagnosis)
