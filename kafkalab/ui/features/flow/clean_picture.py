"""Lays out the topic diagram for a file: without buttons, and with its caption and legend. Does not use Qt."""

from typing import Final

from kafkalab.ui.features.flow.controller_strip import Status
from kafkalab.ui.features.flow.legend import legend_drawing, symbols_in
from kafkalab.ui.features.flow.topic_layout import TopicLayout
from kafkalab.ui.features.flow.topic_scene import TopicScene
from kafkalab.ui.features.flow.view_state import ViewState
from kafkalab.ui.theme.formats import wrap_words
from kafkalab.ui.widgets.figures.shapes import MARGIN, NAME, TITLE, Box, Drawing, Measure, Panel, Text

ROOM: Final = ViewState(width=1060, height=640)
"""The size that a diagram is laid out for. One that does not fit becomes taller."""
LINE_HEIGHT: Final = 22
PROSE: Final = NAME._replace(is_bold=False)


def clean_layout(scene: TopicScene, measure: Measure) -> TopicLayout:
    scene = scene._replace(brokers=tuple(broker._replace(command="") for broker in scene.brokers))
    if scene.controllers is not None and scene.controllers.status.has_replay:
        scene = scene._replace(controllers=scene.controllers._replace(status=Status()))
    return TopicLayout(scene, ROOM, measure)


def clean_picture(scene: TopicScene, caption: str, measure: Measure) -> Drawing:
    layout = clean_layout(scene, measure)
    picture = Drawing(ROOM.width + MARGIN, MARGIN)
    width = ROOM.width - MARGIN
    title = ", ".join((scene.topic, *scene.other_topics))
    lines = wrap_words(caption, width, lambda line: measure(line, PROSE))
    for text, font in [(title, TITLE), *((line, PROSE) for line in lines)]:
        picture.add_below(Drawing(width, LINE_HEIGHT, [Text(Box(MARGIN, 0, width, LINE_HEIGHT), text, font)]))
    picture.add_below(layout.drawing)
    picture.add_below(legend_drawing(symbols_in(layout.scene), measure, ROOM.width))
    picture.height += MARGIN
    picture.figures.insert(0, Panel(Box(0, 0, picture.width, picture.height), "bg", "", 0))
    return picture
