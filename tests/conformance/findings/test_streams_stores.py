"""Reads the stores of real Streams applications, which get records of one key at 1, 5 and 70 s."""

import time
from pathlib import Path

import pytest

from kafkalab import Lab
from tests.support.apache import apache_kafka
from tests.support.clients.program import Program
from tests.support.window.topologies import CLIENT_VERSION, QUICK_GROUPS

pytestmark = [pytest.mark.oracle, pytest.mark.needs_java, pytest.mark.expects_warnings, pytest.mark.timeout(600)]

START_MS = int(time.time()) // 60 * 60_000 - 600_000
WINDOWS = [(60, 120, "1", "held"), (0, 60, "2", "released")]
LIMITED = [(60, None, "1", "held"), (0, None, "2", "released")]
SESSIONS = [(70, 70, "1", "held"), (1, 5, "2", "released")]
STORES = {
    "tumbling": {"window": WINDOWS, "suppression": WINDOWS},
    "limited": {"window": LIMITED, "suppression": LIMITED},
    "sessions": {"session": SESSIONS, "suppression": SESSIONS},
    "totals": {"key-value": [(None, None, "3", "")]},
    "unmatched": {
        "join": [(second, None, "opened", "") for second in (70, 5, 1)],
        "outer-join": [(second, None, "opened", "held") for second in (70, 5, 1)],
    },
}


@pytest.fixture(scope="module", params=["at_least_once", "exactly_once_v2"])
def storing_lab(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp("stores")
    source = Path(__file__).parents[1] / "java" / "StreamsStores.java"
    with Lab(brokers=1, controllers=1, port=0, config=QUICK_GROUPS) as lab:
        lab.create_topic("events", partitions=1)
        lab.create_topic("silent", partitions=1)
        for second in (1, 5, 70):
            lab.produce("events", "opened", key="door", timestamp_ms=START_MS + second * 1_000)
        jars = apache_kafka.classpath(CLIENT_VERSION, "streams-tests")
        command = apache_kafka.java_client(str(source), lab.bootstrap_servers, str(folder), request.param, *STORES, jars=jars)
        command.insert(1, f"-Djava.io.tmpdir={folder}")
        with Program(command, folder / "stores.log"):
            for name in STORES:
                lab.wait_for_group(name, timeout=180)
                lab.wait_for_no_lag(name, timeout=180)
            yield lab


def seconds(time_ms):
    return None if time_ms is None else (time_ms - START_MS) / 1_000


@pytest.mark.parametrize("name", STORES)
def test_a_store_has_the_entries_that_streams_computed(storing_lab, name):
    found = {}
    for store in storing_lab.stores(name):
        (partition,) = store.partitions
        assert seconds(partition.stream_time_ms) == 70
        if partition.entries:
            found[store.kind] = [(seconds(entry.start_ms), seconds(entry.end_ms), entry.value, entry.state) for entry in partition.entries]
    assert found == STORES[name]
