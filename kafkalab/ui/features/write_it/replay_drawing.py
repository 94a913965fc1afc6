"""Lays out a replay from top to bottom: the input, the learner's program and the output. Does not use Qt."""

from collections.abc import Mapping
from typing import Final

from kafkalab.ui.features.write_it.replay_partition import HEIGHT, PADDING, partition_card, remark_of, title_of
from kafkalab.ui.features.write_it.replay_scene import PartitionScene, ProgramScene, ProgramState, ReplayScene
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.core.states import DISCONNECTED, Sign, Tone
from kafkalab.ui.theme.formats import format_offset
from kafkalab.ui.widgets.figures.shapes import BODY, NAME, Arrow, Box, Drawing, Measure, Panel, Text

CARD_WIDTH: Final = 240
CARD_HEIGHT: Final = 54
ARROW_LENGTH: Final = 26
GAP: Final = 8
_SIGNS: Final[Mapping[ProgramState, Sign]] = {
    "waiting": Sign("○", translatable("not connected"), Tone.MUTED),
    "running": Sign("●", translatable("running"), Tone.OK),
    "killed": Sign("✕", translatable("killed by the exercise"), Tone.ERROR),
    "crashed": Sign("✕", translatable("crashed"), Tone.ERROR),
    "exited": Sign("○", translatable("exited"), Tone.MUTED),
    "stopped": DISCONNECTED,
}


def draw_replay(scene: ReplayScene, width: float, measure: Measure) -> Drawing:
    drawing = Drawing(width)
    program = scene.program
    if scene.source is None:
        _add_card(drawing, tr("Input file"), trn("{n} record", "{n} records", scene.input_count), Tone.MUTED)
    else:
        _add_partition(drawing, scene.source, measure)
    _add_arrow(drawing, program)
    _add_card(drawing, _name_of(program), _status_of(program), _SIGNS[program.state].tone)
    _add_arrow(drawing, program)
    for output in scene.outputs:
        _add_partition(drawing, output, measure)
        drawing.height += GAP
    return drawing


def replay_facts(scene: ReplayScene) -> list[list[str]]:
    """Return a name and a description for each card."""
    sources = [] if scene.source is None else [_partition_facts(scene.source)]
    return [*sources, [_name_of(scene.program), _status_of(scene.program)], *map(_partition_facts, scene.outputs)]


def _partition_facts(scene: PartitionScene) -> list[str]:
    facts = [tr("log end {offset}").format(offset=format_offset(scene.end)), remark_of(scene)]
    if scene.committed >= 0:
        facts.append(f"{tr('committed')} {format_offset(scene.committed)}")
    return [title_of(scene), " · ".join(filter(None, facts))]


def _name_of(program: ProgramScene) -> str:
    return program.name or tr("Your program")


def _status_of(program: ProgramScene) -> str:
    text = _SIGNS[program.state].text
    return f"{text} · {trn('{n} instance', '{n} instances', program.instances)}" if program.instances > 1 else text


def _add_partition(drawing: Drawing, scene: PartitionScene, measure: Measure) -> None:
    drawing.add(*partition_card(scene, Box(0, drawing.height, drawing.width, HEIGHT), measure))
    drawing.height += HEIGHT


def _add_card(drawing: Drawing, name: str, status: str, tone: Tone) -> None:
    box = Box((drawing.width - CARD_WIDTH) // 2, drawing.height, CARD_WIDTH, CARD_HEIGHT)
    inner = box.inset(PADDING)
    drawing.add(
        Panel(box, outline="error", thickness=1.5, is_dashed=True) if tone is Tone.ERROR else Panel(box),
        Text(inner.line(box.middle - 10), name, NAME, is_name=True),
        Text(inner.line(box.middle + 10), status, BODY, tone),
    )
    drawing.height += CARD_HEIGHT


def _add_arrow(drawing: Drawing, program: ProgramScene) -> None:
    x = drawing.width // 2
    points = ((x, drawing.height), (x, drawing.height + ARROW_LENGTH))
    drawing.add(Arrow(points, "muted", is_dashed=program.state != "running", heading=(0, 1)))
    drawing.height += ARROW_LENGTH
