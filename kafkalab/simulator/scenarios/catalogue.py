"""The list of all scenarios, ordered by number."""

from typing import Final

from kafkalab.simulator.scenarios import coordination, disks, elections, groups, quorum, replication, transactions
from kafkalab.simulator.scenarios.scenario import Scenario

_ALL: Final = (
    *replication.SCENARIOS,
    *elections.SCENARIOS,
    *coordination.SCENARIOS,
    *transactions.SCENARIOS,
    *groups.SCENARIOS,
    *disks.SCENARIOS,
    *quorum.SCENARIOS,
)

SCENARIOS: Final[tuple[Scenario, ...]] = tuple(sorted(_ALL, key=lambda scenario: int(scenario.id[1:])))


def find(scenario_id: str) -> Scenario | None:
    """Look up a scenario by id, ignoring case. Returns None if there is no such scenario."""
    return next((scenario for scenario in SCENARIOS if scenario.id == scenario_id.upper()), None)
