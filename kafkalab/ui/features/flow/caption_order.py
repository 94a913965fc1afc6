"""Decides which captions apply to the Flow diagram, and in which order. Does not use Qt."""

from __future__ import annotations

from collections.abc import Sequence

from kafkalab.analysis.ranking import Rank
from kafkalab.ui.features.flow.caption import Caption, Subject
from kafkalab.ui.features.flow.caption_cluster import FAULT_RULES, broker_back, cluster_notice, controller_news, healthy
from kafkalab.ui.features.flow.caption_groups import group_news
from kafkalab.ui.model.core.states import MARKS, Tone


def captions_of(subject: Subject, diagnoses: Sequence[Caption] = ()) -> list[Caption]:
    """Return at least one caption, starting with the one to show. ``diagnoses`` come from other features, such as the findings."""
    fault = next(filter(None, (rule(subject) for rule in FAULT_RULES)), None)
    controllers = controller_news(subject)
    has_controller_fault = controllers is not None and controllers.tone in MARKS
    problems = [caption for caption in diagnoses if caption.tone in MARKS]
    hints = [caption for caption in diagnoses if caption.tone not in MARKS]
    if fault is not None or has_controller_fault:
        captions = [fault, controllers if has_controller_fault else None, *problems, *hints]
    elif problems and subject.is_project:
        # The caption's counter then agrees with the top bar's.
        captions = [cluster_notice(subject), *problems, *hints]
    else:
        captions = [cluster_notice(subject), *problems, broker_back(subject) or controllers or group_news(subject), *hints]
    found = [caption for caption in captions if caption is not None]
    if subject.cluster.outage_rank is not Rank.ERROR:
        # A crash is worse than an outage through which the cluster keeps working.
        found.sort(key=lambda caption: not (caption in problems and caption.tone is Tone.ERROR))
    return found or [healthy(subject)]
