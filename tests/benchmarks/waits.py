"""Measures the CPU time that the app takes to change its theme and to open a recording.

python -m tests.benchmarks.waits [RECORDING]

To measure another checkout, run this file from that checkout's root directory, in its environment:

PYTHONPATH=. python PATH/TO/waits.py RECORDING
"""

import argparse
import time
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from tests.benchmarks.window_figures import Steps, run_program, until, until_ready

if TYPE_CHECKING:
    from kafkalab.ui.app import DesktopApp
    from kafkalab.ui.main_window import MainWindow

PAINT_S = 0.3
"""The time allowed for a page to be laid out and painted."""


def change_theme(window: MainWindow, name: str) -> Steps:
    choices = ("dark", "light", "dark", "light")
    began_s = time.thread_time()
    for choice in choices:
        window.set_theme_choice(choice)
        yield PAINT_S
    print(f"theme change, {name:24} {(time.thread_time() - began_s) / len(choices):5.2f} s", flush=True)


def open_file(program: DesktopApp, path: Path) -> Steps:
    from kafkalab.analysis.recording.file import open_recording

    began_s = time.process_time()
    recording = open_recording(path)
    opened = program.window.context.services.show_recording(path, recording, None)
    yield from until(lambda: not opened.feed.is_reading)
    print(f"opening a recording of {(recording.end_ms - recording.start_ms) / 60_000:.0f} minutes {time.process_time() - began_s:5.2f} s")
    opened.window.leave()


def course(options: argparse.Namespace, program: DesktopApp) -> Steps:
    window = program.window
    yield from until_ready(program)
    if options.recording:
        yield from open_file(program, options.recording)
    else:
        program.gateway.start_workload()
        yield from until(lambda: program.cluster.fetch_rate)
        program.gateway.stop_workload()
        yield from change_theme(window, "first screen")
        first = window.stage.current, window.stage.tab.key
        for page, tab in [*((page, tab) for page, tabs in window.stage.tabs.items() for tab in tabs), first]:
            window.stage.show_page(page, tab)
            yield
        yield PAINT_S
        yield from change_theme(window, "after opening every tab")
    window.leave()


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("recording", nargs="?", type=Path, help="open this file instead of changing the theme")
    run_program(partial(course, parser.parse_args()))
