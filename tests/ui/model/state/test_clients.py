"""Tests for grouping connections into clients, and for updating a client's card and lines."""

from typing import Any

import pytest

from kafkalab.cluster.watchers.ledger import LedgerWatch
from kafkalab.engine.protocol.apis import API_SPECS
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.ledger_reports import Given, GroupOffset, LogPlace, NodeReport
from kafkalab.engine.telemetry.view import LevelChanges
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.state.clients import Clients
from kafkalab.ui.model.state.programs import COMMON_APIS


def connection(client_id: str, **changes: object) -> lv.ConnectionLevel:
    """Build the telemetry for a connection."""
    facts: dict[str, object] = {
        "client_id": client_id,
        "software": "librdkafka 2.16",
        "address": "127.0.0.1:40000",
        "listener": "PLAINTEXT",
        "peer_node_id": -1,
        "bytes_in": 0,
        "bytes_out": 0,
        "requests": 1,
        "produced_bytes": 0,
        "fetched_bytes": 0,
        "in_flight": 0,
        "apis": (),
        "acks": None,
        "producer_id": -1,
        "last_error": "",
        "group_id": "",
    }
    return lv.ConnectionLevel(**{**facts, **changes})  # type: ignore[arg-type]


def place(topic: str, partition: int) -> LogPlace:
    return LogPlace(hash(topic), topic, partition)


class Told:
    """Feeds reports of nodes into :class:`Clients`, both directly and through the ledger. The topics are empty.

    :param has_matches: False for a recording that was made before the ledger published its matches.
    """

    def __init__(self, *, has_matches: bool = True) -> None:
        self.hub = TelemetryHub()
        self.ledger = LedgerWatch(self.hub) if has_matches else None
        self.reader = self.hub.open_reader()
        self.clients = Clients()
        self.groups: dict[str, Group] = {}
        self.now_ms = 0.0
        self.requests = 0

    def tell(self, node_id: int, number: int, client_id: str, **facts: object) -> None:
        """Report a connection by node and connection number. A reading connection is marked as having just fetched."""
        self.requests += 1
        if "reads" in facts:
            facts = {"apis": (("Fetch", 18, self.requests),), **facts}
            start = (client_id, -1, 0, 0, 0, self.now_ms, self.now_ms)
            self.report(node_id, started=[Given(self.requests, (node_id, number, 0.0), place(*tp), *start) for tp in facts["reads"]])
        self.clients.update(lv.ConnectionKey(node_id, number), connection(client_id, **facts), self.now_ms, ChangeSet())
        self.settle()

    def close(self, node_id: int, number: int) -> None:
        """Report a closed connection."""
        self.report(node_id, stopped=[((node_id, number, 0.0), True)])
        self.clients.remove(lv.ConnectionKey(node_id, number), self.now_ms, ChangeSet())
        self.settle()

    def form(self, group_id: str, **members: str) -> None:
        """Report a group's members, each with its client id and partitions: ``m1="rdkafka orders-0 orders-1"``."""
        group = self.groups.setdefault(group_id, Group(group_id))
        group.state, group.since_ms = "Stable", self.now_ms
        before = {member.client_id for member in group.members}
        group.members = tuple(self._member(group_id, name, *words.split()) for name, words in members.items())
        self.requests += 1
        owned = [(place(*tp), member.client_id) for member in group.members for tp in member.assignment]
        self.report(3, group_offsets=[GroupOffset(self.requests, (3, 0, 0.0), *own, group_id, -1, False, self.now_ms) for own in owned])
        self.clients.members_changed(before | {member.client_id for member in group.members})
        self.clients.settle(self.groups, ChangeSet({Part.GROUPS}))

    def report(self, node_id: int, **facts: Any) -> None:
        """Send a report to the ledger, and pass on what it publishes."""
        if self.ledger is not None:
            self.hub.tally(NodeReport(node_id, self.requests, **facts))
            self.ledger.settle()
            self.clients.apply_levels(LevelChanges(self.reader.drain()[1]), self.now_ms, ChangeSet())

    @staticmethod
    def _member(group_id: str, name: str, client_id: str, *partitions: str) -> lv.GroupMemberLevel:
        assignment = tuple((partition.rpartition("-")[0], int(partition.rpartition("-")[2])) for partition in partitions)
        return lv.GroupMemberLevel(
            member_id=f"{group_id}-{name}", instance_id=None, client_id=client_id, client_host="127.0.0.1", assignment=assignment
        )

    def pass_time(self, span_ms: float, idle: lv.ConnectionKey | None = None) -> None:
        """Advance the clock while keeping every connection except ``idle`` active."""
        self.now_ms += span_ms
        if idle is not None:
            self.report(idle.node_id, stopped=[((idle.node_id, idle.connection_id, 0.0), False)])
        for connection in self.clients.connections.values():
            if connection.key != idle:
                connection.reported_at_ms = connection.fetched_at_ms = self.now_ms
        self.clients.sample(span_ms, self.now_ms, ChangeSet())
        self.settle()

    def settle(self) -> None:
        self.clients.settle(self.groups, ChangeSet())

    def cards(self) -> dict[str, list[tuple[int, int]]]:
        """The connections on each card, by its title."""
        return {
            client.title: sorted((key.node_id, key.connection_id) for key in client.connections) for client in self.clients.clients.values()
        }


@pytest.fixture
def told(request: pytest.FixtureRequest) -> Told:
    return Told(has_matches=getattr(request, "param", True))


also_in_old_recordings = pytest.mark.parametrize("told", [True, False], ids=["live", "old recording"], indirect=True)


# --- several programs with one client id --------------------------------------------------------------------


@also_in_old_recordings
def test_members_of_two_groups_with_one_client_id_each_read_at_their_own_group(told: Told) -> None:
    told.tell(1, 1, "rdkafka", group_id="emails", member_id="emails-a")
    told.tell(1, 2, "rdkafka", group_id="invoices", member_id="invoices-a")
    told.form("emails", a="rdkafka emails-0")
    told.form("invoices", a="rdkafka invoices-0")
    told.tell(3, 1, "rdkafka", reads=(("emails", 0),))
    told.tell(3, 2, "rdkafka", reads=(("invoices", 0),))
    assert told.cards() == {"emails (1 member)": [(1, 1), (3, 1)], "invoices (1 member)": [(1, 2), (3, 2)]}
    assert told.clients.count == (2, 2)


def test_a_second_group_on_the_same_topic_gets_its_own_readers(told: Told) -> None:
    told.form("billing", a="rdkafka orders-0 orders-1")
    told.tell(1, 1, "rdkafka", reads=(("orders", 0),))
    told.tell(2, 1, "rdkafka", reads=(("orders", 1),))
    told.pass_time(60_000)
    told.form("audit", a="rdkafka orders-0 orders-1")
    told.tell(1, 2, "rdkafka", reads=(("orders", 0),))
    told.tell(2, 2, "rdkafka", reads=(("orders", 1),))
    assert told.cards() == {"billing (1 member)": [(1, 1), (2, 1)], "audit (1 member)": [(1, 2), (2, 2)]}


@also_in_old_recordings
def test_readers_that_cannot_be_distinguished_are_assigned_to_neither_group(told: Told) -> None:
    told.form("billing", a="rdkafka orders-0")
    told.form("audit", a="rdkafka orders-0")
    for number in (1, 2):
        told.clients.update(lv.ConnectionKey(1, number), connection("rdkafka", reads=(("orders", 0),)), 0.0, ChangeSet())
    told.pass_time(1_000)
    assert told.cards() == {"rdkafka (2 consumers)": [(1, 1), (1, 2)]}
    (card,) = told.clients.clients.values()
    assert card.subtitle == "consumes as a member of group audit or billing · librdkafka 2.16"


def test_a_nonmember_reading_a_groups_topic_is_a_standalone_consumer(told: Told) -> None:
    told.form("billing", a="rdkafka orders-0")
    told.tell(1, 1, "rdkafka", reads=(("orders", 0),))
    told.pass_time(10_000)
    told.tell(1, 2, "rdkafka", reads=(("orders", 0),))
    told.pass_time(6_000)
    assert told.cards() == {"billing (1 member)": [(1, 1)], "rdkafka": [(1, 2)]}


@also_in_old_recordings
def test_a_removed_member_is_a_standalone_consumer_until_it_rejoins(told: Told) -> None:
    told.form("billing", a="billing-1 orders-0", b="billing-2 orders-1")
    told.tell(1, 1, "billing-1", reads=(("orders", 0),))
    told.tell(2, 1, "billing-2", reads=(("orders", 1),))
    told.form("billing", a="billing-1 orders-0 orders-1")
    assert told.cards() == {"billing (1 member)": [(1, 1)], "billing-2": [(2, 1)]}
    told.pass_time(10_000)
    told.form("billing", a="billing-1 orders-0", c="billing-2 orders-1")
    assert told.cards() == {"billing (2 members)": [(1, 1), (2, 1)]}


@also_in_old_recordings
def test_no_consumer_is_classified_as_standalone_during_a_rebalance(told: Told) -> None:
    told.form("billing", a="rdkafka", b="rdkafka")
    told.groups["billing"].state = "PreparingRebalance"
    told.tell(1, 1, "rdkafka", reads=(("orders", 0),))
    told.pass_time(20_000)
    assert told.cards() == {"rdkafka": [(1, 1)]}, "as far as is known"
    told.form("billing", a="rdkafka orders-0", b="rdkafka orders-1")
    assert told.cards() == {"billing (2 members)": [(1, 1)]}


@also_in_old_recordings
def test_a_reader_follows_its_partition_to_another_leader(told: Told) -> None:
    told.form("billing", a="rdkafka orders-0")
    told.tell(1, 1, "rdkafka", reads=(("orders", 0),))
    told.pass_time(10_000)
    told.tell(2, 1, "rdkafka", reads=(("orders", 0),))
    # The client's old connection stays open and occasionally requests metadata.
    for _ in range(40):
        told.now_ms += 250
        told.tell(2, 1, "rdkafka", reads=(("orders", 0),))
        told.clients.update(lv.ConnectionKey(1, 1), told.clients.connections[lv.ConnectionKey(1, 1)].level, told.now_ms, ChangeSet())
        told.clients.sample(250, told.now_ms, ChangeSet())
        told.settle()
        assert told.cards() == {"billing (1 member)": [(1, 1), (2, 1)]}


@also_in_old_recordings
def test_a_member_that_fetches_from_the_old_and_the_new_leader_is_one_client(told: Told) -> None:
    told.form("billing", a="rdkafka orders-0")
    told.tell(1, 1, "rdkafka", reads=(("orders", 0),))
    told.tell(2, 1, "rdkafka", reads=(("orders", 0),))
    for _ in range(3):
        told.pass_time(6_000)
    assert told.cards() == {"billing (1 member)": [(1, 1), (2, 1)]}


@pytest.mark.parametrize("is_assigned_first", [True, False])
@pytest.mark.parametrize("new_node", [1, 2])
@also_in_old_recordings
def test_an_abandoned_connection_is_not_shown_as_another_consumer(told, new_node, is_assigned_first):
    told.tell(3, 1, "rdkafka", group_id="billing", member_id="billing-a")
    told.form("billing", a="rdkafka orders-0" if is_assigned_first else "rdkafka")
    told.tell(1, 1, "rdkafka", reads=(("orders", 0),))
    told.tell(new_node, 2, "rdkafka", reads=(("orders", 0),))
    told.form("billing", a="rdkafka orders-0")
    for _ in range(3):
        told.pass_time(6_000, idle=lv.ConnectionKey(1, 1))
    assert told.cards() == {"billing (1 member)": [(1, 1), (new_node, 2), (3, 1)]}


@also_in_old_recordings
def test_a_reader_joins_its_group_when_the_assignment_is_reported_late(told: Told) -> None:
    told.tell(1, 1, "rdkafka", group_id="billing", member_id="billing-a")
    told.tell(2, 1, "rdkafka", reads=(("orders", 0),))
    told.pass_time(10_000)
    told.form("billing", a="rdkafka orders-0")
    told.pass_time(6_000)
    assert told.cards() == {"billing (1 member)": [(1, 1), (2, 1)]}


def test_a_standalone_consumer_does_not_replace_a_member_that_crashed(told: Told) -> None:
    told.form("billing", a="rdkafka orders-0")
    told.tell(1, 1, "rdkafka", reads=(("orders", 0),))
    told.tell(1, 2, "rdkafka", reads=(("orders", 0),))
    told.pass_time(10_000)
    told.close(1, 1)
    told.pass_time(10_000)
    assert told.cards()["rdkafka"] == [(1, 2)]


def test_a_standalone_consumer_stays_separate_from_a_member_that_joins_later(told: Told) -> None:
    told.tell(1, 1, "rdkafka", reads=(("orders", 0),))
    told.pass_time(10_000)
    told.tell(2, 1, "rdkafka", group_id="billing", member_id="billing-a")
    told.form("billing", a="rdkafka orders-0")
    told.tell(1, 2, "rdkafka", reads=(("orders", 0),))
    told.pass_time(10_000)
    assert told.cards() == {"billing (1 member)": [(1, 2), (2, 1)], "rdkafka": [(1, 1)]}


@also_in_old_recordings
def test_a_partition_that_moves_to_a_new_member_is_still_read_for_the_group(told: Told) -> None:
    told.form("billing", a="rdkafka orders-0 orders-1")
    told.tell(1, 1, "rdkafka", reads=(("orders", 0),))
    told.tell(2, 1, "rdkafka", reads=(("orders", 1),))
    told.form("billing", a="rdkafka orders-0", b="rdkafka orders-1")
    # The first member has stopped reading from this broker. There is no event for that; the fetches just stop.
    told.tell(2, 2, "rdkafka", reads=(("orders", 1),))
    assert told.cards() == {"billing (2 members)": [(1, 1), (2, 1), (2, 2)]}


@also_in_old_recordings
def test_a_member_stays_in_its_group_while_it_has_no_assignment(told: Told) -> None:
    told.form("billing", a="rdkafka orders-0")
    told.tell(1, 1, "rdkafka", reads=(("orders", 0),))
    for assignment in ("rdkafka", "rdkafka refunds-0"):
        told.form("billing", a=assignment)
        assert told.cards() == {"billing (1 member)": [(1, 1)]}


def test_an_old_recording_does_not_guess_which_of_two_readers_is_the_member() -> None:
    told = Told(has_matches=False)
    told.form("billing", a="rdkafka orders-0")
    for number in (1, 2):
        told.tell(1, number, "rdkafka", reads=(("orders", 0),))
    told.pass_time(1_000)
    (card,) = told.clients.clients.values()
    assert (card.kind, card.count) == ("consumer", 2) and "billing, or without a group" in card.subtitle


def test_idempotent_producers_have_ids_of_their_own(told: Told) -> None:
    for number, (node_id, producer_id) in enumerate([(1, 7), (2, 7), (1, 8)]):
        told.tell(node_id, number, "producer-1", acks=-1, producer_id=producer_id, writes=("orders",))
    assert told.cards() == {"producer-1 · orders · producer 7": [(1, 0), (2, 1)], "producer-1 · orders · producer 8": [(1, 2)]}
    # One producer gets a new producer id, as it would after a long outage. It must still count as the same producer.
    told.tell(1, 0, "producer-1", acks=-1, producer_id=9, writes=("orders",))
    assert told.cards()["producer-1 · orders · producer 9"] == [(1, 0), (2, 1)]


def test_producers_without_ids_are_distinguished_by_their_topics(told: Told) -> None:
    told.tell(3, 1, "rdkafka", acks=-1, writes=("emails",))
    assert told.cards() == {"rdkafka": [(3, 1)]}
    told.tell(3, 2, "rdkafka", acks=-1, writes=("invoices",))
    told.pass_time(1_000)
    assert told.cards() == {"rdkafka · emails": [(3, 1)], "rdkafka · invoices": [(3, 2)]}
    assert told.clients.count == (2, 2)


def test_producers_that_do_the_same_stay_together_and_are_counted(told: Told) -> None:
    for node_id in (1, 2):
        for number in (1, 2):
            told.tell(node_id, number, "rdkafka", acks=1, writes=("orders",))
    told.pass_time(1_000)
    assert told.cards() == {"rdkafka (2 producers)": [(1, 1), (1, 2), (2, 1), (2, 2)]}
    assert told.clients.count == (2, 2)
    told.close(1, 2)
    told.close(2, 2)
    assert told.cards() == {"rdkafka": [(1, 1), (2, 1)]}


def test_producers_are_matched_again_only_when_their_activity_shows_something_new(told: Told) -> None:
    for number in (1, 2):
        told.tell(1, number, "rdkafka", acks=1, writes=("orders",))
    told.pass_time(1_000, idle=lv.ConnectionKey(1, 1))
    told.pass_time(1_000, idle=lv.ConnectionKey(1, 1))
    assert told.clients.count == (1, 1)
    told.pass_time(1_000)
    assert told.clients.count == (2, 2)
    change = ChangeSet()
    told.clients.sample(1_000, told.now_ms + 1_000, change)
    told.clients.settle(told.groups, change)
    assert not change.clients


def test_both_numbers_are_shown_if_a_default_client_id_may_be_one_program_or_two(told: Told) -> None:
    told.tell(1, 1, "rdkafka", acks=1, writes=("emails",))
    told.tell(3, 1, "rdkafka", acks=1, writes=("invoices",))
    assert told.cards() == {"rdkafka (1 or 2 producers)": [(1, 1), (3, 1)]} and told.clients.count == (1, 2)
    # A second writing connection to the same broker means that there are two producers.
    told.tell(1, 2, "rdkafka", acks=1, writes=("invoices",))
    told.pass_time(1_000)
    assert told.cards() == {"rdkafka · emails": [(1, 1)], "rdkafka · invoices": [(1, 2), (3, 1)]}


def test_topics_with_different_leaders_do_not_distinguish_producers(told: Told) -> None:
    for number in (1, 2):
        told.tell(1, number, "rdkafka", acks=1, writes=("invoices",))
        told.tell(2, number, "rdkafka", acks=1, writes=("invoices",))
        told.tell(3, number, "rdkafka", acks=1, writes=("orders",))
    told.pass_time(1_000)
    assert list(told.cards()) == ["rdkafka (2 to 4 producers)"], "both write both"


def test_an_abandoned_connection_is_no_second_producer(told: Told) -> None:
    told.tell(1, 1, "rdkafka", acks=1, writes=("orders",))
    told.now_ms += 5_000
    # The client considers its old connection dead, but the broker still sees that connection as open.
    told.tell(1, 2, "rdkafka", acks=1, writes=("orders",))
    for _ in range(10):
        told.now_ms += 250
        told.tell(1, 2, "rdkafka", acks=1, writes=("orders",))
        told.clients.sample(250, told.now_ms, ChangeSet())
        told.settle()
    assert told.cards() == {"rdkafka": [(1, 1), (1, 2)]} and told.clients.count == (1, 1)


def test_a_client_writing_different_topics_to_different_brokers_counts_once(told: Told) -> None:
    told.tell(1, 1, "shop", acks=1, writes=("orders",))
    told.tell(2, 1, "shop", acks=1, writes=("invoices",))
    assert told.cards() == {"shop": [(1, 1), (2, 1)]}


def test_connections_without_a_client_id_yet_move_to_different_cards(told: Told) -> None:
    told.tell(1, 1, "")
    told.tell(1, 2, "")
    assert told.cards() == {"unnamed client": [(1, 1), (1, 2)]}
    told.tell(1, 1, "shop", acks=1)
    told.tell(1, 2, "administrator")
    assert told.cards() == {"shop": [(1, 1)], "administrator": [(1, 2)]}


def test_a_card_keeps_its_key_while_others_with_its_client_id_come_and_go(told: Told) -> None:
    told.tell(1, 1, "rdkafka", acks=1, writes=("emails",))
    told.tell(1, 2, "rdkafka", acks=1, writes=("invoices",))
    told.pass_time(1_000)
    invoices = next(client.key for client in told.clients.clients.values() if client.title == "rdkafka · invoices")
    told.close(1, 1)
    told.pass_time(5_000)
    assert [(client.key, client.title) for client in told.clients.clients.values()] == [(invoices, "rdkafka")]


# --- members ----------------------------------------------------------------------------------------------


def test_a_client_that_asks_for_a_groups_offsets_is_no_member(told: Told) -> None:
    told.form("billing", a="billing-1 orders-0", b="billing-2 orders-1")
    told.tell(1, 1, "billing-1", group_id="billing", member_id="billing-a")
    told.tell(1, 2, "billing-2", group_id="billing", member_id="billing-b")
    told.tell(1, 3, "rdkafka", apis=(("ApiVersions", 3, 1), ("OffsetFetch", 9, 1), ("ListGroups", 4, 1)))
    assert told.cards() == {"billing (2 members)": [(1, 1), (1, 2)], "rdkafka": [(1, 3)]}
    told.close(1, 2)
    told.form("billing", a="billing-1 orders-0 orders-1")
    assert "billing (1 member)" in told.cards()


@pytest.mark.parametrize("api", ["GetTelemetrySubscriptions", "PushTelemetry", "EndTxn", "AddOffsetsToTxn", "ConsumerGroupHeartbeat"])
def test_a_producers_other_connections_are_no_admin_client(told: Told, api: str) -> None:
    told.tell(1, 1, "shop", acks=-1, produced_bytes=100, writes=("orders",))
    told.tell(2, 2, "shop", apis=(("ApiVersions", 3, 1), (api, 0, 1)))
    assert len(told.cards()) == 1


def test_the_apis_of_producers_and_consumers_exist() -> None:
    assert {spec.name for spec in API_SPECS.values()} >= COMMON_APIS


@also_in_old_recordings
def test_a_member_is_known_by_what_it_reads_before_it_commits(told: Told) -> None:
    told.tell(2, 1, "member-1")
    assert told.cards() == {"member-1": [(2, 1)]}
    told.form("billing", a="member-1 orders-0")
    told.tell(1, 1, "member-1", reads=(("orders", 0),))
    assert told.cards() == {"billing (1 member)": [(1, 1), (2, 1)]}
    assert told.clients.clients["g:billing"].link == Link.group("billing")
    for key in list(told.clients.connections):
        told.close(*key[:2])
    told.now_ms += 60_000
    told.clients.sample(250, told.now_ms, ChangeSet())
    assert not told.clients.clients, "its card does not stay for ever"


def test_a_member_whose_coordinator_is_away_stays_at_its_group(told: Told) -> None:
    told.form("billing", a="billing-1 orders-0")
    told.tell(1, 1, "billing-1", group_id="billing", member_id="billing-a")
    told.tell(2, 1, "billing-1")
    told.close(1, 1)
    assert told.cards() == {"billing (1 member)": [(2, 1)]}


def test_a_producer_with_the_client_id_of_a_member_keeps_its_own_card(told: Told) -> None:
    told.form("billing", a="rdkafka orders-0")
    told.tell(1, 1, "rdkafka", group_id="billing", member_id="billing-a")
    told.tell(1, 2, "rdkafka", acks=1)
    told.tell(2, 3, "rdkafka")
    assert told.cards() == {"billing (1 member)": [(1, 1)], "rdkafka": [(1, 2)]}
    assert not told.clients.connections[lv.ConnectionKey(2, 3)].client_key, "nothing shows to which client this one belongs"


# --- cards and lines ----------------------------------------------------------------------------------------


def test_a_client_becomes_a_producer_when_it_produces(told: Told) -> None:
    told.tell(1, 1, "app")
    assert told.clients.clients["c:app"].kind == "client"
    told.tell(1, 1, "app", acks=-1, producer_id=4001, produced_bytes=10)
    client = told.clients.clients["c:app"]
    assert (client.kind, client.subtitle) == ("producer", "librdkafka 2.16 · acks=all · producer id 4001")


def test_nodes_are_no_clients(told: Told) -> None:
    told.tell(1, 1, "broker-2-fetcher-0", peer_node_id=2)
    told.tell(101, 2, "broker-2-heartbeat", listener="CONTROLLER")
    told.tell(101, 3, "raft-client-103", listener="CONTROLLER")
    told.tell(1, 4, "broker-7-heartbeat")
    assert set(told.clients.peer_links) == {(1, 2), (101, 2), (101, 103)}
    # On a client listener, a broker-like client id does not identify a broker.
    assert set(told.clients.clients) == {"c:broker-7-heartbeat"}


def test_a_follower_that_fetches_only_later_is_no_client(told: Told) -> None:
    told.tell(1, 1, "broker-2-fetcher-0")
    told.tell(1, 1, "broker-2-fetcher-0", peer_node_id=2)
    assert not told.clients.clients and told.clients.peer_links[1, 2].connections == 1
    told.close(1, 1)
    assert not told.clients.peer_links


@pytest.mark.parametrize("sockets_first", [True, False])
def test_a_line_breaks_when_its_node_goes_away(told: Told, sockets_first: bool) -> None:
    clients, change = told.clients, ChangeSet()
    for node_id in (1, 2):
        told.tell(node_id, 1, "app", acks=-1)
    steps = [lambda: clients.remove(lv.ConnectionKey(2, 1), 10_000.0, change), lambda: clients.node_gone(2, 9_990.0, change)]
    for step in steps if sockets_first else reversed(steps):
        step()
    assert clients.clients["c:app"].links[2].broken
    assert not clients.clients["c:app"].links[1].broken
    clients.sample(250, 500_000.0, change)
    assert clients.clients["c:app"].links[2].broken, "it stays while the client is there"
    clients.node_back(2, change)
    assert set(clients.clients["c:app"].links) == {1}


def test_a_client_that_left_is_gone_after_a_moment(told: Told) -> None:
    told.tell(1, 1, "app")
    told.clients.remove(lv.ConnectionKey(1, 1), 10_000.0, ChangeSet())
    told.clients.sample(250, 10_200.0, ChangeSet())
    assert "c:app" in told.clients.clients
    told.clients.sample(250, 12_000.0, ChangeSet())
    assert not told.clients.clients


def test_a_card_is_redrawn_if_only_its_second_line_or_its_connections_changed(told: Told) -> None:
    told.tell(1, 1, "orders", acks=1, producer_id=7)
    told.tell(1, 2, "orders", acks=1, producer_id=7)
    key = next(iter(told.clients.clients))
    change = ChangeSet()
    told.clients.update(lv.ConnectionKey(1, 1), connection("orders", acks=-1, producer_id=7), 1.0, change)
    told.clients.settle(told.groups, change)
    assert key in change.clients and Part.CLIENTS not in change
    change = ChangeSet()
    told.clients.remove(lv.ConnectionKey(1, 2), 2.0, change)
    assert key in change.clients and Part.CLIENTS not in change


# --- own and closed connections -----------------------------------------------------------------------------


@pytest.mark.parametrize("client_id", ["kafkalab-window-records", "kafkalab-host", "broker-2-transactions"])
def test_app_and_broker_connections_are_not_listed_as_clients(told: Told, client_id: str) -> None:
    told.tell(1, 1, "", requests=0)
    told.tell(1, 1, client_id, reads=(("orders", 0),))
    told.tell(2, 1, client_id, acks=-1, produced_bytes=100)
    told.pass_time(250)
    assert (told.cards(), told.clients.count, len(told.clients.connections)) == ({}, (0, 0), 2)
    told.close(1, 1)
    assert list(told.clients.closed) == []


def test_a_connection_seen_before_its_first_request_leaves_no_unnamed_client(told: Told) -> None:
    told.tell(1, 1, "", requests=0)
    told.close(1, 1)
    assert not told.clients.clients
    told.tell(1, 2, "", requests=0)
    told.tell(1, 2, "shop")
    assert [client.title for client in told.clients.clients.values()] == ["shop"]


def test_closed_connections_with_errors_are_retained_longer(told: Told) -> None:
    told.tell(1, 1, "refused", last_error="MESSAGE_TOO_LARGE")
    told.close(1, 1)
    for number in range(2, 700):
        told.tell(1, number, "harmless")
        told.close(1, number)
    assert len(list(told.clients.closed)) == 501
    told.pass_time(120_000)
    assert [connection.level.client_id for connection in told.clients.closed] == ["refused"]
    told.pass_time(900_000)
    assert list(told.clients.closed) == []
