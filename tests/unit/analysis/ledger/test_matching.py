"""Tests for the matches that the ledger finds between connections and groups."""

import math
from unittest.mock import Mock

from kafkalab.analysis.fetch_groups import NO_GROUP, GroupUse, groups_of_fetch
from kafkalab.analysis.ledger.lineage import Lineage
from kafkalab.analysis.ledger.matching import Matcher
from kafkalab.analysis.ledger.progress import GroupProgress, Markers
from kafkalab.engine.telemetry.ledger_reports import Given, GroupOffset
from kafkalab.engine.telemetry.ring import FetchMatch
from tests.unit.analysis.ledger.test_ledger import PLACE, Brokers


class Fetching(Brokers):
    def __init__(self) -> None:
        super().__init__()
        self.matches: dict[int, set[FetchMatch]] = {}

    def start(self, connection: int, offset: int = 0, node: int = 1) -> None:
        self.report(node, started=[Given(self.now_ms, (node, connection, 0.0), PLACE, "app", -1, offset, offset, offset, 0, 0)])

    def groups(self, connection: int, *joined: str) -> tuple[str, ...]:
        """The groups of a connection whose client is a member of the ``joined`` groups."""
        for (_, number, _), matches in self.ledger.take_matches().items():
            self.matches.setdefault(number, set()).update(matches)
        uses = [GroupUse(group, topics={"orders"}, has_joined=True) for group in joined]
        return groups_of_fetch({"orders"}, uses, self.matches.get(connection, ()))


def test_consumers_that_start_one_after_the_other_are_told_apart_before_any_record_arrives() -> None:
    brokers = Fetching()
    for connection, group in enumerate(("billing", "audit")):
        brokers.ask(-1, group)
        brokers.start(connection)
    assert [brokers.groups(connection, "billing", "audit") for connection in (0, 1)] == [("billing",), ("audit",)]
    brokers.give(0, 9, connection=1)
    brokers.give(0, 5, connection=0)
    brokers.give(3, 5, connection=0)
    assert (brokers.group("billing"), brokers.group("audit")) == ((2, 0), (0, 0))
    assert not brokers.counts.groups["billing"].fetched_again.is_lower_bound


def test_consumers_that_start_together_stay_ambiguous() -> None:
    brokers = Fetching()
    brokers.ask(-1, "billing")
    brokers.ask(-1, "audit")
    for connection in (0, 1):
        brokers.start(connection)
        brokers.give(0, 9, connection=connection)
    assert brokers.groups(0) == brokers.groups(1, "billing", "audit") == ("audit", "billing")
    assert brokers.groups(0, "billing") == ("billing",), "the other lookup came from a tool"


def test_an_idle_consumer_is_followed_to_a_new_leader() -> None:
    brokers = Fetching()
    brokers.ask(-1)
    brokers.start(1, node=2)
    brokers.lead(1, 1, [(0, 0)], 0)
    brokers.give(0, 9, connection=2, epoch=1)
    assert brokers.groups(2) == ("billing",)


def test_a_second_reader_of_a_members_partition_has_no_group() -> None:
    brokers = Fetching()
    brokers.ask(-1)
    brokers.start(1)
    brokers.start(2)
    brokers.give(0, 9, connection=2)
    assert (brokers.groups(1, "billing"), brokers.groups(2, "billing")) == (("billing",), (NO_GROUP,))


def test_two_groups_at_one_position_are_not_told_apart_after_a_leader_change() -> None:
    brokers = Fetching()
    for connection, group in enumerate(("billing", "audit")):
        brokers.ask(-1, group)
        brokers.give(0, 9, connection=connection)
    brokers.lead(2, 1, [(0, 0)], 9)
    for connection in (2, 3):
        brokers.give(9, 12, connection=connection, epoch=1)
    assert brokers.groups(2, "billing", "audit") == brokers.groups(3, "billing", "audit") == ("audit", "billing")
    assert brokers.group("billing") == (0, 0) and brokers.counts.groups["billing"].skipped.is_lower_bound


def test_a_commit_identifies_a_connection_only_if_no_other_received_those_records() -> None:
    brokers = Fetching()
    brokers.give(0, 9, connection=1)
    brokers.give(0, 9, connection=2)
    brokers.give(20, 30, connection=3)
    for group, offset in (("billing", 9), ("audit", 9), ("replay", 30)):
        brokers.ask(offset, group, is_commit=True)
    assert brokers.groups(1, "billing", "audit") == brokers.groups(2, "billing", "audit") == ("audit", "billing")
    assert brokers.groups(3) == ("replay",)


def test_a_connection_is_matched_by_a_commit_that_follows_its_close() -> None:
    brokers = Fetching()
    brokers.give(0, 9)
    brokers.report(stopped=[((1, 1, 0.0), True)])
    brokers.ask(9, is_commit=True)
    assert brokers.groups(1) == ("billing",) and not brokers.ledger.is_open((1, 1, 0.0))


def test_the_lookups_of_a_groups_former_clients_are_dropped() -> None:
    groups: dict[str, GroupProgress] = {"billing": GroupProgress("billing", PLACE, Lineage(), Markers())}
    matcher = Matcher(Lineage(), groups, Mock(), Mock(), Mock())
    runs = [GroupOffset(run * 50_000.0, (2, run, 0.0), PLACE, f"run-{run}", "billing", 0, False, 0) for run in range(6)]
    groups["billing"].gave(Given(0, (1, 0, 0.0), PLACE, "run-1", 0, 0, 1, 0, 0, 0), is_new_consumer=True)
    for fact in runs:
        matcher.looked_up(fact, math.inf if fact.client_id == "run-0" else fact.order_ms + 1)
    kept = [fact.client_id for fact in runs if matcher.latest_lookup(fact, "billing")]
    assert kept == ["run-0", "run-1", "run-3", "run-4", "run-5"], "one is still connected, and one fetched last"


def test_the_connections_of_a_killed_broker_are_closed() -> None:
    brokers = Fetching()
    brokers.start(1)
    brokers.start(1, node=2)
    brokers.report(1, has_gap=True)
    assert [brokers.ledger.is_open((node, 1, 0.0)) for node in (1, 2)] == [False, True]
