"""Reads what a command needs from the user's shell profile and the project's files. This blocks, so it runs in the background."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from kafkalab.cluster.project.default_ports import DefaultPorts
from kafkalab.cluster.project.procfile import Procfile, read_procfile
from kafkalab.ui.bridge.launcher import SavedRun


class Prepared(NamedTuple):
    inherited: Mapping[str, str]
    templates: Mapping[str, str]
    procfile: Procfile | None = None
    """The Procfile as it is now, if the command is one of its services."""
    notices: Sequence[str] = ()


def prepare(saved: SavedRun, procfile: Procfile | None, ports: DefaultPorts) -> Prepared:
    """Return the environment for a command's next start.

    :raises ProcfileError: if the Procfile or its ``.env`` has become invalid, or the service was deleted from it.
    """
    from kafkalab.cluster.project.environment import environment_notices, service_environment
    from kafkalab.common.processes.virtual_environment import in_project
    from kafkalab.ui.bridge.user_environment import user_environment

    if saved.is_log:
        return Prepared({}, {})
    if saved.service is None or procfile is None:
        return Prepared(in_project(user_environment(), saved.spec.directory), {})
    current = read_procfile(procfile.path)
    current.select([saved.service.name])
    inherited, templates = service_environment(current, saved.service.name, user_environment(), ports)
    return Prepared(inherited, templates, current, environment_notices(current, user_environment(), ports))
