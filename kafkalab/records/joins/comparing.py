"""Chooses the joins to compare, and reads their topics."""

import threading
from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import partial
from typing import Final

from kafkalab.analysis.joins.inputs import Join, JoinClues, find_joins
from kafkalab.analysis.joins.results import JoinReport, KeyComparison, Role
from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import topic_values
from kafkalab.client.errors import ClientError
from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.frameworks import is_changelog, is_streams_topic
from kafkalab.records.joins.matching import Match, Matcher
from kafkalab.records.joins.reading import RECORDS_MAX, TopicKeys, read_keys
from kafkalab.records.joins.report import comparison_of, output_note, retention_note
from kafkalab.records.joins.spellings import Speller
from kafkalab.records.reading.logs import CLIENT_ID, FetchedLogs
from kafkalab.records.streams.kinds import CONFIGS, StoreKind, retention_of_store_ms, store_kind
from kafkalab.records.streams.wording import NOT_COMPARED
from kafkalab.records.tracing.search import TraceSource

JOINS_MAX: Final = 6
OUTPUTS_MAX: Final = 2
CHANGELOGS_MAX: Final = 8
CHANGELOG_RECORDS_MAX: Final = 200
TIMEOUT_S: Final = 5.0


def compare_keys(
    source: TraceSource, clues: JoinClues, topics: Sequence[str], cancel: threading.Event | None = None, window_ms: int | None = None
) -> JoinReport:
    """Compare the keys of an application's joins, or only of those that read ``topics``.

    :param window_ms: the join window of the joins of two streams.
    :raises HostError: if none of the joins can be read.
    """
    joins = _chosen_joins(clues, topics)
    if not (joins or clues.facts.subtopologies or clues.committed):
        text = translatable(
            "The input topics of {application} are not known, because it has no tasks and no commits. Compare while it runs."
        )
        return JoinReport((), (text.format(application=clues.application_id),))
    notes = [NOT_COMPARED] if clues.has_foreign_key_join else []
    if not joins and notes:
        text = translatable("{application} has a foreign-key join, and no join by record key was found.")
        return JoinReport((), (text.format(application=clues.application_id), *notes))
    if not joins:
        text = translatable(
            "No join by record key was found in {application}. Foreign-key joins and joins with a global table compute their keys in "
            "the application, so they cannot be compared."
        )
        return JoinReport((), (text.format(application=clues.application_id),))
    comparisons = []
    with KafkaClient(source.bootstrap, CLIENT_ID, timeout_s=TIMEOUT_S, cancel=cancel, security=source.security) as client:
        reader = _JoinReader(client, source, clues)
        for join in joins[:JOINS_MAX]:
            try:
                comparisons.append(reader.compare(join._replace(window_ms=window_ms)))
            except ClientError as error:
                notes.append(str(error))
    if not comparisons:
        raise HostError(notes[-1])
    if len(joins) > JOINS_MAX:
        text = translatable("Only {count} pairs of topics were compared. To compare another pair, pass it to kafkalab ctl compare-keys.")
        notes.append(text.format(count=JOINS_MAX))
    comparisons.sort(key=lambda found: (not found.is_certain, found.basis == "assumed", found.cause in (None, "no-partner")))
    return JoinReport(tuple(comparisons), tuple(notes))


def _chosen_joins(clues: JoinClues, topics: Sequence[str]) -> list[Join]:
    joins = find_joins(clues)
    if not topics:
        return joins
    if within := [join for join in joins if join.topics.issubset(topics)]:
        return within
    if len(topics) == 2:
        return [Join(topics[0], topics[1], "none" if clues.facts.subtopologies else "assumed")]
    return [join for join in joins if not join.topics.isdisjoint(topics)] or joins


class _JoinReader:
    def __init__(self, client: KafkaClient, source: TraceSource, clues: JoinClues) -> None:
        self._client = client
        self._source = source
        self._clues = clues

    def compare(self, join: Join) -> KeyComparison:
        sides = {topic: read_keys(FetchedLogs(self._client, topic), RECORDS_MAX) for topic in (join.left, join.right)}
        if "unknown" in (join.left_role, join.right_role) and not self._clues.facts.processors:
            changelogs = self._read_available(self._clues.changelogs[:CHANGELOGS_MAX], CHANGELOG_RECORDS_MAX)
            left_role = _role(join.left_role, sides[join.left], changelogs)
            right_role = _role(join.right_role, sides[join.right], changelogs)
            join = join._replace(left_role=left_role, right_role=right_role).with_table_right()
        left = sides[join.left]
        right = sides[join.right]
        read_outputs = partial(self._read_available, join.outputs[:OUTPUTS_MAX], RECORDS_MAX)
        spellers = {topic: Speller(side.keys, self._source.decoder(topic)) for topic, side in sides.items()}
        matches = Matcher(join, left, right, spellers, read_outputs).matches()
        evidence = list(self._window_evidence(join, matches)) if any(match.timing for match in matches) else []
        return comparison_of(join, left, right, matches, spellers, evidence)

    def _window_evidence(self, join: Join, matches: Sequence[Match]) -> Iterator[str]:
        outputs = [topic for topic in join.outputs if not is_streams_topic(topic)]
        for output in self._read_available(outputs[:OUTPUTS_MAX], RECORDS_MAX):
            yield output_note(output, matches)
        if not join.outputs and self._clues.written and all(map(is_changelog, self._clues.written)):
            yield translatable("No result was seen. The only writes that KafkaLab has observed went to changelogs.")
        retentions_ms = self._join_retentions_ms()
        # With several values, it is not known which belongs to this join.
        if len(retentions_ms) == 1 and min(retentions_ms) >= 0:
            yield retention_note(min(retentions_ms))

    def _join_retentions_ms(self) -> set[int]:
        changelogs = [topic for topic in self._clues.changelogs if store_kind(topic, {}) is StoreKind.JOIN]
        if changelogs:
            with suppress(ClientError):
                return set(map(retention_of_store_ms, topic_values(self._client, changelogs, CONFIGS).values()))
        return set()

    def _read_available(self, topics: Sequence[str], records_max: int) -> list[TopicKeys]:
        """Read topics that only add evidence. They may not exist yet, or the user may not be allowed to read them."""
        found = []
        for topic in topics:
            with suppress(ClientError):
                found.append(read_keys(FetchedLogs(self._client, topic), records_max))
        return found


def _role(known: Role, side: TopicKeys, changelogs: Sequence[TopicKeys]) -> Role:
    """Recognize a table whose store the user has named: its changelog repeats the topic's records."""
    return "table" if known == "unknown" and any(_is_copy(changelog, side) for changelog in changelogs) else known


def _is_copy(changelog: TopicKeys, side: TopicKeys) -> bool:
    copies = 0
    for key, histories in changelog.keys.items():
        for partition, entry in histories.items():
            row = side.keys.get(key, {}).get(partition)
            if row is not None and row.value_hash == entry.value_hash and row.latest.timestamp_ms == entry.latest.timestamp_ms:
                copies += 1
    # The changelog may not have the latest updates yet.
    return 2 * copies > len(changelog.keys)
