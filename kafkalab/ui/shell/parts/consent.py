"""Tracks which changes to an attached cluster need the user's consent, and which one has it."""

from collections.abc import Callable

from kafkalab.ui.bridge.calls import Call, Several
from kafkalab.ui.bridge.irreversible import warning_of
from kafkalab.ui.model.cluster import ClusterModel


class Consent:
    """The gateway holds back every command that lacks consent, so a feature cannot forget to ask."""

    def __init__(self, cluster: ClusterModel) -> None:
        self._cluster = cluster
        self._given_for: Call | Several | None = None
        self._is_acting = False

    @property
    def applies(self) -> bool:
        """Whether the cluster is attached and can be changed, and the user has not just agreed to what is being done."""
        return self._cluster.can("change") and not self._cluster.can("manage") and not self._is_acting

    def warning_of(self, asked: Call | Several) -> str:
        """Return why a change needs consent, or an empty string if it needs none."""
        return warning_of(asked) if self.applies else ""

    def give(self, asked: Call | Several) -> None:
        """Note that the user has agreed to the change that is sent next."""
        self._given_for = asked

    def take(self, asked: Call | Several) -> bool:
        """Return whether a change may run now. Consent is valid once, so Redo asks again."""
        is_given = asked is self._given_for
        self._given_for = None
        return is_given or not self.warning_of(asked)

    def act(self, agreed: Callable[[], object]) -> None:
        """Run what the user has just agreed to. Its steps do not ask again."""
        self._is_acting = True
        try:
            agreed()
        finally:
            self._is_acting = False
