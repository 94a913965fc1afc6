"""Lays out the box that represents a broker in the topic diagram: its name, state and button. Does not use Qt."""

from typing import Final

from kafkalab.ui.features.flow.broker_sizes import CARD_FOOT, FOLLOWERS_LINE
from kafkalab.ui.features.flow.topic_scene import Broker
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.theme import tokens
from kafkalab.ui.widgets.figures.shapes import BODY, PADDING, SMALL, TITLE, Box, Drawing, Measure, Panel, Target, Text

BUTTON_WIDTH: Final = 60


def add_broker(
    drawing: Drawing, broker: Broker, box: Box, head_height: float, measure: Measure, refusal: str, *, has_followers_line: bool = True
) -> None:
    """Draw a broker without its rows. ``refusal`` is the reason why commands are disabled, if any."""
    tone = broker.sign.tone
    outline = tone if tone in (Tone.WARN, Tone.ERROR) else "line"
    drawing.add(Panel(box, "bg" if broker.is_down else "panel", outline, is_dashed=broker.is_down))
    head = box.inset(PADDING).line(box.y + head_height / 2 + 1, min(head_height - 6, 22))
    state = f"{broker.sign.glyph} {broker.sign.word}"
    state_end = head.right - (BUTTON_WIDTH + 8 if broker.command else 0)
    title_end = head.x + measure(broker.title, TITLE) + 12
    drawing.add(Text(head.between(head.x, title_end), broker.title, TITLE, "muted" if broker.is_down else "text"))
    state_x = max(state_end - measure(state, SMALL) - 8, title_end)
    drawing.add(Text(head.between(state_x, state_end), state, SMALL, tone, "right"))
    description = f"{broker.title} · {broker.address} · {broker.sign.word}"
    if not broker.replica_count:
        drawing.add(Text(head.between(title_end, state_x), tr("no replicas of this topic"), SMALL, "muted"))
        description += "\n" + tr("It has no replicas here: Kafka moves existing partitions to a broker only if you reassign them.")
    if broker.followed_partitions:
        followers = tr("Follower of {partitions}").format(partitions=", ".join(broker.followed_partitions))
        top = box.bottom - CARD_FOOT - FOLLOWERS_LINE if broker.rows else box.y + head_height
        line = box.inset(PADDING).line(top + FOLLOWERS_LINE / 2, FOLLOWERS_LINE)
        drawing.add(Text(line if has_followers_line else head.between(title_end, state_x), followers, SMALL, "muted"))
        description += f"\n{followers}"
    drawing.targets.append(Target(head.between(head.x - 4, state_end + 4), Link.node(broker.node_id), description))
    if broker.command:
        _add_button(drawing, broker, head.between(head.right - BUTTON_WIDTH, head.right), refusal)


def _add_button(drawing: Drawing, broker: Broker, box: Box, refusal: str) -> None:
    label = {"kill": tr("Kill"), "restart": tr("Restart"), "resume": tr("Resume")}[broker.command]
    link = Link.node(broker.node_id)
    if broker.command != "kill" and not refusal:
        drawing.add(Panel(box, "accent", "", tokens.RADIUS_FIELD), Text(box, label, BODY, "panel", "center"))
    else:
        drawing.add(Panel(box, "raised", "line", tokens.RADIUS_FIELD), Text(box, label, BODY, "off" if refusal else "text", "center"))
    description = refusal or f"{broker.title}: {label}"
    drawing.targets.append(Target(box, link, description, NoticeAction(label, broker.command, link), not refusal))
