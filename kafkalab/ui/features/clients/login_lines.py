"""Shows the client config needed to connect to a secure cluster, for the selected programming language and user."""

from dataclasses import replace
from typing import Final

from PySide6.QtCore import QUrl
from PySide6.QtGui import QDesktopServices, QGuiApplication
from PySide6.QtWidgets import QPushButton, QWidget

from kafkalab.client.login import ADMIN, CODE_LINES, USERS, Login, language_title, languages_for
from kafkalab.ui.features.clients.code_view import CodeView
from kafkalab.ui.language import tr
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.widgets.basic import Chooser, label
from kafkalab.ui.widgets.boxes import STRETCH, hbox, vbox

WIDTH: Final = 600


class LoginLines(QWidget):
    """Displays the client security config. It includes file paths and names, but never passwords."""

    def __init__(self, login: Login, protocol: str) -> None:
        super().__init__()
        self._login = login
        self.setMinimumWidth(WIDTH)
        self.language, self.user = Chooser(tr("Language")), Chooser(tr("User"))
        for language in languages_for(protocol):
            self.language.addItem(language_title(language), language)
        self.user.addItems(USERS)
        self.code = CodeView()
        self.note = label("", "muted", wrap=True)
        self.copy_button = QPushButton(autoDefault=False)
        self.copy_button.clicked.connect(self._copy)
        folder = QPushButton(tr("Show keys and passwords"), autoDefault=False)
        folder.setToolTip(visible_lines(str(login.folder)))
        folder.clicked.connect(lambda: QDesktopServices.openUrl(QUrl.fromLocalFile(login.folder)))
        head = hbox((label(tr("Log in with {protocol}").format(protocol=protocol), "heading"), 1), self.language, self.user)
        for chooser in (self.language, self.user):
            chooser.currentIndexChanged.connect(self._show_lines)
        foot = hbox(self.copy_button, folder, STRETCH)
        vbox(head, (self.code, 1), self.note, foot, on=self, margins=0)
        self._show_lines()

    def _show_lines(self) -> None:
        user = self.user.currentText()
        self.code.setPlainText(str(CODE_LINES[self.language.currentData()](replace(self._login, user=user))))
        rights = tr("{user} has full access.") if user == ADMIN else tr("{user} has only the permissions granted by ACLs.")
        self.note.setText(
            f"{rights.format(user=user)} " + tr("Clients on other machines need copies of the files referenced in this config.")
        )
        self.copy_button.setText(tr("Copy"))

    def _copy(self) -> None:
        QGuiApplication.clipboard().setText(self.code.toPlainText())
        self.copy_button.setText(tr("Copied"))
