"""Shows a tile for each simulator scenario. Clicking a tile runs the scenario and opens the resulting recording."""

from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QWidget

from kafkalab.simulator.scenarios.catalogue import SCENARIOS
from kafkalab.simulator.scenarios.scenario import Scenario
from kafkalab.ui.bridge.scenario_recording import recording_of
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.boxes import scroll_area, vbox
from kafkalab.ui.widgets.tiles import Tile, TileSections


class ScenarioShelf(QWidget):
    """Shows a clickable tile for each scenario. A tile is disabled while its scenario is running."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self.tiles = {scenario.id: self._tile(scenario) for scenario in SCENARIOS}
        text = tr(
            "Replay failures that influenced Kafka's design. Each scenario runs on a simulated cluster and opens in a new window "
            "where you can step through it."
        )
        vbox(scroll_area(TileSections([("", list(self.tiles.values()))], label(text, "muted", wrap=True))), on=self, margins=0)

    def _tile(self, scenario: Scenario) -> Tile:
        tile = Tile(tr_message(scenario.title), tr_message(scenario.outcome), f"{scenario.id} · {scenario.source}")
        tile.clicked.connect(lambda: self._play(scenario.id))
        return tile

    def _play(self, scenario_id: str) -> None:
        context, tile = self._context, self.tiles[scenario_id]
        show = context.services.show_recording
        failed = tr("Could not run scenario {name}: {reason}")
        tile.setEnabled(False)
        context.jobs.start(
            partial(recording_of, scenario_id),
            text=tr("Running scenario {name}").format(name=scenario_id),
            only_reads=True,
            owner=self,
            on_result=partial(show, Path(scenario_id)),
            on_error=lambda error: context.tell(failed.format(name=scenario_id, reason=tr_message(str(error))), error=True),
            on_end=partial(tile.setEnabled, True),
        )
