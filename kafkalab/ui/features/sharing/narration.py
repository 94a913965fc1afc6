"""Says what happened at each moment of a web page, in the words of the timeline. Does not use Qt."""

from typing import Final

from kafkalab.analysis.wording import words_of
from kafkalab.ui.features.sharing.story import Moment
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.timeline.voice import WindowVoice

LINES_MAX: Final = 5


def lines_of(moment: Moment, cluster: ClusterModel) -> list[str]:
    """Return a line for each of a moment's events. If there are many, the last line counts the rest."""
    if moment.kind == "start":
        return [tr("the start of the period")]
    if moment.kind == "wait":
        return [tr("halfway to the next event")]
    if moment.kind == "end":
        return [tr("the end of the period")]
    voice = WindowVoice(cluster.node_name, cluster.label_of)
    lines = list(dict.fromkeys(words_of(event, voice).headline for event in moment.events))
    if len(lines) <= LINES_MAX:
        return lines
    listed = lines[: LINES_MAX - 1]
    return [*listed, trn("and {n} more event", "and {n} more events", len(lines) - len(listed))]
