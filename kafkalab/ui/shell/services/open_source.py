"""Opens a line of the user's code in an editor."""

from PySide6.QtCore import QDir, QProcess
from PySide6.QtGui import QGuiApplication

from kafkalab.analysis.telemetry.evidence import CodeLocation
from kafkalab.common.texts import one_line
from kafkalab.ui.bridge.editors import editor_command
from kafkalab.ui.bridge.settings import EDITOR_COMMAND
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.context import WindowContext


def open_source(context: WindowContext, location: CodeLocation) -> None:
    """Start an editor. If that is not possible or not safe, copy the file's path instead."""
    setting = context.settings.text(EDITOR_COMMAND, "")
    # The search may have to wait for the login shell's PATH.
    context.jobs.start(
        lambda _: editor_command(location.source_path, location.line, setting),
        owner=context.window,
        on_result=lambda command: _start_editor(context, location, command),
        on_error=lambda error: _copy_path(context, location, tr_message(str(error))),
    )


def _start_editor(context: WindowContext, location: CodeLocation, command: list[str]) -> None:
    program, *arguments = command
    is_started, _ = QProcess.startDetached(program, arguments, QDir.homePath())
    if not is_started:
        _copy_path(context, location, tr("{program} could not be started.").format(program=program))


def _copy_path(context: WindowContext, location: CodeLocation, reason: str) -> None:
    # A line break would run the text if it were pasted into a terminal.
    path = one_line(location.source_path)
    QGuiApplication.clipboard().setText(path)
    context.tell(reason + " " + tr("The path was copied: {path}").format(path=path))
