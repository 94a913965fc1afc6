"""The states that the UI displays. Each state has a symbol and a label as well as a color, so that it can be recognized without
the color.
"""

from collections.abc import Mapping
from enum import StrEnum
from types import MappingProxyType
from typing import Final, NamedTuple

from kafkalab.analysis.telemetry.applications import Status
from kafkalab.ui.language import tr, translatable


class Tone(StrEnum):
    """A semantic text color, which the theme maps to an actual color."""

    TEXT = "text"
    MUTED = "muted"
    ACCENT = "accent"
    OK = "ok"
    WARN = "warn"
    ERROR = "error"
    OFF = "off"
    PROGRESS = "progress"


MARKS: Final = {Tone.WARN: "▲", Tone.ERROR: "✕"}
"""The symbol shown on the page and in the sidebar for each problem severity. Severities that are not listed are informational and have no
symbol.
"""


class Sign(NamedTuple):
    """The symbol, label and color used to display a state."""

    glyph: str
    english: str
    tone: Tone

    @property
    def word(self) -> str:
        """The translated label for the state."""
        return tr(self.english)

    @property
    def text(self) -> str:
        """The symbol followed by the label."""
        return f"{self.glyph} {self.word}"

    @property
    def is_problem(self) -> bool:
        """Whether the state needs the user's attention."""
        return self.tone in MARKS


class NodeState(StrEnum):
    """A node's state, derived from both its process state and its registration."""

    STARTING = "starting"
    IN_SERVICE = "in_service"
    FENCED = "fenced"  # the broker is running, but the controller does not allow it to lead partitions
    STOPPING = "stopping"
    STOPPED = "stopped"
    KILLED = "killed"
    CRASHED = "crashed"
    PAUSED = "paused"
    UNREACHED = "unreached"  # the node is in an external cluster and is not responding, for any reason


NODE_SIGNS: Final[Mapping[NodeState, Sign]] = MappingProxyType(
    {
        NodeState.STARTING: Sign("◌", translatable("starting"), Tone.ACCENT),
        NodeState.IN_SERVICE: Sign("●", translatable("online"), Tone.OK),
        NodeState.FENCED: Sign("▲", translatable("fenced"), Tone.WARN),
        NodeState.STOPPING: Sign("◌", translatable("stopping"), Tone.WARN),
        NodeState.STOPPED: Sign("■", translatable("stopped"), Tone.MUTED),
        NodeState.KILLED: Sign("✕", translatable("killed"), Tone.ERROR),
        NodeState.CRASHED: Sign("✕", translatable("crashed"), Tone.ERROR),
        NodeState.PAUSED: Sign("‖", translatable("paused"), Tone.WARN),
        NodeState.UNREACHED: Sign("?", translatable("unreachable"), Tone.WARN),
    }
)

DOWN_STATES: Final = frozenset({NodeState.STOPPED, NodeState.KILLED, NodeState.CRASHED})
"""The states in which the node's process is not running."""


class ReplicaRole(StrEnum):
    """The role of a replica in its partition."""

    LEADER = "leader"
    IN_SYNC = "in_sync"
    BEHIND = "behind"
    OFFLINE = "offline"


REPLICA_SIGNS: Final[Mapping[ReplicaRole, Sign]] = MappingProxyType(
    {
        ReplicaRole.LEADER: Sign("★", translatable("leader"), Tone.TEXT),
        ReplicaRole.IN_SYNC: Sign("●", translatable("in sync"), Tone.TEXT),
        ReplicaRole.BEHIND: Sign("○", translatable("behind"), Tone.WARN),
        ReplicaRole.OFFLINE: Sign("✕", translatable("offline"), Tone.OFF),
    }
)


GROUP_SIGNS: Final[Mapping[str, Sign]] = MappingProxyType(
    {
        "Empty": Sign("○", translatable("empty"), Tone.MUTED),
        "PreparingRebalance": Sign("◌", translatable("rebalancing"), Tone.WARN),
        "CompletingRebalance": Sign("◌", translatable("rebalancing"), Tone.WARN),
        "NotReady": Sign("▲", translatable("not ready"), Tone.WARN),
        "Assigning": Sign("◌", translatable("assigning"), Tone.WARN),
        "Reconciling": Sign("◌", translatable("reconciling"), Tone.WARN),
        "Stable": Sign("●", translatable("stable"), Tone.OK),
        "Dead": Sign("✕", translatable("dead"), Tone.MUTED),
    }
)
"""The symbol, label and color for each group state, keyed by Kafka's name for the state."""
REBALANCING: Final = frozenset({"PreparingRebalance", "CompletingRebalance", "Assigning", "Reconciling"})
"""The group states that indicate a rebalance, in both the classic and the consumer protocol."""
NO_COORDINATOR: Final = Sign("▲", translatable("no coordinator"), Tone.WARN)
"""Shown instead of a group's last state while the group has no coordinator."""


def group_state_word(state: str) -> str:
    """The label for a Kafka group state. Unknown states are returned unchanged."""
    return GROUP_SIGNS[state].word if state in GROUP_SIGNS else state


STATUS_SIGNS: Final[Mapping[Status, Sign]] = MappingProxyType(
    {
        "ok": Sign("●", translatable("ok"), Tone.OK),
        "waiting": Sign("◌", translatable("waiting"), Tone.ACCENT),
        "falling-behind": Sign("▲", translatable("falling behind"), Tone.WARN),
        "stuck": Sign("✕", translatable("stuck"), Tone.ERROR),
        "stopped": Sign("✕", translatable("stopped"), Tone.ERROR),
        "failing": Sign("✕", translatable("failing"), Tone.ERROR),
        "exited": Sign("○", translatable("exited"), Tone.MUTED),
    }
)
"""The symbol, label and color for each status of an application."""
UNCERTAIN_MARK: Final = "?"
UNCERTAIN_SIGNS: Final[Mapping[Status, Sign]] = MappingProxyType(
    {
        "ok": Sign(UNCERTAIN_MARK, translatable("running"), Tone.MUTED),
        "waiting": Sign(UNCERTAIN_MARK, translatable("possibly waiting"), Tone.MUTED),
        "falling-behind": Sign(UNCERTAIN_MARK, translatable("possibly falling behind"), Tone.MUTED),
        "stuck": Sign(UNCERTAIN_MARK, translatable("possibly stuck"), Tone.MUTED),
        "stopped": Sign(UNCERTAIN_MARK, translatable("possibly stopped"), Tone.MUTED),
        "failing": Sign(UNCERTAIN_MARK, translatable("possibly failing"), Tone.MUTED),
        "exited": Sign(UNCERTAIN_MARK, translatable("possibly exited"), Tone.MUTED),
    }
)
"""Shown instead of :data:`STATUS_SIGNS` while a status is not certain."""
RUNNING: Final = Sign("●", translatable("running"), Tone.OK)
DISCONNECTED: Final = Sign("○", translatable("disconnected"), Tone.MUTED)
"""Shown, like :data:`RUNNING`, for an application whose status is unknown."""


TRANSACTION_SIGNS: Final[Mapping[str, Sign]] = MappingProxyType(
    {
        "Empty": Sign("○", translatable("empty"), Tone.MUTED),
        "Ongoing": Sign("◌", translatable("ongoing"), Tone.ACCENT),
        "PrepareCommit": Sign("◌", translatable("committing"), Tone.ACCENT),
        "PrepareAbort": Sign("◌", translatable("aborting"), Tone.WARN),
        "CompleteCommit": Sign("✓", translatable("committed"), Tone.OK),
        "CompleteAbort": Sign("✕", translatable("aborted"), Tone.MUTED),
    }
)
"""The symbol, label and color for each transaction state, keyed by Kafka's name for the state."""

NO_LEADER: Final = Sign("✕", translatable("no leader"), Tone.ERROR)
NO_LEADER_YET: Final = Sign("◌", translatable("no leader yet"), Tone.ACCENT)
"""Shown for a leaderless partition while the cluster is starting."""


class HealthLevel(StrEnum):
    """The state of the whole cluster."""

    STARTING = "starting"
    HEALTHY = "healthy"
    DEGRADED = "degraded"
    OFFLINE = "offline"
    NO_QUORUM = "no_quorum"  # applies to both the KRaft quorum and the ZooKeeper quorum
    NO_CONTROLLER = "no_controller"  # ZooKeeper works, but no broker is the controller


HEALTH_SIGNS: Final[Mapping[HealthLevel, Sign]] = MappingProxyType(
    {
        HealthLevel.STARTING: Sign("◌", translatable("Starting"), Tone.ACCENT),
        HealthLevel.HEALTHY: Sign("●", translatable("Healthy"), Tone.OK),
        HealthLevel.DEGRADED: Sign("▲", translatable("Degraded"), Tone.WARN),
        HealthLevel.OFFLINE: Sign("✕", translatable("Offline"), Tone.ERROR),
        HealthLevel.NO_QUORUM: Sign("✕", translatable("No quorum"), Tone.ERROR),
        HealthLevel.NO_CONTROLLER: Sign("✕", translatable("No controller"), Tone.ERROR),
    }
)
