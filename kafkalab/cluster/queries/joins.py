"""The cluster method that compares the keys of a Kafka Streams join."""

from collections.abc import Sequence
from typing import Final

from kafkalab.analysis.joins.inputs import JoinClues, changelogs_of
from kafkalab.analysis.joins.results import JoinReport
from kafkalab.analysis.telemetry.applications import ApplicationKey
from kafkalab.cluster.arguments import SHOWN_MAX, check_types
from kafkalab.cluster.queries.requests import CaptureRefused
from kafkalab.cluster.queries.traces import TraceQueries
from kafkalab.cluster.query import query
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.frameworks import instance_of
from kafkalab.engine.telemetry.levels import ConnectionKey, GroupKey, GroupOffsetKey, TopicKey
from kafkalab.engine.telemetry.streams import StreamsFacts
from kafkalab.engine.telemetry.view import LevelView

WINDOW_MAX_MS: Final = 2**63 - 1
"""Kafka Streams keeps a window in a Java long."""


class JoinQueries(TraceQueries):
    """A cluster mixin that explains joins."""

    @query()
    def compare_keys(self, application_id: str = "", left: str = "", right: str = "", window_ms: int | None = None) -> JoinReport:
        """Compare the keys of the topics that a Kafka Streams application joins, and explain those that have no partner.

        :param application_id: the application's ``application.id``. It can be omitted if both topics are given.
        :param left: one topic of the join. By default, the application's joins are found from its group.
        :param right: the topic in which the keys of ``left`` are looked up.
        :param window_ms: for a join of two streams, the time difference that its ``JoinWindows`` allows.
        :raises HostError: if the application or a topic does not exist.
        """
        check_types(CaptureRefused, str, application_id=application_id, left=left, right=right)
        check_types(CaptureRefused, int | None, window_ms=window_ms)
        if window_ms is not None and not 0 <= window_ms <= WINDOW_MAX_MS:
            raise CaptureRefused(translatable("The join window must be from 0 to {most:,} ms.").format(most=WINDOW_MAX_MS))
        topics = tuple(dict.fromkeys(filter(None, (left, right))))
        if len(topics) == 1 or not (application_id or topics):
            raise CaptureRefused(translatable("Pass an application id, or two different topics as left and right."))
        self.flush_telemetry()
        view = LevelView(self._current_levels())
        for topic in topics:
            if view.get(TopicKey(topic)) is None:
                raise CaptureRefused(translatable("The topic {topic} does not exist, or was deleted.").format(topic=topic[:SHOWN_MAX]))
        return self._compare_keys(_clues(view, application_id) if application_id else JoinClues(), topics, window_ms)

    def _compare_keys(self, clues: JoinClues, topics: Sequence[str], window_ms: int | None) -> JoinReport:
        raise NotImplementedError


def _clues(view: LevelView, application_id: str) -> JoinClues:
    group = view.get(GroupKey(application_id))
    if group is None:
        text = translatable("No group is named {name}. Pass the application.id of an application that has run.")
        raise CaptureRefused(text.format(name=repr(application_id[:SHOWN_MAX])))
    instances = {instance_of(member.client_id) for member in group.members} - {""}
    connections = [level for level in view.of(ConnectionKey).values() if instance_of(level.client_id) in instances]
    written = {topic for level in connections for topic in level.writes}
    # A summary outlives the connections, but it covers a whole program, which may run several applications.
    for summary in view.of(ApplicationKey).values():
        if {reads.group for reads in summary.reads if reads.group} == {application_id}:
            written.update(writes.topic for writes in summary.writes)
    return JoinClues(
        application_id,
        group.streams or StreamsFacts(),
        declares_joins=group.group_type == "streams",
        changelogs=changelogs_of(application_id, (key.topic for key in view.of(TopicKey)), {key.group_id for key in view.of(GroupKey)}),
        committed=tuple({key.topic for key in view.of(GroupOffsetKey) if key.group_id == application_id}),
        written=tuple(sorted(written)),
    )
