"""Startup, error handling and metrics shared by the librdkafka producer and consumer."""

import json
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any, Final

from confluent_kafka import KafkaError, KafkaException

from kafkalab.analysis.error_catalog import entry_for
from kafkalab.cli.tools.clients.measuring import print_metrics
from kafkalab.cli.tools.clients.settings import Settings
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.errors import CONFIG_EXCEPTION, SLOWED_BY_QUOTA, ToolError, UsageError, as_tool_error, did_you_mean, refusal
from kafkalab.client.errors import AuthenticationFailed, ClientError, TlsFailed
from kafkalab.client.metadata import parse_bootstrap_servers
from kafkalab.client.security import NEEDS_AUTHORITY
from kafkalab.common.endpoints import address_text
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.telemetry.identity import Declaration

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import MetadataResponse

POLL_S: Final = 0.1
"""The timeout for blocking librdkafka calls. It is short so that signals and deadlines are handled promptly."""
METADATA_WAIT_S: Final = 0.5
METADATA_WAIT_MAX_S: Final = 4.0
TOPIC_RETRY_S: Final = 0.02
MISSING_AFTER_S: Final = 2.0
"""How long to wait before reporting a topic as missing. A topic is briefly unknown while it is being created."""
PROBE_TIMEOUT_MS: Final = 3000
STATISTICS_INTERVAL_MS: Final = 200

_AS_KAFKA: Final = {
    KafkaError._MSG_TIMED_OUT: Errors.REQUEST_TIMED_OUT,
    KafkaError._TIMED_OUT: Errors.REQUEST_TIMED_OUT,
    KafkaError._TRANSPORT: Errors.NETWORK_EXCEPTION,
    KafkaError._UNKNOWN_TOPIC: Errors.UNKNOWN_TOPIC_OR_PARTITION,
    KafkaError._UNKNOWN_PARTITION: Errors.UNKNOWN_TOPIC_OR_PARTITION,
    KafkaError._AUTHENTICATION: Errors.SASL_AUTHENTICATION_FAILED,
    KafkaError._FENCED: Errors.PRODUCER_FENCED,
}


def failure_of(error: KafkaError) -> ToolError:
    """Convert a librdkafka error to a :class:`ToolError` that names the equivalent Java exception."""
    code = _AS_KAFKA.get(error.code(), error.code())
    if code < Errors.UNKNOWN_SERVER_ERROR:
        return ToolError(error.str(), exception="org.apache.kafka.common.KafkaException")
    return refusal(code, error.str().replace("Broker: ", "").replace("Local: ", ""), hint=entry_for(Errors.of(code)).client_tool_hint)


@contextmanager
def translated_errors() -> Iterator[None]:
    """Re-raise librdkafka exceptions as :class:`ToolError`."""
    try:
        yield
    except KafkaException as e:
        raise failure_of(e.args[0]) from e


def log_error(call: ToolCall, text: str, error: ToolError) -> None:
    """Log an error and continue. Used for errors that Kafka's tool also treats as non-fatal."""
    call.warn(f"[{time.strftime('%Y-%m-%d %H:%M:%S')},{int(time.time() * 1000) % 1000:03}] ERROR {text}")
    call.warn(error.java_text.removesuffix(": "))
    call.hint(error.hint)


class ClientHandle:
    """Wraps a librdkafka client.

    :param kind: the ``Producer`` or ``Consumer`` class.
    """

    def __init__(self, call: ToolCall, kind: Callable[[Settings], Any], properties: Mapping[str, str], settings: Settings) -> None:
        self._call = call
        self._properties = properties
        addresses = parse_bootstrap_servers(call.text("bootstrap-server", properties.get("bootstrap.servers", "")))
        if not addresses:
            raise UsageError("No broker was specified.", hint="Specify --bootstrap-server HOST:PORT. Check for an unset shell variable.")
        self._bootstrap = ",".join(address_text(*address) for address in addresses)
        self.failure: ToolError | None = None
        """The error that made the client unusable, if any."""
        self._is_probed = False
        self._statistics: str | None = None
        settings = {
            **Declaration.of_tool().config(),
            **settings,
            "bootstrap.servers": self._bootstrap,
            "log_level": 0,
            "error_cb": self._on_error,
        }
        settings["throttle_cb"] = self._on_throttle
        if call.has("print-metrics"):
            settings |= {"statistics.interval.ms": STATISTICS_INTERVAL_MS, "stats_cb": self._on_statistics}
        try:
            self.client = kind(settings)
        except KafkaException as e:
            raise ToolError(e.args[0].str(), exception=CONFIG_EXCEPTION) from e

    def serve_events(self) -> None:
        """Run pending callbacks, then raise :attr:`failure` if it is set."""
        self.client.poll(0)
        if self.failure is not None:
            raise self.failure.with_traceback(None)

    def look_for(self, topic: str) -> Iterator[int]:
        """Request a topic's metadata until the topic is found. The request may auto-create the topic. Yields 0 after each failed attempt,
        and finally yields the partition count.
        """
        began, wait_s, is_told = time.monotonic(), METADATA_WAIT_S, False
        while True:
            self.serve_events()
            try:
                found = self.client.list_topics(topic, wait_s).topics.get(topic)
                if found is None or not topic:
                    raise failure_of(KafkaError(KafkaError.TOPIC_EXCEPTION))
                if found.error is None and found.partitions:
                    yield len(found.partitions)
                    return
                if found.error is not None and not Errors.of(found.error.code()).retriable:
                    raise failure_of(found.error)
                if not is_told and time.monotonic() - began > MISSING_AFTER_S:
                    is_told, near = True, did_you_mean(topic, self.client.list_topics(timeout=wait_s).topics)
                    self._call.hint(f"Waiting for topic {topic}: it does not exist and was not created. {near or ''}".rstrip())
            except KafkaException as e:
                if e.args[0].code() == KafkaError._TIMED_OUT:
                    wait_s = min(2 * wait_s, METADATA_WAIT_MAX_S)
            yield 0
            time.sleep(METADATA_WAIT_S if is_told else TOPIC_RETRY_S)

    def print_metrics(self) -> None:
        """Print the metrics that librdkafka has in common with the Java client, using the Java metric names."""
        self.client.poll(0)
        self._statistics = None
        while (text := self._newest_statistics()) is None:
            self.client.poll(POLL_S)
        counters = json.loads(text)
        kind, brokers = counters["type"], counters["brokers"].values()
        names = {
            "request": "tx",
            "response": "rx",
            "outgoing-byte": "txbytes",
            "incoming-byte": "rxbytes",
            "connection-creation": "connects",
        }
        totals = {f"{kind}-metrics:{name}": sum(broker[key] for broker in brokers) for name, key in names.items()}
        if kind == "producer":
            totals["producer-metrics:record-send"] = counters["txmsgs"]
        else:
            totals["consumer-fetch-manager-metrics:records-consumed"] = counters["rxmsgs"]
            totals["consumer-fetch-manager-metrics:bytes-consumed"] = counters["rxmsg_bytes"]
            totals["consumer-coordinator-metrics:rebalance"] = counters["cgrp"]["rebalance_cnt"]
        print_metrics(self._call, counters["client_id"], totals)

    def _newest_statistics(self) -> str | None:
        return self._statistics

    def _on_statistics(self, text: str) -> None:
        self._statistics = text

    def _on_throttle(self, event: MetadataResponse) -> None:
        if event.throttle_time:
            self._call.hint(SLOWED_BY_QUOTA)

    def _on_error(self, error: KafkaError) -> None:
        if error.fatal():
            self.failure = failure_of(error)
            return
        if not self._is_probed:
            self._is_probed = True
            self._probe(error)
        elif error.code() == KafkaError._ALL_BROKERS_DOWN and self.failure is None:
            self._call.hint("The client has no connection to any broker.")
        if error.code() == KafkaError._AUTHENTICATION:
            self.failure = self.failure or failure_of(error)

    def _probe(self, error: KafkaError) -> None:
        """Diagnose a librdkafka connection failure by connecting with KafkaLab's own client. This detects problems with TLS, authentication
        and a broker's advertised address.
        """
        from kafkalab.cli.tools.frame.client import ToolClient
        from kafkalab.engine.protocol.apis import ApiKey

        context = ""
        try:
            with ToolClient(self._bootstrap, {**self._properties, "request.timeout.ms": str(PROBE_TIMEOUT_MS)}, self._call.hint) as client:
                for broker in client.metadata(()).brokers.values():
                    context = f"Broker {broker.node_id} advertises {address_text(*broker.address)} (advertised.listeners). "
                    client.version(broker.node_id, ApiKey.METADATA)
        except AuthenticationFailed as e:
            self.failure = as_tool_error(e)
        except (ClientError, ToolError) as e:
            self._call.hint(f"{context}{e} The client keeps trying.")
        else:
            if "certificate verify failed" in error.str():
                self.failure = as_tool_error(TlsFailed(NEEDS_AUTHORITY))
