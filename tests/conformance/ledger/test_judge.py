"""Tests that run a few rounds of the ledger checker, with faults whose outcome does not depend on timing."""

import pytest

from tests.conformance.ledger.clients import KINDS, PATIENCE_MS
from tests.conformance.ledger.judge import Timeouts, judging
from tests.support.thorough import thorough

JAVA = [pytest.mark.oracle, pytest.mark.needs_java]


@pytest.mark.expects_warnings
@pytest.mark.timeout(600)
@pytest.mark.parametrize("library", [thorough("librdkafka"), pytest.param("java", marks=JAVA)])
def test_the_ledger_matches_the_clients_and_the_log(library: str) -> None:
    with judging([library], seed=1, timeouts=Timeouts(request_ms=PATIENCE_MS, session_ms=PATIENCE_MS)) as judge:
        score = judge.score
        judge.play_round([], [])
        assert score.total("acknowledged") > 0 and score.total("lost") == score.total("duplicated") == 0
        for fault in ("error after the append", "closed connection"):
            judge.play_round([], [(fault, f"{library}-{kind}") for kind in KINDS])
        assert score.total("duplicated") > 0 and score.total("lost") == 0
        judge.play_round(["unclean election"], [], is_calm=True)
        assert score.total("lost") > 0
    assert score.mismatches == []
