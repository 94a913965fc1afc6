"""Builds the text of each node in a topology graph. The diagram and its table both use it. Does not use Qt."""

from collections.abc import Callable, Iterator, Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.drop_reasons import reason_words
from kafkalab.ui.features.streams.drop_places import DropPlaces, PlacedDrops
from kafkalab.ui.features.streams.graph import ANY, GraphNode, Processor, Step, TopologyGraph
from kafkalab.ui.features.streams.operations import JOINS, Operation, index_of
from kafkalab.ui.features.streams.words import ApplicationWords, part_title
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import MARKS, Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.theme.formats import format_count

SHOW_RECORDS: Final = "streams.records"
SELECT_STEP: Final = "streams.step"
COMPARE_KEYS: Final = "streams.keys"


class Line(NamedTuple):
    text: str
    tone: Tone = Tone.MUTED
    action: NoticeAction | None = None


class NodeText(NamedTuple):
    titles: tuple[str, ...]
    """One for each of the operations in a step."""
    lines: tuple[Line, ...]
    tip: str
    action: NoticeAction | None = None
    progress: float | None = None
    """How far the slowest task has restored the step's stores."""


def drop_line(placed: Sequence[PlacedDrops], *, has_place: bool = True) -> Line:
    total = sum(each.total for each in placed)
    if all(each.basis == "log" for each in placed):
        text = trn("{n} record dropped", "{n} records dropped", total)
    elif all(each.basis != "counter" for each in placed):
        text = tr("at least {count} dropped").format(count=format_count(total))
    else:
        text = trn("at least {n} drop", "at least {n} drops", total)
        if has_place:
            text = tr("{drops}, probably here").format(drops=text)
    return Line(f"{MARKS[Tone.WARN]} {text}", Tone.WARN)


class NodeTexts:
    """Describes the nodes at one point in time.

    :param caption: returns what a changelog's store holds, or an empty string.
    """

    def __init__(self, words: ApplicationWords, graph: TopologyGraph, drops: DropPlaces, caption: Callable[[str], str]) -> None:
        self._words = words
        self._graph = graph
        self._drops = drops
        self._caption = caption
        self._link = Link.group(words.application_id)

    def by_node(self) -> dict[GraphNode, NodeText]:
        texts = {node: self._topic(node) for node in self._graph.successors if node.kind == "topic"}
        texts |= {node: self._step(node, step) for node, step in self._graph.steps.items()}
        for node, placed in self._drops.items():
            if node is not None:
                text = texts[node]
                causes = dict.fromkeys(tr_message(reason_words(each.reason).cause) for each in placed if each.reason)
                tip = "\n".join([text.tip, *(tr("Dropped: {cause}").format(cause=cause) for cause in causes)])
                texts[node] = text._replace(lines=(drop_line(placed), *text.lines), tip=tip)
        return texts

    def _topic(self, node: GraphNode) -> NodeText:
        words = self._words
        name = node.name
        if name not in words.cluster.topics:
            line = Line(tr("not created yet"), Tone.WARN) if words.is_internal(name) else Line(tr("does not exist"), Tone.ERROR)
            return NodeText((name,), (line,), name)
        totals = []
        tip = [name, words.partitions(name)]
        if self._graph.predecessors[node]:
            totals.append(words.written(name))
            tip.append(words.write_rate(name))
        if self._graph.successors[node] or not self._graph.predecessors[node]:
            totals += [words.read(name), words.lag(name)]
            tip.append(words.read_rate(name))
        line = Line(" · ".join(filter(None, totals)) or words.partitions(name))
        action = _showing_records(name, node)
        return NodeText((name,), (line,), "\n".join(filter(None, (*tip, action.label))), action)

    def _step(self, node: GraphNode, step: Step) -> NodeText:
        words = self._words
        lines = list(self._links(node, step))
        if node.kind == "subtopology":
            if node.part == ANY:
                tip_of_all = tr("The application does not report which sub-topology has which stores and outputs.")
                return NodeText((tr("All sub-topologies"),), tuple(lines), tip_of_all)
            return NodeText((part_title(node.part),), tuple(lines), words.frame_title(node.part))
        restores = words.restores_of(node.part, step.changelogs)
        progress = min(map(words.progress, restores), default=None)
        if progress is not None:
            tasks = len({restore.task for restore in restores})
            text = trn("{n} task restoring · {share}", "{n} tasks restoring · {share}", tasks, share=f"{int(progress * 100)} %")
            lines.insert(0, Line(text, Tone.WARN))
        elif held := next(filter(None, map(self._caption, step.changelogs)), ""):
            lines.insert(0, Line(held))
        elif node not in self._drops and not step.joined and (detail := self._detail(step)):
            lines.insert(0, Line(detail))
        tip = [each.name for each in step.processors if each.name not in step.stores]
        tip += [tr("Store {name}").format(name=store) for store in step.stores]
        tip.append(words.frame_title(node.part))
        return NodeText(_titles(node, step), tuple(lines), "\n".join(tip), NoticeAction("", SELECT_STEP, self._link, node), progress)

    def _detail(self, step: Step) -> str:
        if step.operation is Operation.ROUTE:
            return tr("chooses the topic")
        if not step.changelogs:
            return tr("store without a changelog") if step.stores else ""
        return trn("{n} store", "{n} stores", len(step.stores))

    def _links(self, node: GraphNode, step: Step) -> Iterator[Line]:
        for topic in step.repartitions:
            if topic in self._words.cluster.topics:
                text = " · ".join(filter(None, (self._words.repartitioned(topic), self._words.lag(topic))))
                yield Line(text, Tone.ACCENT, _showing_records(topic, node))
        if step.joined:
            yield Line(tr("Compare keys…"), Tone.ACCENT, NoticeAction("\n".join(step.joined), COMPARE_KEYS, self._link, node))


def _showing_records(topic: str, node: GraphNode) -> NoticeAction:
    return NoticeAction(tr("Click to see the records in {topic}").format(topic=topic), SHOW_RECORDS, Link.topic(topic), node)


def _titles(node: GraphNode, step: Step) -> tuple[str, ...]:
    if not step.stores and step.operation not in JOINS:
        return tuple(map(_plain_name, step.processors))
    if step.operation is Operation.TABLE and len(step.inputs) == 1 and node.name in step.stores:
        return (tr("table of {topic}").format(topic=min(step.inputs)),)
    name = _plain_name(step.processors[0])
    return (tr("{step}, in windows").format(step=name) if step.has_windows and step.operation is not Operation.SUPPRESS else name,)


def _plain_name(processor: Processor) -> str:
    """Keep a name that the user has chosen. That of a join or a split is only a prefix for other names."""
    if processor.operation is None or (index_of(processor.name) is None and processor.operation not in (Operation.SPLIT, *JOINS)):
        return processor.name
    return processor.operation.value
