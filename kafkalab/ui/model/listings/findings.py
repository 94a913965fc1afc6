"""Filters the detected problems (findings) by application or group."""

import re
from collections.abc import Mapping
from functools import partial
from typing import TYPE_CHECKING

from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.common.texts import edited
from kafkalab.ui.language import tr_message
from kafkalab.ui.model.core.links import Link, LinkKind

if TYPE_CHECKING:
    from kafkalab.ui.model.cluster import ClusterModel


def link_of(finding: Finding) -> Link:
    """Return the :class:`Link` that identifies a finding. The finding's buttons pass this object to their handlers."""
    return Link(LinkKind.FINDING, name=repr(finding.key))


def labeled_text(cluster: ClusterModel, finding: Finding) -> str:
    """Return a finding's translated text, with each application's name replaced by its label."""
    return _with_labels(_labels_in(cluster, finding), tr_message(finding.text))


def labeled_message(cluster: ClusterModel, finding: Finding) -> str:
    """Like :func:`labeled_text`, but the text is not translated yet."""
    return edited(finding.text, partial(_with_labels, _labels_in(cluster, finding)))


def owner_label(cluster: ClusterModel, finding: Finding) -> str:
    """Return the label of a finding's service, or else of its application."""
    owner = cluster.applications.get(cluster.owner_of(finding))
    return owner.label if owner is not None and owner.service else cluster.label_of(finding.application)


def _labels_in(cluster: ClusterModel, finding: Finding) -> dict[str, str]:
    others = (name for name in cluster.applications if name in finding.text)
    return {name: cluster.label_of(name) for name in (finding.application, *others)} | {finding.application: owner_label(cluster, finding)}


def _with_labels(labels: Mapping[str, str], text: str) -> str:
    for name, label in labels.items():
        # A client id that equals the label would only repeat it.
        if found := re.search(rf"(?<!\S){re.escape(name)}(?![\w.-]*\w)(?: \({re.escape(label)}\))?", text, flags=re.ASCII):
            # A later mention can be a topic or a file, unless a client id follows it.
            rest = text[found.end() :].replace(f" {name} (", f" {label} (")
            text = text[: found.start()] + label + rest
    return text


def unresolved(cluster: ClusterModel) -> list[Finding]:
    """The unresolved findings, most urgent first."""
    return [finding for finding in cluster.findings if not finding.is_resolved]


def of_application(cluster: ClusterModel, name: str) -> list[Finding]:
    """Return an application's unresolved findings, most urgent first. If the name is empty, return the cluster-wide findings."""
    return [finding for finding in unresolved(cluster) if cluster.owner_of(finding) == name]


def of_group(cluster: ClusterModel, group_id: str) -> Finding | None:
    """Return the most urgent problem detected for a group or its members.

    For some problems, the application and client id are known but the group is not. Such a problem is attributed to this group only if the
    application does not use that client id outside the group.
    """
    if not (findings := unresolved(cluster)):
        return None
    members = {(cluster.application_of(member), member.client_id) for member in cluster.groups[group_id].members}
    for finding in findings:
        is_about_member = not finding.group and (finding.application, finding.client_id) in members
        if finding.group == group_id or (is_about_member and not _has_client_outside(cluster, finding, group_id)):
            return finding
    return None


def _has_client_outside(cluster: ClusterModel, finding: Finding, group_id: str) -> bool:
    keys = (key for client in cluster.clients.values() if client.group_id != group_id for key in client.connections)
    levels = (cluster.connections[key].level for key in keys)
    return any((level.application, level.client_id) == (finding.application, finding.client_id) for level in levels)
