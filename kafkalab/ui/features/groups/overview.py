"""The table of all groups, sorted by lag in descending order."""

from kafkalab.ui.features.groups.auto_removal import AutoRemovalBox
from kafkalab.ui.features.groups.rows import COLUMNS
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.model.state.groups import offset_lag_words
from kafkalab.ui.shell.changes.parts import stage_column
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.table_panel import TablePanel
from kafkalab.ui.shell.parts.stage_view import StageView


class GroupsOverview(StageView):
    """The group overview table. Double-clicking a row opens the group's page."""

    PARTS = (Part.GROUPS, Part.RATES)

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._cluster = context.cluster
        self.panel = TablePanel(
            context,
            "groups",
            tr("Groups"),
            COLUMNS,
            lambda row: row.group_id,
            link=lambda row: row.link,
            kind=LinkKind.GROUP,
        )
        self.panel.activated.connect(lambda group: context.show_link(group.link))
        self.auto_removal = AutoRemovalBox(context)
        self.panel.head.addWidget(self.auto_removal)
        self.auto_removal.follow_action()
        stage_column(self).addWidget(self.panel)

    def refresh(self) -> None:
        """Update the table and the summary line with the current state of the groups."""
        super().refresh()
        groups = list(self._cluster.groups.values())
        summary = (
            trn("{n} group", "{n} groups", len(groups)),
            trn("{n} member", "{n} members", sum(len(group.members) for group in groups)),
            offset_lag_words(place for group in groups for place in group.partitions.values()),
        )
        self.panel.set_rows(groups, " · ".join(filter(None, summary)))
