"""Connector state, read from the internal topics or from a worker's REST API."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Final

import msgspec

from kafkalab.lab.connect.masking import PLUGIN_SETTING, PasswordMasker

RUNNING, PAUSED, STOPPED, FAILED, UNASSIGNED, RESTARTING = "RUNNING", "PAUSED", "STOPPED", "FAILED", "UNASSIGNED", "RESTARTING"
TRACE_LENGTH_MAX: Final = 100_000


class RunStatus(msgspec.Struct, frozen=True):
    """The status of a connector or task. Includes only the fields that are available from both the status topic and the REST API."""

    state: str = UNASSIGNED
    worker_id: str = ""
    """The host and port of the worker's REST API."""
    trace: str | None = None
    generation: int = -1
    id: int = -1

    @property
    def root_cause(self) -> str:
        """The innermost exception in the stack trace, which usually indicates what to fix."""
        lines = (self.trace or "").splitlines() or [""]
        return next((line.removeprefix("Caused by: ") for line in reversed(lines) if line.startswith("Caused by: ")), lines[0])

    def masked(self, masker: PasswordMasker) -> RunStatus:
        """A copy with passwords masked, for display."""
        return msgspec.structs.replace(self, trace=masker.text(self.trace)[:TRACE_LENGTH_MAX]) if self.trace else self


@dataclass(frozen=True, slots=True)
class Connector:
    """A connector with its tasks."""

    name: str
    settings: Mapping[str, str]
    status: RunStatus = field(default_factory=RunStatus)
    tasks: Mapping[int, RunStatus] = field(default_factory=dict)
    topics: tuple[str, ...] = ()
    """The topics that the connector's tasks have written to or read from."""
    offsets: tuple[tuple[str, str], ...] = ()
    """A source connector's partitions and offsets, both as JSON. Sink connectors use consumer group offsets instead."""

    @property
    def plugin(self) -> str:
        """The connector's class name or alias."""
        return self.settings.get(PLUGIN_SETTING, "")

    @property
    def is_sink(self) -> bool:
        """Whether this is a sink connector.

        The internal topics do not store the connector type, so it is inferred from the config. Every sink sets ``topics`` or
        ``topics.regex``. MirrorMaker's source connectors also set ``topics``, and are treated as a special case.
        """
        is_source = "Source" in self.plugin or self.plugin.rpartition(".")[2].startswith("Mirror")
        return not is_source and bool(self.settings.get("topics") or self.settings.get("topics.regex"))

    @property
    def failures(self) -> list[tuple[int, RunStatus]]:
        """The (task number, status) pairs of the failed tasks. If the connector itself has failed, it is listed first with number -1."""
        return [(number, status) for number, status in ((-1, self.status), *self.tasks.items()) if status.state == FAILED]

    def masked(self, masker: PasswordMasker) -> Connector:
        """A copy with passwords masked, for display."""
        settings = masker.settings(self.plugin, self.settings)
        tasks = {number: status.masked(masker) for number, status in sorted(self.tasks.items())}
        offsets = tuple((masker.text(partition), masker.text(offset)) for partition, offset in self.offsets)
        return replace(self, settings=settings, status=self.status.masked(masker), tasks=tasks, offsets=offsets)
