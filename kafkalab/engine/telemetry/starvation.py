"""Events about the machine that the nodes run on."""

from __future__ import annotations

from dataclasses import dataclass

from kafkalab.engine.telemetry.events import Event


@dataclass(frozen=True, slots=True, kw_only=True)
class StarvationBegan(Event):
    """Other programs leave the nodes so little processor time that timeouts between healthy nodes can expire."""

    wait_ms: float  # the longest wait for a processor so far


@dataclass(frozen=True, slots=True, kw_only=True)
class StarvationEnded(Event):
    """The nodes get a processor in time again."""

    wait_ms: float  # the longest wait for a processor
