"""Adds a generic action for each cluster command that has no dedicated UI. Also parses commands typed into the command palette."""

from functools import partial
from typing import Final

from kafkalab.ui.bridge.calls import COMMANDS, Command, Kind, parse_order, tip_of
from kafkalab.ui.itemmodels.palette_entry import PaletteEntry
from kafkalab.ui.language import tr_message
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.widgets.actions import Action

_KINDS_OF_PARAMETER: Final = {"name": TOPIC_KINDS, "topic": TOPIC_KINDS, "group": (LinkKind.GROUP,)}


def install(context: WindowContext) -> None:
    """Install the feature. Its actions are registered after all other features have registered their actions."""
    context.installed.connect(partial(_add_other_commands, context))
    context.read_order = partial(_typed_entry, context)


def _add_other_commands(context: WindowContext) -> None:
    offered = {name for action in context.registry for name in action.commands}
    for command in COMMANDS.values():
        if command.name not in offered:
            context.registry.add(
                Action(
                    f"command.{command.name}",
                    f"{tr_message(command.title)}…",
                    partial(_ask_for_arguments, context, command),
                    menu=command.marks.menu,
                    order=59,
                    on={"Topic": [LinkKind.TOPIC], "Group": [LinkKind.GROUP], "Cluster": [LinkKind.CLUSTER]}.get(command.marks.menu, []),
                    commands=[command.name],
                    tip=tip_of(command.name, f"lab.{command.name}(…)"),
                )
            )


def _typed_entry(context: WindowContext, text: str) -> PaletteEntry | None:
    try:
        typed = parse_order(text)
    except ValueError:
        return None
    return PaletteEntry(tr_message(typed.text(context.cluster.node_name)), typed.python, partial(context.order, typed))


def _ask_for_arguments(context: WindowContext, command: Command) -> None:
    """Open the generic dialog for a command, prefilled from the selection."""
    from kafkalab.ui.features.orders.dialog import AnyCommandDialog

    link, node = context.selection.link, context.node or next(iter(context.cluster.brokers), None)
    given: dict[str, object] = {}
    for parameter in command.parameters:
        if parameter.kind in (Kind.NODE, Kind.PARTY) and node is not None:
            given[parameter.name] = node.node_id
        elif link is not None and link.kind in _KINDS_OF_PARAMETER.get(parameter.name, ()):
            given[parameter.name] = link.name
    AnyCommandDialog(context, command, given).open()
