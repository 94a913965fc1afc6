"""Adds context menu entries for a captured request. Each entry injects a fault into the next similar request."""

from functools import partial
from typing import Any, Final

from PySide6.QtWidgets import QMenu

from kafkalab.engine.telemetry.rules import Rule
from kafkalab.ui.features.faults.rules.adding import add_rule
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.requests import REQUEST
from kafkalab.ui.theme.formats import format_span
from kafkalab.ui.widgets.actions import Action

DELAYS_MS: Final = (1_000, 5_000, 35_000, 65_000)
"""The delays offered in the menu. The last two exceed the default timeouts of the Java client and librdkafka, respectively."""


def add_request_actions(context: WindowContext) -> None:
    """Register the menu actions, which apply to the selected request."""
    entries: tuple[tuple[str, str, dict[str, Any]], ...] = (
        ("fail", tr("Fail the next similar request"), {"error": "UNKNOWN_SERVER_ERROR"}),
        ("drop", tr("Drop the next similar request"), {"drop": "request"}),
        ("drop_response", tr("Drop the response to the next similar request"), {"drop": "response"}),
        ("delay", tr("Delay the next similar request"), {"delay_ms": DELAYS_MS[0]}),
        ("hold", tr("Hold the next similar request"), {"hold": True}),
    )
    entry = partial(Action, needs="manage", menu="Rules", on=[REQUEST], order=60, in_palette=False)
    for name, title, effect in entries:
        run, why_not = partial(_add, context, **effect), partial(_why_not, context, **effect)
        context.registry.add(entry(f"rules.{name}_next", title, run, why_not=why_not))
    for name, fill in (("fail", _fill_error_menu), ("delay", _fill_delay_menu)):
        menu = QMenu(context.window)
        menu.aboutToShow.connect(partial(fill, context, menu))
        context.registry[f"rules.{name}_next"].setMenu(menu)
    why_not = partial(_why_not, context, hold=True)
    context.registry.add(entry("rules.add_like", tr("Custom rule…"), partial(_ask, context), why_not=why_not))


def _matching_rule(context: WindowContext, **effect: Any) -> Rule:
    """Build a fault injection rule that is triggered the next time a request like the selected one arrives.

    :raises ValueError: if no such rule can be built. The message explains why.
    """
    row = context.services.requests.row
    if row is None or not row.api:
        raise ValueError(tr("Select a request first."))
    if row.is_zookeeper:
        raise ValueError(tr("Rules do not apply to ZooKeeper requests."))
    from kafkalab.cluster.preset_faults import rule_like
    from kafkalab.engine.telemetry.ring import Delivery

    if effect.get("drop") == "response" and row.delivery is Delivery.NOT_EXPECTED:
        raise ValueError(tr("A request with acks=0 has no response."))
    subjects: dict[str, Any] = {"topics": row.topics, "groups": row.groups, "transactional_id": row.transactional_id}
    from_nodes = row.connection.peer_node_id >= 0
    app = None if from_nodes else context.cluster.exact_name(row.application)
    return rule_like(row.api, row.client_id, app=app, from_nodes=from_nodes, **subjects, **effect)


def _why_not(context: WindowContext, **effect: Any) -> str:
    try:
        _matching_rule(context, **effect)
    except ValueError as error:
        return tr_message(str(error))
    return ""


def _add(context: WindowContext, **effect: Any) -> None:
    if reason := _why_not(context, **effect):
        context.tell(reason)
    else:
        add_rule(context, _matching_rule(context, **effect))


def _ask(context: WindowContext) -> None:
    from kafkalab.ui.features.faults.rules.dialog import RuleDialog, without_generated_id

    RuleDialog(context, without_generated_id(_matching_rule(context, hold=True))).open()


def _fill_error_menu(context: WindowContext, menu: QMenu) -> None:
    from kafkalab.engine.faults.api_errors import errors_of
    from kafkalab.engine.protocol.names import api_named

    menu.clear()
    if (row := context.services.requests.row) is not None and row.api:
        for error in errors_of(api_named(row.api)):
            menu.addAction(error.name, partial(_add, context, error=error.name))


def _fill_delay_menu(context: WindowContext, menu: QMenu) -> None:
    menu.clear()
    for delay_ms in DELAYS_MS:
        menu.addAction(format_span(delay_ms), partial(_add, context, delay_ms=delay_ms))
