"""Confirmation dialogs that appear when the user types a command to overwrite a group's offsets, remove its members or delete it."""

from kafkalab.ui.bridge.calls import call
from kafkalab.ui.features.groups.dialogs import ask_to_delete, committed_offsets
from kafkalab.ui.language import tr, trn
from kafkalab.ui.shell.changes.change_dialog import confirm
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.questions import Order


def ask_about_group(context: WindowContext, order: Order) -> None:
    """Ask the user to confirm a text command that modifies a group. A dry run needs no confirmation."""
    asked = order.asked
    group = context.cluster.groups.get(asked.values["group"])
    if asked.values.get("dry_run"):
        order.send()
    elif asked.name == "remove_members":
        confirm(context, asked, tr("Remove"))
    elif asked.name == "delete_group" and group is not None:
        ask_to_delete(context, group)
    elif asked.name == "delete_group":
        confirm(context, asked, tr("Delete group"))
    else:
        given, topic = asked.values.get("offsets"), asked.values.get("topic")
        offsets = {} if group is None else committed_offsets(group)
        old = {name: offset for name, offset in offsets.items() if (name in given if given else topic in (None, name.rpartition("-")[0]))}
        effect = trn(
            "Replaces {n} committed offset. You can undo this change.",
            "Replaces {n} committed offsets. You can undo this change.",
            len(old),
        )
        confirm(context, asked, tr("Apply"), effect if old else "", undo=call("set_offsets", asked.values["group"], old) if old else None)
