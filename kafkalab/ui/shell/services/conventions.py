"""Lets every feature that writes records follow a topic's partitioner and schemas."""

from kafkalab.analysis.findings.partitioners import likely_hashes
from kafkalab.records.writing.conventions import TopicSurvey
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.formats import formats_of


def survey_of(context: WindowContext, topic: str) -> TopicSurvey:
    """Collect what the window knows about a topic, for a background job that finds the topic's conventions."""
    access = context.gateway.access()
    summaries = filter(None, (application.summary for application in context.cluster.applications.values()))
    return TopicSurvey(access.bootstrap_servers, access.security, topic, formats_of(context).registry, likely_hashes(summaries, topic))
