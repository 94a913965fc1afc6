"""Asks before quitting, or a switch to another cluster, stops work such as an import."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QMessageBox

from kafkalab.ui.language import tr
from kafkalab.ui.panels.context import WindowContext

_NAME: Final = "leaving"


def ask_to_leave(context: WindowContext, leave: Callable[[], object]) -> None:
    """Call ``leave`` at once if the status bar shows no job, and otherwise when the user has agreed."""
    for earlier in context.window.findChildren(QMessageBox, _NAME):
        earlier.reject()
    running = [job.text for job in context.jobs.running if job.text and not job.cancelled.is_set()]
    if not running:
        leave()
        return
    text = "\n".join((tr("This work is not finished:"), *running))
    box = QMessageBox(QMessageBox.Icon.Warning, "KafkaLab", text, parent=context.window)
    box.setObjectName(_NAME)
    box.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
    box.setInformativeText(tr("If you leave now, the remaining records are not sent, and an export writes no file."))
    box.addButton(tr("Stop and leave"), QMessageBox.ButtonRole.DestructiveRole).clicked.connect(lambda: leave())
    box.setDefaultButton(box.addButton(tr("Keep working"), QMessageBox.ButtonRole.RejectRole))
    context.closing.connect(box.hide)
    box.open()
