"""Explains a missing output record by the status of the applications that should have led to it."""

from collections.abc import Collection, Sequence

from kafkalab.analysis.telemetry.applications import ApplicationSummary


def topics_read(summary: ApplicationSummary) -> set[str]:
    """Return the topics that an application has fetched from or subscribed to."""
    consumers = (consumer for instance in summary.instances for consumer in instance.consumers)
    return {reads.topic for reads in summary.reads}.union(*(consumer.topics for consumer in consumers))


def applications_between(summaries: Sequence[ApplicationSummary], inputs: Collection[str], output: str) -> list[ApplicationSummary]:
    """Return the applications that read the input topics or anything written from them, and those that write the output topic.

    If there are none, return all consumers: an application that has never written the output may still be the one that should.
    """
    reached, found = set(inputs), set[str]()
    while added := [summary for summary in summaries if summary.key not in found and topics_read(summary) & reached]:
        found.update(summary.key for summary in added)
        reached.update(writes.topic for summary in added for writes in summary.writes if writes.topic != output)
    found.update(summary.key for summary in summaries if any(writes.topic == output for writes in summary.writes))
    return [summary for summary in summaries if (summary.key in found if found else topics_read(summary))]
