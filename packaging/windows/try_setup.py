"""Checks under Wine that the installer and uninstaller remove only KafkaLab's files. The test installers contain a few small files."""

import shutil
from collections.abc import Mapping
from pathlib import Path
from typing import Final

import bundle
from trial import done, require, until
from windows import build, wine
from windows.own_files import LIST, PACKAGES
from windows.wine import Program

FOREIGN_FOLDER: Final = 5
"""The exit status of the installer and uninstaller for a directory that does not belong to KafkaLab."""
RUNS: Final = 3
"""Their exit status if KafkaLab is running."""
CLUSTERS_LEFT: Final = 6
OLD_PYTHON: Final = "python/python313.dll"
WAITS: Final = """
#include <stdio.h>
int main(void) { puts("running"); fflush(stdout); getchar(); puts("OK exit"); }
"""
COMMON: Final = ("KafkaLab.exe", "bin/kafkalab.exe", "licenses/kafkalab/LICENSE", "python/Lib/os.py", f"{PACKAGES}kafkalab/version.py")
OLD: Final = dict.fromkeys((*COMMON, OLD_PYTHON, "bin/kafka-topics.sh", f"{PACKAGES}lark/parsers/earley.pyc"), "old")
NEW: Final = dict.fromkeys((*COMMON, "python/python314.dll", "bin/kafka-newer.sh"), "new")
UNLISTED: Final = {
    **OLD,
    "uninstall.exe": "old",
    "python/Lib/__pycache__/os.cpython-313.pyc": "old",
    "licenses/lark/LICENSE": "old",
    f"{PACKAGES}lark-1.0.dist-info/licenses/LICENSE": "old",
    f"{PACKAGES}lark-1.0.dist-info/RECORD": "lark/parsers/earley.py,sha256=0,3\nlark-1.0.dist-info/licenses/LICENSE,,\n"
    "../../../notes.txt,,\nlark-1.0.dist-info/RECORD,,\n",
    f"{PACKAGES}kafkalab/__pycache__/version.cpython-313.pyc": "old",
    f"{PACKAGES}kafkalab-0.1.0.dist-info/RECORD": "kafkalab/version.py,,\nkafkalab-0.1.0.dist-info/RECORD,,\n",
}
"""The file layout created by installers up to 1897e5f."""
USERS: Final = {
    **dict.fromkeys(("notes.txt", "bin/my tool.bat", "new/draft.txt", "python/메모.txt", "licenses/bought.txt"), "the user's"),
    f"{PACKAGES}kafkalab/patch.py": "the user's",
    f"{PACKAGES}six.py": "the user's",
    f"{PACKAGES}six-1.0.dist-info/RECORD": "six.py,,\nsix-1.0.dist-info/RECORD,,\n",
}
USERS_DATA: Final = dict.fromkeys(
    ("export.csv", "cluster/notes.txt", "cluster/broker-1/메모.txt", "clusters/mine/plan.txt", "saved-clusters/notes.txt"), "the user's"
)
MAKE_CLUSTERS: Final = """
from kafkalab import Lab
from kafkalab.ui.app.places import library_beside, settings_path
from kafkalab.cluster.options import ClusterOptions

library = library_beside(settings_path())
for folder in (library.default_folder, library.create("Second", ClusterOptions(), "").folder):
    with Lab(data_dir=folder) as lab:
        lab.create_topic("doomed")
settings_path().touch()
"""


def run() -> None:
    """Run all steps."""
    old, new = _make_setup("old", OLD), _make_setup("new", NEW)

    tools = _write(wine.DRIVE_C / "Tools", USERS)
    status = _set_up(new, tools)
    require(status == FOREIGN_FOLDER, f"installing into a directory with user files exited with status {status}")
    _require_only(tools, USERS)
    done(f"a directory that already contains bin was rejected with status {status} and left unchanged")

    folder = wine.DRIVE_C / "Empty"
    folder.mkdir()
    require(_set_up(old, folder) == 0, "the installer rejected an empty directory")
    status = Program(folder / "uninstall.exe", "/S", f"_?={wine.windows_path(tools)}").end()
    require(status == FOREIGN_FOLDER, f"uninstalling from a directory with user files exited with status {status}")
    _require_only(tools, USERS)
    _update_and_remove(new, folder)
    done("user files in the installation directories were kept after updating and uninstalling")

    _refuse_while_older_python_runs(old, new)

    _update_and_remove(new, _write(wine.DRIVE_C / "Unlisted", UNLISTED))
    done("user files were also kept in an installation without a file list")

    folder = wine.DRIVE_C / "Broken"
    require(_set_up(new, folder) == 0, "the installer rejected a new directory")
    data = _write(_data_folder(), {**USERS_DATA, "window.ini": "ours", "saved-items.json": "ours", "lesson-progress.json": "ours"})
    status = _remove_with_data(folder)
    require(status == CLUSTERS_LEFT, f"with Python missing, the uninstaller exited with status {status}")
    _require_only(data, USERS_DATA)
    shutil.rmtree(data)
    done("when KafkaLab could not start, the uninstaller's option to delete data removed only the settings")


def make_setup_of_size(megabytes: int) -> Path:
    """Make an installer that writes this much, in a few files."""
    padding = {f"{PACKAGES}padding/{number % 3}/{number}.pyd": "x" * 1_000_000 for number in range(megabytes)}
    return _make_setup("large", NEW | padding)


def remove_with_data(program: Path) -> None:
    """Run the real uninstaller with "Clusters and settings" selected, and check that it removes the clusters but keeps the user's files."""
    script = _write(wine.DRIVE_C, {"make_clusters.py": MAKE_CLUSTERS}) / "make_clusters.py"
    python = Program(program / "python" / "python.exe", wine.windows_path(script))
    require(python.end() == 0, f"could not create the clusters: {python.said[-10:]}")
    data = _write(_data_folder(), USERS_DATA)
    require(len(list(data.rglob("cluster.json"))) >= 2, f"the clusters are not in {data}")
    status = _remove_with_data(program)
    require(status == 0 and not (program / "KafkaLab.exe").exists(), f"the uninstaller exited with status {status}")
    _require_only(data, USERS_DATA)
    done("KafkaLab was uninstalled with its clusters and settings, and user files in the same directories were kept")


def _refuse_while_older_python_runs(old: Path, new: Path) -> None:
    folder = wine.DRIVE_C / "Running"
    require(_set_up(old, folder) == 0, "the installer rejected a new directory")
    # Windows protects a running program's file in the same way as a loaded library.
    library = folder / OLD_PYTHON
    source = _write(wine.FOLDER, {"waits.c": WAITS}) / "waits.c"
    bundle.run(build.GCC, "-o", library, source)
    running = Program(library)
    running.wait_for("^running")
    status = _set_up(new, folder)
    require(status == RUNS, f"updating a running KafkaLab with an older Python exited with status {status}")
    _require_only(folder, {**OLD, OLD_PYTHON: None, LIST: None, "uninstall.exe": None})
    running.order("exit")
    running.end()
    _update_and_remove(new, folder)
    done("an update was refused while an older Python was in use, and removed that Python afterwards")


def _data_folder() -> Path:
    (local,) = (path for path in wine.DRIVE_C.glob("users/*/AppData/Local") if path.parts[-3] != "Public")
    return local / "kafkalab"


def _remove_with_data(folder: Path) -> int:
    # With _?=, the uninstaller runs in place, so its exit status is available.
    return Program(folder / "uninstall.exe", "/S", "/DELETEDATA", f"_?={wine.windows_path(folder)}").end()


def _update_and_remove(setup: Path, folder: Path) -> None:
    _write(folder, {**USERS, "bin/kafka-newer.sh": "the user's"})
    kept = {**USERS, "bin/kafka-newer.sh.kept": "the user's"}
    status = _set_up(setup, folder)
    require(status == 0, f"the update exited with status {status}")
    _require_only(folder, {**NEW, **kept, LIST: None, "uninstall.exe": None})
    # The uninstaller runs a copy of itself. The copy inherits the pipes, so this call also waits for the copy to exit.
    Program(folder / "uninstall.exe", "/S").end()
    until(lambda: not list(wine.PREFIX.rglob("KafkaLab.lnk")), "the Start menu entry was not removed")
    _require_only(folder, kept)


def _make_setup(name: str, files: Mapping[str, str]) -> Path:
    return build.make_setup(_write(wine.FOLDER / name, files), wine.FOLDER / f"{name}.exe", "-DFOR_TRIAL")


def _set_up(setup: Path, folder: Path) -> int:
    return Program(setup, "/S", f"/D={wine.windows_path(folder)}").end()


def _write(folder: Path, files: Mapping[str, str]) -> Path:
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, encoding="utf-8")
    return folder


def _require_only(folder: Path, files: Mapping[str, str | None]) -> None:
    """Check that a directory contains exactly these files and no empty subdirectories. File contents are also checked where specified."""
    found = {path.relative_to(folder).as_posix() for path in folder.rglob("*") if path.is_file() or not any(path.iterdir())}
    require(
        found == set(files), f"{folder.name}: missing files: {sorted(set(files) - found)}; unexpected files: {sorted(found - set(files))}"
    )
    changed = [name for name, text in files.items() if text is not None and (folder / name).read_text(encoding="utf-8") != text]
    require(not changed, f"{folder.name}: these files were modified: {changed}")
