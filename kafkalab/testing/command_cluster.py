"""A cluster that runs for the duration of one command. The cluster is cleaned up even if this process is killed."""

import os
from collections.abc import Mapping, Sequence
from contextlib import closing
from functools import partial
from typing import Final

from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.runs.environment import without_terminal
from kafkalab.common.known_secrets import KnownSecrets
from kafkalab.common.processes.cleanup import Cleanup
from kafkalab.lab.cluster import ClusterHost
from kafkalab.runner.locale_coercion import without_coerced_locale
from kafkalab.runner.program import Launch
from kafkalab.runner.runner import Runner, RunOptions
from kafkalab.testing.environment import cluster_environment


class CommandCluster:
    """A cluster for running one command. Call :meth:`start`, then call :meth:`launch`, and always finish with :meth:`close`.

    :param secrets: collects the secrets that the commands are given, so that a report can mask them.
    """

    def __init__(self, options: ClusterOptions, secrets: KnownSecrets | None = None) -> None:
        self._secrets = secrets or KnownSecrets()
        self.host: Final = ClusterHost(options, has_own_process=True)
        self._is_temporary = options.data_dir is None
        self.cleanup: Final = Cleanup()

    def start(self) -> None:
        """Start the cluster with request capture enabled, and wait until it is ready.

        :raises HostError: if the cluster fails to start.
        """
        self.host.capture()
        self.host.start()
        if self._is_temporary:
            self.cleanup.watch_directory(self.host.data_dir)
        self.host.wait_until_ready()

    def launch_of(self, command: Sequence[str], templates: Mapping[str, str], *, is_background: bool = True) -> Launch:
        """Return a command with the cluster's addresses in its arguments and its environment."""
        environment = cluster_environment(self.host)
        inherited = without_coerced_locale(os.environ)
        if is_background:
            inherited = without_terminal(inherited)
        variables = {**inherited, **environment.with_templates(templates)}
        self._secrets.add_variables(variables)
        self._secrets.add_arguments(command)
        return Launch(environment.fill_in(command), variables)

    def launch(self, options: RunOptions, templates: Mapping[str, str]) -> Runner:
        """Start a command that is reported to the cluster. The caller must close the runner.

        :raises OSError: if the command cannot be started.
        """
        prepare = partial(self.launch_of, options.command, templates, is_background=options.origin != "exec")
        runner = Runner(options, prepare, self.host.report_run, self.cleanup)
        try:
            runner.start()
        except BaseException:
            runner.close()
            raise
        return runner

    def close(self) -> None:
        """Stop the cluster. If the cluster uses a temporary directory, delete the directory."""
        with closing(self.cleanup):
            self.host.close()
