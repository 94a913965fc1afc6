"""``kafkalab up``: start a project's own cluster and the services of its Procfile."""

from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from kafkalab.cli.app_start import open_app
from kafkalab.cli.cluster_options import EXIT_USAGE, NOTHING_GIVEN, Given, read_options, takes_cluster_options
from kafkalab.cli.exec import EXIT_NO_CLUSTER, fail
from kafkalab.cli.imports import long_lived_imports
from kafkalab.common.missing_parts import require_window

if TYPE_CHECKING:
    from kafkalab.cluster.options import ClusterOptions
    from kafkalab.cluster.project.procfile import Procfile, ProjectStart


@takes_cluster_options
def up(
    given: Given,
    names: Annotated[list[str] | None, typer.Argument(metavar="[SERVICE]…", help="Services to start (default: all).")] = None,
    file: Annotated[Path, typer.Option("--file", "-f", metavar="FILE", help="File to read.")] = Path("Procfile"),
    is_headless: Annotated[bool, typer.Option("--headless", help="Do not open the app. Print the services' output instead.")] = False,
    is_fresh: Annotated[
        bool, typer.Option("--fresh", help="Delete the project's topics, records, offsets and saved output first.")
    ] = False,
) -> None:
    """Start this directory's own cluster and the services of its Procfile.

    A Procfile has one line for each service, such as "billing: python billing.py". The command named release runs to its end first. The
    cluster address is passed in KAFKA_BOOTSTRAP_SERVERS. Records and offsets are kept for the next start, outside the project.
    """
    from kafkalab.cluster.errors import HostError
    from kafkalab.cluster.project.default_ports import DefaultPorts
    from kafkalab.cluster.project.environment import cluster_port, environment_notices
    from kafkalab.cluster.project.procfile import ProjectStart, read_procfile
    from kafkalab.common.processes.log_format import log_to_stderr

    log_to_stderr("kafkalab up: %(message)s")
    if not is_headless:
        require_window()
    try:
        procfile = read_procfile(file)
        services = procfile.select(names or ())
        ports = DefaultPorts()
        notices = environment_notices(procfile, ports=ports)
        start = ProjectStart(procfile, tuple(service.name for service in services), notices=tuple(notices), ports=ports.chosen)
        if not (is_headless or is_fresh) and given == NOTHING_GIVEN and _start_in_open_window(start):
            return
        port = cluster_port(procfile) if given["port"] is None else given["port"]
        options = _cluster_options(procfile, {**given, "port": port}, is_fresh=is_fresh)
    except HostError as e:
        fail("up", str(e), EXIT_USAGE)
    _say(*notices)
    if not is_headless:
        raise typer.Exit(open_app("up", options, headless_command="up --headless", project=start))
    with long_lived_imports():
        from kafkalab.cli.up_headless import HeadlessProject
    try:
        status = HeadlessProject(procfile, options, ports).run(services)
    except HostError as e:
        fail("up", str(e), EXIT_NO_CLUSTER)
    raise typer.Exit(status)


def _say(*texts: str) -> None:
    for text in texts:
        typer.echo(f"kafkalab up: {text}", err=True)


def _start_in_open_window(start: ProjectStart) -> bool:
    """Ask the project's window to start the services. Return False if it has no window, or a service is running there."""
    from kafkalab.cluster.project.start_request import encode_request
    from kafkalab.cluster.saved.library import default_data_dir, project_folder
    from kafkalab.engine.log.disk.dir_lock import DirLock

    folder = project_folder(start.procfile.directory, default_data_dir())
    if DirLock.holder(folder) is None:
        return False
    try:
        from kafkalab.ui.bridge.one_window import ask_to_start
    except ImportError:  # QtNetwork needs system libraries that may be missing.
        return False
    if not ask_to_start(folder, encode_request(start)):
        return False
    _say(*start.notices, "the services are starting in the project's open window, with that window's environment and .env.")
    return True


def _cluster_options(procfile: Procfile, given: Given, *, is_fresh: bool) -> ClusterOptions:
    """Return the options of the project's cluster, after deleting its data if the user has asked for that."""
    from kafkalab.cluster.saved.library import default_data_dir, project_folder
    from kafkalab.cluster.saved.project_cluster import delete_records
    from kafkalab.engine.log.disk.dir_lock import DirLock

    if is_fresh and given["data_dir"] is not None:
        fail("up", "--fresh deletes only the directory that KafkaLab has chosen. Remove --data-dir.", EXIT_USAGE)
    folder = given["data_dir"] or project_folder(procfile.directory, default_data_dir())
    if DirLock.holder(folder) is not None:
        text = "this project is already running. Start a service in its window or with kafkalab ctl start-application, or close it first."
        fail("up", text, EXIT_NO_CLUSTER)
    if is_fresh:
        # Check the options before anything is deleted.
        read_options("up", given)
        try:
            delete_records(folder)
        except OSError as e:
            fail("up", f"{e.filename} cannot be deleted: {e.strerror}.", EXIT_NO_CLUSTER)
    return read_options("up", {**given, "data_dir": folder})
