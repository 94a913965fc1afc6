"""Gives an audit's test cases access to the cluster, the application under test and its input."""

import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from functools import partial
from typing import Final

from kafkalab.analysis.requests.history import RequestHistory
from kafkalab.analysis.requests.row import Row
from kafkalab.client.client import KafkaClient
from kafkalab.cluster.admin import CLIENT_ID
from kafkalab.engine.faults.subjects import SUBJECTS_NAMED_MAX
from kafkalab.engine.telemetry.running_clock import running_ms
from kafkalab.lab.cluster import ClusterHost
from kafkalab.testing.audit.feed import Feed
from kafkalab.testing.audit.finite_feed import ROUND_INTERVAL_S, FiniteFeed, Stage
from kafkalab.testing.audit.instances import Instances
from kafkalab.testing.audit.output_order import OutputOrder
from kafkalab.testing.audit.progress import Progress, subjects_of

CLIENT_TIMEOUT_S: Final = 60.0


class NotApplicable(Exception):
    """Raised by an audit test case if its fault does not apply to the application. The message explains why."""


@dataclass(slots=True, kw_only=True)
class Testbed:
    """The environment of one audit run: the cluster, the application under test, and the producer of its input records."""

    host: ClusterHost
    client: KafkaClient
    instances: Instances
    feed: FiniteFeed
    order: OutputOrder
    time_limit_s: float
    progress: Progress = field(default_factory=Progress)
    history: RequestHistory = field(default_factory=partial(RequestHistory, keeps_rows=False))
    rows: Sequence[Row] = ()
    """The captured requests that have completed since the test case's generator last yielded, followed by the requests that are still in
    progress.
    """
    is_consuming: bool = False
    """Whether the application is ready for input records. A test case that adds a fault rule as soon as this becomes true has the rule in
    place before the first record is written.
    """
    is_underway: bool = False
    """True once the code that injects the fault has stopped waiting for a request to trigger it. From then on, that code must enforce its
    own timeouts.
    """
    has_outage: bool = False
    """Whether the fault stops a broker. Its script must then run to its end before records are read, even if the application has exited."""
    has_restarted_application: bool = False
    """Whether the application was killed and restarted in the middle of its work."""
    needs_current_rows: bool = False
    """Whether ``rows`` must include the requests that the brokers have not reported by themselves yet."""
    on_exit: Callable[[int], None] | None = None
    """Called with the status when the application exits by itself. The run continues if the callback restarts the application."""
    description: str = ""
    """A description of the injected fault. Empty until the fault has been triggered."""

    def read_requests(self, *, sync: bool) -> Sequence[Row]:
        """Update :attr:`rows`, and return the requests that have completed since the last call."""
        finished = self.history.update(self.host.read_requests(self.history.cursor, sync=sync)).finished
        self.rows = (*finished, *self.history.unfinished)
        return finished

    def row_matched_by_rule(self) -> Row | None:
        """Return a captured request that was matched by a fault injection rule, or None if there is no such request."""
        return next((row for row in self.rows if row.rule is not None and row.api), None)

    def trigger(self, description: str, row: Row | None = None, at_ms: float | None = None, interval_s: float = ROUND_INTERVAL_S) -> None:
        """Record that the fault has been triggered, and continue writing input records.

        :param row: the request that the fault interrupted. The application has recovered once it repeats that operation successfully. If
            ``row`` is None, any successful operation is enough.
        :param interval_s: the pause between input writes during the fault.
        """
        self.description, self.is_underway = description, True
        self.progress.strike(row, running_ms() if at_ms is None else at_ms)
        if self.is_consuming:
            self.feed.release(Stage.DURING_FAULT, interval_s)


def own_client(host: ClusterHost, cancel: threading.Event) -> KafkaClient:
    """Return a client that rules and the request capture ignore."""
    return KafkaClient(host.own_bootstrap_servers, CLIENT_ID, timeout_s=CLIENT_TIMEOUT_S, cancel=cancel, security=host.access.security)


@contextmanager
def open_testbed(
    host: ClusterHost, client: KafkaClient, instances: Instances, feeds: Sequence[Feed], time_limit_s: float
) -> Iterator[Testbed]:
    """Prepare the feed. Afterwards, stop it and the instances."""
    with closing(FiniteFeed(host, feeds)) as feed, closing(instances):
        yield Testbed(host=host, client=client, instances=instances, feed=feed, order=OutputOrder(feed), time_limit_s=time_limit_s)


def describe_request(row: Row) -> str:
    """Format a request, such as ``Produce (orders-0)``."""
    subjects = ", ".join(subjects_of(row)[:SUBJECTS_NAMED_MAX]) or row.transactional_id
    return f"{row.api} ({subjects})" if subjects else row.api
