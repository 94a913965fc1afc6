"""The cluster method that describes the state stores of a Kafka Streams application."""

from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Final

from kafkalab.cluster.arguments import check_types
from kafkalab.cluster.errors import HostError, InvalidArgument
from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.frameworks import GLOBAL_CONSUMER, instance_of, store_of
from kafkalab.engine.telemetry.levels import ConnectionKey, GroupKey, GroupOffsetKey
from kafkalab.engine.telemetry.streams import StreamsFacts
from kafkalab.engine.telemetry.view import LevelView
from kafkalab.records.exchange import TIMEOUT_S, RecordExchange

if TYPE_CHECKING:
    from kafkalab.analysis.telemetry.applications import ApplicationSummary
    from kafkalab.records.streams.results import Store, StreamsEvidence

ENTRIES_DEFAULT: Final = 20


class StoreQueries(RecordExchange):
    """A cluster mixin. It imports the decoders on first use, to keep the cluster's startup fast."""

    def stores(
        self,
        application_id: str,
        *,
        store: str = "",
        key: str = "",
        window_size_ms: int | None = None,
        limit: int = ENTRIES_DEFAULT,
        timeout: float = TIMEOUT_S,
    ) -> list["Store"]:
        """Read the state stores of a Kafka Streams application from their changelogs, and say what each is waiting for.

        :param store: the name of one store. By default, all are read.
        :param key: text that the keys must contain.
        :param window_size_ms: the size to assume for windows whose size is not known.
        :param limit: how many of each store's latest entries to return.
        :raises HostError: if there is no such application or store.
        """
        from kafkalab.records.formats import automatic
        from kafkalab.records.streams.reader import StoreReader
        from kafkalab.records.streams.results import ENTRIES_MAX, StoreRequest

        check_types(InvalidArgument, str, application_id=application_id, store=store, key=key)
        check_types(InvalidArgument, int | None, window_size_ms=window_size_ms)
        check_types(InvalidArgument, int, limit=limit)
        check_types(InvalidArgument, int | float, timeout=timeout)
        if not 0 < limit <= ENTRIES_MAX:
            raise InvalidArgument(translatable("The limit must be from 1 to {most:,}.").format(most=ENTRIES_MAX))
        if window_size_ms is not None and window_size_ms <= 0:
            raise InvalidArgument(translatable("The window size must be positive."))
        evidence = self._streams_evidence(application_id)
        names = {topic: store_of(topic, application_id) for topic in (*evidence.changelogs, *self._global_topics(application_id))}
        wanted = tuple(topic for topic, name in names.items() if store in ("", name, topic))
        if store and not wanted:
            text = translatable("{application} has no changelog for a store named {store}. Its stores are: {names}.")
            raise HostError(text.format(application=application_id, store=store, names=", ".join(names.values()) or "–"))
        with self._admin.session(translatable("Reading {topic}").format(topic=application_id), timeout) as client:
            reader = StoreReader(client, partial(automatic, self._registry_address()), key)
            found = reader.read(StoreRequest(evidence, wanted, window_size_ms, limit))
        return [each._replace(key_filter=key) for each in found if each.changelog in wanted]

    def _global_topics(self, application_id: str) -> list[str]:
        """Return the source topics of the global stores. Without a topology description, only a running application shows them."""
        view = LevelView(self._current_levels())
        group = view.get(GroupKey(application_id))
        if group is None:
            return []
        processors = () if group.streams is None else group.streams.processors
        topics = {topic for processor in processors if processor.subtopology_id is None for topic in processor.topics}
        consumers = {instance_of(member.client_id) + GLOBAL_CONSUMER for member in group.members}
        for connection in view.of(ConnectionKey).values():
            if connection.client_id in consumers:
                topics.update(topic for topic, _ in connection.reads if topic)
        return sorted(topics)

    def _streams_evidence(self, application_id: str) -> StreamsEvidence:
        from kafkalab.records.streams.evidence import evidence_of

        cluster = self.describe()
        summaries: list[ApplicationSummary] = []
        # Without request capture, there are no summaries.
        with suppress(HostError):
            summaries = self.applications()
        view = LevelView(self._current_levels())
        group = view.get(GroupKey(application_id))
        if group is None:
            text = translatable("No group has the application.id {application}. The groups are: {names}.")
            raise HostError(text.format(application=application_id, names=", ".join(sorted(cluster.groups)) or "–"))
        offsets = view.of(GroupOffsetKey).items()
        return evidence_of(
            application_id,
            group.streams or StreamsFacts(),
            topics=cluster.topics,
            groups=cluster.groups,
            summaries=summaries,
            committed_at_ms={
                TopicPartition(key.topic, key.partition): at.commit_ms for key, at in offsets if key.group_id == application_id
            },
        )
