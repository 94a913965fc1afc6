"""Tests that broker sessions expire on time and only once, and that pausing the controller does not cause them to expire."""

from kafkalab.engine.controller.sessions import STALL_GRACE_MS, BrokerSessions
from kafkalab.engine.telemetry.levels import BrokerSessionLevel
from tests.support.fakes.manual_clock import ManualClock


def sessions() -> tuple[ManualClock, BrokerSessions, list[tuple[float, int, int]]]:
    clock = ManualClock()
    expired: list[tuple[float, int, int]] = []

    def note(broker_id: int, broker_epoch: int) -> None:
        expired.append((clock.now_ms(), broker_id, broker_epoch))

    return clock, BrokerSessions(clock, timeout_ms=9_000, on_expired=note), expired


def test_a_session_expires_exactly_on_time() -> None:
    clock, known, expired = sessions()
    known.touch(1, 7)
    clock.advance(4_000)
    known.touch(1, 7)
    clock.advance(8_999)
    assert known.is_valid(1, 7) and expired == []
    clock.advance(1)
    assert not known.is_valid(1, 7)
    assert expired == [(13_000, 1, 7)]
    clock.advance(60_000)
    assert len(expired) == 1, "one silence is told once"
    known.touch(1, 7)
    clock.advance(9_000)
    assert len(expired) == 2


def test_each_broker_epoch_has_its_own_session() -> None:
    clock, known, expired = sessions()
    known.touch(1, 7)
    clock.advance(5_000)
    known.touch(1, 8)
    assert not known.is_valid(1, 7)
    clock.advance(8_000)
    assert known.is_valid(1, 8) and expired == []
    known.remove(1)
    clock.advance(60_000)
    assert expired == [] and clock.next_due_ms() is None


def test_brokers_are_not_fenced_after_a_pause_of_this_node() -> None:
    class StallingClock(ManualClock):
        def stall(self, delta_ms: float) -> None:
            """Advance the clock without running timers."""
            self._now_ms += delta_ms

    clock = StallingClock()
    expired: list[int] = []
    known = BrokerSessions(clock, timeout_ms=9_000, on_expired=lambda broker_id, _epoch: expired.append(broker_id))
    known.touch(1, 7)
    known.touch(2, 7)
    clock.stall(20_000)
    clock.advance(0)
    assert expired == []
    known.touch(1, 7)
    clock.advance(STALL_GRACE_MS)
    assert expired == [2]


def test_each_renewal_and_the_end_of_a_session_are_reported() -> None:
    clock = ManualClock()
    reported: dict[int, BrokerSessionLevel | None] = {}
    known = BrokerSessions(clock, timeout_ms=9_000, on_expired=lambda *_: None, report=reported.__setitem__)
    known.touch(1, 7)
    clock.advance(2_000)
    known.touch(1, 7)
    assert reported == {1: BrokerSessionLevel(renewed_at_ms=clock.wall_ms(), timeout_ms=9_000)}
    known.clear()
    assert reported == {1: None}


def test_an_ended_session_expires_at_once_and_keeps_its_true_silence():
    clock, known, expired = sessions()
    known.touch(1, 7)
    clock.advance(300)
    known.end(1, 7)
    known.end(1, 7)
    assert expired == [(300, 1, 7)]
    assert not known.is_valid(1, 7)
    assert known.silent_ms(1) == 300


def test_ending_a_session_spares_a_broker_that_has_registered_again():
    _, known, expired = sessions()
    known.touch(1, 8)
    known.end(1, 7)
    assert expired == []
    assert known.is_valid(1, 8)
