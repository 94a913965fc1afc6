"""Determines which application, group and client the application page shows.

The page opens for an application or for a group. Either way, it shows the application together with one of its groups.
"""

from typing import NamedTuple

from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.listings.lags import readers_of
from kafkalab.ui.shell.context import WindowContext


class Shown(NamedTuple):
    """The subject of the application page. A producer has no group, and a group may have no known application."""

    link: Link | None = None
    application: Application | None = None
    group: Group | None = None


def shown_application(context: WindowContext) -> Shown:
    """Return the most recently selected application or group. Defaults to the first application, or else the first group."""
    cluster, latest = context.cluster, context.selection.latest
    link = latest(LinkKind.APPLICATION, LinkKind.GROUP)
    if link is None or not cluster.exists(link):
        if cluster.applications:
            link = Link.application(min(cluster.applications))
        elif cluster.groups:
            link = Link.group(min(cluster.groups))
        else:
            return Shown()
    if link.kind is LinkKind.GROUP:
        group, previous = cluster.groups[link.name], latest(LinkKind.APPLICATION)
        owners = _applications_of(cluster, group)
        only = owners[0] if len(owners) == 1 else None
        return Shown(link, next((owner for owner in owners if owner.link == previous), only), group)
    application = cluster.applications[link.name]
    groups, previous = [cluster.groups[name] for name in application.groups if name in cluster.groups], latest(LinkKind.GROUP)
    return Shown(link, application, max(groups, key=lambda group: (group.link == previous, bool(group.members)), default=None))


def shown_group(context: WindowContext) -> Group | None:
    """Return the group that the application page shows."""
    return shown_application(context).group


def _applications_of(cluster: ClusterModel, group: Group) -> list[Application]:
    names = sorted({cluster.application_of(member) for member in group.members} & cluster.applications.keys())
    return readers_of(cluster, group.group_id) or [cluster.applications[name] for name in names]
