"""Detects a service that still consumes and commits, but no longer writes. An exception that is caught and only logged looks like this."""

from collections import Counter, defaultdict
from dataclasses import dataclass, field
from itertools import chain
from typing import Final

from kafkalab.analysis.applications.state import Consumer, Instance, Progress
from kafkalab.analysis.findings.diagnosis import listed, seconds
from kafkalab.analysis.findings.outcome import OutcomeDiagnosis, client_key
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.summary_index import SummaryIndex
from kafkalab.common.texts import translatable


@dataclass(slots=True)
class _Silence:
    """What an instance has committed since its last write."""

    records: Counter[str] = field(default_factory=Counter)  # keyed by topic
    first_ms: float = 0.0
    span_ms: float = 0.0


@dataclass(slots=True)
class _Output:
    """Compares an instance's writes with its commits."""

    written: int = 0
    committed: Counter[str] = field(default_factory=Counter)  # up to the last write, keyed by topic
    silence: _Silence = field(default_factory=_Silence)
    longest_silence_ms: float = 0.0
    offsets: dict[Progress, int] = field(default_factory=dict)

    def follow(self, instance: Instance, consumers: list[Consumer], now_ms: float) -> None:
        silence = self.silence
        before = self.offsets
        self.offsets = {}
        for reading, progress in chain.from_iterable(consumer.partitions for consumer in consumers):
            offset = progress.resume_offset
            if offset is None:
                continue
            self.offsets[progress] = offset
            if before.get(progress, offset) < offset:
                silence.records[reading.topic] += offset - before[progress]
                silence.first_ms = silence.first_ms or now_ms
                silence.span_ms = now_ms - silence.first_ms
        written = sum(client.written for client in instance.clients.values())
        if written != self.written:
            self.written = written
            self.silence = _Silence()
            self.committed += silence.records
            self.longest_silence_ms = max(self.longest_silence_ms, silence.span_ms)


class StoppedWriting(OutcomeDiagnosis):
    """Only an instance that used to write for nearly every record is reported, so filters and aggregations are not."""

    kind = "stopped-writing"
    lesson = "offsets"
    title = translatable("Stopped writing")
    advice = translatable(
        "Unless it drops these records on purpose, check its log for an error that it catches. The records are committed, so they will "
        "not be consumed again."
    )
    lasts_ms = 0
    RECORDS_MIN: Final = 15
    """The records that must have been committed before the last write. Twice as many must follow it."""
    WRITES_PER_RECORD_MIN: Final = 0.8
    SILENCE_MS_MIN: Final = 15_000
    SILENCE_FACTOR: Final = 5
    """An instance that writes in bursts gets this many times its longest pause."""

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._outputs: dict[Instance, _Output] = {}

    def review(self) -> None:
        running: defaultdict[Instance, list[Consumer]] = defaultdict(list)
        for consumer in self.group_consumers():
            if consumer.client.instance.ended_ms is None and not self.cluster.is_streams_application(consumer.group):
                running[consumer.client.instance].append(consumer)
        self._outputs = {instance: self._outputs.get(instance) or _Output() for instance in running}
        for instance, output in self._outputs.items():
            output.follow(instance, running[instance], self.cluster.now_ms)
            if self._is_silent(output):
                self._report(instance, output, running[instance])
            elif self.findings:
                for consumer in running[instance]:
                    self.resolve(client_key(consumer.client), instance.id)

    def _is_silent(self, output: _Output) -> bool:
        before = output.committed.total()
        silence = output.silence
        if before < self.RECORDS_MIN or output.written < self.WRITES_PER_RECORD_MIN * before:
            return False
        # Fewer records than it wrote could be the replies to its own requests.
        if before + silence.records.total() <= output.written or silence.records[_main_input(output)] < 2 * self.RECORDS_MIN:
            return False
        return silence.span_ms >= max(self.SILENCE_MS_MIN, self.SILENCE_FACTOR * output.longest_silence_ms)

    def _report(self, instance: Instance, output: _Output, consumers: list[Consumer]) -> None:
        topic = _main_input(output)
        index = SummaryIndex(self.cluster.applications.summaries.values())
        summary = index.by_key.get(index.key_of(instance.application.name, instance=instance.id))
        consumer = next((each for each in consumers if any(reading.topic == topic for reading in each.readings)), consumers[0])
        client = client_key(consumer.client)
        # During a fault, the records may be waiting in the producer's buffer.
        is_held_up = summary is None or summary.status == "waiting" or self.cluster.excuses(client.application)
        if is_held_up and (client, instance.id) not in self.findings:
            return
        text = translatable(
            "{client} has stopped writing to {outputs}. It used to write for nearly every record of {topic}, but has committed {count:,} "
            "more since its last write {span} ago."
        ).format(
            client=client,
            outputs=listed(sorted({name for each in instance.clients.values() for name in each.written_topics})),
            topic=topic,
            count=output.silence.records[topic],
            span=seconds((self.cluster.now_ms - instance.written_ms) // 5_000 * 5_000),
        )
        self.report(client, text, subject=instance.id, group=consumer.group, topic=topic, since_ms=instance.written_ms)


def _main_input(output: _Output) -> str:
    return output.committed.most_common(1)[0][0]


DIAGNOSES: Final = (StoppedWriting,)
