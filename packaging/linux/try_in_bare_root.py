"""Tests the Linux packages on a minimal Debian 12 system, and compares their startup time with running from a source checkout.

``make try-linux`` runs this script as root on the output of ``make installers``. Each step prints a line, and the script exits at the first
failure. ``--journey`` runs only the steps in ``journey.py``, with the Debian package.
"""

import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path
from statistics import median
from typing import Final

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

import bundle  # requires the sys.path entry added above
import journey
import keyboard
import make_installers
import try_program
from linux import bare_root
from linux.bare_root import ROOT, in_root
from linux.computer import Debian
from trial import EXERCISE, STEP_TIMEOUT_S, Screen, done, require, solve_exercise, until

from kafkalab.version import __version__

JOURNEY: Final = "--journey"
STARTS: Final = 5
START_RATIO_MAX: Final = 1.3
CLUSTER: Final = ROOT / "root" / ".local" / "share" / "kafkalab" / "cluster"
"""The app's cluster directory."""


def start_to_painted_s(command: Sequence[str | Path]) -> float:
    """Open and close the app, and return the time from startup until its window was painted."""
    with Screen() as screen, tempfile.TemporaryDirectory() as home:
        environment = {"PATH": os.environ["PATH"], "HOME": home, "DISPLAY": screen.display, "KAFKALAB_PORT": "0"}
        began = time.monotonic()
        program = subprocess.Popen([*command], env=environment, cwd="/", stderr=subprocess.PIPE, text=True)
        until(screen.is_painted, f"{command} did not show a window", interval_s=0.02)
        took_s = time.monotonic() - began
        program.send_signal(signal.SIGTERM)
        _, said = program.communicate(timeout=STEP_TIMEOUT_S)
        require(program.returncode == 0, f"{command} exited with status {program.returncode}: {said[-500:]}")
    return took_s


def use(program: str, picture: Path) -> None:
    """Run a cluster, and open the app."""
    try_program.main(*in_root(program))
    commits_before = try_program.commits(CLUSTER)
    with Screen() as screen:
        window = subprocess.Popen(in_root(f"DISPLAY={screen.display}", program), stderr=subprocess.DEVNULL)
        until(screen.is_painted, f"{program} did not show a window")
        until(lambda: try_program.commits(CLUSTER) > commits_before, "the app's demo traffic did not start")
        screen.picture().save(picture)
        window.send_signal(signal.SIGTERM)
        require(window.wait(STEP_TIMEOUT_S) == 0, f"{program} exited with status {window.returncode}")
    refused = subprocess.run(in_root(program), capture_output=True, text=True, check=False)
    require(
        refused.returncode == 1 and "no display" in refused.stderr, f"unexpected result when starting without a display: {refused.stderr}"
    )


def try_exercise(program: str) -> None:
    """Pass an exercise on a system that has no Python of its own."""
    folder = f"/tmp/{EXERCISE}"
    bundle.run(*in_root(program, "exercise", "start", EXERCISE, "--folder", folder))
    solve_exercise(ROOT / "tmp" / EXERCISE)
    bundle.run(*in_root(program, "exercise", "check", "--folder", folder))
    done("an exercise passed with the bundled Python")


def try_archive(archive: Path) -> Path:
    """Unpack and test the archive in the minimal system, and return the executable's path."""
    bundle.run("tar", "-xf", archive, "-C", ROOT / "opt")
    (program,) = (ROOT / "opt").glob("*/kafkalab")
    (python,) = program.parent.rglob(bundle.LINUX.python)
    shutil.copy(bundle.ROOT / "packaging" / "import_all.py", ROOT / "tmp")
    bundle.run(*in_root(f"LD_LIBRARY_PATH=/{program.parent.relative_to(ROOT)}/lib", f"/{python.relative_to(ROOT)}", "/tmp/import_all.py"))
    use(f"/{program.relative_to(ROOT)}", bundle.BUILD / "archive.png")
    try_exercise(f"/{program.relative_to(ROOT)}")
    done("the archive ran on a system with no extra packages")
    return program


def try_package(package: Path) -> None:
    """Take the journey with the Debian package."""
    computer = Debian(package)
    try:
        journey.run(computer, bundle.BUILD / "journey-linux")
    finally:
        computer.shut_down()


def compare_starts(program: Path) -> None:
    """Check that the packaged app opens its window about as fast as the source checkout."""
    commands = {"checkout": [Path(sys.executable).with_name("kafkalab")], "packed": [program]}
    took_s: dict[str, list[float]] = {name: [] for name in commands}
    for _ in range(STARTS):
        for name, command in commands.items():
            took_s[name].append(start_to_painted_s(command))
    checkout_s, packed_s = (median(took_s[name]) for name in commands)
    ratio = packed_s / checkout_s
    words = f"time to first paint: {packed_s:.2f} s packaged, {checkout_s:.2f} s from source (ratio {ratio:.2f})"
    require(ratio <= START_RATIO_MAX, words)
    done(words)


def main(arguments: list[str]) -> None:
    """Run all steps."""
    archive = make_installers.DIST / f"KafkaLab-{__version__}-linux-x64.tar.gz"
    package = make_installers.DIST / f"kafkalab_{__version__}_amd64.deb"
    require(archive.exists() and package.exists(), "the Linux packages have not been built: run make installers ARGS=linux")
    make_installers.install_tools({**bare_root.TOOLS, **keyboard.TOOLS})
    bare_root.create()
    done("created a minimal root file system")
    if JOURNEY not in arguments:
        compare_starts(try_archive(archive))
    try_package(package)


if __name__ == "__main__":
    main(sys.argv[1:])
