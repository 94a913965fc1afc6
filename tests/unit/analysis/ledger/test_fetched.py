"""Tests for tracking each group's fetch position, as opposed to its committed offset."""

from kafkalab.analysis.telemetry.ledger import LedgerKey
from tests.unit.analysis.ledger.test_ledger import Brokers


def fetched(brokers: Brokers) -> dict[str, object]:
    return dict(brokers.levels[LedgerKey("orders")].fetches)


def test_the_fetched_range_follows_fetches_and_not_commits() -> None:
    brokers = Brokers()
    brokers.write(0, 50)
    brokers.ask(5)
    assert fetched(brokers) == {}
    brokers.give(5, 20)
    brokers.give(20, 30)
    brokers.ask(10, is_commit=True)
    assert fetched(brokers) == {"billing": ((0, 5, 30),)}
    brokers.give(40, 45)
    assert fetched(brokers) == {"billing": ((0, 40, 45),)}, "a seek skips offsets"
    brokers.give(5, 8)
    assert fetched(brokers) == {}, "committed records are being re-read"
    brokers.give(8, 12)
    assert fetched(brokers) == {"billing": ((0, 5, 12),)}
    brokers.report(deleted_groups=["billing"])
    assert fetched(brokers) == {}


def test_fetches_that_could_belong_to_two_groups_are_not_attributed() -> None:
    brokers = Brokers()
    brokers.ask(0, "billing")
    brokers.ask(0, "audit")
    brokers.give(0, 9)
    assert fetched(brokers) == {}
