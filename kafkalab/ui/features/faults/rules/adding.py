"""Shared code for adding a fault injection rule from any menu or dialog."""

from typing import TYPE_CHECKING, Final, Protocol, cast

from kafkalab.engine.telemetry.rules import Rule
from kafkalab.ui.bridge.calls import Call, call
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.shell.context import WindowContext

if TYPE_CHECKING:
    from kafkalab.ui.features.faults.rules.held import HeldPanel

FAULTS: Final = "Faults"
"""The key of the Faults page. It is stored in settings files."""


class _HasHeldPanel(Protocol):
    held: HeldPanel


def adding(rule: Rule, replaces: int | None = None) -> Call:
    """Build the command that adds a fault injection rule or replaces an existing rule."""
    return call("add_rule", **rule.arguments, **({} if replaces is None else {"replaces": replaces}))


def add_rule(context: WindowContext, rule: Rule) -> None:
    """Add a fault injection rule. If the rule pauses requests, also open the Faults page, which lists the paused requests."""

    def finished(result: CommandResult) -> None:
        if not result.ok:
            context.tell_failure(result)
        elif rule.hold:
            context.show_page(FAULTS)
            cast("_HasHeldPanel", context.content(FAULTS, "all")).held.await_request()

    context.gateway.do(adding(rule), finished)
