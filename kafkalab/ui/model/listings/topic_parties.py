"""Lists the applications and groups that write to or read from a topic."""

from collections.abc import Iterable
from typing import NamedTuple

from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Sign
from kafkalab.ui.model.listings.tools import is_tool


class Party(NamedTuple):
    """An application, or a group whose application is unknown."""

    label: str
    link: Link
    sign: Sign


def producers_of(cluster: ClusterModel, topic: str, *, hides_status: bool = False) -> list[Party]:
    """Return the applications that have written to a topic."""
    return _parties((application for application in cluster.applications.values() if topic in application.writes), hides_status)


def consumers_of(cluster: ClusterModel, topic: str, *, hides_status: bool = False) -> list[Party]:
    """Return the applications that read a topic, followed by the other groups that have a position in it."""
    readers = [application for application in cluster.applications.values() if topic in application.reads]
    known = {group_id for application in readers for group_id in application.groups}
    groups = (group for name, group in cluster.groups.items() if name not in known and any(tp.topic == topic for tp in group.partitions))
    return [*_parties(readers, hides_status), *sorted(Party(group.group_id, group.link, group.sign) for group in groups)]


def _parties(applications: Iterable[Application], hides_status: bool) -> list[Party]:
    ordered = sorted(applications, key=lambda application: (is_tool(application), not application.is_running, application.label))
    return [Party(application.label, application.link, application.shown_status(is_hidden=hides_status).sign) for application in ordered]
