"""Tests for the ledger UI with a real cluster and a real producer."""

from collections.abc import Iterator

import pytest
from confluent_kafka import Producer

from kafkalab import Lab
from kafkalab.cluster.errors import HostError
from kafkalab.ui.features.why.panel import WhyPanel
from kafkalab.ui.model.core.links import TRACE, Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.shell.services.requests import REQUESTS
from tests.support.window.live_window import LiveWindow, live

__all__ = ["live"]
pytestmark = [pytest.mark.thorough, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture(scope="module")
def window_lab() -> Iterator[Lab]:
    """No session expires: the test itself moves the leadership."""
    with Lab(brokers=2, controllers=1, port=0, config={"broker.session.timeout.ms": 600_000, "replica.lag.time.max.ms": 600_000}) as lab:
        yield lab


def test_records_that_a_cut_off_leader_acknowledged_are_shown_with_their_values_and_their_chain(live: LiveWindow) -> None:
    lab, context = live.lab, live.context
    lab.create_topic("orders", partitions=1, replication_factor=2)
    old = lab.describe().leader("orders", 0)
    new = 3 - old
    lab.isolate(old, new)
    with Producer({"bootstrap.servers": lab.bootstrap_servers, "client.id": "shop", "acks": 1, "log_level": 0}) as producer:
        for number in range(5):
            producer.produce("orders", b"order %d" % number)
        assert producer.flush(120) == 0
    lab.reassign("orders", 0, [new, old])
    lab.elect_leaders("orders")

    context.show_link(Link.topic("orders"))
    live.wait(lambda: (found := context.stage.diagnosis.shown) and found.headline.startswith("5 acknowledged records"))
    found = context.stage.diagnosis.shown
    assert (
        found.cause
        == f"Broker {old} accepted the records with acks=1 while it was isolated from broker {new}, which then became the leader."
    )
    lab.heal()
    context.take_notice_action(next(action for action in found.actions if action.label == "Show them"))
    tab, panel = context.content(TRACE), live.window.findChild(WhyPanel)
    live.wait(lambda: [row.record.value for row in tab.picture.rows[1:]] == [f"order {number}" for number in range(5)])
    live.wait(lambda: panel.shown.steps[-1].headline == f"orders-0 on broker {old}: log truncated to offset 0")
    assert [step.headline for step in panel.shown.steps[:2]] == [
        f"broker {old} and broker {new} are isolated from each other",
        f"broker {old} acknowledged 5 records from shop with acks=1",
    ]
    assert [step.headline for step in lab.why(lab.ledger("orders").lost.entries[0]).steps] == [step.headline for step in panel.shown.steps]

    with pytest.raises(HostError, match="not a ledger entry"):
        lab.why(lab.ledger("orders").lost)

    row = next(row for row in context.cluster.timeline if row.kind == "RecordsLost")
    context.ask_why(row.event)
    assert row.tone is Tone.ERROR and panel.shown.title == "orders-0 @ 0–4: lost"

    table = live.window.facts_of(TRACE)
    assert table.index(5, table.columnCount() - 1).data() == "order 4"
    tab.picture.choose(5)
    tab.requests.click()
    requests = context.content(REQUESTS)
    live.wait(lambda: [request.api for request in requests.model.rows] == ["Produce"])
    requests.table.selectRow(0)
    requests.trace.click()
    assert tab.picture.chosen.entry.kind == "lost"
