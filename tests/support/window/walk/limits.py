"""Confines the random walk to its own directory and cluster. New action groups and dialogs are excluded until they are listed here."""

from functools import partial
from pathlib import Path

import pytest
from PySide6.QtGui import QDesktopServices
from PySide6.QtWidgets import QWidget

from kafkalab.ui.app.exercises import ExerciseHost
from kafkalab.ui.app.lessons import LessonHost
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLUSTER
from kafkalab.ui.widgets.file_field import FileField

NODES_MAX = 6
ACTION_GROUPS = frozenset({
    "access", "bootstrap", "broker", "clients", "clock", "cluster", "disk", "edit", "findings", "go", "group", "groups", "help", "layout",
    "link", "log", "migration", "node", "partition", "programs", "quorum", "records", "requests", "rules", "schemas", "theme", "time",
    "topic", "topics", "traffic", "transactions", "view", "why",
})  # fmt: skip
EXCLUDED_ACTIONS = frozenset({"help.data", "help.log"})
"""These open a file manager."""
ADDING_NODES = frozenset({"broker.add", "quorum.add"})
DIALOGS = frozenset({
    "AddAclDialog", "AddPartitionsDialog", "ConfirmDialog", "CreateTopicDialog", "DeleteRecordsDialog", "DraftDialog",
    "FormDialog", "FreshStartDialog", "GenerateDialog", "LinkFaultDialog", "ManualDialog", "NodeDialog", "PlanDialog",
    "ProgramDialog", "ReassignDialog", "RecordBytesDialog", "RemoveMembersDialog", "ResendDialog", "RuleDialog", "SizeDialog",
    "SkipDialog", "SnippetDialog", "ThrottleDialog", "WriteDialog", "DeleteKeyDialog",
})  # fmt: skip
"""Dialogs that neither accept a network address nor download anything. All other dialogs are closed without input."""


def limit_process(patch: pytest.MonkeyPatch, home: Path) -> None:
    patch.setattr(QDesktopServices, "openUrl", lambda url: True)
    # A lesson starts another cluster, and may need Java.
    patch.setattr(LessonHost, "start", lambda self, entry: False)
    # An exercise creates a folder in the home directory, and runs whatever is typed as its command.
    patch.setattr(ExerciseHost, "open", lambda self, directory: None)
    # On Windows, these do not follow the environment.
    for name in ("user_data_dir", "user_config_dir", "user_cache_dir", "user_log_dir"):
        patch.setattr(f"platformdirs.{name}", lambda *_, **__: str(home / "user"))


def limit_actions(context: WindowContext) -> None:
    """Disable the excluded actions. This also disables their buttons, menu items and shortcuts."""
    context.registry.restriction = partial(_why_excluded, context)
    context.registry.refresh()


def _why_excluded(context: WindowContext, action: str) -> str:
    if action in ADDING_NODES and len(context.cluster.nodes) >= NODES_MAX:
        return "The cluster is large enough."
    is_allowed = action.partition(".")[0] in ACTION_GROUPS and action not in EXCLUDED_ACTIONS
    return "" if is_allowed else "Excluded from the walk."


def may_use(dialog: QWidget) -> bool:
    return type(dialog).__name__ in DIALOGS and not any(field.isVisible() for field in dialog.findChildren(FileField))


def may_type(context: WindowContext) -> bool:
    """Return whether random typing is safe here. Broker configs are excluded because they include addresses and paths."""
    return (context.stage.page.key, context.stage.tab.key) != (CLUSTER, "settings")
