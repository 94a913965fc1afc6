"""Shows the manual from ``resources/manual``."""

import re
from pathlib import Path
from typing import Final

from PySide6.QtCore import Qt, QUrl, Signal
from PySide6.QtGui import QDesktopServices, QImage, QTextCursor, QTextDocument, QTextFormat
from PySide6.QtWidgets import QTextBrowser, QWidget

from kafkalab.common.manual_pages import current_place
from kafkalab.ui.language import tr
from kafkalab.ui.widgets.form import FormDialog

FIRST_PAGE: Final = "index.md"
MARGIN_PX: Final = 16
PARAGRAPH_GAP_PX: Final = 8
PICTURE_WIDTH_PX: Final = 780
"""The image width that fits the dialog at its default size."""


def _set_paragraph_spacing(document: QTextDocument) -> None:
    """Set the paragraph spacing explicitly. Qt normally derives the spacing from the font's point size, but this font is sized in
    pixels.
    """
    document.setDocumentMargin(MARGIN_PX)
    for block in map(document.findBlockByNumber, range(document.blockCount())):
        cursor, form = QTextCursor(block), block.blockFormat()
        if cursor.currentTable() is None and not form.hasProperty(QTextFormat.Property.BlockCodeFence):
            form.setTopMargin(PARAGRAPH_GAP_PX * (2 if form.headingLevel() else 1))
            form.setBottomMargin(PARAGRAPH_GAP_PX)
            cursor.setBlockFormat(form)


class _Browser(QTextBrowser):
    """A text browser that scales images down to fit the width of the text."""

    def loadResource(self, kind: int, name: QUrl | str) -> object:
        resource = super().loadResource(kind, name)
        if kind != QTextDocument.ResourceType.ImageResource or not resource:
            return resource
        # Scale the image in advance instead of letting Qt scale it for display. Qt would simply drop pixels, which makes the text in
        # screenshots unreadable.
        picture = QImage.fromData(resource)
        width = min(picture.width(), round(PICTURE_WIDTH_PX * self.devicePixelRatioF()))
        picture = picture.scaledToWidth(width, Qt.TransformationMode.SmoothTransformation)
        picture.setDevicePixelRatio(max(1.0, width / PICTURE_WIDTH_PX))
        return picture


class ManualDialog(FormDialog):
    """Shows one page at a time. Web links open in the user's browser."""

    lesson_chosen = Signal(str)

    def __init__(self, parent: QWidget | None, folder: Path) -> None:
        super().__init__(parent, tr("KafkaLab manual"))
        self.resize(868, min(720, self.screen().availableSize().height() - 80))
        self.browser = _Browser()
        self.browser.setOpenLinks(False)
        self.browser.setAccessibleName(tr("Manual"))
        self.browser.anchorClicked.connect(self.follow)
        self.browser.sourceChanged.connect(lambda: _set_paragraph_spacing(self.browser.document()))
        self.add_button(tr("Contents"), lambda: self.show_page(FIRST_PAGE))
        back = self.add_button(tr("Back"), self.browser.backward)
        back.setEnabled(False)
        self.browser.backwardAvailable.connect(back.setEnabled)
        self.body.addWidget(self.browser)
        self.browser.setFocus()
        self._folder = folder
        self.show_page(FIRST_PAGE)

    def show_page(self, name: str) -> None:
        """Show a manual page or a section within it, such as ``app.md#tables``."""
        page, section = current_place(name)
        path = self._folder / page
        self.browser.setSource(QUrl.fromLocalFile(str(path)), QTextDocument.ResourceType.MarkdownResource)
        # Search for the heading manually, because Qt does not create anchors for Markdown headings.
        document = self.browser.document()
        for block in map(document.findBlockByNumber, range(document.blockCount())):
            if block.blockFormat().headingLevel() and re.sub(r"[^\w -]", "", block.text().lower()).replace(" ", "-") == section:
                self.browser.setTextCursor(QTextCursor(block))
                self.browser.verticalScrollBar().setValue(int(document.documentLayout().blockBoundingRect(block).top()))
                break

    def follow(self, link: QUrl) -> None:
        """Open a link. Manual pages open in this dialog, lessons open in the app, and all other links open in the browser."""
        target = self.browser.source().resolved(link)
        if target.isLocalFile() and Path(target.toLocalFile()).parent.name == "lessons":
            self.lesson_chosen.emit(target.fileName().partition(".")[0])
        elif target.isLocalFile() and target.fileName().endswith(".md"):
            self.show_page(f"{target.fileName()}#{target.fragment()}")
        else:
            QDesktopServices.openUrl(target)
