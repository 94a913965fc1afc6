import pytest

from kafkalab.analysis.wording import WORDINGS
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.voice import Wording, Words
from kafkalab.ui.model.cluster import ClusterModel


class DiskReplaced(Event):
    pass


def test_an_event_needs_only_a_wording_to_appear_in_the_timeline(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(WORDINGS, DiskReplaced, Wording(lambda event, say: Words(f"Node {event.node_id} has a new disk")))
    model = ClusterModel()
    model.apply([DiskReplaced(at_ms=1_000.0, node_id=2)], {}, 0, 1_000.0)
    assert [row.headline for row in model.timeline] == ["Node 2 has a new disk"]
