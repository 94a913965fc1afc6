"""Opens the desktop app for a command, or explains why it cannot be opened."""

import os
from typing import TYPE_CHECKING, Any, Final

import typer

from kafkalab.cli.imports import long_lived_imports

if TYPE_CHECKING:
    from kafkalab.cluster.options import ClusterOptions
    from kafkalab.ui.model.core.attachment import Attachment

EXIT_FAILED: Final = 1


def open_app(
    command: str, options: ClusterOptions | Attachment, *, headless_command: str = "serve", follows_command: bool = False, **settings: Any
) -> int:
    """Run the app and return the exit status. ``settings`` are passed to :func:`kafkalab.ui.app.run`."""
    from kafkalab.cli.display import no_display, no_qt

    def explain(why: str) -> int:
        typer.echo(f"kafkalab {command}: {why}", err=True)
        return EXIT_FAILED

    if (why := no_display(os.environ, headless_command)) is not None:
        return explain(why)
    from kafkalab.cluster.options import ClusterOptions
    from kafkalab.lab.remote_host import start_host_process

    # Start the process that hosts the cluster now, so that it can load the engine while this process loads the UI.
    process = start_host_process() if isinstance(options, ClusterOptions) else None
    try:
        with long_lived_imports():
            from kafkalab.ui.app import run as run_window
    except ImportError as error:
        if (why := no_qt(error, headless_command)) is None:
            raise
        if process is not None:
            process.close()
        return explain(why)

    from kafkalab.ui.app.command_follower import follow_command

    on_shown = (lambda session: follow_command(session.window.context)) if follows_command else None
    return run_window(options, process=process, on_shown=on_shown, **settings)
