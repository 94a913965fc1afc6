"""The prebuilt Kafka Streams applications in ``resources/java/streams``. They run on the jars of the WordCount demo."""

from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.cluster.java.guard import guard_jar

DEMO_CLASS: Final = "kafkalab.StreamsDemo"


class StreamsDemo(NamedTuple):
    application_id: str
    topics: dict[str, dict[str, str]]
    """The config of each topic that it reads or writes."""


DEMOS: Final = {
    "windows": StreamsDemo("sales-per-minute", {"orders": {}, "sales": {}}),
    "join": StreamsDemo("shipping", {"orders": {}, "customers": {"cleanup.policy": "compact"}, "deliveries": {}}),
}


def demo_jar() -> Path:
    return guard_jar().parent / "streams" / "streams-demo.jar"
