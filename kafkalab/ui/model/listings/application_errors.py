"""Finds the errors that brokers have returned to an application."""

from typing import Final, NamedTuple

from kafkalab.analysis.error_catalog import is_retried
from kafkalab.engine.telemetry.requests import GivenError
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.listings.client_entries import newest_error

_TOPIC_LOOKUP: Final = ("Metadata", "UNKNOWN_TOPIC_OR_PARTITION")


class ClientError(NamedTuple):
    """An error, and the client that received it."""

    client_id: str
    given: GivenError


def is_overcome(cluster: ClusterModel, application: Application | None, given: GivenError) -> bool:
    """Whether clients retry after this error, and the application has since written or fetched records without having any rejected."""
    if (given.api, given.error) == _TOPIC_LOOKUP:
        # A failed lookup no longer matters once the topic exists. The lookup itself may have created it.
        return given.subject in cluster.topics
    if application is None or application.summary is None or application.shown_status().is_notable:
        return False
    return (
        is_retried(given) and application.progress_ms > given.last_ms and not any(writes.rejected for writes in application.summary.writes)
    )


def last_error(cluster: ClusterModel, application: Application) -> ClientError | None:
    """Return the most recent error received by an application's running instances. If none are running, the last instance that ran is used.
    Errors that correct applications also receive, such as REBALANCE_IN_PROGRESS, are ignored, and so are errors that a retry has overcome.
    """
    instances = application.instances or (application.latest_instance,)
    levels = [cluster.connections[key].level for key in application.connections if key in cluster.connections]
    for closed in cluster.closed_connections.with_errors:
        owner = cluster.listed_name(closed.level.application, instance=closed.level.instance)
        if closed.level.instance in instances and owner == application.name:
            levels.append(closed.level)
    given = newest_error(levels)
    if given is None or is_overcome(cluster, application, given):
        return None
    return ClientError(next(level.client_id for level in levels if given in level.errors), given)
