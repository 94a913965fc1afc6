"""Shortens an entry to one sentence, for the banner and the time strip. Its card in *Findings* has the whole text."""

from typing import Final

from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.engine.telemetry.frameworks import is_streams_topic
from kafkalab.ui.language import tr_message
from kafkalab.ui.model.listings.skips import skipped_ms
from kafkalab.ui.model.ranking.entry import Entry

SENTENCE_LENGTH_MAX: Final = 130
OWN_ID_LENGTH_MAX: Final = 30
"""A longer client ID was probably generated."""


def brief_sentence(entry: Entry, text: str) -> str:
    """Return the first sentence of an entry's text. If that is long or has generated names, return the title of its finding instead."""
    if entry.evidence is not None or not entry.findings:
        return text
    finding = entry.findings[0]
    sentence, separator, _ = text.partition(". ")
    sentence += separator.rstrip()
    if len(sentence) <= SENTENCE_LENGTH_MAX and not any(name in sentence for name in _generated_names(finding)):
        return sentence
    # A status says how certain it is, which the title of its possible cause does not.
    return f"{entry.title}: {entry.label if entry.is_status else tr_message(finding.title)}"


def event_ms(entry: Entry) -> float:
    """Return the time of what an entry's sentence reports. Of several losses, that is the latest."""
    if entry.is_status or entry.evidence is not None or not entry.findings:
        return entry.since_ms
    return skipped_ms(entry.findings[0]) or entry.since_ms


def _generated_names(finding: Finding) -> list[str]:
    names = [finding.topic] if is_streams_topic(finding.topic) else []
    if len(finding.client_id) > OWN_ID_LENGTH_MAX and finding.client_id != finding.application:
        names.append(finding.client_id)
    return names
