"""Tracks which broker coordinates each group or transactional ID, from the lists that the brokers return."""

from collections.abc import Callable, Collection, Mapping

from kafkalab.cluster.attached.readings import Subjects
from kafkalab.cluster.attached.survey import BrokerSurvey


class Directory[EntryT]:
    """The entries that each broker has listed.

    Brokers are asked at different times. An entry that its broker no longer lists may have moved, so it counts as deleted only after every
    broker has been asked again.

    :param on_deleted: called with the name of each deleted entry.
    """

    def __init__(self, on_deleted: Callable[[str], None]) -> None:
        self.by_broker: dict[int, Mapping[str, EntryT]] = {}
        self._on_deleted = on_deleted
        self._listed_ms: dict[int, float] = {}
        self._missing_since_ms: dict[str, float] = {}
        self._doubts = 0

    def subjects(self) -> dict[int, Subjects]:
        """Return the subjects of the reading that lists the entries. They change whenever the lists seem outdated."""
        return {node_id: {"": self._doubts} for node_id in self.by_broker}

    def doubt(self) -> None:
        """Ask for the lists soon, because a broker did not know one of its entries."""
        self._doubts += 1

    def set_brokers(self, node_ids: Collection[int], at_ms: float) -> None:
        """Apply the list of online brokers."""
        if self.by_broker.keys() == set(node_ids):
            return
        for node_id in self.by_broker.keys() - node_ids:
            self._missing_since_ms |= dict.fromkeys(self.by_broker[node_id], at_ms)
        self.by_broker = {node_id: self.by_broker.get(node_id, {}) for node_id in node_ids}
        self.doubt()

    def keep(self, survey: BrokerSurvey, subjects: Subjects, entries: Mapping[str, EntryT] | None) -> None:
        """Apply a broker's list. It is None if the broker could not provide one."""
        node_id = survey.node_id
        if entries is None or node_id is None or node_id not in self.by_broker:
            return
        self._missing_since_ms |= dict.fromkeys(self.by_broker[node_id].keys() - entries.keys(), survey.at_ms)
        for other_id, others in self.by_broker.items():
            if other_id != node_id and not others.keys().isdisjoint(entries):
                self.by_broker[other_id] = {name: entry for name, entry in others.items() if name not in entries}
        self.by_broker[node_id] = entries
        self._listed_ms[node_id] = survey.at_ms
        all_listed_ms = min(self._listed_ms.get(node_id, 0.0) for node_id in self.by_broker)
        for name, since_ms in list(self._missing_since_ms.items()):
            if name in entries:
                del self._missing_since_ms[name]
            elif since_ms <= all_listed_ms:
                del self._missing_since_ms[name]
                self._on_deleted(name)

    def is_listed(self, survey: BrokerSurvey, name: str) -> bool:
        """Whether the surveyed broker still coordinates an entry. If not, its response is outdated."""
        return survey.node_id is not None and name in self.by_broker.get(survey.node_id, ())
