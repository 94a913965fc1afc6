"""Finds where the cards and buttons of the topic diagram's outer columns are."""

from collections import defaultdict

from kafkalab.ui.features.flow.controls import PRESS
from kafkalab.ui.theme import tokens
from kafkalab.ui.widgets.figures.shapes import Box, Drawing, Panel


def places_in(drawing: Drawing, *columns: Box) -> dict[str, list[Box]]:
    """Return the boxes of the buttons by their owner, and those of the cards under an empty name.

    The links of received records are left out, because they come and go with the records.
    """

    def is_inside(box: Box) -> bool:
        return any(column.x <= box.x and box.right <= column.right for column in columns)

    panels = (figure for figure in drawing.figures if isinstance(figure, Panel))
    places = defaultdict(list, {"": [panel.box for panel in panels if panel.radius == tokens.RADIUS_CARD and is_inside(panel.box)]})
    for target in drawing.targets:
        is_button = target.action is not None and target.action.action == PRESS
        if is_button and is_inside(target.box) and not (target.action.subject and target.action.subject.position):
            places[target.description.partition(": ")[0]].append(target.box)
    return dict(places)
