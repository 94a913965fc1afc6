"""Describes a Streams application's totals, rates and tasks. Does not use Qt."""

from collections.abc import Iterable

from kafkalab.analysis.telemetry.restores import StoreRestore
from kafkalab.engine.telemetry.frameworks import is_streams_topic
from kafkalab.engine.telemetry.streams import TaskName
from kafkalab.ui.features.streams.graph import ANY, GLOBAL, PROCESSORS_MAX
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.listings.lags import readers_of, topic_lag
from kafkalab.ui.theme.formats import format_count, format_rate


def task_names(tasks: Iterable[TaskName]) -> list[str]:
    """Sorted task names, such as ``0_3``."""
    return [f"{part}_{number}" for part, number in sorted(tasks, key=lambda task: (len(task[0]), task))]


def part_title(part: str) -> str:
    if part in (ANY, GLOBAL):
        return tr("Global stores") if part == GLOBAL else tr("Unknown sub-topology")
    return tr("Sub-topology {id}").format(id=part)


class ApplicationWords:
    """Describes an application at one point in time. The text for a value that was not measured is empty."""

    def __init__(self, cluster: ClusterModel, application_id: str) -> None:
        self.cluster = cluster
        self.application_id = application_id
        self.application = cluster.streams.by_id[application_id]
        self.restores = list(self.application.all_restores())
        self._readers = readers_of(cluster, application_id)
        # An instance that has exited can have a summary of its own, and is still part of the totals.
        members = (each for each in cluster.applications.values() if application_id in each.groups)
        self.summaries = [each.summary for each in members if each.summary is not None]
        self._task_counts = {part.subtopology_id: part.tasks for part in self.application.facts.subtopologies}

    def is_internal(self, topic: str) -> bool:
        return is_streams_topic(topic, [self.application_id])

    def note(self) -> str:
        """Say what the graph cannot show."""
        is_measured = any(summary.run_ids or summary.streams_reports for summary in self.summaries)
        drops = "" if is_measured else tr("Dropped records are not measured.")
        return " ".join(filter(None, (drops, self._coarseness())))

    def _coarseness(self) -> str:
        processors = self.application.facts.processors
        if len(processors) > PROCESSORS_MAX:
            return tr("The topology has too many processors to display (more than {count}).").format(count=format_count(PROCESSORS_MAX))
        return "" if processors else tr("Only steps with a store are shown. The others need Kafka Streams 4.4 and group.protocol=streams.")

    def tasks(self) -> str:
        instances = trn("{n} instance", "{n} instances", len(self.application.instances))
        return f"{instances} · {trn('{n} task', '{n} tasks', sum(self._task_counts.values()))}"

    def frame_title(self, part: str) -> str:
        count = self._task_counts.get(part)
        return f"{part_title(part)} · {trn('{n} task', '{n} tasks', count)}" if count else part_title(part)

    def restores_of(self, part: str, changelogs: tuple[str, ...]) -> list[StoreRestore]:
        """Return the restores of some changelogs. One that is known only from a task's offsets applies to all of its stores."""
        return [each for each in self.restores if changelogs and (each.topic in changelogs if each.topic else each.task[0] == part)]

    def progress(self, restore: StoreRestore) -> float:
        """The progress of state store restoration, from 0 to 1."""
        partition = self.cluster.partition(restore.topic, restore.partition)
        start = 0 if partition is None else min(partition.log_start_offset, restore.offset)
        return (restore.offset - start) / (restore.end_offset - start)

    def restore_line(self, restore: StoreRestore) -> str:
        return tr("{task} restoring · {share}% · {left} left").format(
            task=task_names([restore.task])[0],
            share=int(self.progress(restore) * 100),
            left=format_count(restore.end_offset - restore.offset),
        )

    def partitions(self, topic: str) -> str:
        return trn("{n} partition", "{n} partitions", len(self.cluster.topics[topic].partitions))

    def read(self, topic: str) -> str:
        if not self.summaries:
            return ""
        group = self._group_of(topic)
        reads = [each for summary in self.summaries for each in summary.reads if each.topic == topic and each.group == group]
        count = format_count(sum(each.records for each in reads))
        return tr("{count} read").format(count=count if all(each.is_exact for each in reads) else f"≈ {count}")

    def written(self, topic: str) -> str:
        count = self._written_count(topic)
        return count and tr("{count} written").format(count=count)

    def repartitioned(self, topic: str) -> str:
        count = self._written_count(topic)
        return tr("{count} repartitioned").format(count=count) if count else tr("repartitioned")

    def lag(self, topic: str) -> str:
        """The lag. Zero is shown only while records flow, so that the text does not come and go."""
        lag = topic_lag(self.cluster, self._readers, self._group_of(topic), topic)
        meter = self.application.read_rates.get(topic)
        is_flowing = meter is not None and meter.rate > 0
        return lag.words if lag is not None and (lag.records or is_flowing) else ""

    def read_rate(self, topic: str) -> str:
        meter = self.application.read_rates.get(topic)
        return "" if meter is None else tr("Read at {rate}").format(rate=format_rate(meter.rate))

    def write_rate(self, topic: str) -> str:
        rate = sum(partition.records.rate for partition in self.cluster.topics[topic].partitions.values())
        return tr("Growing at {rate}").format(rate=format_rate(rate))

    def _written_count(self, topic: str) -> str:
        if not self.summaries:
            return ""
        writes = [each for summary in self.summaries for each in summary.writes if each.topic == topic]
        count = format_count(sum(each.records for each in writes))
        return count if all(each.is_exact for each in writes) else f"≥ {count}"

    def _group_of(self, topic: str) -> str:
        """A global store is read outside the group."""
        return "" if topic in self.application.global_topics else self.application_id
