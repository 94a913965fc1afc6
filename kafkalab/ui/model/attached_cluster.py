"""The model of an attached cluster: an external Kafka cluster that the app polls as a client.

This model holds less information than the model for a cluster hosted by KafkaLab. It does not record why changes happened or how long they
took, and it misses anything that happens between two polls.
"""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Final

from kafkalab.analysis.telemetry.membership import ContactLost, ContactMade, NodeSighted
from kafkalab.analysis.wording.contact import gap
from kafkalab.analysis.wording.groups import group_in_state
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.voice import Words
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import NODE_SIGNS, HealthLevel, NodeState, Tone
from kafkalab.ui.model.diagnoses.health import Health, judge
from kafkalab.ui.model.state.polled_rates import PolledRates
from kafkalab.ui.theme.formats import UNKNOWN

_LOADED_PARTS: Final = frozenset({Part.TOPICS, Part.PARTITIONS, Part.REPLICAS})


class AttachedModel(ClusterModel):
    """A cluster model that receives its updates from :mod:`kafkalab.cluster.attached.poller`."""

    def __init__(self, attachment: Attachment) -> None:
        super().__init__()
        self.attachment = attachment
        self.contact: ContactMade | None = None
        """The last successful poll."""
        self.loss: ContactLost | None = None
        """Why the cluster is currently unreachable."""
        self._rates = PolledRates(self.topics)
        self._timeline.voice.cluster = attachment.address
        self._event_handlers = {**self._event_handlers, ContactMade: self._on_connected, ContactLost: self._on_connection_lost}
        self._event_writers[NodeSighted] = self._add_presence_row
        self._judge()

    @property
    def client_words(self) -> str:
        return UNKNOWN

    @property
    def data_age_ms(self) -> float:
        """The age of the oldest data on the page that is shown; 0 before the first contact."""
        if self.contact is None:
            return 0.0
        read_ms = self.contact.shown_read_ms if self.contact.shown_read_ms >= 0 else self.contact.at_ms
        return max(self.now_ms - read_ms, 0.0)

    def apply(self, events: Iterable[ev.Event], levels: Mapping[LevelKey, Level | None], dropped: int, now_ms: float) -> ChangeSet:
        self._rates.catch_up(key.topic for key in levels if isinstance(key, lv.ReplicaKey))
        is_first = self.contact is None
        change = super().apply(events, levels, dropped, now_ms)
        # A large cluster's topics arrive in portions before the first contact. Views would rebuild all of them for each portion.
        if self.contact is None and self.topics:
            change.parts -= {*_LOADED_PARTS, Part.RATES}
        elif self.contact is not None and is_first:
            change.add(replace(self.jump(), parts=set(_LOADED_PARTS)))
        self._rates.sample()
        for group_id in change.groups & self.groups.keys():
            self.groups[group_id].since_ms = 0.0  # the time of the state change is unknown
        return change

    def _sample(self, span_ms: float, change: ChangeSet) -> None:
        if self.loss is None:
            self._transactions.sample(self.now_ms, change)
            self._groups.sample(self.topics, self.now_ms, change)
        change.parts.add(Part.RATES)

    def _on_connected(self, event: ContactMade, change: ChangeSet) -> None:
        before = self.contact
        if before is not None and before.cluster_id != event.cluster_id:
            self.quorum.epoch = 0  # Reset the epoch, because a different cluster now listens at this address.
        if before is None or self.loss is not None or before.cluster_id != event.cluster_id:
            self._timeline.tell(replace(event, gaps=()), "●", Tone.OK, Link.cluster())
            change.parts.add(Part.NODES)
        elif before.gaps != event.gaps:
            change.parts.add(Part.QUORUM)
        for api, error in event.gaps:
            if before is None or (api, error) not in before.gaps:
                self._timeline.add(event, "▲", Tone.WARN, Words(gap(api, self._timeline.voice), error), Link.cluster())
        self._rates.note_round(event)
        self.contact = event
        self.loss = None

    def _on_connection_lost(self, event: ContactLost, change: ChangeSet) -> None:
        if self.loss is None:
            self._timeline.tell(event, "✕", Tone.ERROR, Link.cluster())
            self.loss = event
            change.parts.add(Part.NODES)

    def _add_presence_row(self, event: NodeSighted) -> None:
        # Every node changes state when the app gains or loses its connection to the cluster. Skip those changes, because the timeline
        # already has a row for the connection itself.
        if event.cause or (self.contact is not None and self.loss is None):
            sign = NODE_SIGNS[NodeState(event.presence)]
            self._timeline.tell(event, sign.glyph, sign.tone, Link.node(event.node_id))

    def _partition_changed(self, event: ev.PartitionChanged, change: ChangeSet) -> None:
        self._partition_narrator.partition_changed(event, None)

    def _group_state_changed(self, event: ev.GroupStateChanged, change: ChangeSet) -> None:
        self._timeline.add(event, "◌", Tone.TEXT, Words(group_in_state(event, self._timeline.voice)), Link.group(event.group_id))

    def _judge(self) -> None:
        if self.loss is not None:
            self.health = replace(self.health, level=HealthLevel.OFFLINE, text=tr("No connection"), link=Link.cluster(), has_contact=False)
        elif self.contact is None:
            self.health = Health(HealthLevel.STARTING, tr("Connecting"), has_contact=False)
        else:
            # Assume that the quorum has a leader, because DescribeQuorum can fail even for a healthy quorum. Unresponsive controllers still
            # count as unhealthy nodes.
            nodes = [node for _, node in sorted(self.nodes.items())]
            self.health = judge(nodes, quorum_leader=0, had_quorum=True, under_replicated=self.under_replicated, leaderless=self.leaderless)
            if self.health.level is HealthLevel.HEALTHY and dict(self.contact.gaps).get("DescribeQuorum") == "REQUEST_TIMED_OUT":
                self.health = Health(HealthLevel.DEGRADED, tr("Degraded · no controller responding"), Link.quorum())
