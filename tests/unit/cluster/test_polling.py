"""Tests for the pace and the order in which an attached cluster is polled."""

from contextlib import closing
from statistics import fmean

import pytest

from kafkalab.client.tally import RequestTally
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.ui.app.attached_focus import focus_of
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import HealthLevel
from kafkalab.ui.model.freshness import missing_data, stale_age_ms
from kafkalab.ui.shell.parts.stage import CLIENT, CLIENTS, FLOW, NODE, TOPIC
from tests.support.fakes.large_cluster_client import RECORDS_PER_S, SyntheticAttachment

PAGES = [
    (FLOW, "flow", None),
    (TOPIC, "records", Link.topic("topic-1")),
    (TOPIC, "partitions", Link.topic("topic-1")),
    (CLIENT, "summary", Link.group("group-1")),
    (NODE, "details", Link.node(1)),
]


@pytest.fixture
def attached() -> SyntheticAttachment:
    attached = SyntheticAttachment()
    attached.run(5)
    return attached


def show(attached: SyntheticAttachment, page: str, tab: str, subject: Link | None) -> None:
    attached.poller.show(focus_of(attached.model, page, tab, subject))


@pytest.mark.parametrize(("page", "tab", "subject"), [*PAGES, (CLIENTS, "transactions", None)])
@pytest.mark.integration
def test_a_watched_page_stays_within_the_budget(attached: SyntheticAttachment, page: str, tab: str, subject: Link | None) -> None:
    show(attached, page, tab, subject)
    assert attached.run(120) <= 5


@pytest.mark.parametrize(("page", "tab", "subject"), PAGES)
@pytest.mark.integration
def test_a_watched_page_is_at_most_two_seconds_old(attached: SyntheticAttachment, page: str, tab: str, subject: Link | None) -> None:
    show(attached, page, tab, subject)
    attached.run(5)
    attached.run(120)
    assert attached.oldest_ms <= 2_000


def test_an_unattended_window_sends_one_request_per_second_and_wakes_immediately(attached: SyntheticAttachment) -> None:
    attached.poller.set_attended(False)
    assert attached.run(300) <= 1
    assert attached.oldest_ms > 5_000
    attached.poller.set_attended(True)
    attached.run(0.01)
    assert stale_age_ms(attached.model) is None


@pytest.mark.integration
def test_the_requests_of_others_count_toward_the_budget(attached: SyntheticAttachment) -> None:
    before = attached.client.requests_sent
    for _ in range(120):
        attached.client.send(1, ApiKey.FETCH, {})
        attached.run(1)
    assert attached.client.requests_sent - before <= 5 * 120


@pytest.mark.integration
def test_the_requests_of_other_clients_displace_background_reads_but_not_the_page(attached: SyntheticAttachment) -> None:
    show(attached, CLIENT, "summary", Link.group("group-1"))
    attached.run(5)
    rates = []
    ages_ms = []
    with closing(attached.poller.others):
        attached.poller.others.open()
        for _ in range(12):
            for _ in range(5):
                RequestTally.note(("synthetic", 1), "reader")
            rates.append(attached.run(10) + 0.5)
            ages_ms.append(attached.oldest_ms)
    assert fmean(rates) <= 5
    assert max(ages_ms) <= 2_000


def test_what_is_not_shown_is_read_less_often_but_keeps_its_true_rate(attached: SyntheticAttachment) -> None:
    show(attached, CLIENT, "summary", Link.group("group-1"))
    attached.rounds.clear()
    attached.run(60)
    assert all("group-1" in finished.groups_read for finished in attached.rounds)
    assert 5 <= sum("group-2" in finished.groups_read for finished in attached.rounds) <= 7
    assert attached.model.topics["topic-9"].partitions[0].records.rate == pytest.approx(RECORDS_PER_S, rel=0.1)


def test_a_slow_first_round_does_not_inflate_the_first_rate(monkeypatch: pytest.MonkeyPatch) -> None:
    attached = SyntheticAttachment()
    send = attached.client.send

    def send_slowly(node_id, api_key, body, **options):
        if api_key is ApiKey.DESCRIBE_CONFIGS and not attached.rounds:
            attached.client.now_s += 5
        return send(node_id, api_key, body, **options)

    monkeypatch.setattr(attached.client, "send", send_slowly)
    while not attached.model.topics or not attached.model.topics["topic-9"].partitions[0].records.rate:
        attached.run(0.5)
    assert attached.model.topics["topic-9"].partitions[0].records.rate == pytest.approx(RECORDS_PER_S, rel=0.1)


@pytest.mark.integration
def test_a_changed_group_state_is_noticed_in_the_background(attached: SyntheticAttachment) -> None:
    attached.run(100)
    attached.client.states["group-2"] = "Empty"
    attached.run(30)
    assert attached.model.groups["group-2"].state == "Empty"


@pytest.mark.integration
def test_wanted_members_are_read_first(attached: SyntheticAttachment) -> None:
    attached.run(100)
    attached.rounds.clear()
    attached.wanted_members.append("group-2")
    attached.run(30)
    assert sum("group-2" in finished.members_read for finished in attached.rounds) >= 3


@pytest.mark.integration
def test_a_group_survives_the_move_of_its_coordinator_but_not_its_deletion(attached: SyntheticAttachment) -> None:
    moved = attached.model.groups["group-0"]
    attached.client.coordinators["group-0"] = 3
    del attached.client.coordinators["group-1"]
    attached.run(60)
    assert attached.model.groups["group-0"] is moved
    assert moved.coordinator_id == 3
    assert "group-1" not in attached.model.groups


def test_a_silent_broker_ages_the_page_and_its_groups_are_not_reported_as_read(attached: SyntheticAttachment) -> None:
    attached.client.silent.add(2)
    attached.run(20)
    assert (stale_age_ms(attached.model) or 0) >= 20_000
    assert "group-1" not in attached.rounds[-1].groups_read
    assert "group-0" in attached.rounds[-1].groups_read


def test_a_denied_request_is_named_and_the_rest_is_shown() -> None:
    attached = SyntheticAttachment()
    attached.client.denied.add(ApiKey.LIST_GROUPS)
    attached.run(30)
    assert missing_data(attached.model) == ["Groups (ListGroups: CLUSTER_AUTHORIZATION_FAILED)"]
    assert attached.model.topics["topic-0"].partitions[0].high_watermark > 0


def test_polling_only_reads(attached: SyntheticAttachment) -> None:
    attached.run(120)
    others = {sent.api_key for sent in attached.client.sent if not sent.api_key.name.startswith(("LIST_", "DESCRIBE_"))}
    assert others == {ApiKey.METADATA, ApiKey.OFFSET_FETCH}


def test_many_changes_reach_the_window_in_portions(attached: SyntheticAttachment, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kafkalab.cluster.attached.state.PORTION", 50)
    attached.updates.clear()
    attached.run(5)
    offsets = 6 * 4
    assert max(update.gauges for update in attached.updates) <= 50 + offsets


def test_the_first_round_reaches_the_window_in_portions(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kafkalab.cluster.attached.state.PORTION", 50)
    attached = SyntheticAttachment()
    attached.run(1)
    assert max(update.gauges for update in attached.updates) <= 60
    assert len(attached.model.topics) == 12
    assert attached.model.health.level is HealthLevel.HEALTHY


def test_views_hear_of_the_first_topics_once(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kafkalab.cluster.attached.state.PORTION", 50)
    attached = SyntheticAttachment()
    attached.run(1)
    assert [len(update.change.topics) for update in attached.updates if Part.TOPICS in update.change] == [12]


@pytest.mark.exhaustive
@pytest.mark.parametrize("partitions", [4, 8, 48])
def test_rates_are_exact_when_their_samples_are_spread_out(partitions: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kafkalab.ui.model.state.polled_rates.SAMPLED_AT_ONCE_MAX", partitions)
    attached = SyntheticAttachment()
    attached.run(30)
    rates = [partition.records.rate for topic in attached.model.topics.values() for partition in topic.partitions.values()]
    assert rates == pytest.approx([RECORDS_PER_S] * 48, rel=0.1)


def test_one_update_samples_a_limited_number_of_rates(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kafkalab.ui.model.state.polled_rates.SAMPLED_AT_ONCE_MAX", 20)
    attached = SyntheticAttachment()
    has_rate = []
    for _ in range(100):
        attached.client.now_s += attached.poller.step()
        attached.update_model()
        has_rate = [bool(topic.partitions[0].records.rate) for topic in attached.model.topics.values()]
        if any(has_rate):
            break
    assert sum(has_rate) == 5
    attached.update_model()
    assert sum(bool(topic.partitions[0].records.rate) for topic in attached.model.topics.values()) == 10
