"""Tests for detecting misspelled topic names and related client ids."""

import pytest

from kafkalab.analysis.findings.diagnoses.typos import looks_mistyped
from kafkalab.engine.telemetry.identity import family_of


@pytest.mark.parametrize("name", ["user-order", "user-oders", "user-ordres", "user-orfers", "User-Orders", "user_orders", "userOrders"])
def test_a_near_match_is_a_typo(name: str) -> None:
    assert looks_mistyped(name, "user-orders") and looks_mistyped("user-orders", name)


@pytest.mark.parametrize(
    "names",
    [
        *("orders-1 orders-2", "orders-1-12 orders-11-2", "orders-10000 orders-10001", "orders orders2", "orders orders.dlq"),
        *("orders-us orders-uk", "topicA topicB", "topica topicb", "input output", "test-3fa9c1 test-3fa9c2", "- _"),
    ],
)
def test_names_in_a_series_are_not_typos(names: str) -> None:
    assert not looks_mistyped(*names.split())


@pytest.mark.parametrize("names", ["saga.replys saga.replies", "reply replies", "address addresses", "statuss statuses"])
def test_another_plural_ending_is_a_typo(names: str) -> None:
    assert looks_mistyped(*names.split())


def test_only_default_client_ids_form_families() -> None:
    names = ["producer-12", "kafka-python-producer-3", "billing-1", "consumer-billing-1", ""]
    assert list(map(family_of, names)) == ["producer-*", "kafka-python-producer-*", "billing-1", "consumer-billing-1", ""]
