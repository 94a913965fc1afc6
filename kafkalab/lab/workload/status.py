"""The status of the demo traffic. It is defined in a separate module so that the UI does not have to load the client library."""

from dataclasses import dataclass
from typing import Literal, NamedTuple

ClientState = Literal["running", "stopped", "crashed"]


class DemoClient(NamedTuple):
    """One of the demo's clients, and the state that the user has put it in."""

    client_id: str
    group_id: str  # empty for the producer
    state: ClientState = "running"
    session_timeout_ms: int = 0  # 0 for the producer


@dataclass(frozen=True, slots=True, kw_only=True)
class WorkloadStatus:
    """Cumulative counters for the demo traffic. They are kept when the traffic is restarted, but not when the demo is reset."""

    running: bool
    client_id: str  # the producer's client id
    rate_per_s: float
    acks: str
    sent: int  # number of records passed to the client library
    acknowledged: int
    failed: int  # number of records that the client library failed to deliver
    consumed: int
    last_error: str  # empty if no error has occurred
    client_ids: tuple[str, ...] = ()  # producer and consumer client ids
    stop_reason: str = ""  # why the traffic generator stopped, if it stopped on its own
    topic_id: str = ""  # the id of the topic that the demo traffic last used
    clients: tuple[DemoClient, ...] = ()  # empty unless the demo traffic is running
    buffered: int = 0  # number of records that the running producer holds, including those that await an acknowledgement
    can_reset: bool = False
    is_paused: bool = False  # the producer sends nothing until somebody returns to the window
    has_just_resumed: bool = False
    has_earlier_records: bool = False  # the topic has records from an earlier run of the cluster, whose writers are unknown
