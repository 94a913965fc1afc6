"""Builds the headers of dead letters, and reads dead letters."""

import threading

from kafkalab import Lab
from kafkalab.records.reading.query import RecordQuery, Start
from kafkalab.records.record import ListedRecord
from kafkalab.records.sources import read_query


def spring_headers(
    topic: str, partition: int, offset: int, *, group: str = "", message: str = "negative amount", timestamp_ms: int | None = None
) -> tuple[tuple[str, bytes], ...]:
    """Return the headers that Spring Kafka's DeadLetterPublishingRecoverer adds."""
    headers = {
        "exception-fqcn": b"org.springframework.kafka.listener.ListenerExecutionFailedException",
        "exception-cause-fqcn": b"java.lang.IllegalArgumentException",
        "exception-message": f"Listener failed; {message}".encode(),
        "original-topic": topic.encode(),
        "original-partition": partition.to_bytes(4),
        "original-offset": offset.to_bytes(8),
        "original-timestamp": b"" if timestamp_ms is None else timestamp_ms.to_bytes(8),
        "original-consumer-group": group.encode(),
    }
    return tuple((f"kafka_dlt-{name}", content) for name, content in headers.items() if content)


def own_headers(topic: str, partition: int | None = None, offset: int | None = None) -> tuple[tuple[str, bytes], ...]:
    """Return headers such as an application without a framework adds."""
    position = {"topic": topic, "partition": partition, "offset": offset}
    named = ((f"x-original-{name}", str(value).encode()) for name, value in position.items() if value is not None)
    return (*named, ("x-attempt", b"2"), ("x-error", b"GatewayTimeout: no response"))


def records_in(lab: Lab, topic: str) -> list[ListedRecord]:
    return list(read_query(RecordQuery(lab.bootstrap_servers, topic, start=Start.OLDEST), threading.Event(), lambda *_: None))
