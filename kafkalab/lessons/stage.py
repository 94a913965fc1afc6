"""What a lesson runs on: its own cluster, and the programs that are clients of it."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing, contextmanager
from typing import Final, NamedTuple

from kafkalab.engine.cluster.options import ClusterOptions
from kafkalab.engine.cluster.remote.remote_host import RemoteClusterHost
from kafkalab.workload.programs.roster import ProgramRoster

READY_TIMEOUT_S: Final = 60.0


class LessonStage(NamedTuple):
    """A cluster that is ready, and its programs."""

    cluster: RemoteClusterHost
    roster: ProgramRoster


@contextmanager
def own_stage(options: ClusterOptions) -> Iterator[LessonStage]:
    """A stage without a window. As in the window, the cluster has its own process, which removes its folder even if this one is killed.

    :raises HostError: when the cluster does not start.
    """
    with closing(RemoteClusterHost(options)) as cluster, closing(ProgramRoster(lambda: cluster.access)) as roster:
        try:
            cluster.start()
            cluster.wait_until_ready(READY_TIMEOUT_S)
            yield LessonStage(cluster, roster)
        finally:
            # The folder is removed anyway, and a controlled shutdown waits for nodes that a lesson has cut off.
            cluster.kill_all()
