"""Tests for moving between hit regions with the arrow keys."""

from PySide6.QtCore import QRectF

from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.widgets.regions import HitRegion, HitRegions, Shape


def test_a_clickable_region_is_reached_instead_of_the_box_around_it():
    link = Link.cluster()
    label = HitRegion(QRectF(0, 0, 50, 20), link, Shape.CARD, "label")
    segment = HitRegion(QRectF(100, 0, 60, 20), link, Shape.CARD, "segment")
    record = HitRegion(QRectF(102, 2, 56, 16), link, Shape.CARD, "record", action=NoticeAction("", "follow", link))
    regions = HitRegions()
    for region in (label, segment, record):
        regions.add(region)
    assert regions.next_to(label, 1, 0) is record
