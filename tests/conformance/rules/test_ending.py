"""Tests for ending a fault that has left a connection silent."""

import pytest

from kafkalab import Lab
from tests.support.clients.wire import Wire, produce
from tests.support.waiting import wait_for


@pytest.mark.parametrize(("drop", "is_removed"), [("request", False), ("response", True)])
def test_the_action_of_the_finding_closes_only_the_silent_connection(drop: str, is_removed: bool) -> None:
    with Lab(brokers=1, controllers=1) as lab:
        lab.create_topic("payments", partitions=1)
        with Wire(lab.bootstrap_servers, "payer") as payer, Wire(lab.bootstrap_servers, "other") as other:
            payer.ask(produce("payments", b"first"))
            other.ask(produce("payments", b"first"))
            rule = lab.add_rule("Produce", client="payer", drop=drop)
            payer.send(produce("payments", b"second"))
            wait_for(lambda: any("reconnects" in finding.text for finding in lab.findings()), "the silent connection")
            if is_removed:
                rule.remove()
            finding = lab.findings()[0]
            assert finding.kind == "injected-fault"
            getattr(lab, finding.action.command)(**dict(finding.action.arguments))
            assert lab.rules() == []
            assert payer.receive() == b""
            assert other.ask(produce("payments", b"second")) != [b""]
            wait_for(lambda: not lab.findings(kind="injected-fault"), "the end of the finding")
