"""Starts a project's own cluster afresh."""

from pathlib import Path

from kafkalab.analysis.remembered import RememberedProject
from kafkalab.cluster.data_dir.json_file import UnusableFile
from kafkalab.cluster.data_dir.project_file import FILE_NAME, encode_project, read_project
from kafkalab.cluster.saved.folders import delete_cluster
from kafkalab.cluster.secure.folder import write_file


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
