"""Tests for grouping open and closed connections into client entries, and for the error messages shown in those entries."""

import inspect
from string import Formatter

from kafkalab.analysis.error_catalog import CATALOG, is_transient
from kafkalab.engine.broker import error_numbers
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.requests import CONNECTION_CLOSED, GivenError, Number
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.diagnoses.error_rules import reason_of
from kafkalab.ui.model.listings.client_entries import ClientEntry, client_entries
from tests.ui.model.state.test_clients import connection


def given(error: str, message: str = "", **numbers: Number) -> GivenError:
    return GivenError(error, "Produce", "orders-0", message, tuple(numbers.items()), 1.0, 1.0)


def second_run(client_id: str) -> list[ClientEntry]:
    """A client gets an error and disconnects. Later, another client with the same id also gets an error."""
    model = ClusterModel()
    refused = connection(client_id, last_error="MESSAGE_TOO_LARGE", errors=(given("MESSAGE_TOO_LARGE"),))
    model.apply([], {lv.ConnectionKey(1, 1): refused}, 0, 1_000)
    final = lv.ClosedConnectionLevel(connection_id=1, last=refused)
    model.apply([], {lv.ConnectionKey(1, 1): None, lv.ClosedConnectionKey(1, 0, True): final}, 0, 2_000)
    model.apply([], {}, 0, 9_000)
    model.apply([], {lv.ConnectionKey(1, 2): refused}, 0, 10_000)
    return list(client_entries(model).values())


def test_a_named_program_keeps_its_errors_over_a_restart() -> None:
    (entry,) = second_run("checkout")
    assert [row.given.times for row in entry.errors] == [2]


def test_a_default_client_id_inherits_no_errors() -> None:
    assert [(entry.gone_ms, entry.errors[0].given.times) for entry in second_run("rdkafka")] == [(-1, 1), (2_000, 1)]


def test_a_reason_is_used_only_if_its_numbers_are_known() -> None:
    assert reason_of(given("NOT_LEADER_OR_FOLLOWER", leader=2, leader_epoch=5)) == "the leader is broker 2, in epoch 5"
    assert reason_of(given("NOT_LEADER_OR_FOLLOWER", replicas=(1, 3))) == "the partition has no leader; its replicas are {1,3}"
    assert reason_of(given("MESSAGE_TOO_LARGE", "The broker's words")) == "The broker's words"


def test_a_sufficient_isr_is_not_blamed_for_an_unverified_transaction() -> None:
    assert reason_of(given("NOT_ENOUGH_REPLICAS", "Unable to verify", in_sync=3, min_insync_replicas=2)) == "Unable to verify"


def test_rules_use_only_errors_and_numbers_that_the_engine_has() -> None:
    assert set(CATALOG) <= {*Errors.__members__, CONNECTION_CLOSED}
    names = {name for rule in CATALOG.values() for reason in rule.reasons for _, name, _, _ in Formatter().parse(reason) if name}
    source = inspect.getsource(error_numbers)
    assert [name for name in names if f'"{name}"' not in source] == []


def test_a_change_of_leader_is_no_fault_of_a_client_unless_it_lasts() -> None:
    once = GivenError("NOT_LEADER_OR_FOLLOWER", "Produce", "orders-0", "", (), 0.0, 0.0)
    assert is_transient(once) and is_transient(once._replace(times=50, last_ms=100.0)) and is_transient(once._replace(times=2, last_ms=1e6))
    assert not is_transient(once._replace(times=50, last_ms=6_000.0)) and not is_transient(once._replace(error="MESSAGE_TOO_LARGE"))


def test_a_missing_topic_is_explained_with_both_auto_creation_configs(snapshot) -> None:
    assert str(reason_of(given("UNKNOWN_TOPIC_OR_PARTITION", broker_creates_topics="true", client_creates_topics="false"))) == snapshot
