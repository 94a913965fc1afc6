"""Tests for ledger counts with shared client ids and rejected records."""

import pytest

from kafkalab.engine.telemetry.ledger_reports import BatchFate, GroupOffset, Rejection
from tests.unit.analysis.ledger.test_ledger import PLACE, Brokers


@pytest.mark.parametrize(("application", "instance"), [("other.py", ""), ("mine.py", "8")])
def test_an_equal_record_from_another_application_or_run_is_not_a_retry(application: str, instance: str) -> None:
    brokers = Brokers()
    brokers.report(attempts=[brokers.attempt("a", 0, BatchFate.NO_ANSWER)._replace(application="mine.py")])
    brokers.report(
        attempts=[brokers.attempt("a", 1, BatchFate.ACKNOWLEDGED, connection=2)._replace(application=application, instance=instance)]
    )
    assert brokers.counts.duplicated == 0
    assert brokers.counts.applications["mine.py"].in_doubt == brokers.counts.producers["shop"].in_doubt == 1


def test_fetches_are_attributed_to_the_group_of_their_own_application() -> None:
    brokers = Brokers()
    brokers.write(0, 10)
    for number, name in enumerate(("billing", "shipping")):
        brokers.report(2, group_offsets=[GroupOffset(brokers.now_ms, (2, number, 0.0), PLACE, "app", name, 0, False, 0.0, f"{name}.py")])
    brokers.give(0, 10, application="billing.py")
    brokers.give(0, 10, connection=2, application="shipping.py")
    brokers.give(6, 10, connection=2, application="shipping.py")
    assert (brokers.group("billing"), brokers.group("shipping")) == ((0, 0), (4, 0))


def test_retriable_rejections_count_once_and_only_until_a_write_succeeds() -> None:
    brokers = Brokers()
    first = Rejection(PLACE, "shop", 3, True, checksum=1, first_timestamp=10, last_timestamp=12, at_ms=0.0)
    regrouped = first._replace(records=5, checksum=2, last_timestamp=15)
    brokers.report(rejections=[first, first, regrouped, first._replace(records=1, is_retriable=False)])
    assert brokers.counts.rejected == 6
    brokers.now_ms = 100
    brokers.write(0, 5)
    assert brokers.counts.rejected == 1
    brokers.report(2, rejections=[first])
    assert brokers.counts.rejected == 1, "a late report from the old leader does not count"
