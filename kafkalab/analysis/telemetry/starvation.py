"""Events that report CPU starvation on the machine that runs the nodes."""

from dataclasses import dataclass
from typing import Final

from kafkalab.engine.telemetry.events import Event

SUSPENSION_MS: Final = 10_000.0
"""Other processes do not delay a thread for this long. The process was stopped or in a debugger, or the machine was asleep."""


@dataclass(frozen=True, slots=True, kw_only=True)
class StarvationBegan(Event):
    """Other processes are using so much CPU that requests between healthy nodes may time out."""

    wait_ms: float  # the longest CPU scheduling delay so far


@dataclass(frozen=True, slots=True, kw_only=True)
class StarvationEnded(Event):
    """The nodes are no longer starved of CPU time."""

    wait_ms: float  # the longest CPU scheduling delay
