"""The details of an application and its group, which open in the inspector."""

from collections.abc import Iterable
from typing import Final

from PySide6.QtCore import QSignalBlocker, Qt
from PySide6.QtWidgets import QComboBox, QWidget

from kafkalab.engine.protocol.apis import API_SPECS
from kafkalab.engine.protocol.release_table import RELEASES
from kafkalab.ui.features.clients.instances import ClientRow, client_rows
from kafkalab.ui.features.clients.roster import Roster, RosterPage
from kafkalab.ui.itemmodels.inspected import ROWS_LISTED_MAX, Fact
from kafkalab.ui.itemmodels.inspection import inspect
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.client_names import instance_words
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.listings.client_entries import ClientEntry
from kafkalab.ui.model.state.client_access import ANONYMOUS, principal_words, quota_facts, throttling_words
from kafkalab.ui.model.state.clients import acks_words
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.inspection.inspector import FactSection
from kafkalab.ui.shell.services.applications import shown_application
from kafkalab.ui.theme.formats import UNKNOWN, format_byte_rate, format_count, format_ms, format_offset, join_names
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import Chooser, label
from kafkalab.ui.widgets.boxes import STRETCH, scroll_area, set_background, vbox
from kafkalab.ui.widgets.state_diagram import StateDiagram

NAMES_SHOWN_MAX: Final = 24
_SERVED: Final = {spec.name: f"{spec.min_version}–{spec.max_version}" for spec in API_SPECS.values()}


def facts_of(entry: ClientEntry, cluster: ClusterModel) -> list[tuple[str, str]]:
    """Return the client's details as (label, value) pairs, omitting any that do not apply."""
    facts = [
        ("client.id", entry.key.client_id),
        (tr("software"), entry.software or UNKNOWN),
        (
            tr("principal"),
            " · ".join(filter(None, (principal_words(entry.levels) or ANONYMOUS, max(level.security for level in entry.levels)))),
        ),
        (tr("address"), ", ".join(sorted({level.address.rpartition(":")[0] for level in entry.levels}))),
    ]
    if (written := entry.written) is not None:
        facts.append((tr("writes"), f"{join_names(entry.writes, NAMES_SHOWN_MAX)} · {acks_words(written.acks)}"))
        producer = tr("{id}, epoch {epoch}").format(id=written.producer_id, epoch=format_offset(written.producer_epoch))
        facts.append((tr("producer id"), producer if written.producer_id >= 0 else tr("none (not idempotent)")))
        facts += [
            ("transactional.id", name)
            for name, transaction in cluster.transactions.items()
            if transaction.producer_id == written.producer_id
        ]
    held_ms = max(level.held_ms for level in entry.levels)
    held = tr("delayed {time} by a connection quota").format(time=format_ms(held_ms))
    facts += [
        (tr("reads"), join_names([f"{topic}-{partition}" for topic, partition in entry.reads], NAMES_SHOWN_MAX)),
        (tr("group"), entry.group_id),
        (tr("in flight"), format_count(entry.in_flight)),
        (tr("throttling"), throttling_words(entry.levels) or (held if held_ms >= 1 else tr("never throttled"))),
        *quota_facts(entry.levels),
    ]
    return [(name, value) for name, value in facts if value]


def _state_table(group_type: str) -> dict[str, set[str]]:
    # Import lazily, because importing the coordinator takes 0.1 s.
    from kafkalab.engine.coordinator.group.epochs import states as consumer_states
    from kafkalab.engine.coordinator.group.states import VALID_PREVIOUS
    from kafkalab.engine.coordinator.group.streams import states as streams_states

    tables: dict[str, Iterable[tuple[str, Iterable[str]]]]
    tables = {"consumer": consumer_states.VALID_PREVIOUS.items(), "streams": streams_states.VALID_PREVIOUS.items()}
    # Share group members never revoke partitions, so a share group has no rebalancing states.
    tables["share"] = (("Empty", ["Stable"]), ("Stable", ["Empty"]), ("Dead", ["Empty"]))
    return {str(state): set(map(str, before)) for state, before in tables.get(group_type, VALID_PREVIOUS.items())}


class ApplicationDetails(RosterPage):
    """Lists the properties of the application, of its group and of one of its clients."""

    def __init__(self, context: WindowContext, roster: Roster) -> None:
        super().__init__(context, roster)
        self.rows: list[ClientRow] = []
        self.diagram: StateDiagram | None = None
        self._diagrams: dict[str, StateDiagram] = {}
        """The state diagrams, keyed by group type."""
        self.application, self.activity, self.metrics, self.group, self.members, self.client, self.connections, self.versions = (
            FactSection(context.selection, context.take_notice_action) for _ in range(8)
        )
        self.summary = label("", "muted", selectable=True, wrap=True)
        self.summary.setMinimumWidth(1)
        self.chooser = Chooser(tr("Instances"))
        self.chooser.setSizeAdjustPolicy(QComboBox.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        self.chooser.currentIndexChanged.connect(self._show_client)
        self._diagram_place = vbox(margins=0)
        body = QWidget()
        set_background(body, "panel")
        of_client = (self.client, self.connections, self.versions)
        of_group = (self.group, self._diagram_place, self.members)
        parts = (self.application, self.summary, *of_group, self.chooser, *of_client, self.activity, self.metrics, STRETCH)
        vbox(*parts, on=body, margins=(DOCK_PADDING, 0, DOCK_PADDING, DOCK_PADDING), spacing=8)
        body.setMinimumWidth(1)
        scroll = scroll_area(body, tr("Details"))
        scroll.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self._column.addWidget(scroll)

    def refresh(self) -> None:
        super().refresh()
        context, cluster = self._context, self._context.cluster
        _, application, group = shown_application(context)
        found = inspect(cluster, application.link if application else None, cluster.now_ms, hides_status=context.hides_diagnoses)
        self.application.show_facts(tr("Application"), found.facts if found else [])
        self.activity.show_facts(tr("Activity"), found.more if found else [])
        self.metrics.show_facts(found.metrics_title if found else "", found.metrics if found else [])
        summary = None if application is None or context.hides_diagnoses else application.summary
        self.summary.setText("\n".join(visible(tr_message(line)) for line in (summary.lines if summary else ())))
        self.summary.setVisible(summary is not None)
        self._show_group(group)
        self._offer_clients([] if application is None else client_rows(application, self._roster.clients, cluster.now_ms))

    def _show_group(self, group: Group | None) -> None:
        cluster = self._context.cluster
        found = inspect(cluster, group.link if group else None, cluster.now_ms)
        self.group.show_facts(tr("Group"), [Fact(tr("state"), found.badge, found.badge_tone), *found.facts] if found else [])
        self.members.show_facts(tr("Members"), found.more if found else [])
        self.diagram = None
        if group is not None:
            if group.group_type not in self._diagrams:
                added = self._diagrams[group.group_type] = StateDiagram(_state_table(group.group_type), is_vertical=True)
                self._diagram_place.addWidget(added)
            self.diagram = self._diagrams[group.group_type]
            self.diagram.set_state("" if group.is_orphaned else group.state)
        for diagram in self._diagrams.values():
            diagram.setVisible(diagram is self.diagram)

    def _offer_clients(self, rows: list[ClientRow]) -> None:
        keys, before = [row.key for row in rows], [row.key for row in self.rows]
        wanted = before[self.chooser.currentIndex()] if before else self._roster.chosen_key
        self.rows = rows
        if keys != before:
            with QSignalBlocker(self.chooser):
                self.chooser.clear()
                self.chooser.addItems([""] * len(rows))
                self.chooser.setCurrentIndex(keys.index(wanted) if wanted in keys else 0)
        for place, row in enumerate(rows):
            self.chooser.setItemText(place, visible(" · ".join(filter(None, (instance_words(row.instance), row.role, row.client_id)))))
        self.chooser.setVisible(len(rows) > 1)
        self._show_client()

    def _show_client(self) -> None:
        cluster, row = self._context.cluster, self.rows[self.chooser.currentIndex()] if self.rows else None
        facts, entry = [] if row is None else [(tr("state"), row.state)], None if row is None else row.entry
        if entry is not None:
            self._roster.chosen_key = entry.key
            facts += [*facts_of(entry, cluster), (tr("rate"), format_byte_rate(entry.rate) if entry.rate else "")]
        elif row is not None:
            facts += [("client.id", row.client_id), (tr("topics"), ", ".join(row.topics)), (tr("group"), row.group)]
        self.client.show_facts(tr("Client"), [Fact(name, value) for name, value in facts if value])
        connections = [] if entry is None else entry.connections[:ROWS_LISTED_MAX]
        self.connections.show_facts(
            tr("Connections"),
            [Fact(cluster.node_name(connection.node_id), connection.level.address, link=connection.link) for connection in connections],
        )
        served = tr("Kafka {release} supports versions {versions}")
        self.versions.show_facts(
            tr("APIs used"),
            [
                Fact(
                    f"{name} v{version}",
                    trn("{n} request", "{n} requests", count),
                    tip=served.format(release=RELEASES[-1], versions=_SERVED[name]),
                )
                for name, version, count in (() if entry is None else entry.versions())
            ],
        )
