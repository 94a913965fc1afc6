"""Writes the file lists that ``setup.nsi`` uses to distinguish KafkaLab's files from the user's during install and uninstall."""

from collections.abc import Iterable
from pathlib import Path, PurePosixPath
from typing import Final

LIST: Final = "kafkalab-files.txt"
"""The manifest in the install directory, which lists one file per line. A directory is removed once its last file has been removed."""
PACKAGES: Final = "python/Lib/site-packages/"

# Installers up to commit 1897e5f did not write a manifest. These constants describe what those installers installed, and must not change.
UNLISTED_TOOLS: Final = """
    acls broker-api-versions client-metrics cluster configs console-consumer console-producer consumer-groups consumer-perf-test
    delegation-tokens delete-records dump-log e2e-latency features get-offsets groups leader-election log-dirs metadata-quorum
    producer-perf-test reassign-partitions share-groups storage streams-groups topics transactions verifiable-consumer verifiable-producer
"""
UNLISTED_PACKAGES: Final = """
    annotated_doc antlr4_python3_runtime attrs backports_zstd cffi click colorama confluent_kafka cramjam crc32c cryptography fastavro
    google_re2 googleapis_common_protos jmespath joserfc jsonschema jsonschema_specifications kafkalab kio lark markdown_it_py mdurl
    msgspec numpy platformdirs proto_schema_parser protobuf pycparser pygments pyqtgraph pyside6_essentials qasync referencing regex rich
    rpds_py shellingham shiboken6 truststore typer typing_extensions winloop xxhash
"""
"""The versions of these packages depend on the build date, so the installer reads their files from each package's RECORD."""
UNLISTED_FILES: Final = (
    "KafkaLab.exe",
    "uninstall.exe",
    "bin/kafkalab.exe",
    "licenses/cpython/LICENSE.txt",
    "licenses/kafkalab/LICENSE",
    f"{PACKAGES}.lock",
    f"{PACKAGES}PySide6/QtOpenGL.py",
    f"{PACKAGES}PySide6/__pycache__/QtOpenGL.cpython-313.pyc",
    # The installer reads each RECORD line only up to its first comma.
    f"{PACKAGES}pyqtgraph/colors/maps/CC0 legal code - applies to virids, magma, plasma, inferno and cividis.txt",
)
UNLISTED_PYTHON_FILES: Final = """
    _asyncio.pyd _bz2.pyd _ctypes.pyd _ctypes_test.pyd _decimal.pyd _elementtree.pyd _hashlib.pyd _lzma.pyd _multiprocessing.pyd
    _overlapped.pyd _queue.pyd _socket.pyd _ssl.pyd _uuid.pyd _wmi.pyd _zoneinfo.pyd pyexpat.pyd select.pyd unicodedata.pyd
    libcrypto-3.dll libffi-8.dll libssl-3.dll python313.dll zlib1.dll
    Lib/_compression.py Lib/_pyrepl/_minimal_curses.py Lib/_pyrepl/curses.py Lib/pathlib/_abc.py Lib/string.py
    Lib/pip-25.1.1.dist-info/METADATA Lib/pip-25.1.1.dist-info/RECORD Lib/pip-25.1.1.dist-info/WHEEL
    Lib/pip-25.1.1.dist-info/entry_points.txt Lib/pip-25.1.1.dist-info/top_level.txt
    Lib/pip-25.1.1.dist-info/licenses/AUTHORS.txt Lib/pip-25.1.1.dist-info/licenses/LICENSE.txt
    Lib/venv/__init__.py Lib/venv/__main__.py Lib/venv/scripts/common/Activate.ps1 Lib/venv/scripts/common/activate
    Lib/venv/scripts/common/activate.fish Lib/venv/scripts/nt/activate.bat Lib/venv/scripts/nt/deactivate.bat
    Lib/venv/scripts/posix/activate.csh
"""
"""The files of their CPython 3.13 that 3.14 does not have, apart from bytecode."""


def write_lists(bundle: Path, into: Path) -> None:
    """Write the bundle's manifest, and two lists from which the installer reconstructs the manifest of an older installation."""
    files = sorted(path.relative_to(bundle).as_posix() for path in bundle.rglob("*") if path.is_file())
    _write(into / LIST, [*files, "uninstall.exe"])
    scripts = [f"bin/{form.format(tool)}" for tool in UNLISTED_TOOLS.split() for form in ("kafka-{}", "kafka-{}.sh", "kafka-{}.bat")]
    scripts += [f"bin/windows/kafka-{tool}.bat" for tool in UNLISTED_TOOLS.split()]
    _write(into / "unlisted-files.txt", [*UNLISTED_FILES, *scripts, *_unlisted_python(files)])
    _write(into / "unlisted-packages.txt", UNLISTED_PACKAGES.split())


def _unlisted_python(files: Iterable[str]) -> list[str]:
    """The files of CPython in an installation without a manifest, given the files of the current bundle."""
    names = [name for name in files if name.startswith("python/") and not name.startswith(PACKAGES) and not name.endswith(".pyc")]
    names += [f"python/{name}" for name in UNLISTED_PYTHON_FILES.split()]
    modules = [PurePosixPath(name) for name in names if name.endswith(".py")]
    return [*names, *(f"{module.parent}/__pycache__/{module.stem}.cpython-313.pyc" for module in modules)]


def _write(path: Path, names: Iterable[str]) -> None:
    # NSIS reads text in the system code page, and only ASCII is interpreted identically in all code pages.
    path.write_text("".join(f"{name}\n" for name in names).replace("/", "\\"), encoding="ascii", newline="\r\n")
