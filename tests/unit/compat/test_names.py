"""Tests that every released name can still be imported."""

import pkgutil
from annotationlib import Format, get_annotations
from pathlib import Path

import pytest
from confluent_kafka import Producer

import kafkalab
from kafkalab import Lab
from kafkalab.compat.names import ALIASES
from kafkalab.engine.faults.classics import classic_named
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry import requests
from kafkalab.engine.telemetry.levels import ConnectionLevel
from kafkalab.testing.audit.faults import faults_named

RELEASED = Path(__file__).with_name("released-names.txt")


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_every_released_name_exists():
    missing = []
    for line in RELEASED.read_text(encoding="utf-8").splitlines():
        if line.startswith("#"):
            continue
        name, *members = line.split()
        try:
            found = pkgutil.resolve_name(name)
        except ImportError, AttributeError:
            missing.append(name)
            continue
        fields = get_annotations(found, format=Format.FORWARDREF) if isinstance(found, type) else ()
        missing += [f"{name}.{member}" for member in members if member not in fields and not hasattr(found, member)]
    assert missing == []


@pytest.mark.parametrize(("old", "new"), ALIASES.items())
def test_an_alias_warns_and_returns_the_current_object(old, new):
    with pytest.warns(DeprecationWarning, match=old.replace(":", ".")):
        assert pkgutil.resolve_name(old) is pkgutil.resolve_name(new)


def test_old_and_new_documented_names_are_equivalent():
    assert (kafkalab.RequestRefused, kafkalab.RuleRefused) == (kafkalab.RequestRejected, kafkalab.RuleRejected)
    assert Lab.read_cells is Lab.read_records
    assert classic_named("lost-response") is classic_named("lost-answer")
    assert classic_named("lost-answer").name == "lost-response"
    assert faults_named(["lost-response"]) == faults_named(["lost-answer"])


def test_an_unknown_name_is_still_an_import_error():
    with pytest.raises(ImportError, match="Kynd"):
        from kafkalab.records.formats import Kynd  # noqa: F401


@pytest.mark.integration
def test_last_requests_lists_the_requests_of_one_connection():
    with Lab(brokers=1, controllers=1) as lab:
        lab.create_topic("orders", partitions=1)
        producers = {count: Producer({**lab.client_config(), "client.id": f"sends-{count}"}) for count in (2, 3)}
        for count, producer in producers.items():
            for _ in range(count):
                producer.produce("orders", bytes(500))
                assert producer.flush(60) == 0
        lab.flush_telemetry()
        connections = [level for level in lab.hub.levels().values() if isinstance(level, ConnectionLevel)]
        (connection,) = (level for level in connections if level.client_id == "sends-3" and level.writes)
        with pytest.warns(DeprecationWarning):
            finished = requests.unpack_requests(connection.last_requests)
    writes = [request for request in finished if request.api_key == ApiKey.PRODUCE]
    assert [(request.request_bytes > 500, request.error_code) for request in writes] == [(True, 0)] * 3
