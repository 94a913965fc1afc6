"""Shared code for adding a fault injection rule from any menu or dialog."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final, cast

from kafkalab.engine.telemetry.rules import Rule
from kafkalab.ui.bridge.calls import Call, call
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.shell.context import WindowContext

if TYPE_CHECKING:
    from kafkalab.ui.features.rules.held import HeldView

# The identifiers of the two pages. They are stored in settings files.
RULES: Final = "Rules"
HELD: Final = "Held"


def adding(rule: Rule, replaces: int | None = None) -> Call:
    """Build the command that adds a fault injection rule or replaces an existing rule."""
    return call("add_rule", **rule.arguments, **({} if replaces is None else {"replaces": replaces}))


def add_rule(context: WindowContext, rule: Rule) -> None:
    """Add a fault injection rule. If the rule pauses requests, also open the Held page, which lists the paused requests."""

    def finished(result: CommandResult) -> None:
        if not result.ok:
            context.tell_failure(result)
        elif rule.hold:
            context.show_page(HELD)
            cast("HeldView", context.content(HELD, "all")).await_request()

    context.gateway.do(adding(rule), finished)
