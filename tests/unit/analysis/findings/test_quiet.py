"""Tests which of an idle consumer's fetches are decoded and checked."""

from collections.abc import Iterable, Sequence

import pytest

from kafkalab.analysis.findings.diagnoses.connections import ThrottledClient
from kafkalab.analysis.findings.diagnoses.overhead import BusyFetching
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis
from kafkalab.analysis.findings.examiner import Examiner
from kafkalab.analysis.findings.sampling import FETCH_VARIANTS_MAX, Seen
from kafkalab.engine.capture.frames import SIZE_BYTES
from kafkalab.engine.capture.packing import CapturedConnection, Rare, pack
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.protocol.codec import encode_request, encode_response
from kafkalab.engine.telemetry.events import Event, TopicCreated
from kafkalab.engine.telemetry.ring import IDLE_KIND, CapturedBatch, ClosingCause, Delivery, RequestRing

CONNECTION = CapturedConnection(1, 1, "app", "127.0.0.1:5000", "127.0.0.1:9092", "PLAINTEXT", "", "", "", "", -1, 0.0, 0.0)


class IdleConsumer:
    """Sends one fetch in each round of analysis."""

    def __init__(self, *kinds: type[ClientDiagnosis], interval_ms: float = 500.0) -> None:
        checked: list[Seen] = []

        class Listener(ClientDiagnosis):
            kind = "listener"
            apis = (ApiKey.FETCH,)

            def on_request(self, seen: Seen) -> None:
                checked.append(seen)

        self.checked = checked
        self.examiner = Examiner([Listener, *kinds])
        self._ring = RequestRing()
        self._ring.configure(10_000_000, of_nodes=False)
        self._interval_ms = interval_ms
        self._number = 0

    def fetch(
        self,
        partitions: Sequence[int] = (0,),
        *,
        times: int = 1,
        version: int = 11,
        kind: int = IDLE_KIND,
        events: Iterable[Event] = (),
        throttle_ms: int = 0,
        **fields: int,
    ) -> None:
        wanted = [{"partition": partition, "fetch_offset": 5, "partition_max_bytes": 100} for partition in partitions]
        body = {"max_wait": 500, "min_bytes": 1, "topics": [{"topic": "orders", "partitions": wanted}] if wanted else [], **fields}
        rare = tuple(Rare() if wanted else Rare(session=(("orders", 0, 5),), session_size=1))
        for _ in range(times):
            at_ms = self._number * self._interval_ms
            self._number += 1
            request = b"".join(encode_request(ApiKey.FETCH, version, self._number, "app", body))[SIZE_BYTES:]
            response = b"".join(encode_response(ApiKey.FETCH, version, self._number, {"responses": [], "throttle_time": throttle_ms}))
            row = (0, self._number, int(ApiKey.FETCH), version, at_ms, at_ms, at_ms, at_ms, request, response, 0, ("orders",), rare)
            self._ring.add(CapturedBatch(1, list(pack(CONNECTION, kind, Delivery.DELIVERED, ClosingCause.NONE, [row])), {}, {}))
            self.examiner.examine(self._ring.read(self.examiner.cursor), events, {}, at_ms)

    @property
    def checked_s(self) -> list[float]:
        return [seen.at_ms / 1000 for seen in self.checked]


def test_a_repeated_fetch_is_checked_every_five_seconds() -> None:
    consumer = IdleConsumer()
    consumer.fetch(times=25)
    assert consumer.checked_s == [0, 5, 10]


def test_the_application_knows_the_time_of_a_quiet_fetch() -> None:
    consumer = IdleConsumer()
    consumer.fetch(times=4)
    (application,) = consumer.examiner.applications.by_name.values()
    (reading,) = application.readings.values()
    assert reading.partitions[0].polls.requested_ms == 1_500


def test_each_order_of_the_partitions_is_checked_once() -> None:
    consumer = IdleConsumer()
    for partitions in [(0, 1, 2), (1, 2, 0), (2, 0, 1)] * 3:
        consumer.fetch(partitions)
    assert consumer.checked_s == [0, 0.5, 1]


def test_the_oldest_of_too_many_different_fetches_is_forgotten() -> None:
    consumer = IdleConsumer()
    for partition in [*range(FETCH_VARIANTS_MAX + 1), 0]:
        consumer.fetch([partition])
    assert len(consumer.checked) == FETCH_VARIANTS_MAX + 2


@pytest.mark.parametrize("version", range(7, API_SPECS[ApiKey.FETCH].max_version + 1))
def test_a_new_session_is_checked_but_a_new_epoch_is_not(version: int) -> None:
    consumer = IdleConsumer()
    consumer.fetch((), version=version, session_id=7, session_epoch=0x00FFFFFF)
    consumer.fetch((), version=version, session_id=7, session_epoch=0x01000000)
    consumer.fetch((), version=version, session_id=8, session_epoch=1)
    assert consumer.checked_s == [0, 1]


def test_fetches_are_checked_for_two_seconds_after_one_with_records() -> None:
    consumer = IdleConsumer()
    consumer.fetch(times=2)
    consumer.fetch(kind=int(ApiKey.FETCH))
    consumer.fetch(times=8)
    assert consumer.checked_s == [0, 1, 1.5, 2, 2.5, 3]


def test_fetches_are_checked_for_two_seconds_after_an_event() -> None:
    consumer = IdleConsumer()
    consumer.fetch(times=2)
    consumer.fetch(events=[TopicCreated(at_ms=900, node_id=1, topic="audit", partitions=1, replication_factor=1)])
    consumer.fetch(times=8)
    assert consumer.checked_s == [0, 1, 1.5, 2, 2.5, 3]


def test_the_next_fetch_is_checked_after_the_findings_are_cleared() -> None:
    consumer = IdleConsumer()
    consumer.fetch(times=2)
    consumer.examiner.clear()
    consumer.fetch(times=2)
    assert consumer.checked_s == [0, 1]


@pytest.mark.integration
def test_quiet_fetches_count_as_excessive() -> None:
    consumer = IdleConsumer(BusyFetching, interval_ms=15.0)
    consumer.fetch(times=BusyFetching.FETCHES_MIN, max_wait=0)
    assert [finding.kind for finding in consumer.examiner.findings()] == [BusyFetching.kind]


def test_quiet_fetches_count_as_throttled() -> None:
    consumer = IdleConsumer(ThrottledClient)
    consumer.fetch(times=3, throttle_ms=200)
    (finding,) = consumer.examiner.findings()
    assert [request[-1] for request in finding.request_ids] == [1, 2, 3]
