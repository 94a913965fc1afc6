"""Chooses the directory and the port of a project's own cluster."""

from dataclasses import replace
from pathlib import Path

from kafkalab.analysis.remembered import RememberedProject
from kafkalab.engine.common.endpoints import LOCALHOST
from kafkalab.engine.common.texts import translatable
from kafkalab.lab.data_dir.json_file import UnusableFile
from kafkalab.lab.data_dir.project_file import FILE_NAME, encode_project, read_project
from kafkalab.lab.options import ClusterOptions
from kafkalab.lab.plan.ports import is_port_free, propose_port
from kafkalab.lab.saved.folders import delete_cluster
from kafkalab.lab.secure.folder import write_file


def with_free_port(options: ClusterOptions) -> tuple[ClusterOptions, str]:
    """Move a cluster whose ports are taken to nearby ones. Return its options, and a warning if they have changed."""
    port = options.port
    if not port:
        return options, ""
    host = options.host or LOCALHOST
    span = range(options.brokers)
    busy = next((port + offset for offset in span if not is_port_free(host, port + offset)), None)
    if busy is None or (free := propose_port(host, port, span)) is None:
        return options, ""
    text = translatable(
        "Port {busy} is in use, so this cluster is on port {free}. A program that has port {port} in its code or its configuration "
        "does not reach this cluster, and may silently use another one."
    )
    return replace(options, port=free), text.format(busy=busy, free=free, port=port)


def delete_records(folder: Path) -> None:
    """Delete a project's cluster, but keep the commands that the user has added in the app.

    :raises HostError: if the cluster is running.
    :raises OSError: if a file cannot be deleted.
    """
    try:
        project = read_project(folder)
    except UnusableFile:
        project = None
    delete_cluster(folder)
    if project is not None and project.runs:
        folder.mkdir(exist_ok=True)
        write_file(folder / FILE_NAME, encode_project(RememberedProject(runs=project.runs)))
