"""Inspector content for a dead letter. Does not depend on Qt."""

from typing import TYPE_CHECKING, Final

from kafkalab.analysis.dead_letters import DeadLetter, Origin
from kafkalab.ui.itemmodels.inspected import Fact
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction

if TYPE_CHECKING:
    from kafkalab.records.tracing.originals import Match

MESSAGE_CHARACTERS: Final = 200


def dead_letter_facts(letter: DeadLetter, cluster: ClusterModel) -> list[Fact]:
    """Return the error, the original's position and the group that failed. Only what still exists is linked."""
    facts = []
    if letter.exception:
        facts.append(Fact(tr("error"), letter.exception_name, Tone.ERROR, tip=letter.exception))
    if message := letter.message:
        shown = message if len(message) <= MESSAGE_CHARACTERS else message[:MESSAGE_CHARACTERS] + "…"
        name, tone = (tr("message"), Tone.TEXT) if letter.exception else (tr("error"), Tone.ERROR)
        facts.append(Fact(name, shown, tone, tip=message, prose=True))
    if (origin := letter.origin) is not None:
        exists = origin.partition is not None and cluster.partition(origin.topic, origin.partition) is not None
        show = NoticeAction(tr("Show"), "record", Link.topic(origin.topic), origin) if exists else None
        facts.append(Fact(tr("original"), str(origin), action=show))
    if letter.group:
        link = Link.group(letter.group) if letter.group in cluster.groups else None
        facts.append(Fact(tr("group"), letter.group, Tone.TEXT if link is None else Tone.ACCENT, link))
    return facts


def original_warning(origin: Origin, match: Match | None) -> str:
    """Say why the record at ``origin`` should not be taken for the original. ``match`` is None if there is no record."""
    if match is None:
        return tr("The dead letter's original was not found at {position}.").format(position=origin)
    if match.verdict == "original":
        return ""
    if match.verdict == "other":
        text = tr("The record at {position} is not the dead letter's original. {reason}")
    else:
        text = tr("The record at {position} may not be the dead letter's original. {reason}")
    return text.format(position=origin, reason=tr_message(match.reason))
