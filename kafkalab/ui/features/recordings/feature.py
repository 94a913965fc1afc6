"""Adds the actions for saving the recording and comparing two points in time. Also records the commands issued from the UI."""

from kafkalab.analysis.telemetry.recorded import CommandGiven
from kafkalab.ui.bridge.command_gateway import SubmittedCommand
from kafkalab.ui.bridge.event_pump import wall_ms
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.actions import Action


def install(context: WindowContext) -> None:
    """Add the feature to a window."""
    history = context.player.history

    def why_not() -> str:
        return tr("Nothing has been recorded yet.") if history.is_empty else ""

    def save() -> None:
        from kafkalab.ui.features.recordings.save_dialog import SaveDialog

        SaveDialog(context).open()

    def compare() -> None:
        from kafkalab.ui.features.recordings.compare_dialog import CompareDialog

        CompareDialog(context).open()

    def note(command: SubmittedCommand) -> None:
        if command.asked is not None and not context.is_past:
            history.note(CommandGiven(at_ms=wall_ms(), node_id=-1, name=command.name, text=command.text))

    context.gateway.started.connect(note)
    context.registry.add(
        Action(
            "recordings.save",
            tr("Save recording…"),
            save,
            menu="File",
            order=21,
            shortcut="Ctrl+S",
            tip=tr("Saves the recording to a file that you can open without a running cluster"),
            why_not=why_not,
        ),
        Action(
            "recordings.compare",
            tr("Compare points in time…"),
            compare,
            menu="View",
            order=51,
            tip=tr("Shows changes in leaders, ISRs, assignments, offsets and configs"),
            why_not=why_not,
        ),
    )
