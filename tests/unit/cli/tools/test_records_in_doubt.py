"""Tests that the tools do not report a record as unwritten if it was appended but never acknowledged."""

import pytest

from kafkalab import Lab
from tests.support.clients.our_tools import run_tool

NEVER_MS = 600_000


@pytest.mark.integration
@pytest.mark.expects_warnings
def test_console_producer_says_that_a_record_which_timed_out_may_be_stored() -> None:
    with Lab(2, 1, config={"broker.session.timeout.ms": NEVER_MS, "replica.lag.time.max.ms": NEVER_MS}) as lab:
        lab.create_topic("orders", 1, 2)
        leader = lab.describe().leader("orders", 0)
        assert leader is not None
        lab.kill(3 - leader)
        words = ["console-producer", "--bootstrap-server", lab.describe().node(leader).address, "--topic", "orders"]
        words += ["--request-timeout-ms=200", "--message-send-max-retries=0"]
        for flags, status in (([], 0), (["--sync"], 1)):
            said = run_tool(*words, *flags, stdin="one\n")
            assert said.code == status and "have been written" in said.err and "not written" not in said.err
        lab.kill(leader)
