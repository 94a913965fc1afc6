"""The cluster faults that an audit injects. Each fault is triggered by a single request from the application, so even a client that sends
only one request can be tested.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from typing import Final

from kafkalab.cluster.preset_faults import classic_rule
from kafkalab.engine.protocol.apis import ApiRole, api_names_with
from kafkalab.engine.protocol.names import nearest
from kafkalab.engine.telemetry.rules import Rule
from kafkalab.lab.cluster import ClusterHost
from kafkalab.testing.audit.application_faults import APPLICATION_FAULTS, ApplicationFault
from kafkalab.testing.audit.outages import OUTAGE_FEED_INTERVAL_S, Steps, kill_and_restart, restart_all
from kafkalab.testing.audit.rejected_write import REJECTED_WRITE
from kafkalab.testing.audit.steps import Script
from kafkalab.testing.audit.testbed import Testbed, describe_request
from kafkalab.testing.audit.unreplicated_write import UNREPLICATED_WRITE, UNREPLICATED_WRITE_BY_DEFAULT


@dataclass(frozen=True, slots=True)
class Fault:
    """A fault that the audit injects as one of its test cases."""

    name: str
    rule: Rule
    apis: tuple[str, ...]
    """The APIs whose requests can trigger the fault, in order of preference. The audit picks the first API that the application used when
    it ran without faults.
    """
    lack: str
    """The message to show if the application uses none of the APIs in ``apis``. It explains why the fault is not applicable."""
    strike: str
    """A message template that describes the injected fault. Its placeholders are ``request``, for the request that triggered the fault, and
    ``broker``.
    """
    steps: Callable[[ClusterHost, int], Steps] | None = None
    """The actions to perform on the broker while it holds the request that triggered the fault."""
    may_stop: bool = False
    """Whether the application is allowed to exit with an error in response to this fault."""
    repeats: bool = False
    """Whether the fault interrupts the application more than once. If so, the report shows the longest interruption."""

    def rule_for(self, api: str) -> Rule:
        """Build the fault injection rule that triggers this fault. ``api`` must be one of :attr:`apis`."""
        return replace(self.rule, api=api)

    def inject(self, testbed: Testbed, api: str) -> Script:
        """Inject the fault when the application sends its first request to the given API. Fetch requests are ignored until KafkaLab has
        started producing the input records.
        """
        while api in api_names_with(ApiRole.READ) and not testbed.is_consuming:
            yield
        testbed.host.add_rule(**self.rule_for(api).arguments)
        while (row := testbed.row_matched_by_rule()) is None or (self.steps is not None and testbed.instances.poll() is not None):
            yield
        description = self.strike.format(request=describe_request(row), broker=row.node_id, error=self.rule.error)
        if self.steps is None:
            testbed.trigger(description, row, row.arrived_ms)
            return
        testbed.trigger(description, row, interval_s=OUTAGE_FEED_INTERVAL_S)
        testbed.has_outage = True
        for note in self.steps(testbed.host, row.node_id):
            testbed.description = f"{description} {note}"
            yield


AnyFault = Fault | ApplicationFault


def _classic(name: str, apis: tuple[str, ...], lack: str, strike: str, *, may_stop: bool = False) -> Fault:
    return Fault(name, classic_rule(name), apis, lack, strike, may_stop=may_stop)


_HEARTBEATS: Final = api_names_with(ApiRole.HEARTBEAT)
_LEADER_APIS: Final = api_names_with(ApiRole.WRITE, ApiRole.READ)
_NO_RECORDS: Final = "neither produced nor fetched"
_HOLD: Final = Rule(hold=True, times=1)

FAULTS: Final = (
    _classic("lost-response", ("Produce",), "did not produce with acks=1 or acks=all", "The response to {request} was dropped."),
    _classic("failed-commit", ("OffsetCommit",), "committed no offsets outside a transaction", "{request} got {error}."),
    _classic("expired-session", _HEARTBEATS, "sent no heartbeat to a group", "The member was removed at {request}."),
    _classic("fenced-producer", ("EndTxn",), "committed no transaction", "The producer was fenced before {request}.", may_stop=True),
    _classic("moved-leader", _LEADER_APIS, _NO_RECORDS, "{request} got {error}."),
    _classic("moved-coordinator", ("OffsetCommit", "EndTxn", *_HEARTBEATS), "sent no commit or heartbeat", "{request} got {error}."),
    Fault("killed-leader", _HOLD, _LEADER_APIS, _NO_RECORDS, "Broker {broker} was killed during {request}.", kill_and_restart),
    Fault(
        "rolling-restart",
        _HOLD,
        _LEADER_APIS,
        _NO_RECORDS,
        "The rolling restart started with broker {broker}, during {request}.",
        restart_all,
        repeats=True,
    ),
)
ALL_FAULTS: Final[tuple[AnyFault, ...]] = (*FAULTS, UNREPLICATED_WRITE, *APPLICATION_FAULTS, REJECTED_WRITE)
DEFAULT_FAULTS: Final[tuple[AnyFault, ...]] = (
    *FAULTS,
    UNREPLICATED_WRITE_BY_DEFAULT,
    *(fault for fault in APPLICATION_FAULTS if not fault.adds_bad_record),
)
"""A correct application that passes in one release must pass in the next. A new fault may therefore be added here only if it applies just
to applications that cannot keep the guarantee which the audit checks.
"""


def faults_named(texts: Iterable[str], default: tuple[AnyFault, ...] = DEFAULT_FAULTS) -> tuple[AnyFault, ...]:
    """Parse lists of fault names, such as ``lost-response,killed-leader``. Returns the faults in their standard order, or the default set
    if no names are given. The name ``default`` stands for that set.

    :raises ValueError: for an unknown name.
    """
    known = [*(fault.name for fault in ALL_FAULTS), "default", "all"]
    names = names_in(texts)
    for name in names:
        if name not in known:
            raise ValueError(f"Unknown fault {name!r}. Did you mean {nearest(name, known)}? Valid faults: {', '.join(known)}.")
    selected = {fault.name: fault for fault in default if "default" in names}
    selected |= {fault.name: fault for fault in ALL_FAULTS if fault.name in names or "all" in names}
    return tuple(selected[name] for name in known if name in selected) or default


def names_in(texts: Iterable[str]) -> list[str]:
    """Split comma-separated lists of fault names."""
    return [name.strip() for text in texts for name in text.split(",")]
