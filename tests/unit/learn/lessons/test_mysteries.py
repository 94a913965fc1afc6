"""Tests that a troubleshooting exercise (a mystery) accepts any valid fix and rejects anything else. Each case runs on a cluster and uses
commands that differ from the built-in solution.
"""

import re
import threading
from dataclasses import replace
from pathlib import Path

import pytest

from kafkalab.learn.lessons.catalogue import find_lesson
from kafkalab.learn.lessons.check import prove
from kafkalab.learn.lessons.reader import read_lesson
from kafkalab.learn.lessons.stage import own_stage
from kafkalab.simulator.scenarios.stage import Violated

pytestmark = [pytest.mark.thorough, pytest.mark.expects_warnings]


def play(folder: Path, name: str, *, before: str = "", mend: str = "") -> None:
    """Run a troubleshooting exercise (a mystery) with the given semicolon-separated commands. The exercise must be unsolved before the fix
    and solved afterward.
    """

    def orders(own: re.Match[str]) -> str:
        lines = [f"{key}: {order}" for key, text in (("prepare", before), ("do", mend)) for order in text.split("; ") if order]
        return "\n".join(lines if mend else [*lines, own[0]])

    path = folder / "changed.md"
    text = find_lesson(f"mystery-{name}").path.read_text(encoding="utf-8")
    path.write_text(re.sub(r"^do: .*(\ndo: .*)*", orders, text, count=1, flags=re.MULTILINE), encoding="utf-8")
    lesson = read_lesson(path)
    # Here the attempted fix runs during setup, so the explanation shown for that attempt would be reported as a false alarm.
    lesson = replace(lesson, steps=(replace(lesson.steps[0], wrong_solutions=(), failure_reasons=()),))
    with own_stage(lesson.options) as stage:
        prove(lesson, stage, lambda view: None, threading.Event())


@pytest.mark.parametrize(
    ("name", "useless", "mend"),
    [
        (
            "nothing",
            "write orders again count=200",
            "stop-program reports; reset-offsets reports orders to=earliest; start-program reports",
        ),
        ("half", "add-partitions orders 4", "change-program billing group.id=billing"),
        ("late", "change-program shop linger.ms=0", "change-program kitchen fetch.wait.max.ms=200"),
        ("vanishing", "alter-topic payments retention.ms=-1", "alter-topic payments retention.bytes=5000000000"),
        ("busy", "restart 1", "wait under-replicated orders = 0; elect-leaders"),
        ("lag", "add-partitions orders 4", "change-program billing-1 work_ms=5; change-program billing-2 work_ms=5"),
        ("refused", "change-program shop acks=1 enable.idempotence=false", "add-broker; reassign orders 0 1,2,4"),
        ("standstill", "stop-program billing; start-program billing", "start-producer importer payments transaction_records=1 count=1"),
    ],
)
def test_a_mystery_rejects_an_ineffective_fix_and_accepts_an_alternative(tmp_path: Path, name: str, useless: str, mend: str) -> None:
    play(tmp_path, name, before=useless, mend=mend)


@pytest.mark.parametrize(
    ("name", "cheat"),
    [
        ("vanishing", "delete-topic payments; create-topic payments 1 1"),
        ("standstill", "empty-topic payments"),
        ("refused", "restart 3"),
    ],
)
def test_cheating_is_reported_as_an_unexpected_state(tmp_path: Path, name: str, cheat: str) -> None:
    with pytest.raises(Violated, match="an 'unexpected:' condition is met"):
        play(tmp_path, name, before=cheat)
