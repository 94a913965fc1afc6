"""Runs a scenario for the UI. The simulator is CPU-bound, so it runs in a separate process."""

from functools import partial

from kafkalab.analysis.recording.recording import Recording
from kafkalab.cluster.loggers import SILENT, set_cluster_log_level
from kafkalab.cluster.processes.frames import RemoteCall
from kafkalab.cluster.processes.parent_link import parent_link
from kafkalab.simulator.scenarios.catalogue import find
from kafkalab.simulator.scenarios.scenario import play
from kafkalab.simulator.scenarios.sim_stage import SimStage


def record_scenario(scenario_id: str) -> Recording:
    """Run a scenario in the simulator, and return a recording that includes the scenario's steps and result."""
    scenario = find(scenario_id)
    assert scenario is not None, "the window offers the catalogue"
    stage = SimStage(scenario.setup, record=True)
    assert stage.recorder is not None
    play(scenario, stage)
    return stage.recorder.snapshot()


def main() -> None:
    with parent_link() as link:
        if isinstance(call := link.take(), RemoteCall):
            # Scenarios break nodes on purpose, so keep the resulting warnings out of the app's log.
            set_cluster_log_level(SILENT)
            link.execute(call, partial(record_scenario, *call.args))


if __name__ == "__main__":
    main()
