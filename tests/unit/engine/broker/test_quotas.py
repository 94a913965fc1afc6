"""Tests for quota selection, quota sharing between clients, and throttle times."""

import pytest

from kafkalab.engine.broker.quotas import accounts
from kafkalab.engine.broker.quotas.accounts import FETCH, PRODUCE, QuotaAccounts
from kafkalab.engine.broker.quotas.meters import Rate, TokenBucket, Windows
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.metadata.image import MetadataImage, QuotaEntityKey

WINDOWS = Windows(11, 1_000.0)
USER, ANY_USER, CLIENT, ANY_CLIENT = ("user", "alice"), ("user", None), ("client-id", "app"), ("client-id", None)
BY_PRECEDENCE: list[QuotaEntityKey] = [
    (CLIENT, USER),
    (ANY_CLIENT, USER),
    (USER,),
    (CLIENT, ANY_USER),
    (ANY_CLIENT, ANY_USER),
    (ANY_USER,),
    (CLIENT,),
    (ANY_CLIENT,),
]


def accounts_with(quotas: dict[QuotaEntityKey, dict[str, float]]) -> QuotaAccounts:
    image = MetadataImage()
    image.client_quotas = quotas
    return QuotaAccounts(BrokerConfig({}), image)


@pytest.mark.parametrize("first", range(len(BY_PRECEDENCE)))
def test_each_quota_comes_from_the_most_specific_entity_that_has_it(first: int) -> None:
    quotas = {entity: {PRODUCE: 1.0} for entity in BY_PRECEDENCE[first:]}
    quotas[(ANY_CLIENT,)][FETCH] = 2.0
    assert {quota.name: quota.entity for quota in accounts_with(quotas).applied("alice", "app")} == {
        PRODUCE: BY_PRECEDENCE[first],
        FETCH: (ANY_CLIENT,),
    }


@pytest.mark.parametrize(
    ("entity", "shared"), [((ANY_USER,), [True, False]), ((ANY_CLIENT,), [False, True]), ((ANY_CLIENT, ANY_USER), [False, False])]
)
def test_clients_share_a_quota_by_the_parts_of_its_entity(entity: QuotaEntityKey, shared: list[bool]) -> None:
    known = accounts_with({entity: {PRODUCE: 1.0}})
    assert [known.of(*other) == known.of("alice", "app") for other in (("alice", "other"), ("bob", "app"))] == shared


def test_many_client_ids_displace_only_idle_meters(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(accounts, "METERS_KEPT_MAX", 3)
    known = accounts_with({(ANY_CLIENT,): {PRODUCE: 1.0}})
    idle, busy = known.of("", "idle"), known.of("", "busy")
    for number in range(5):
        known.of("", str(number))
        assert known.of("", "busy") == busy
    assert known.of("", "idle") != idle


def test_a_client_that_obeys_throttle_times_gets_its_rate() -> None:
    rate, now_ms, sent = Rate(WINDOWS), 0.0, 0
    while now_ms < 600_000:
        rate.add(100, now_ms)
        sent += 100
        now_ms += max(1.0, rate.throttle_ms(1_000, now_ms))
    assert sent / 600 == pytest.approx(1_000, rel=0.05)
    assert rate.throttle_ms(1, now_ms + 11_000) == 0


def test_a_bucket_holds_the_quota_of_all_windows_and_no_more() -> None:
    bucket = TokenBucket(WINDOWS)
    assert bucket.throttle_ms(5, 900_000) == 0
    bucket.add(65, 900_000)
    assert [bucket.throttle_ms(5, at_ms) for at_ms in (900_000, 901_000, 902_000)] == [2_000, 1_000, 0]
