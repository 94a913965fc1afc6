"""The child process for one round of the random walk. It runs the app on a new cluster and performs one step per event loop iteration."""

import faulthandler
import json
import sys
from collections.abc import Iterator
from functools import partial
from itertools import islice
from pathlib import Path
from random import Random

import pytest
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication

from kafkalab.cluster.options import ClusterOptions
from kafkalab.ui.app.program import run
from kafkalab.ui.app.session import Session
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.model.core.states import HealthLevel
from tests.support.window.layouts import unstable_layouts
from tests.support.window.walk.limits import limit_actions, limit_process
from tests.support.window.walk.rounds import STEP_PREFIX, Round
from tests.support.window.walk.steps import Step, StepChooser, open_dialogs, random_name

HANG_TIMEOUT_S = 180
POLL_MS = 50
FIRST_TOPICS = 6
STEPS_BETWEEN_REPAIRS = 150
REPAIRS = ("time.live", "programs.stop_all", "rules.clear", "link.heal_all", "cluster.restart_down")
"""Recovery actions. Without them, the cluster would be down for most of a long random walk."""


class Driver:
    def __init__(self, plan: Round) -> None:
        self._rng = Random(plan.seed)
        self._steps = enumerate(islice(self._all_steps(), plan.steps), 1)
        self._has_topics = False
        self._is_done = False

    def start(self, session: Session) -> None:
        self._session = session
        limit_actions(session.window.context)
        self._wait_for_cluster()

    def _wait_for_cluster(self) -> None:
        if self._session.cluster.health.level is not HealthLevel.HEALTHY or self._session.gateway.under_way:
            QTimer.singleShot(POLL_MS, self._wait_for_cluster)
        elif not self._has_topics:
            self._has_topics = True
            for _ in range(FIRST_TOPICS):
                self._create_topic().run()
            QTimer.singleShot(POLL_MS, self._wait_for_cluster)
        else:
            self._take_step()

    def _create_topic(self) -> Step:
        name = random_name(self._rng)
        command = call("create_topic", name, self._rng.randint(1, 3), self._rng.randint(1, 3))
        return Step(f"create topic {name}", partial(self._session.gateway.do, command))

    def _all_steps(self) -> Iterator[Step]:
        window = self._session.window
        chooser = StepChooser(window, self._rng)
        while True:
            for _ in range(STEPS_BETWEEN_REPAIRS):
                yield chooser.choose()
            yield Step("repair the cluster", self._repair)
            yield self._create_topic()

    def _repair(self) -> None:
        _close_dialogs()
        registry = self._session.window.registry
        for action in REPAIRS:
            registry.refresh()
            registry[action].trigger()
        # On a busy machine, constant demo traffic costs as much CPU as all the steps.
        if self._rng.random() < 0.2:
            self._session.gateway.start_workload()
        else:
            self._session.gateway.stop_workload()

    def _take_step(self) -> None:
        faulthandler.dump_traceback_later(HANG_TIMEOUT_S, exit=True)
        # Schedule the callback before running the step, because a step may raise an exception or run a nested event loop.
        QTimer.singleShot(1, self._after_step)
        number, step = next(self._steps, (0, None))
        self._is_done = step is None
        if step is not None:
            stage = self._session.window.stage
            print(f"{STEP_PREFIX}{number} [{stage.page.key}/{stage.tab.key}] {step.description}", flush=True)  # noqa: T201
            step.run()

    def _after_step(self) -> None:
        QTimer.singleShot(0, self._quit if self._is_done else self._take_step)
        unstable = unstable_layouts()
        assert not unstable, f"these layouts never become stable: {unstable}"

    def _quit(self) -> None:
        _close_dialogs()
        self._session.quit()
        self._session.window.quit_now.emit()


def _close_dialogs() -> None:
    while popup := QApplication.activePopupWidget():
        popup.close()
    for dialog in open_dialogs():
        dialog.close()


def main(home: Path, plan: Round) -> int:
    faulthandler.dump_traceback_later(HANG_TIMEOUT_S, exit=True)
    settings = home / "window.ini"
    settings.write_text(f"[General]\nlanguage={plan.language}\n", encoding="utf-8")
    if plan.is_zookeeper_mode:
        options = ClusterOptions(port=0, data_dir=home / "data", zookeeper=1)
    else:
        options = ClusterOptions(port=0, data_dir=home / "data", controllers=1)
    with pytest.MonkeyPatch.context() as patch:
        limit_process(patch, home)
        return run(options, settings_file=settings, on_shown=Driver(plan).start)


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]), Round(*json.loads(sys.argv[2]))))
