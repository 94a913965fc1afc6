"""Adds the actions that open a project's Procfile and write one."""

import os
from dataclasses import replace
from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QMessageBox

from kafkalab.analysis.remembered import RememberedRun
from kafkalab.cluster.project.procfile import FILE_NAME, ProcfileError, ProjectStart, read_procfile
from kafkalab.ui.bridge.files import replace_file
from kafkalab.ui.bridge.saved_clusters import Switch
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENTS
from kafkalab.ui.widgets.actions import Action
from kafkalab.ui.widgets.basic import warning_box
from kafkalab.ui.widgets.saving import ask_directory, write_failure


def add_procfile_actions(context: WindowContext) -> None:
    def ask_for_project() -> None:
        ask_directory(context.window, tr("Choose the directory that has the Procfile"), Path.home(), partial(open_project, context))

    def ask_for_place() -> None:
        ask_directory(context.window, tr("Choose the project's directory"), _common_directory(context), partial(save_procfile, context))

    context.registry.add(
        Action(
            "runs.open_project",
            tr("Open project…"),
            ask_for_project,
            menu="File",
            order=11,
            tip=tr("Opens a directory's own cluster, and lists the services of its Procfile"),
            is_offered=lambda: context.services.clusters is not None,
        ),
        Action(
            "runs.save_procfile",
            tr("Save as Procfile…"),
            ask_for_place,
            menu="Clients",
            submenu=tr("Run", "program"),
            order=15,
            on=[CLIENTS],
            tip=tr("Writes the commands from Run… to a file that kafkalab up starts, and that you can share"),
            why_not=lambda: "" if _commands(context) else tr("Run a program first."),
            is_offered=context.manages_cluster,
        ),
    )


def open_project(context: WindowContext, directory: Path) -> None:
    """Open a project's cluster without starting any of its services."""
    from kafkalab.cluster.project.environment import cluster_port

    switcher = context.services.clusters
    assert switcher is not None, "the action is offered"
    try:
        procfile = read_procfile(directory)
        port = cluster_port(procfile)
    except ProcfileError as error:
        warning_box(context.window, tr_message(str(error))).open()
        return
    entry = switcher.library.of_project(procfile.directory, port)
    if entry.key == switcher.current.key:
        context.services.launcher.set_procfile(procfile)
        context.show_page(CLIENTS, "all")
    else:
        switcher.request(Switch(replace(entry, project=ProjectStart(procfile))))


def save_procfile(context: WindowContext, directory: Path) -> None:
    """Write the commands to a directory's Procfile. If it has one, ask first."""
    path = directory / FILE_NAME
    if not os.path.lexists(path):
        _write(context, path)
        return
    box = warning_box(context.window, tr("{path} already exists. Replace it?").format(path=path))
    box.addButton(tr("Replace"), QMessageBox.ButtonRole.DestructiveRole).clicked.connect(lambda: _write(context, path))
    box.setDefaultButton(box.addButton(tr("Cancel"), QMessageBox.ButtonRole.RejectRole))
    box.open()


def _write(context: WindowContext, path: Path) -> None:
    from kafkalab.cluster.project.writing import procfile_of

    labels = {name: application.label for name, application in context.cluster.applications.items()}
    written = procfile_of(_commands(context), labels, path.parent)
    try:
        replace_file(path, written.text.encode(errors="replace"))
    except OSError as error:
        warning_box(context.window, write_failure(path, error)).open()
        return
    sentences = [tr("Saved {path}. Start it with kafkalab up.").format(path=path)]
    if written.left_out:
        text = tr("These variables were left out, because they may be secret. Put them in .env: {names}")
        sentences.append(text.format(names=", ".join(written.left_out)))
    context.tell(" ".join(sentences))


def _commands(context: WindowContext) -> list[RememberedRun]:
    return [saved.spec for saved in context.services.launcher.saved if saved.is_approved and not saved.is_log]


def _common_directory(context: WindowContext) -> Path:
    directories = [spec.directory for spec in _commands(context)]
    try:
        return Path(os.path.commonpath(directories))
    except ValueError:  # They are on different drives.
        return Path(directories[0])
