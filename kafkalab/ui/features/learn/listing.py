"""Shows a lesson step's source code, records and files in its card."""

from PySide6.QtWidgets import QFrame

from kafkalab.learn.lessons.view import Listing
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.widgets.basic import label, set_role
from kafkalab.ui.widgets.boxes import vbox


class ListingBox(QFrame):
    def __init__(self, listing: Listing) -> None:
        super().__init__()
        set_role(self, "listing")
        column = vbox(on=self, margins=(7, 0, 0, 0), spacing=1)
        title = label(visible(listing.title), "muted", wrap=True)
        absent = tr_message(listing.absent) if listing.absent else tr("(empty)")
        self.lines = label("\n".join(map(visible, listing.lines)) or absent, "mono", wrap=True, selectable=True)
        for part in (title, self.lines):
            part.setMinimumWidth(1)
            column.addWidget(part)
        title.setVisible(bool(listing.title))
