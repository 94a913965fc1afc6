"""The Kafka protocol client that the tools use for brokers and controllers. Its configs and timeouts match Kafka's admin client."""

import os
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from typing import TYPE_CHECKING, Final

from kafkalab.cli.tools.frame.errors import CONFIG_EXCEPTION, SLOWED_BY_QUOTA, ToolError
from kafkalab.cli.tools.frame.terminal import PROGRESS_AFTER_S
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError, ConnectionFailed, Unreachable, Unsupported, check
from kafkalab.client.metadata import BrokerMetadata, ClusterMetadata
from kafkalab.client.security import ClientSecurity
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.messages import BodyT, DecodedT

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import Api, BodyFor

NEEDS_A_BROKER: Final = "This is a controller address. Specify a broker address with --bootstrap-server."
CONTROLLER_ENDPOINTS: Final = 2
"""The DescribeCluster endpoint type that selects controllers (KIP-919)."""


def _seconds(properties: Mapping[str, str], name: str, default_ms: int) -> float:
    text = properties.get(name, str(default_ms)).strip()
    if not text.isdecimal() or float(text) >= 2**31:
        raise ToolError(f"Invalid value {text} for configuration {name}: Not a number of type INT")
    return int(text) / 1000


def security_of(properties: Mapping[str, str]) -> ClientSecurity:
    """Extract the TLS and SASL configs from client properties. If the properties have no credentials, the JAAS file named in KAFKA_OPTS is
    used.
    """
    settings = {key: value.strip() for key, value in properties.items()}
    with config_errors():
        if settings.get("security.protocol", "").upper().startswith("SASL") and not settings.keys() & {"sasl.jaas.config", "sasl.username"}:
            from kafkalab.engine.security.jaas import jaas_sections_of

            if modules := jaas_sections_of(os.environ.get("KAFKA_OPTS", ""))[1].get("KafkaClient"):
                settings["sasl.jaas.config"] = modules[0].text()
        return ClientSecurity(settings)


@contextmanager
def config_errors() -> Iterator[None]:
    """Report config errors as the Java client does."""
    try:
        yield
    except Exception as e:
        # Imported lazily, because the package loads all config tables.
        from kafkalab.engine.common.config import ConfigError

        if isinstance(e, ConfigError):
            raise ToolError(str(e), exception=CONFIG_EXCEPTION) from e
        raise


class ToolClient(KafkaClient):
    """The client that tools use to connect to brokers. Like Kafka's admin client, it retries for a minute. Scripts rely on these retries to
    wait for a cluster to start.

    :param tell: a callback that receives the reason for a delay. It is called when a request has been failing for one second or is
        throttled by a quota.
    """

    def __init__(self, bootstrap: str, properties: Mapping[str, str], tell: Callable[[str], None]) -> None:
        timeout_s = _seconds(properties, "default.api.timeout.ms", 60_000)
        request_timeout_s = min(timeout_s, _seconds(properties, "request.timeout.ms", 30_000))
        client_id = properties.get("client.id", "adminclient-1")
        super().__init__(
            bootstrap,
            client_id,
            timeout_s=timeout_s,
            request_timeout_s=request_timeout_s,
            security=security_of(properties),
            on_throttle=lambda _: tell(SLOWED_BY_QUOTA),
        )
        self._tell = tell

    def retry[T](self, attempt: Callable[[], T], *, timeout_s: float | None = None, final: Collection[Errors] = ()) -> T:
        began, limit_s = time.monotonic(), self.timeout_s if timeout_s is None else timeout_s

        def telling() -> T:
            try:
                return attempt()
            except ConnectionFailed as e:
                if PROGRESS_AFTER_S <= time.monotonic() - began < limit_s:
                    self._tell(f"{e} Trying for up to {limit_s:g} s.")
                raise
            except Unsupported as e:
                if self.version(None, ApiKey.METADATA) is None:
                    raise Unsupported(f"{e} {NEEDS_A_BROKER}") from e
                raise

        return super().retry(telling, timeout_s=timeout_s, final=final)

    def ask(self, api_key: Api[BodyT, DecodedT], body: BodyFor[BodyT], node_id: int | None = None) -> DecodedT:
        """Retry a request until a response arrives, and return the response without checking its error codes."""
        return self.retry(lambda: self.send(node_id, api_key, body))

    def ask_controller(self, api_key: Api[BodyT, DecodedT], body: BodyFor[BodyT], results: str | None = None) -> DecodedT:
        """Like :meth:`ask`, but for requests handled by the active controller. Retries on NOT_CONTROLLER.

        :param results: the name of the response field whose elements contain error codes.
        """

        def attempt() -> DecodedT:
            try:
                response = self.send(self.controller(), api_key, body)
            except ConnectionFailed as e:
                if isinstance(e.__cause__, TimeoutError) and not isinstance(e, Unreachable):
                    self._tell("This request needs the active controller. Check that a majority of the controllers are running.")
                raise
            for part in (response, *(getattr(response, results) if results else ())):
                if getattr(part, "error_code", 0) == Errors.NOT_CONTROLLER:
                    raise BrokerError(Errors.NOT_CONTROLLER)
            return response

        return self.retry(attempt)


class ControllerClient(ToolClient):
    """A client for controllers. Its metadata lists controllers instead of brokers, and has no topics."""

    def metadata(self, topics: Iterable[str] | None = None) -> ClusterMetadata:
        response = self.send(None, ApiKey.DESCRIBE_CLUSTER, {"endpoint_type": CONTROLLER_ENDPOINTS})
        check(response.error_code, response.error_message)
        nodes = {node.broker_id: BrokerMetadata(node.broker_id, (node.host, node.port), node.rack) for node in response.brokers}
        self._addresses = {node_id: node.address for node_id, node in nodes.items()}
        return ClusterMetadata(response.cluster_id, response.controller_id, nodes, {})

    def controller(self) -> int:
        controller_id = self.metadata().controller_id
        if controller_id < 0:
            raise BrokerError(Errors.NOT_CONTROLLER, "The quorum has no leader.")
        return controller_id
