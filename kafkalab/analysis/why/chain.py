"""A causal chain and its steps."""

from dataclasses import dataclass
from typing import Final, NamedTuple

from kafkalab.analysis.requests.sent_records import ProduceMark
from kafkalab.engine.telemetry.events import Event


class ClusterResource(NamedTuple):
    """The cluster resource that a step in a causal chain refers to. Fields that do not apply keep their defaults."""

    node_id: int = -1
    topic: str = ""
    partition: int = -1
    group_id: str = ""
    client_id: str = ""
    offsets: range | None = None
    application: str = ""


_NOTHING: Final = ClusterResource()


@dataclass(frozen=True, slots=True)
class ChainStep:
    """One step in a chain of causes. It either describes something that was recorded, or notes that the cause was not recorded."""

    at_ms: float
    headline: str
    details: tuple[str, ...] = ()
    thing: ClusterResource = _NOTHING
    event: Event | None = None
    is_missing: bool = False
    reason: str = ""
    """The most important detail about this step, shown after its headline. It is the only detail included when the causal chain is
    formatted as one line.
    """
    request: ProduceMark | None = None

    def __str__(self) -> str:
        return f"({self.headline})" if self.is_missing else " · ".join(filter(None, (self.headline, self.reason)))


@dataclass(frozen=True, slots=True)
class Chain:
    """The steps that led to an outcome, earliest first. ``str(chain)`` formats them as one line."""

    steps: tuple[ChainStep, ...]

    def __str__(self) -> str:
        return " → ".join(map(str, self.steps))
