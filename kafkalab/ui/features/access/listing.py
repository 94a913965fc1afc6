"""Polls the cluster's ACLs while a page shows them."""

from typing import Final

from PySide6.QtCore import QObject, Signal

from kafkalab.client.acls import describe_acls
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError
from kafkalab.engine.common.acl_index import AclIndex
from kafkalab.engine.common.acls import Acl
from kafkalab.engine.common.config.broker_definitions import STANDARD_AUTHORIZER
from kafkalab.engine.common.errors import Errors
from kafkalab.ui.language import tr
from kafkalab.ui.shell.changes.query import Query
from kafkalab.ui.shell.context import WindowContext

ASK_INTERVAL_S: Final = 2.0


class AclListing(QObject):
    """Caches the most recently fetched list of ACLs. The cached list stays available while the cluster is unreachable."""

    changed = Signal()

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context)
        self.acls: list[Acl] = []
        self.index: AclIndex[int] | None = None
        """The cluster's ACLs, indexed for lookup. None until the first response arrives, or if the cluster has no authorizer."""
        self.is_disabled = False
        self.problem = ""
        self._query = Query(context, self, self._failed)
        context.undo.changed.connect(self._query.cancel)

    def ask_if_due(self) -> None:
        """Fetch the ACLs again if the poll interval has elapsed, or if the user has made a change in the UI."""
        if self._query.is_due(ASK_INTERVAL_S):
            self._query.ask(_read, self._on_loaded)

    def _on_loaded(self, index: AclIndex[int] | None) -> None:
        self.index, self.is_disabled, self.problem = index, index is None, ""
        if (acls := [] if index is None else list(index.acls.values())) != self.acls:
            self.acls = acls
        self.changed.emit()

    def _failed(self, reason: str) -> None:
        self.problem = tr("Could not read the ACLs: {reason}").format(reason=reason)
        self.changed.emit()


def _read(client: KafkaClient) -> AclIndex[int] | None:
    try:
        acls = describe_acls(client)
    except BrokerError as error:
        if error.error is Errors.SECURITY_DISABLED:
            return None
        raise
    index: AclIndex[int] = AclIndex()
    for number, acl in enumerate(sorted(acls)):
        index.put(number, acl)
    return index


def no_authorizer_words() -> str:
    """Return the message to show when the cluster has no authorizer. It appears on the pages that list ACLs and denied requests."""
    text = tr(
        "This cluster has no authorizer, so all clients have full access. To use ACLs, start a secure cluster, or set "
        "authorizer.class.name to {name} (press F1 for instructions)."
    )
    return text.format(name=STANDARD_AUTHORIZER)
