"""Injects and clears disk faults on nodes."""

import logging
from math import inf

from kafkalab.cluster.errors import HostError, InvalidArgument
from kafkalab.cluster.nodes.node_supervisor import NodeSupervisor, SupervisedNode
from kafkalab.common.texts import translatable
from kafkalab.engine.faults.disk import DiskFault, DiskFaultKind
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import DiskFaultsKey, DiskFaultsLevel

_log = logging.getLogger(__name__)


class DiskControl:
    """Sends disk faults to nodes, and remembers the faults across node restarts."""

    def __init__(self, supervisor: NodeSupervisor, hub: TelemetryHub) -> None:
        self._hub = hub
        self._supervisor = supervisor

    def set_fault(self, node_id: int, directory: int | None, kind: str, free_bytes: int = 0) -> None:
        """Simulate a full, broken, read-only or missing disk. The fault can affect one of the node's log directories or all of them.
        Directories are numbered from 1.

        :raises HostError: if the node, directory or fault kind is unknown, or if ``free_bytes`` is negative.
        """
        if kind not in tuple(DiskFaultKind):
            kinds = ", ".join(repr(str(choice)) for choice in DiskFaultKind if choice is not DiskFaultKind.FULL)
            raise HostError(translatable("Invalid disk fault {kind!r}. Use one of: {kinds}.").format(kinds=kinds, kind=kind))
        if not isinstance(free_bytes, int | float) or not 0 <= free_bytes < inf:
            raise InvalidArgument(
                translatable("The number of free bytes must be 0 or more, not {free_bytes}.").format(free_bytes=free_bytes)
            )
        with self._supervisor.changed:
            node = self._supervisor.node(node_id)
            paths = node.spec.directories
            if directory is not None:
                if not 1 <= directory <= len(paths):
                    raise HostError(
                        translatable("Node {node_id} has no log directory {directory}. Use a number from 1 to {count}.").format(
                            node_id=node_id, directory=directory, count=len(paths)
                        )
                    )
                paths = (paths[directory - 1],)
            for path in paths:
                node.faults[str(path)] = DiskFault(DiskFaultKind(kind), str(path), free_bytes)
        _log.info(
            "node %s: injected a disk fault in %s: %s",
            node_id,
            "all its directories" if directory is None else f"directory {directory}",
            kind,
        )
        self._apply(node)

    def heal(self, node_id: int) -> None:
        """Clear all disk faults on a node.

        :raises HostError: if the node does not exist.
        """
        with self._supervisor.changed:
            node = self._supervisor.node(node_id)
            node.faults.clear()
        self._apply(node)

    def _apply(self, node: SupervisedNode) -> None:
        with self._supervisor.changed:
            runner = self._supervisor.live_runner(node)
            faults = tuple(node.faults.values())
            kinds = tuple(sorted({str(fault.kind) for fault in faults}))
            self._hub.level(DiskFaultsKey(node.plan.node_id), DiskFaultsLevel(kinds=kinds) if kinds else None)
        if runner is not None:
            runner.set_disk_faults(faults)
