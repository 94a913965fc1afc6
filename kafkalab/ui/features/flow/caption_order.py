"""Decides which captions apply to the Flow diagram, and in which order. Does not use Qt."""

from collections.abc import Sequence
from typing import Final

from kafkalab.analysis.ranking import Rank
from kafkalab.ui.features.flow.caption import Caption, CaptionKind, Subject
from kafkalab.ui.features.flow.caption_cluster import FAULT_RULES, broker_back, cluster_notice, controller_news, healthy
from kafkalab.ui.features.flow.caption_groups import group_news
from kafkalab.ui.features.flow.caption_logs import log_news, partition_added
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.states import MARKS, Tone

_SETTLED_FAULTS: Final = (CaptionKind.FAILED_OVER, CaptionKind.BROKER_OFFLINE)


def _fault(subject: Subject) -> Caption | None:
    return next(filter(None, (rule(subject) for rule in FAULT_RULES)), None)


def withheld() -> Caption:
    return Caption(CaptionKind.WITHHELD, tr("Producers write records to topics, and consumers read them from there."))


def lesson_caption(subject: Subject) -> Caption:
    """Tell what has just happened, without the diagnoses, remedies and election forecasts that a lesson may ask for."""
    fault = _fault(subject)
    outcome = fault._replace(actions=()) if fault is not None and fault.kind in _SETTLED_FAULTS else None
    return partition_added(subject) or group_news(subject).change or outcome or log_news(subject) or withheld()


def captions_of(subject: Subject, diagnoses: Sequence[Caption] = ()) -> list[Caption]:
    """Return at least one caption, starting with the one to show. ``diagnoses`` come from other features, such as the findings."""
    fault = _fault(subject)
    groups = group_news(subject)
    change = partition_added(subject) or groups.change
    taught = {link for caption in groups if caption is not None for link in caption.about}
    if not subject.is_project:
        diagnoses = [caption for caption in diagnoses if not caption.about or not caption.about <= taught]
    controllers = controller_news(subject)
    has_controller_fault = controllers is not None and controllers.tone in MARKS
    problems = [caption for caption in diagnoses if caption.tone in MARKS]
    hints = [caption for caption in diagnoses if caption.tone not in MARKS]
    if fault is not None or has_controller_fault:
        captions = [fault, controllers if has_controller_fault else None, *problems, *hints]
        if not subject.is_project and (fault is None or fault.kind in _SETTLED_FAULTS):
            # A countdown cannot wait, but a rebalance that follows a failover must not hide it.
            captions.insert(0 if change is not None and change.kind is CaptionKind.SILENT_MEMBER else 2, change)
    elif problems and subject.is_project:
        # The caption's counter then agrees with the top bar's.
        captions = [cluster_notice(subject), *problems, *hints]
    else:
        news = change or broker_back(subject) or controllers or groups.state
        captions = [cluster_notice(subject), *problems, news, *hints]
    found = [caption for caption in captions if caption is not None]
    if subject.cluster.outage_rank is not Rank.ERROR:
        # A crash is worse than an outage through which the cluster keeps working.
        found.sort(key=lambda caption: not (caption in problems and caption.tone is Tone.ERROR))
    return found or [log_news(subject) or healthy(subject)]
