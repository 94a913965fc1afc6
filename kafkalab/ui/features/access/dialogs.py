"""The dialogs that add and remove an ACL."""

from collections.abc import Iterable, Sequence
from typing import Final

from PySide6.QtWidgets import QCheckBox, QLineEdit

from kafkalab.cluster.acl_input import checked, parse_acl
from kafkalab.engine.common.acls import CLUSTER_NAME, EVERY_USER, OPERATIONS, WILDCARD, Acl, AclOperation, Permission, ResourceType
from kafkalab.ui.bridge.calls import Call, call
from kafkalab.ui.features.access.changes import AclChange
from kafkalab.ui.features.access.listing import AclListing
from kafkalab.ui.features.access.verdicts import acl_words
from kafkalab.ui.language import tr
from kafkalab.ui.shell.changes.change_dialog import ChangeDialog, confirm
from kafkalab.ui.shell.changes.parts import text_field
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.questions import Order
from kafkalab.ui.widgets.basic import Chooser, completer

FIELD_WIDTH: Final = 320


class AddAclDialog(ChangeDialog):
    """The dialog for adding an ACL, optionally prefilled with a suggested ACL."""

    def __init__(self, context: WindowContext, listing: AclListing, proposed: Acl | None = None) -> None:
        note = tr("DENY takes precedence over ALLOW. Once a resource has an ACL, allow.everyone.if.no.acl.found no longer applies to it.")
        super().__init__(context, tr("Add an ACL"), tr("Add ACL"), note)
        self._listing = listing
        self.principal = text_field(tr("Principal"), "User:alice", FIELD_WIDTH)
        self.permission = Chooser(tr("Permission"))
        self.permission.addItems([Permission.ALLOW.name, Permission.DENY.name])
        self.resource_type = Chooser(tr("Resource"))
        self.resource_type.addItems([operation.word for operation in OPERATIONS])
        self.name = text_field(tr("Name"), tr("a name, or * for all"), FIELD_WIDTH)
        self.prefixed = QCheckBox(tr("Match the name as a prefix"))
        self.operation = Chooser(tr("Operation"))
        self.host = text_field(tr("Host"), tr("an IP address, or empty for all hosts"), FIELD_WIDTH)
        connected = (connection.level.principal for connection in context.cluster.connections.values())
        _set_completions(self.principal, {EVERY_USER, *connected, *(acl.principal for acl in listing.acls)})
        self.resource_type.currentIndexChanged.connect(self._on_type_changed)
        self._on_type_changed()
        if proposed is not None:
            self.principal.setText(proposed.principal)
            self.resource_type.setCurrentText(proposed.resource_type.word)
            self.name.setText(proposed.resource_name)
            self.operation.setCurrentText(proposed.operation.word)
        for field in (self.principal, self.permission, self.resource_type, self.name, self.prefixed, self.operation, self.host):
            self.add_field(field.accessibleName(), field).setFixedWidth(FIELD_WIDTH)

    def _on_type_changed(self) -> None:
        kind, cluster = list(OPERATIONS)[self.resource_type.currentIndex()], self._context.cluster
        self.name.setEnabled(kind is not ResourceType.CLUSTER)
        self.prefixed.setEnabled(kind is not ResourceType.CLUSTER)
        known: dict[ResourceType, Iterable[str]] = {
            ResourceType.TOPIC: cluster.topics,
            ResourceType.GROUP: cluster.groups,
            ResourceType.TRANSACTIONAL_ID: cluster.transactions,
        }
        _set_completions(self.name, known.get(kind, ()))
        chosen = self.operation.currentText()
        self.operation.clear()
        self.operation.addItems([operation.word for operation in (*OPERATIONS[kind], AclOperation.ALL)])
        self.operation.setCurrentText(chosen)

    def _requested_change(self) -> AclChange:
        is_cluster = self.resource_type.currentText() == ResourceType.CLUSTER.word
        principal, name = self.principal.text().strip(), CLUSTER_NAME if is_cluster else self.name.text().strip()
        if not principal or not name:
            raise ValueError
        acl = parse_acl(
            principal,
            self.operation.currentText(),
            self.resource_type.currentText(),
            name,
            prefixed=self.prefixed.isChecked() and not is_cluster,
            deny=self.permission.currentText() == Permission.DENY.name,
            host=self.host.text().strip() or WILDCARD,
        )
        return AclChange(checked(acl), adds=True)

    def read(self) -> Call:
        return self._requested_change().call

    def tool(self) -> Sequence[str]:
        return self._requested_change().tool

    def undo(self) -> Call | None:
        change = self._requested_change()
        return None if change.acl in self._listing.acls else change.reverse.call


def _set_completions(field: QLineEdit, words: Iterable[str]) -> None:
    field.setCompleter(completer(sorted(filter(None, words)), field))


def ask_to_remove(context: WindowContext, acl: Acl) -> None:
    """Open the dialog that removes an ACL."""
    change = AclChange(acl, adds=False)
    note = tr("This immediately affects all clients and resources that the ACL matches. You can undo this change.")
    confirm(context, change.call, tr("Remove ACL"), acl_words(acl), note=note, tool=change.tool, undo=change.reverse.call)


def ask_about_removal(context: WindowContext, order: Order) -> None:
    """Ask for confirmation when the user types a command that removes an ACL."""
    asked = order.asked
    confirm(context, asked, tr("Remove ACL"), undo=call("add_acl", *asked.args, **asked.named))
