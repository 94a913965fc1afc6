"""Tests that repeated idle requests share their decoded messages."""

from kafkalab.analysis.findings.sampling import Sampler, Seen
from kafkalab.engine.capture.frames import SIZE_BYTES
from kafkalab.engine.capture.packing import CapturedConnection, pack
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.codec import encode_request, encode_response
from kafkalab.engine.telemetry.ring import IDLE_KIND, CapturedBatch, ClosingCause, Delivery, RequestRing

CONNECTION = CapturedConnection(1, 1, "app", "127.0.0.1:5000", "127.0.0.1:9092", "PLAINTEXT", "", "", "", "", -1, 0.0, 0.0)


def test_an_idle_fetch_is_decoded_again_only_if_its_request_or_response_differs() -> None:
    ring, sampler = RequestRing(), Sampler()
    ring.configure(1_000_000, of_nodes=False)

    def fetch(number: int, offset: int, high_watermark: int) -> Seen:
        wanted = {"topic": "orders", "partitions": [{"partition": 0, "fetch_offset": offset, "partition_max_bytes": 100}]}
        found = {
            "topic": "orders",
            "partitions": [{"partition_index": 0, "error_code": 0, "high_watermark": high_watermark, "records": b""}],
        }
        request = b"".join(encode_request(ApiKey.FETCH, 4, number, "app", {"max_wait": 500, "min_bytes": 1, "topics": [wanted]}))
        response = b"".join(encode_response(ApiKey.FETCH, 4, number, {"responses": [found]}))
        row = (0, number, int(ApiKey.FETCH), 4, 1.0, 1.0, 1.0, 1.0, request[SIZE_BYTES:], response, 0, ("orders",), ())
        ring.add(CapturedBatch(1, list(pack(CONNECTION, IDLE_KIND, Delivery.DELIVERED, ClosingCause.NONE, [row])), {}, {}))
        (seen,) = sampler.take(ring.read(sampler.cursor), 0.0)
        assert [(part.asked_offset, part.offset) for part in seen.partitions] == [(offset, high_watermark)]
        return seen

    first, repeated, appended, advanced = fetch(1, 5, 5), fetch(2, 5, 5), fetch(3, 5, 9), fetch(4, 9, 9)
    assert repeated.request is first.request and repeated.id != first.id
    assert appended.original is advanced.original is None
