"""Tracks the partitions to which producers send each key, and collects the keys on which they disagree."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from itertools import product
from typing import Final, NamedTuple

from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.partitioners import HASHES
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.telemetry.findings import RequestId
from kafkalab.engine.telemetry.levels import TopicLevel

KEYS_MAX: Final = 5_000
KEY_BYTES_MAX: Final = 256
SOURCES_PER_KEY_MAX: Final = 8
SPLITS_MAX: Final = 16


class Source(NamedTuple):
    """A producer's writes to one topic."""

    topic: str
    client: Client


class Placement(NamedTuple):
    """A write of one key."""

    partition: int
    partition_count: int
    instance: str
    value_hash: int
    request: RequestId


@dataclass(slots=True, eq=False)
class Disagreement:
    """The keys that two sources sent to different partition numbers. Both are the same source if it disagrees with itself."""

    sources: tuple[Source, Source]
    splits: dict[bytes, tuple[Placement, Placement]] = field(default_factory=dict)
    """A few of the keys, each with one write per source."""
    writes: int = 0
    """How many sampled writes have shown the disagreement."""
    _hashes: list[tuple[str, str]] | None = None

    @property
    def hashes(self) -> list[tuple[str, str]]:
        """The pairs of known hash functions, one per source, that explain all splits. Few keys can match a pair by chance."""
        if self._hashes is None:
            self._hashes = list(product(HASHES, HASHES))
            for key, places in self.splits.items():
                first, second = ({name: choose(key, place.partition_count) for name, choose in HASHES.items()} for place in places)
                found = [(places[0].partition, places[1].partition)]
                if self.sources[0] == self.sources[1]:
                    found.append(found[0][::-1])
                self._hashes = [pair for pair in self._hashes if (first[pair[0]], second[pair[1]]) in found]
                if not self._hashes:
                    break
        return self._hashes

    def add(self, key: bytes, places: tuple[Placement, Placement]) -> None:
        self.writes += 1
        if (known := self.splits.get(key)) is None and len(self.splits) >= SPLITS_MAX:
            return
        if known is None or {place.partition for place in known} != {place.partition for place in places}:
            self._hashes = None
        self.splits[key] = places

    def withdraw(self, key: bytes) -> None:
        if self.splits.pop(key, None) is not None:
            self._hashes = None


class KeyPlacements:
    """Compares each sampled key with the latest write of that key by every source, in any topic."""

    def __init__(self, topics: Mapping[str, TopicLevel]) -> None:
        self.disagreements: Recent[tuple[Source, Source], Disagreement] = Recent(500)
        self._topics = topics
        self._latest: Recent[bytes, dict[Source, Placement]] = Recent(KEYS_MAX)
        self._last: tuple[Seen | None, list[Disagreement]] = (None, [])

    def take(self, seen: Seen) -> list[Disagreement]:
        """Return the disagreements that a Produce request shows. Several checks can ask about a request, which is compared only once."""
        if self._last[0] is not seen:
            shown: dict[Disagreement, None] = {}
            for part, record in seen.records:
                # Skip empty keys, because librdkafka spreads records with an empty key across partitions.
                if record.key and len(record.key) <= KEY_BYTES_MAX and (topic := self._topics.get(part.topic)) is not None:
                    place = Placement(part.partition, topic.partitions, seen.row.instance, hash(record.value), seen.id)
                    self._compare(record.key, Source(part.topic, seen.client), place, shown)
            self._last = seen, list(shown)
        return self._last[1]

    def forget(self, topic: str) -> None:
        """Forget a topic's keys, because it was deleted or its partition count changed."""
        for pair in [pair for pair in self.disagreements if topic in (pair[0].topic, pair[1].topic)]:
            del self.disagreements[pair]
        written = [(key, source) for key, places in self._latest.items() for source in places if source.topic == topic]
        for key, source in written:
            del self._latest[key][source]
            if not self._latest[key]:
                del self._latest[key]

    def clear(self) -> None:
        self.disagreements.clear()
        self._latest.clear()

    def _compare(self, key: bytes, source: Source, place: Placement, shown: dict[Disagreement, None]) -> None:
        places = self._latest.setdefault(key, {})
        for other, earlier in places.items():
            pair, both = ((other, source), (earlier, place)) if other <= source else ((source, other), (place, earlier))
            disagreement = self.disagreements.get(pair)
            if earlier.partition != place.partition:
                if disagreement is None:
                    disagreement = self.disagreements[pair] = Disagreement(pair)
                disagreement.add(key, both)
                shown[disagreement] = None
            elif disagreement is not None and other != source:
                disagreement.withdraw(key)
        places[source] = place
        if len(places) > SOURCES_PER_KEY_MAX:
            del places[next(iter(places))]
