"""The table of all ACLs."""

from typing import Final

from PySide6.QtWidgets import QPushButton

from kafkalab.engine.common.acls import Acl, Permission
from kafkalab.ui.features.access.dialogs import ask_to_remove
from kafkalab.ui.features.access.listing import AclListing, no_authorizer_words
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.shell.changes.parts import stage_column
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.table_panel import TablePanel
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.basic import EmptyState

COLUMNS: Final[tuple[Column[Acl], ...]] = (
    Column(translatable("Principal"), lambda acl: acl.principal, name=True, width=140),
    Column(
        translatable("Permission"),
        lambda acl: acl.permission_type.name,
        tone=lambda acl: Tone.OK if acl.permission_type is Permission.ALLOW else Tone.WARN,
        width=90,
    ),
    Column(translatable("Operation"), lambda acl: acl.operation.word, width=124),
    Column(translatable("Resource"), lambda acl: acl.resource_type.word, width=120),
    Column(translatable("Name"), lambda acl: acl.resource_name, name=True, width=140),
    Column(translatable("Pattern"), lambda acl: acl.pattern_type.name, width=90),
    Column(translatable("Host"), lambda acl: acl.host, width=70),
)


class AclsPage(StageView):
    """Lists, adds and removes ACLs."""

    PARTS = (Part.RATES,)

    def __init__(self, context: WindowContext, listing: AclListing) -> None:
        super().__init__()
        self._context = context
        self._listing = listing
        self._shown: tuple[list[Acl], str] | None = None
        self.empty = EmptyState(tr("Reading the ACLs…"))
        self.panel = TablePanel(context, "acls", tr("ACLs"), COLUMNS, lambda acl: acl, empty=self.empty)
        self.panel.table.horizontalHeader().setStretchLastSection(True)
        self.panel.current_changed.connect(self._update_remove_button)
        self.add = ActionButton(context.registry["access.add"])
        self.remove = QPushButton(tr("Remove ACL…"))
        self.remove.clicked.connect(self._remove)
        self.denied = ActionButton(context.registry["go.access"])
        self.panel.head.addWidget(self.denied)
        self.panel.head.addWidget(self.add)
        self.panel.head.addWidget(self.remove)
        stage_column(self).addWidget(self.panel)
        listing.changed.connect(self._refresh_when_seen)

    def refresh(self) -> None:
        super().refresh()
        listing = self._listing
        listing.ask_if_due()
        if listing.problem or listing.is_disabled:
            self.empty.set_sentence(listing.problem or no_authorizer_words())
        elif listing.index is not None:
            self.empty.set_sentence(tr("No ACLs. Only super.users have access, unless allow.everyone.if.no.acl.found is set."))
        shown = listing.acls, listing.problem or trn("{n} ACL", "{n} ACLs", len(listing.acls))
        if shown != self._shown:
            self._shown = shown
            self.panel.set_rows(*shown)
        for button in (self.denied, self.add, self.remove):
            button.setVisible(not listing.is_disabled)
        self._update_remove_button()

    def _update_remove_button(self) -> None:
        why_not = self._context.cluster.why_read_only or ("" if self.panel.current else tr("Select an ACL first."))
        self.remove.setEnabled(not why_not)
        self.remove.setToolTip(visible_lines(why_not))

    def _remove(self) -> None:
        if (acl := self.panel.current) is not None:
            ask_to_remove(self._context, acl)
