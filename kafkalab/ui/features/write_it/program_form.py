"""The part of the exercise panel with the command, the folder, the starter and the *Check* button."""

import os
from functools import partial
from pathlib import Path
from typing import Final

from PySide6.QtCore import QPoint, Qt, QUrl
from PySide6.QtGui import QDesktopServices, QMouseEvent, QResizeEvent
from PySide6.QtWidgets import QLineEdit, QMenu, QPushButton, QWidget

from kafkalab.ui.features.write_it.attempt import Attempt
from kafkalab.ui.features.write_it.parts import link, paragraph
from kafkalab.ui.language import tr
from kafkalab.ui.theme.formats import short_name
from kafkalab.ui.theme.plain_text import caption, visible
from kafkalab.ui.widgets.basic import ElidedLabel, announce, label, set_role
from kafkalab.ui.widgets.boxes import STRETCH, hbox, vbox
from kafkalab.ui.widgets.saving import ask_directory

FIELD_PADDING: Final = 24


class _MainButton(QPushButton):
    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Ignore the second click, because the first has changed what the button does."""


class ProgramForm(QWidget):
    def __init__(self, attempt: Attempt) -> None:
        super().__init__()
        self._attempt = attempt
        self._main_action = attempt.create_files
        self.command = QLineEdit(placeholderText=tr("For example: node main.js"))
        self.command.setProperty("face", "mono")
        self.command.setAccessibleName(tr("Command"))
        self.command.textEdited.connect(attempt.edit_command)
        self.command.returnPressed.connect(self._submit)
        self.whole_command = label("", "mono", wrap=True)
        self.whole_command.setMinimumWidth(1)
        self._folder = ElidedLabel(role="small")
        self._open = link("open", tr("Open folder"), self._open_folder)
        self._change = link("folder", tr("Change…"), self._ask_for_folder)
        self._change.setAccessibleName(tr("Choose the folder for your program"))
        self._starter = link("starter", "", self._show_starters)
        self.button = _MainButton(autoDefault=True)
        self.button.setMinimumWidth(104)
        self.button.clicked.connect(lambda: self._main_action())
        self.status = paragraph()
        self.message = paragraph()
        vbox(
            hbox(label(tr("Your program").upper(), "dock"), STRETCH, self._starter),
            self.command,
            self.whole_command,
            hbox((self._folder, 1), self._open, self._change, spacing=10),
            hbox(self.button, (self.status, 1), margins=(0, 4, 0, 0), spacing=12),
            self.message,
            on=self,
            margins=0,
            spacing=5,
        )
        attempt.changed.connect(self._refresh)
        attempt.ended.connect(self._announce)
        self._refresh()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._show_whole_command()

    def _refresh(self) -> None:
        attempt = self._attempt
        workspace = attempt.workspace
        if self.command.text() != workspace.command:
            self.command.setText(workspace.command)
            self.command.setCursorPosition(0)
        self.command.setReadOnly(attempt.is_checking)
        self._show_whole_command()
        self._folder.set_text(_short_path(workspace.folder), str(workspace.folder))
        self._open.setVisible(os.path.isdir(workspace.folder))
        self._change.setEnabled(not attempt.is_checking)
        self._starter.setEnabled(not attempt.is_checking)
        self._starter.setText(caption(tr("Starter: {name}").format(name=_starter_name(workspace.starter)) + " ▾"))
        self._show_button()
        self.status.setText(_status_of(attempt))
        set_role(self.status, "ok" if attempt.result is not None and attempt.result.has_passed else "muted")
        self.message.setText(attempt.error_text or attempt.note)
        self.message.setVisible(bool(self.message.text()))
        set_role(self.message, "error" if attempt.error_text else "muted")

    def _show_whole_command(self) -> None:
        """Repeat a command of which the field hides a part. It may come from a teacher's file."""
        command = self._attempt.workspace.command
        text = visible(command)
        metrics = self.command.fontMetrics()
        room = max(self.width() - FIELD_PADDING, FIELD_PADDING)
        # A label breaks lines only between words, so a long word gets invisible spaces.
        words = ("\u200b".join(word) if metrics.horizontalAdvance(word) > room else word for word in text.split(" "))
        self.whole_command.setText(" ".join(words))
        self.whole_command.setVisible(text != command or metrics.horizontalAdvance(text) > room)

    def _show_button(self) -> None:
        attempt = self._attempt
        if attempt.is_checking:
            text = tr("Cancel")
            self._main_action = attempt.cancel
        elif attempt.workspace.is_ready:
            text = tr("Check", "an exercise") if attempt.result is None else tr("Check again", "an exercise")
            self._main_action = attempt.check
        else:
            text = tr("Add the starter") if os.path.isdir(attempt.workspace.folder) else tr("Create the folder")
            self._main_action = attempt.create_files
        self.button.setText(text)
        set_role(self.button, "" if attempt.is_checking else "primary")

    def _submit(self) -> None:
        if not self._attempt.is_checking:
            self._main_action()

    def _announce(self) -> None:
        if self.isVisible():
            announce(self, self.message.text() or self.status.text())

    def _open_folder(self) -> None:
        QDesktopServices.openUrl(QUrl.fromLocalFile(self._attempt.workspace.folder))

    def _ask_for_folder(self) -> None:
        folder = self._attempt.workspace.folder
        start = next(filter(os.path.isdir, (folder, *folder.parents)), Path.home())
        ask_directory(self, tr("Choose the folder for your program"), start, self._attempt.choose_folder)

    def _show_starters(self) -> None:
        attempt = self._attempt
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        for starter in (*attempt.exercise.spec.starters, ""):
            action = menu.addAction(caption(_starter_name(starter)), partial(attempt.choose_starter, starter))
            action.setCheckable(True)
            action.setChecked(starter == attempt.workspace.starter)
        menu.popup(self._starter.mapToGlobal(QPoint(0, self._starter.height())))


def _starter_name(starter: str) -> str:
    return short_name(starter.capitalize(), 20) or tr("Another language")


def _short_path(folder: Path) -> str:
    return str("~" / folder.relative_to(Path.home()) if folder.is_relative_to(Path.home()) else folder)


def _status_of(attempt: Attempt) -> str:
    total = len(attempt.cases)
    if attempt.is_canceling:
        return tr("Stopping…")
    if attempt.is_checking:
        number = next((number for number, case in enumerate(attempt.cases, 1) if case.state == "running"), 1)
        return tr("Checking case {number} of {total}…").format(number=number, total=total)
    if (result := attempt.result) is not None:
        text = tr("{passed} of {total} passed, in {seconds} s")
        return text.format(passed=result.passed_count, total=total, seconds=round(result.duration_s))
    return tr("You have passed this exercise before.") if attempt.course.is_done(attempt.exercise) else ""
