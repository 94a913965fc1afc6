"""Tests the pace of an audit's rolling restart."""

from types import SimpleNamespace

from kafkalab.testing.audit import outages


def test_clients_have_a_second_to_reconnect_between_restarts(monkeypatch):
    now_s = 0
    restarts = []
    monkeypatch.setattr(outages, "time", SimpleNamespace(monotonic=lambda: now_s))
    host = SimpleNamespace(
        broker_ids=[1, 2, 3],
        restart=lambda broker_id: restarts.append((broker_id, now_s)),
        check_healthy=lambda: None,
    )

    for _ in outages.restart_all(host, first_id=2):
        now_s += 0.25

    assert restarts == [(2, 0), (1, 1.25), (3, 2.5)]
    assert now_s == 2.75
