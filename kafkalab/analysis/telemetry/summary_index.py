"""Finds the summary that covers a request, a connection or a finding. These name only the application, which may be split."""

from collections.abc import Callable, Collection, Iterable

from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.engine.telemetry.identity import summary_name


class SummaryIndex:
    """Looks up the keys of some summaries."""

    def __init__(self, summaries: Iterable[ApplicationSummary] = ()) -> None:
        self.by_key = {summary.key: summary for summary in summaries}
        self._services: dict[str, list[ApplicationSummary]] = {}
        for _, summary in sorted(self.by_key.items()):
            if summary.service:
                self._services.setdefault(summary.name, []).append(summary)

    def is_split(self, application: str) -> bool:
        """Whether an application is listed as its services."""
        return application in self._services

    def keys_of(self, application: str, group: str = "", instances: Collection[str] = (), written_topic: str = "") -> list[str]:
        """Return the keys of the summaries that fit best. There is at least one, which is the name if nothing has it."""
        services = self._services.get(application)
        if services is None:
            return [summary_name(application, group, self.by_key)]
        clues: tuple[Callable[[ApplicationSummary], bool], ...] = (
            lambda summary: any(instance.id in instances for instance in summary.instances),
            lambda summary: group in summary.groups,
            lambda summary: any(writes.topic == written_topic for writes in summary.writes),
        )
        for fits in clues:
            services = list(filter(fits, services)) or services
        return [summary.key for summary in services]

    def key_of(self, application: str, group: str = "", instance: str = "", written_topic: str = "") -> str:
        """Return the key of the only summary that fits, or else the application's name."""
        keys = self.keys_of(application, group, (instance,), written_topic)
        return keys[0] if len(keys) == 1 else application

    def owner_of(self, finding: Finding) -> str:
        """Return the key of the summary under which a finding is listed."""
        return self.keys_of(finding.application, finding.group, finding.instances, finding.topic)[0]
