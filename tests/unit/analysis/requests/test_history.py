from kafkalab.analysis.requests.history import rows_at
from tests.support.clients.wire import produce
from tests.unit.analysis.requests.rows import produced, row_of


def test_rows_of_a_past_moment_wait_for_the_responses_that_came_later() -> None:
    ended = row_of(produce("orders", b"a"), produced("orders", 0))
    slow = row_of(produce("orders", b"b"), produced("orders", -1, 19), error_code=19, latency_ms=50)
    later = row_of(produce("orders", b"c"))
    first, waiting = rows_at([ended, slow, later], slow.at_ms + 0.5)
    assert first is ended and waiting.id == slow.id
    assert (waiting.is_finished, waiting.error, waiting.response, waiting.latency_ms) == (False, "", None, 0.5)
    assert slow.error == "NOT_ENOUGH_REPLICAS" and slow.is_delivered
