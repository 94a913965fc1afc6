"""Tests that the UI accurately reflects a live cluster under random faults.

Nodes are killed, stopped, paused, isolated and restored at random while clients write and read. Everything that the models report is
compared with an admin client's responses and the other clients' measurements. The test is short by default. To run it for longer:

    KAFKALAB_TRUTH_SECONDS=1800 KAFKALAB_TRUTH_SEED=7 python -m pytest tests/ui/model/test_live_truth.py -o log_cli=true
"""

import logging
import os
import time
from collections.abc import Callable
from random import Random
from typing import Final

import pytest

from kafkalab import Lab
from kafkalab.ui.model.core.states import NodeState
from tests.support.window.screen_judge import CLIENTS_SETTLE_S, Judge

_log = logging.getLogger(__name__)

SECONDS: Final = float(os.environ.get("KAFKALAB_TRUTH_SECONDS", "10"))
SEED: Final = int(os.environ.get("KAFKALAB_TRUTH_SEED", "1"))
LASTING_S: Final = 2.5
"""A mismatch that lasts this long fails the test."""
STEP_S: Final = (0.5, 4.0)
HEAL_WITHIN_S: Final = 60.0
COMPARED: Final = (
    "broker 1 is up",
    "brokers that are not fenced",
    "('orders', 0) ISR",
    "('orders', 0) acks=all succeeds",
    "reads and writes go on",
    "('orders', 0) high watermark",
    "('orders', 0) committed",
    "the group's members",
    "producers",
)
"""The kinds of values that must have been compared for the test to be meaningful."""
CONFIG: Final = {
    "broker.session.timeout.ms": 1_500,
    "broker.heartbeat.interval.ms": 300,
    "replica.lag.time.max.ms": 2_000,
    "offsets.topic.num.partitions": 4,
    "group.min.session.timeout.ms": 1_000,
}


class Troublemaker:
    """Injects and repairs random faults while the checker runs."""

    def __init__(self, lab: Lab, judge: Judge, rng: Random) -> None:
        self._lab, self._judge, self._rng = lab, judge, rng
        self.done: list[str] = []

    def step(self) -> None:
        """Inject or repair one fault. Repairs are more likely when many faults are active."""
        broken = len(self._judge.away) + 2 * bool(self._judge.model.faults)
        if self._rng.random() < broken / 3:
            self._mend()
        else:
            self._damage()

    def mend_all(self) -> None:
        """Repair all faults."""
        self._do("heal", self._lab.heal)
        for node_id in sorted(self._judge.away):
            self._bring_back(node_id)

    def _mend(self) -> None:
        away = self._judge.away
        if away and (not self._judge.model.faults or self._rng.random() < 0.6):
            self._bring_back(self._rng.choice(sorted(away)))
        else:
            self._do("heal", self._lab.heal)

    def _bring_back(self, node_id: int) -> None:
        was_paused = self._judge.away.pop(node_id) is NodeState.PAUSED
        self._do("resume" if was_paused else "restart", self._lab.resume if was_paused else self._lab.restart, node_id)

    def _damage(self) -> None:
        up = [node_id for node_id in (*self._lab.broker_ids, *self._lab.controller_ids) if node_id not in self._judge.away]
        node_id = self._rng.choice(up)
        others = [other for other in up if other != node_id]
        verb = self._rng.choice(("kill", "kill", "pause", "pause", "stop", "isolate", "isolate", "cut", "clients", "lose", "delay"))
        if verb == "clients":
            self._do("isolate", self._lab.isolate, self._rng.choice(self._lab.broker_ids), "clients")
        elif verb in ("isolate", "cut", "lose", "delay"):
            how_bad = {"lose": (0.4,), "delay": (300,)}.get(verb, ())
            if others:
                self._do(verb, getattr(self._lab, verb), node_id, self._rng.choice(others), *how_bad)
        else:
            self._do(verb, getattr(self._lab, verb), node_id)
            self._judge.away[node_id] = {"kill": NodeState.KILLED, "pause": NodeState.PAUSED, "stop": NodeState.STOPPED}[verb]

    def _do(self, verb: str, action: Callable[..., None], *parties: float | str) -> None:
        self.done.append(" ".join(map(str, (time.strftime("%H:%M:%S"), verb, *parties))))
        _log.info("%s", self.done[-1])
        self._judge.watch_while(lambda: action(*parties), parties[0] if len(parties) == 1 and isinstance(parties[0], int) else None)


def _has_compared_all(judge: Judge) -> bool:
    return all(judge.doubts.compared[about] > 10 for about in COMPARED)


@pytest.mark.timeout(SECONDS + 180)
@pytest.mark.expects_warnings
@pytest.mark.real_timeouts
@pytest.mark.thorough
def test_the_ui_model_matches_the_real_cluster_under_random_faults() -> None:
    rng = Random(SEED)
    with Lab(brokers=3, config=CONFIG) as lab:
        lab.create_topic("orders", partitions=3, config={"min.insync.replicas": 2})
        lab.create_topic("single", partitions=2, replication_factor=1)
        places = [("orders", 0), ("orders", 1), ("orders", 2), ("single", 0), ("single", 1)]
        judge = Judge(lab, places, "orders", readers=2, lasting_s=LASTING_S)
        trouble = Troublemaker(lab, judge, rng)
        try:
            judge.watch(1.5)
            end_s = time.monotonic() + SECONDS
            while time.monotonic() < end_s and not judge.doubts.lies:
                trouble.step()
                judge.watch(rng.uniform(*STEP_S))
            if not judge.doubts.lies:
                trouble.mend_all()
                deadline_s = time.monotonic() + HEAL_WITHIN_S
                while not judge.is_well and time.monotonic() < deadline_s:
                    judge.watch(0.2)
                judge.watch(CLIENTS_SETTLE_S + LASTING_S + 0.5)
                # A slow machine compares less in the same time.
                while not _has_compared_all(judge) and not judge.doubts.lies and time.monotonic() < deadline_s:
                    judge.watch(0.5)
            story = "\n".join((*judge.doubts.lies, f"seed {SEED}:", *trouble.done[-12:], *judge.evidence()))
            assert not judge.doubts.lies, story
            assert judge.is_well, story
            assert _has_compared_all(judge), "\n".join(f"{about}: {judge.doubts.compared[about]}" for about in COMPARED) + f"\n{story}"
        finally:
            judge.close()
