"""A cluster that runs for the duration of one command. The cluster is cleaned up even if this process is killed."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from contextlib import closing
from typing import Final

from kafkalab.host.cluster import ClusterHost
from kafkalab.lab.options import ClusterOptions
from kafkalab.lab.processes.child_process import ChildProcess
from kafkalab.lab.processes.process_tree import ProcessTree
from kafkalab.testing.environment import BOOTSTRAP, variables_of


class CommandCluster:
    """A cluster for running one command. Call :meth:`start`, then call :meth:`launch`, and always finish with :meth:`close`."""

    def __init__(self, options: ClusterOptions) -> None:
        self.host: Final = ClusterHost(options, has_own_process=True)
        self._is_temporary = options.data_dir is None
        self._reaper = ChildProcess("kafkalab.lab.processes.reaper")
        self._targets: list[int] = []

    def start(self) -> None:
        """Start the cluster with request capture enabled, and wait until it is ready.

        :raises HostError: if the cluster fails to start.
        """
        self.host.capture()
        self.host.start()
        if self._is_temporary:
            self._reaper.call("watch", folder=self.host.data_dir)
        self.host.wait_until_ready()

    def launch(self, command: Sequence[str], templates: Mapping[str, str], output: int | None = None) -> ProcessTree:
        """Start the command, passing it the cluster's addresses. The caller is responsible for terminating the process.

        :param output: see :class:`ProcessTree`.
        :raises OSError: if the command cannot be started.
        """
        words = [word.replace(BOOTSTRAP, self.host.bootstrap_servers) for word in command]
        if self.host.zookeeper_connect:
            words = [word.replace("{zookeeper}", self.host.zookeeper_connect) for word in words]
        tree = ProcessTree(words, {**os.environ, **variables_of(self.host, templates)}, output)
        self._targets.append(tree.target)
        self._reaper.call("watch", targets=self._targets)
        return tree

    def end(self, tree: ProcessTree, grace_s: float) -> None:
        """Terminate a command while the cluster keeps running. The command is also removed from the list of processes to clean up, because
        the operating system may reuse its process id.
        """
        tree.end(grace_s)
        self._targets.remove(tree.target)
        self._reaper.call("watch", targets=self._targets)

    def close(self) -> None:
        """Stop the cluster. If the cluster uses a temporary directory, delete the directory."""
        with closing(self._reaper):
            self.host.close()
