"""Tests for what the entry of an attached group and the top bar show for each status."""

from dataclasses import replace

import pytest

from kafkalab.analysis.ranking import Rank
from kafkalab.analysis.telemetry.group_statuses import GroupStatus, GroupStatusKey, Rewind, WaitingRecord
from kafkalab.engine.telemetry.levels import GroupKey, GroupLevel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import HealthLevel, Tone
from kafkalab.ui.model.diagnoses.health import Health
from kafkalab.ui.model.ranking.health import shown_health
from tests.ui.model.ranking.described import described_list
from tests.ui.model.ranking.test_group_status_entries import START_MS, Attached, batch

SEEN_MS = START_MS + 60_000
STUCK = GroupStatus(status="stuck", topic="orders", partition=0, record=WaitingRecord(3, START_MS + 1_000), seen_since_ms=SEEN_MS)
DOUBT = "It may be fine."
STATUSES = {
    "stuck": (STUCK, Rank.ERROR),
    "stuck before the first look": (replace(STUCK, began_earlier=True, other_partitions=2, doubt=DOUBT), Rank.UNCERTAIN),
    "timestamp in the future": (replace(STUCK, began_earlier=True, record=WaitingRecord(3, SEEN_MS)), Rank.ERROR),
    "no timestamp": (replace(STUCK, began_earlier=True, record=WaitingRecord(3)), Rank.ERROR),
    "crash loop": (replace(STUCK, is_restarting=True, record=WaitingRecord(3, None, "It is odd.", 5)), Rank.ERROR),
    "deleted partition": (replace(STUCK, partition=7), Rank.ERROR),
    "stopped": (replace(STUCK, status="stopped"), Rank.ERROR),
    "possibly stopped": (replace(STUCK, status="stopped", doubt=DOUBT), Rank.UNCERTAIN),
    "rebalancing": (replace(STUCK, status="rebalancing"), Rank.ERROR),
    "possibly rebalancing": (GroupStatus(status="rebalancing", doubt=DOUBT, seen_since_ms=SEEN_MS), Rank.UNCERTAIN),
    "falling behind": (replace(STUCK, status="falling-behind", record=None), Rank.WARNING),
    "blocked": (replace(STUCK, status="waiting"), Rank.WARNING),
    "abandoned": (replace(STUCK, status="abandoned"), Rank.ADVICE),
    "rewound": (GroupStatus(rewind=Rewind(SEEN_MS, "orders", 0, 9, 3, 1)), Rank.WARNING),
    "rewound everywhere": (GroupStatus(rewind=Rewind(SEEN_MS, "orders", 0, 9, 3, 3)), Rank.WARNING),
}


@pytest.fixture
def attached():
    return Attached(batch(range(10))).poll()


def tell(attached, second=100, **statuses):
    model = attached.model
    group = GroupLevel(coordinator_id=1, state="Empty", generation=-1, protocol_type="consumer", protocol="", leader_id="", members=())
    levels = {GroupKey(name): group for name in statuses if name not in model.groups}
    levels |= {GroupStatusKey(name): status for name, status in statuses.items()}
    model.apply([], levels, 0, START_MS + 1_000 * second)
    model.health = Health(HealthLevel.HEALTHY, "Healthy")


@pytest.mark.parametrize("name", STATUSES)
def test_the_entry_of_each_status_and_what_is_left_of_it(attached, name, snapshot):
    status, rank = STATUSES[name]
    tell(attached, billing=status)
    assert attached.ranks == [rank]
    assert described_list(attached.findings, zero_ms=START_MS) == snapshot(name="active")
    tell(attached, 200, billing=GroupStatus())
    assert described_list(attached.findings, zero_ms=START_MS) == snapshot(name="resolved")


@pytest.mark.parametrize(
    ("names", "tone", "link"),
    [
        (["abandoned"], Tone.OK, None),
        (["possibly stopped"], Tone.MUTED, Link.group("group0")),
        (["falling behind", "possibly stopped"], Tone.WARN, Link.group("group0")),
        (["falling behind", "stuck"], Tone.ERROR, Link.group("group1")),
    ],
    ids=["advice", "doubt", "one", "two"],
)
def test_the_top_bar_shows_the_worst_group_of_a_healthy_cluster(attached, names, tone, link, snapshot):
    tell(attached, billing=GroupStatus(), **{f"group{number}": STATUSES[name][0] for number, name in enumerate(names)})
    shown = shown_health(attached.model, attached.findings)
    assert shown.sign.tone is tone
    assert shown.link == (link or attached.model.health.link)
    assert shown.text == snapshot
