"""A lesson's environment: a dedicated cluster and its built-in clients."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from typing import Final, NamedTuple

from kafkalab.cluster.options import ClusterOptions
from kafkalab.lab.remote_host import RemoteClusterHost
from kafkalab.lab.workload.programs.roster import ProgramRoster

READY_TIMEOUT_S: Final = 60.0


class LessonStage(NamedTuple):
    """A lesson's running cluster and its built-in clients."""

    cluster: RemoteClusterHost
    roster: ProgramRoster


@contextmanager
def own_stage(options: ClusterOptions) -> Iterator[LessonStage]:
    """Set up the cluster and clients for a lesson that runs without the UI.

    As in the app, the cluster runs in a child process. The child deletes the data directory even if its parent is killed.

    :raises HostError: if the cluster fails to start.
    """
    with closing(RemoteClusterHost(options)) as cluster, closing(ProgramRoster(lambda: cluster.access)) as roster:
        try:
            cluster.start()
            cluster.wait_until_ready(READY_TIMEOUT_S)
            yield LessonStage(cluster, roster)
        finally:
            # Kill the nodes, since their data is about to be deleted. A controlled shutdown would wait for any nodes that the lesson has
            # isolated.
            cluster.kill_all()
