"""Keeps the applications' summaries, which are all that the rest of KafkaLab sees of the model."""

from collections.abc import Callable, Collection, Iterator
from dataclasses import replace
from typing import Final

from kafkalab.analysis.applications.facts import observed_facts
from kafkalab.analysis.applications.identities import CANNOT_TELL_APART, container_label
from kafkalab.analysis.applications.parts import group_part, remainder, separate_groups
from kafkalab.analysis.applications.service_parts import combined_topics, service_parts
from kafkalab.analysis.applications.state import Application
from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.telemetry.identity import application_labels, part_name

_JUDGED_ALONE: Final = translatable("Each of its groups has its own status.")


class Summaries:
    """The latest summaries. An application has one, unless it is split into groups or services.

    :param summarize: judges an application, and builds its summary.
    """

    def __init__(self, summarize: Callable[[Application, float], ApplicationSummary]) -> None:
        self.by_name: dict[str, ApplicationSummary] = {}
        self._summarize = summarize
        self._labels: dict[str, str] = {}
        """The labels that follow from the applications' names."""
        self._wanted_labels: dict[str, str] = {}
        """The better labels of some summaries. One is used only if nothing else has or wants it."""
        self._keys: dict[str, set[str]] = {}
        """The keys of each application's summaries."""

    def keep_only(self, names: Collection[str]) -> None:
        """Set the applications that exist. A new application can take away another's label, because labels must be unique."""
        if self._labels.keys() == names:
            return
        for name in self._labels.keys() - names:
            self.withhold(name)
        self._labels = application_labels(names)
        self._relabel()

    def update(self, application: Application, now_ms: float) -> None:
        name = application.name
        if groups := separate_groups(application):
            summaries = list(self._split(application, groups, now_ms))
            wanted = {part_name(name, group): group for group in groups}
        elif any(instance.service for instance in application.instances):
            summaries = [self._summarize_service(application, part, now_ms) for part in service_parts(application)]
            wanted = {summary.key: f"{self._labels.get(name, name)} {summary.service}" for summary in summaries}
        else:
            summaries = [self._summarize(application, now_ms)]
            wanted = {name: container_label(application)}
        keys = {summary.key for summary in summaries}
        gone = self._keys.get(name, set()) - keys
        self._drop(gone)
        self._keys[name] = keys
        has_new_labels = bool(gone)
        for summary in summaries:
            has_new_labels |= self._want_label(summary.key, wanted.get(summary.key, ""))
            self.by_name[summary.key] = replace(summary, label=self._label(summary.key), facts=observed_facts(summary))
        if has_new_labels:
            self._relabel()

    def withhold(self, name: str) -> None:
        """Publish nothing about an application for now."""
        self._drop(self._keys.pop(name, ()))

    def _summarize_service(self, application: Application, part: Application, now_ms: float) -> ApplicationSummary:
        summary = self._summarize(part, now_ms)
        note = translatable("the failed writes to {topic} include those of the program's other services")
        return replace(summary, lines=(*summary.lines, *(note.format(topic=topic) for topic in combined_topics(application, part))))

    def _split(self, application: Application, groups: Collection[str], now_ms: float) -> Iterator[ApplicationSummary]:
        name = application.name
        for group in groups:
            summary = self._summarize(group_part(application, group, now_ms), now_ms)
            reads = tuple(reads for reads in summary.reads if reads.group == group)
            yield replace(summary, name=part_name(name, group), part_of=name, groups=(group,), reads=reads)
        rest = self._summarize(remainder(application, groups), now_ms)
        if not (rest.writes or any(reads.records for reads in rest.reads)):
            # The usual words for an idle application would deny what the groups have done.
            rest = replace(rest, status_reason=CANNOT_TELL_APART if rest.status == "ok" else rest.status_reason, reads=(), lines=())
        yield replace(rest, part_of=name, status_reason=joined((rest.status_reason, _JUDGED_ALONE), " "))

    def _drop(self, names: Collection[str]) -> None:
        for name in names:
            self.by_name.pop(name, None)
            self._wanted_labels.pop(name, None)

    def _want_label(self, name: str, label: str) -> bool:
        """Set the label that a summary should have, or none. Return whether that is a change."""
        before = self._wanted_labels.pop(name, "")
        if label:
            self._wanted_labels[name] = label
        return label != before

    def _label(self, name: str) -> str:
        label = self._wanted_labels.get(name)
        if label is None or label in self._labels or label in self._labels.values() or list(self._wanted_labels.values()).count(label) > 1:
            return self._labels.get(name, name)
        return label

    def _relabel(self) -> None:
        for name, summary in self.by_name.items():
            if summary.label != (label := self._label(name)):
                self.by_name[name] = replace(summary, label=label)
