"""Telemetry for client processes that are suspended or run under a debugger."""

from dataclasses import dataclass
from typing import Literal, NamedTuple

from kafkalab.engine.common.values import ByFields
from kafkalab.engine.telemetry.keys import KeySpec, Lifetime

ProcessState = Literal["suspended", "debugged"]


class ClientProcessKey(NamedTuple):
    instance: str
    """The process id."""
    kind: str = "client-process"

    @staticmethod
    def spec() -> KeySpec[ClientProcessLevel]:
        return KeySpec(ClientProcessLevel, Lifetime.HOST)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ClientProcessLevel(ByFields):
    """Published while a local client's process is suspended, or has a debugger attached."""

    application: str
    is_suspended: bool = False
    has_debugger: bool = False
    is_paused: bool = False
    """Whether it is suspended or at a breakpoint, or has a debugger and went silent while it was in a group or a transaction."""
    is_held: bool = False
    """Whether it is paused, and the brokers keep its sessions and transactions from timing out."""
    producer_ids: tuple[int, ...] = ()
    is_at_breakpoint: bool = False
    """Whether the process itself has said so."""


class BreakpointWaitKey(NamedTuple):
    kind: str = "breakpoint-wait"

    @staticmethod
    def spec() -> KeySpec[BreakpointWaitLevel]:
        return KeySpec(BreakpointWaitLevel, Lifetime.HOST)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class BreakpointWaitLevel(ByFields):
    """Published while the cluster waits at breakpoints."""

    is_on: bool = True
