"""What belongs to a deleted topic, group or client goes away with the history.

This is the short form of ``tests/benchmarks/virtual_day.py``. It counts objects in the cluster and in the window's model.
"""

import re
from collections import Counter
from dataclasses import dataclass
from functools import partial
from pprint import pformat

import pytest

from kafkalab.analysis.applications import lifecycle
from kafkalab.analysis.findings.kinds import DIAGNOSES
from kafkalab.analysis.why.history import EXPIRY_INTERVAL_MS
from kafkalab.engine.server import connection_levels
from kafkalab.simulator.clients.epoch_member import SimEpochMember
from kafkalab.simulator.clients.share_consumer import SimShareConsumer
from kafkalab.simulator.clients.transactor import SimTransactor
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.rewind.history import ModelHistory
from kafkalab.ui.model.timeline import rows
from tests.support.memory.heap import count_objects, walk
from tests.support.memory.virtual_suite import virtual_suite

pytestmark = pytest.mark.integration

HISTORY_MINUTES = 2
IDLE_MS = 16 * 60_000
"""Longer than closed connections and the state of the diagnostic checks are kept."""
KINDS_OF_TEST = (
    {"topic_config": {"segment.ms": 600_000}},
    {"consumer_class": SimEpochMember},
    {"consumer_class": SimShareConsumer, "group_config": {"share.auto.offset.reset": "earliest"}},
    {"producer_class": partial(SimTransactor, pause_ms=10)},
)
TESTS_PER_BATCH = 2 * len(KINDS_OF_TEST)
CHECKED_TESTS = range(3, 3 + len(KINDS_OF_TEST))
"""The first three tests stay known as the first writers of the shared topic's partitions."""
CONFIG = {
    "connections.max.idle.ms": 86_400_000,
    "offsets.topic.num.partitions": 1,
    "share.coordinator.state.topic.num.partitions": 1,
    "transaction.state.log.num.partitions": 1,
    # Kafka keeps producers for a day and transactional ids for a week.
    "producer.id.expiration.ms": 60_000,
    "producer.id.expiration.check.interval.ms": 60_000,
    "transactional.id.expiration.ms": 60_000,
    "transaction.remove.expired.transaction.cleanup.interval.ms": 60_000,
}
KEPT_UP_TO_A_LIMIT = {
    # Captured requests, and what is needed to decode them.
    "RequestRing._chunks",
    "RequestRing._queues",
    "RequestRing._weights",
    "RequestRing._slots",
    "RequestRing._matches",
    "RequestRing._topic_names",
    "RequestHistory._topic_names",
    "KnownApplications.matches",
    "Sampler._allowances",
    # Guards against late reports from a node that was paused or isolated.
    "GaugeFence._tombstones",
    "Ledger._deleted",
    # Kafka's cache of fetch sessions.
    "FetchSessions._sessions",
    # The ledger's counts for each producer of a topic that still exists, and that topic's aborted transactions.
    "TransactionRange",
    "TransactionIndex.entries",
    "PartitionWrites._streams",
    "TopicTotals.written",
    "_Topic.writers",
    "RecordCounter._totals",
    "LedgerLevel",
    # The latest findings and incidents, which the user can still read.
    "Finding",
    *(f"{kind.__name__}.findings" for kind in DIAGNOSES),
    "Episodes.past_states",
    # The latest errors on a connection that is still open, and the first writer of a topic that no consumer has read.
    "ErrorTrail._errors",
    "GivenError",
    "TopicByTypo._new",
    # Copies of the model, which follow the history's limits.
    "Checkpoint",
}
"""The tables that are limited by size and not by age. The virtual day measures their sum."""


@dataclass
class Leftovers:
    growth: Counter
    """How many objects each holder gains with each batch of tests, at least."""
    names: dict
    """An example of a name from the first batch, for each holder that has one after the last."""


@pytest.fixture(scope="module")
def leftovers(tmp_path_factory):
    with pytest.MonkeyPatch.context() as patch, virtual_suite(tmp_path_factory.mktemp("cluster"), CONFIG) as suite:
        patch.setattr(lifecycle, "APPLICATIONS_MAX", 3)
        patch.setattr(connection_levels, "CLOSED_KEPT_MAX", 2)
        patch.setattr(rows, "ROWS_OF_ANY_AGE", 5)
        suite.events.deleted_kept_ms = HISTORY_MINUTES * 60_000
        history = ModelHistory(ClusterModel())
        history.set_bounds(HISTORY_MINUTES, 200)
        history.live.events.deleted_kept_ms = HISTORY_MINUTES * 60_000
        reader = suite.hub.open_reader()
        suite.on_round = lambda wall_ms: history.apply(*reader.drain(), wall_ms)

        def run_batch():
            for number in range(TESTS_PER_BATCH):
                suite.run_tests(**KINDS_OF_TEST[number % len(KINDS_OF_TEST)])
            suite.idle(HISTORY_MINUTES * 60_000 + EXPIRY_INTERVAL_MS)
            # Old events are dropped when new ones arrive.
            suite.run_tests()
            suite.idle(IDLE_MS)
            suite.cluster.scheduler._purge_cancelled()
            return count_objects([suite, history], KEPT_UP_TO_A_LIMIT)

        first = run_batch()
        second = run_batch()
        third = run_batch()
        names = {}
        for holder, value in walk([suite, history], KEPT_UP_TO_A_LIMIT):
            found = re.search(r"(?:test|group|client)-(\d{8})", value) if isinstance(value, str) else None
            if found and int(found[1]) in CHECKED_TESTS:
                names[holder] = value
    return Leftovers((second - first) & (third - second), names)


def test_no_name_outlives_the_history(leftovers):
    assert not leftovers.names, pformat(leftovers.names)


def test_no_table_grows_with_the_number_of_tests(leftovers):
    growing = {holder: count for holder, count in leftovers.growth.items() if count >= TESTS_PER_BATCH}
    assert not growing, pformat(growing)
