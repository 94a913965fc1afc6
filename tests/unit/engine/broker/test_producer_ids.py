"""Tests for allocating producer ids from the controller's blocks."""

from collections.abc import Callable, Mapping
from types import SimpleNamespace
from typing import Any

from kafkalab.engine.broker.producer_ids import ProducerIds
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from tests.unit.engine.broker.asking import ask


class Controller:
    def __init__(self) -> None:
        self.asked: list[Callable[[Any | None], None]] = []
        self.next = 1_000

    def send(self, api_key: ApiKey, body: Mapping[str, Any], on_response: Callable[[Any | None], None], *, timeout_ms: float) -> None:
        assert (api_key, body) == (ApiKey.ALLOCATE_PRODUCER_IDS, {"broker_id": 1, "broker_epoch": 3})
        self.asked.append(on_response)

    def answer(self) -> None:
        start, self.next = self.next, self.next + 1_000
        self.asked.pop(0)(SimpleNamespace(error_code=0, producer_id_start=start, producer_id_len=1_000))


def make() -> tuple[Controller, ProducerIds]:
    controller = Controller()
    return controller, ProducerIds(node_id=1, channel=controller, broker_epoch=lambda: 3)  # type: ignore[arg-type]


def test_all_requests_that_wait_for_the_first_block_get_an_id() -> None:
    controller, ids = make()
    got: list[int | None] = []
    for _ in range(3):
        ids.next(got.append)
    assert (got, len(controller.asked)) == ([], 1)
    controller.answer()
    assert got == [1_000, 1_001, 1_002]


def test_the_next_block_is_requested_early() -> None:
    controller, ids = make()
    got: list[int | None] = []
    ids.next(got.append)
    controller.answer()
    for _ in range(1_999):
        ids.next(got.append)
        if controller.asked:
            controller.answer()
    assert got == list(range(1_000, 3_000))


def test_without_a_response_there_is_no_id_and_the_next_request_retries() -> None:
    controller, ids = make()
    got: list[int | None] = []
    ids.next(got.append)
    controller.asked.pop(0)(None)
    ids.next(got.append)
    controller.asked.pop(0)(SimpleNamespace(error_code=Errors.STALE_BROKER_EPOCH))
    ids.next(got.append)
    controller.answer()
    assert got == [None, None, 1_000]


def test_an_empty_block_is_an_error() -> None:
    controller, ids = make()
    got: list[int | None] = []
    ids.next(got.append)
    for length in (0, -1):
        controller.asked.pop(0)(SimpleNamespace(error_code=0, producer_id_start=5, producer_id_len=length))
        assert got.pop() is None and not controller.asked
        ids.next(got.append)
    controller.answer()
    assert got == [1_000]


def test_previous_id_and_epoch_must_be_given_together() -> None:
    controller, ids = make()
    ids.next(lambda _: None)
    controller.answer()
    refused = Errors.INVALID_REQUEST
    for producer_id, epoch, expected in ((-1, -1, 0), (5, 3, 0), (-2, 3, 0), (5, -1, refused), (-1, 3, refused)):
        body = {"transactional_id": None, "transaction_timeout": 1_000, "producer_id": producer_id, "producer_epoch": epoch}
        assert ask(SimpleNamespace(producer_ids=ids), ApiKey.INIT_PRODUCER_ID, 4, body).error_code == expected
