"""Builds the Windows bundle, installer and portable archive. With mingw and NSIS, this also works on Linux."""

import re
import shlex
import shutil
import sys
from pathlib import Path
from typing import Final

import bundle
import icons
import libraries
import licences
from windows import own_files, sign

from kafkalab.cli.tools.launchers import write_launchers

HERE: Final = Path(__file__).resolve().parent
GCC: Final = "x86_64-w64-mingw32-gcc"
WINDRES: Final = "x86_64-w64-mingw32-windres"
PARTS: Final = bundle.BUILD / "windows-parts"
"""Build files that are not part of the bundle."""
DATA_FOLDER: Final = r"$LOCALAPPDATA\kafkalab"
"""Where the app keeps clusters and settings."""


def build(dist: Path) -> list[Path]:
    """Build the bundle, the installer and the portable archive."""
    _make_program()
    name = f"KafkaLab-{bundle.version()}-windows-x64"
    return [make_setup(bundle.WINDOWS.folder, dist / f"{name}-setup.exe"), _make_archive(dist / f"{name}.zip", name)]


def build_for_trial(path: Path) -> Path:
    """Build a test installer. It is larger than the regular installer, but takes only seconds to pack."""
    _make_program()
    return make_setup(bundle.WINDOWS.folder, path, "-DFOR_TRIAL")


def _make_program() -> None:
    bundle.make_bundle(bundle.WINDOWS)
    PARTS.mkdir(parents=True, exist_ok=True)
    _make_launchers(PARTS)
    libraries.require_all(bundle.WINDOWS.folder, from_system=libraries.FROM_WINDOWS)
    licences.collect(bundle.WINDOWS.folder)


def _version_numbers(separator: str) -> str:
    numbers = re.findall(r"\d+", bundle.version())[:4]
    return separator.join([*numbers, *["0"] * (4 - len(numbers))])


def _make_launchers(work: Path) -> None:
    icons.ico(work / "kafkalab.ico")
    shutil.copy(HERE / "kafkalab.manifest", work)
    version = (f'-DVERSION_TEXT="{bundle.version()}"', f"-DVERSION_NUMBERS={_version_numbers(',')}")
    resources = work / "resources.o"
    # windres passes its definitions through a shell, so the quotes must be escaped.
    quoted = version[0].replace('"', r"\"")
    bundle.run(WINDRES, quoted, version[1], "-I", work, "-o", resources, HERE / "resources.rc")
    folder = bundle.WINDOWS.folder
    (folder / "bin").mkdir()
    common = ("-O2", "-s", "-municode", "-Wall", f'-DPYTHON_DLL=L"{bundle.WINDOWS_PYTHON_DLL}"', HERE / "launcher.c", resources)
    bundle.run(GCC, "-mwindows", "-DWINDOWED", *common, "-o", folder / "KafkaLab.exe")
    bundle.run(GCC, *common, "-o", folder / "bin" / "kafkalab.exe")
    if sign.is_wanted():
        sign.sign(folder / "KafkaLab.exe", folder / "bin" / "kafkalab.exe")
    write_launchers(folder / "bin", program="kafkalab.exe", windows=True)


def make_setup(folder: Path, path: Path, *options: str) -> Path:
    """Pack a directory into an installer."""
    path.parent.mkdir(parents=True, exist_ok=True)
    # The installer tracks only files, so it would never remove an empty directory.
    for inner in sorted(folder.rglob("*"), reverse=True):
        if inner.is_dir() and not any(inner.iterdir()):
            inner.rmdir()
    icon = icons.ico(PARTS / "kafkalab.ico")
    own_files.write_lists(folder, PARTS)
    values = {
        "VERSION": bundle.version(),
        "VERSION_NUMBERS": _version_numbers("."),
        "BUNDLE": folder,
        "LISTS": PARTS,
        "ICON": icon,
        "DATA": DATA_FOLDER,
        "OUT": path,
    }
    if sign.is_wanted():
        values["SIGN"] = shlex.join([sys.executable, sign.__file__])
    bundle.run("makensis", "-V2", "-WX", *options, *(f"-D{name}={value}" for name, value in values.items()), HERE / "setup.nsi")
    if sign.is_wanted():
        sign.sign(path)
    return path


def _make_archive(path: Path, name: str) -> Path:
    folder = bundle.WINDOWS.folder
    staged = folder.with_name("windows-archive") / name
    shutil.rmtree(staged.parent, ignore_errors=True)
    staged.parent.mkdir()
    folder.rename(staged)
    try:
        shutil.make_archive(str(path.with_suffix("")), "zip", staged.parent, name)
    finally:
        staged.rename(folder)
        staged.parent.rmdir()
    return path
