"""The admin clients that :class:`ClusterHost` uses to run commands. Client errors are converted to :class:`HostError`.

These clients connect to the brokers over the Kafka protocol, so their requests are handled like any other client's. Requests, routing and
retries are implemented in :mod:`kafkalab.client`.
"""

import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from typing import Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError, ClientError, TimedOut, VoterError
from kafkalab.client.security import PLAINTEXT, ClientSecurity
from kafkalab.cluster.errors import HostError, RequestRejected, TaskFailed
from kafkalab.cluster.moves import ReplicaMoves
from kafkalab.cluster.temporary_configs import TemporaryConfigs
from kafkalab.common.endpoints import Address
from kafkalab.common.texts import joined, translatable

CLIENT_ID: Final = "kafkalab-host"
POLL_S: Final = 0.02
ANSWER_TIMEOUT_S: Final = 5.0
"""How long to wait for a response before trying another broker. A paused broker accepts connections but never responds."""


class AdminClient:
    """Creates a Kafka client for each cluster command.

    :param addresses: the addresses of the brokers that are expected to respond.
    :param gone: an event that is set when the cluster is closing. It interrupts any command that is waiting.
    """

    def __init__(self, addresses: Callable[[], Sequence[Address]], gone: threading.Event, security: ClientSecurity = PLAINTEXT) -> None:
        self.security = security
        self._addresses = addresses
        self._gone = gone
        self.temporary_configs = TemporaryConfigs()
        self.moves = ReplicaMoves(lambda: self._client(addresses, ANSWER_TIMEOUT_S), self.temporary_configs)

    def _client(self, addresses: Callable[[], Sequence[Address]], timeout_s: float) -> KafkaClient:
        return KafkaClient(
            addresses, CLIENT_ID, timeout_s=timeout_s, request_timeout_s=ANSWER_TIMEOUT_S, cancel=self._gone, security=self.security
        )

    def open_client(self, timeout_s: float) -> KafkaClient:
        """Create a long-lived client. The caller closes it and handles its errors."""
        return self._client(self._addresses, timeout_s)

    @contextmanager
    def session(self, what: str, timeout_s: float) -> Iterator[KafkaClient]:
        """Yield a client for one command. Client errors are re-raised as :class:`HostError`."""
        try:
            with self._client(self._addresses, timeout_s) as client:
                yield client
        except BrokerError as e:
            raise RequestRejected(what, e.error, e.message) from e
        except ClientError as e:
            raise HostError(str(e)) from e

    @contextmanager
    def task(self, what: str, timeout_s: float) -> Iterator[KafkaClient]:
        """Like :meth:`session`, but the timeout applies to the whole block. Every error message includes the description given in
        ``what``.
        """
        with self.session(what, timeout_s) as client:
            client.ends_at = time.monotonic() + timeout_s
            try:
                yield client
            except BrokerError, VoterError:
                raise
            except ClientError as e:
                if not isinstance(e, TimedOut) or e.__cause__ is None:
                    raise TaskFailed(joined((what, e), ": "), str(e)) from e
                trouble = str(e.__cause__) if self._addresses() else translatable("no broker is running")
                sentence = trouble if trouble.endswith(".") else joined((trouble, "."), "")
                text = translatable("{what} did not succeed within {seconds:g} s: {reason}")
                answer = translatable("The request did not succeed within {seconds} s: {reason}").format(
                    seconds=f"{timeout_s:g}", reason=sentence
                )
                raise TaskFailed(text.format(what=what, seconds=timeout_s, reason=sentence), answer) from e

    def wait_until_applied(self, what: str, is_applied: Callable[[KafkaClient], bool], timeout_s: float) -> None:
        """Wait until every responsive broker has applied a metadata change.

        ``is_applied`` is called for each broker, with a client connected to that broker.

        :raises HostError: on timeout.
        """
        deadline = time.monotonic() + timeout_s
        for address in self._addresses():
            with self._client([address].copy, timeout_s) as client, suppress(ClientError):
                client.ends_at = deadline
                while not is_applied(client):
                    if time.monotonic() >= deadline or self._gone.wait(POLL_S):
                        text = translatable("{what} was accepted, but some brokers had not applied it after {seconds:g} s.")
                        raise HostError(text.format(what=what, seconds=timeout_s))
