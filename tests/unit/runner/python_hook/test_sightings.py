"""Matching the exceptions in the output with those that the hook has seen."""

import pytest

from kafkalab.analysis.telemetry.evidence import CodeLocation, PrintedException
from kafkalab.runner.python_hook.injected._kafkalab_hook.digests import digest
from kafkalab.runner.python_hook.messages import Greeting, Report, ReportedException, ReportedFrame
from kafkalab.runner.python_hook.sightings import SIGHTINGS_MAX, Sightings

PRINTED = PrintedException("shop.Declined", "card", "python", CodeLocation("/shop/billing.py", 16))


def see(sightings: Sightings, pid: int, message: str | None = "card") -> None:
    frame = ReportedFrame("/shop/billing.py", 16, "charge", "billing", "billing.charge", {}, [])
    exception = ReportedException("Declined", None if message is None else digest("Declined", message), [frame])
    sightings.add(Greeting("", "reports", pid, 0), Report(True, [exception]))


def taken_pid(sightings: Sightings, printed: PrintedException = PRINTED) -> int | None:
    sighting = sightings.take(printed)
    return None if sighting is None else sighting.process.pid


def test_equal_exceptions_are_matched_in_order_and_once() -> None:
    sightings = Sightings(lambda: 0)
    see(sightings, 1)
    see(sightings, 2)

    assert [taken_pid(sightings) for _ in range(3)] == [1, 2, None]


def test_a_process_with_unprinted_exceptions_does_not_take_those_of_another() -> None:
    sightings = Sightings(lambda: 0)
    for _ in range(3):
        see(sightings, 1)
    taken_pid(sightings)
    see(sightings, 2)
    see(sightings, 2)

    assert [taken_pid(sightings) for _ in range(5)] == [2, 1, 2, 1, None]


@pytest.mark.parametrize(
    "other", [PRINTED._replace(type="Late"), PRINTED._replace(message="cash"), PRINTED._replace(location=CodeLocation("billing.py", 17))]
)
def test_another_exception_does_not_match(other: PrintedException) -> None:
    sightings = Sightings(lambda: 0)
    see(sightings, 1)

    assert taken_pid(sightings, other) is None


def test_an_exception_that_never_reached_the_output_is_passed_over() -> None:
    now_s = 0
    sightings = Sightings(lambda: now_s)
    see(sightings, 1)
    now_s = 10
    see(sightings, 2)

    assert taken_pid(sightings) == 2


@pytest.mark.parametrize(("count", "pid"), [(1, 0), (2, None)])
def test_an_exception_with_an_unknown_message_must_be_the_only_candidate(count: int, pid: int | None) -> None:
    sightings = Sightings(lambda: 0)
    for number in range(count):
        see(sightings, number, None)

    assert taken_pid(sightings) == pid


def test_only_the_latest_are_kept() -> None:
    sightings = Sightings(lambda: 0)
    for number in range(SIGHTINGS_MAX + 1):
        see(sightings, number)

    assert taken_pid(sightings) == 1
