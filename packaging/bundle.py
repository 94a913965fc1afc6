"""Builds the bundle that every installer contains: CPython, KafkaLab and its dependencies. ``licences.py`` adds the licences.

CPython comes from conda-forge, whose builds are optimized. The dependencies are PyPI wheels, which uv selects for the target platform.
Nothing is compiled to machine code, so every bundle can be built on Linux.
"""

import ast
import os
import shutil
import subprocess
import sys
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from kafkalab.common.old_macos import OLDEST_FOR_WINDOW

ROOT: Final = Path(__file__).resolve().parents[1]
BUILD: Final = ROOT / "build" / "installers"
TESTED_VERSIONS: Final = ("--constraint", ROOT / "packaging" / "constraints.txt")
FETCH_TIMEOUT_S: Final = 600.0
REFUSED: Final = 1

STDLIB_LEFT_OUT: Final = (
    "test",
    "idlelib",
    "turtledemo",
    "tkinter",
    "turtle.py",
    "ensurepip",
    "pip",
    "pydoc_data",
    "site-packages",
    "config-*",
    "__pycache__",
    "_test*",
    "_ctypes_test*",
    "xx*",
    "_xx*",
    "_tkinter*",
    "_curses*",
    "curses",
    "readline*",
    "dbm",
    "_dbm*",
    "_gdbm*",
    "winsound*",
)
"""Parts of the standard library that neither KafkaLab nor the solution of an exercise needs."""
OLDEST_MACOS: Final = f"{OLDEST_FOR_WINDOW}.0"
MACOS_LIBRARIES: Final = tuple(
    f"lib{name}.dylib" for name in ("ssl.3", "crypto.3", "ffi.8", "bz2", "lzma.5", "expat.1", "mpdec.4", "sqlite3", "z.1", "zstd.1")
)
LINUX_LIBRARIES: Final = (
    "libssl.so.3",
    "libcrypto.so.3",
    "libffi.so.8",
    "libbz2.so.1.0",
    "liblzma.so.5",
    "libexpat.so.1",
    "libmpdec.so.4",
    "libsqlite3.so.0",
    "libzstd.so.1",
)
"""The libraries that conda-forge's CPython modules link against. zlib is omitted because CPython, like Qt, uses the system copy."""
OLDEST_WINDOWS: Final = "10"
WINDOWS_INTERPRETER_FILES: Final = ("python.exe", "python3.dll", "zlib.dll", "vcruntime140.dll", "vcruntime140_1.dll")
"""The files beside Python's versioned DLL. Windows itself has the Universal C Runtime."""
WINDOWS_LIBRARIES: Final = ("libssl-3-x64", "libcrypto-3-x64", "ffi-8", "libbz2", "liblzma", "libexpat", "libmpdec-4", "sqlite3", "zstd")
"""The libraries that CPython's modules link against. Windows looks for them in the directory of the module."""
PACKAGES_LEFT_OUT: Final = (
    "bin",
    "**/tests",
    "*.dist-info/sboms",
    "avro/test",
    "avro/tether",
    "numpy/conftest.py",
    "numpy/testing",
    "numpy/_core/_simd.*",
    "numpy/_core/_*_tests.*",
    "confluent_kafka/avro",
    "confluent_kafka/kafkatest",
    "confluent_kafka/schema_registry",
    # Rich needs the Python lexer to highlight tracebacks.
    "pygments/lexers/[!_ps]*",
    "pygments/lexers/p[!y]*",
    "pygments/lexers/s[!p]*",
    "*/_pyinstaller",
    "**/*.pyi",
    "**/*.lib",
    "**/*.a",
    "**/*.pxd",
    "**/*.h",
    "pyqtgraph/examples",
    "pyqtgraph/opengl",
    "numpy/f2py",
    # cryptography loads only _cffi_backend. cffi and pycparser are needed only to build extensions.
    "cffi",
    "pycparser",
    # Record schemas use google/type from Google's common protos.
    "google/[!_pt]*",
    # The compiler in grpcio-tools does not need gRPC.
    "grpc",
    "grpcio-*.dist-info",
    "MANIFEST.in",
    "shiboken6/vcamp*",
    "README.md",
)
WITH_SOURCES: Final = frozenset({"kafkalab", "PySide6", "shiboken6"})
"""The packages that are shipped with their source files. All other packages are shipped as bytecode only, which saves 14 MB. Their
tracebacks still include file names and line numbers.
"""
QT_PLUGINS: Final = (
    "platforms/*xcb*",
    "platforms/*wayland*",
    "platforms/*offscreen*",
    "platforms/*windows*",
    "platforms/*cocoa*",
    "platformthemes/*portal*",
    # Input method plugins, which are required for typing Korean on Linux.
    "platforminputcontexts/*ibus*",
    "platforminputcontexts/*compose*",
    "iconengines/*svg*",
    "imageformats/*svg*",
    "styles/*",
    "xcbglintegrations/*",
    "wayland-shell-integration/*xdg-shell*",
    "wayland-graphics-integration-client/*wayland-egl*",
    "wayland-decoration-client/*",
)
QT_ALWAYS: Final = frozenset({"Core", "Gui", "Widgets", "OpenGLWidgets"})
QT_OPENGL: Final = '''"""pyqtgraph imports this module for OpenGL plots, which KafkaLab does not use."""\n'''
"""A stub that replaces PySide6's QtOpenGL module, which saves 9 MB."""
QT_PLUGIN_LIBRARIES: Final = frozenset({"DBus", "XcbQpa", "WaylandClient", "WlShellIntegration", "WaylandEglClientHwIntegration", "OpenGL"})
"""Qt libraries that have no Python module but are loaded by platform plugins."""


@dataclass(frozen=True, slots=True)
class Target:
    """A bundle's target platform."""

    name: str
    conda_platform: str
    """The platform's name in conda-forge."""
    platform: str
    """The platform's name in uv."""
    python_version: str

    @property
    def folder(self) -> Path:
        """The bundle's build directory."""
        return BUILD / self.name

    @property
    def python(self) -> str:
        """The interpreter path, relative to the bundle's ``python`` directory."""
        return "python.exe" if self is WINDOWS else f"bin/python{self.python_version}"

    @property
    def stdlib(self) -> str:
        """The standard library's path, relative to the bundle's ``python`` directory."""
        return "Lib" if self is WINDOWS else f"lib/python{self.python_version}"

    @property
    def python_tag(self) -> str:
        """The Python version as it appears in file names, such as ``315``."""
        return self.python_version.replace(".", "")


# conda-forge has no 3.15 for Windows or macOS, and Qt for 3.15 requires macOS 26.
WINDOWS: Final = Target("windows", "win-64", "x86_64-pc-windows-msvc", "3.14")
MACOS: Final = {
    "arm64": Target("macos-arm64", "osx-arm64", "aarch64-apple-darwin", "3.14"),
    "x86_64": Target("macos-x64", "osx-64", "x86_64-apple-darwin", "3.14"),
}
"""The macOS targets, keyed by Apple's name for the architecture."""
LINUX: Final = Target("linux", "linux-64", "x86_64-manylinux_2_34", "3.15")
WINDOWS_PYTHON_DLL: Final = f"python{WINDOWS.python_tag}.dll"


def run(*command: str | Path, cwd: Path | None = None) -> None:
    """Run a tool with its output visible, and exit if it fails."""
    subprocess.run([str(part) for part in command], cwd=cwd, check=True)


class NotFetched(SystemExit):
    """A package registry did not respond. This does not indicate a problem in KafkaLab."""


def fetch(*command: str | Path) -> None:
    """Run a tool that downloads packages from a registry, and retry once if it fails.

    uv and our scripts for CPython exit with :data:`REFUSED` if the registry answers but lacks a package. That is a failure of the build.

    :raises NotFetched: if the registry does not respond.
    """
    words = [str(part) for part in command]
    for _ in range(2):
        try:
            ended = subprocess.run(words, check=False, timeout=FETCH_TIMEOUT_S, stdout=subprocess.PIPE, text=True)
        except subprocess.TimeoutExpired:
            continue
        if ended.returncode == 0:
            return
        print(ended.stdout, end="", flush=True)
        if ended.returncode == REFUSED:
            raise SystemExit(f"{' '.join(words)} exited with status {REFUSED}")
    raise NotFetched(f"this command could not download its packages: {' '.join(words)}")


def version() -> str:
    """The KafkaLab version."""
    tree = ast.parse((ROOT / "kafkalab" / "version.py").read_text(encoding="utf-8"))
    for node in tree.body:
        if isinstance(node, ast.Assign) and getattr(node.targets[0], "id", "") == "__version__":
            return str(ast.literal_eval(node.value))
    raise SystemExit("No version was found in kafkalab/version.py.")


def make_bundle(target: Target) -> Path:
    """Assemble a target's Python and packages, and return the ``python`` directory that contains them."""
    shutil.rmtree(target.folder, ignore_errors=True)
    python = target.folder / "python"
    downloaded = target.folder / "python-downloaded"
    _download_python(target, downloaded)
    if target is WINDOWS:
        _copy_windows_python(downloaded, python)
    else:
        _copy_posix_python(target, downloaded, python)
    shutil.rmtree(downloaded)
    packages = python / target.stdlib / "site-packages"
    _install_packages(target, packages)
    _trim(packages, PACKAGES_LEFT_OUT)
    _trim_qt(packages / "PySide6")
    if target is LINUX:
        _strip(python)
    _compile(target, python / target.stdlib)
    return python


def _strip(python: Path) -> None:
    """Strip debug symbols, except from libraries that were patched for a wheel."""
    for path in (python / LINUX.python, *sorted(python.rglob("*.so*"))):
        if path.is_file() and not path.is_symlink() and not path.parent.name.endswith(".libs"):
            run("strip", "--strip-unneeded", path)


def _download_python(target: Target, folder: Path) -> None:
    if target is LINUX:
        _install_linux_python(target.python_version, folder)
        return
    oldest = OLDEST_WINDOWS if target is WINDOWS else OLDEST_MACOS
    fetch(sys.executable, ROOT / "packaging" / "extract_cpython.py", target.python_version, target.conda_platform, oldest, folder)


def _install_linux_python(python_version: str, folder: Path) -> None:
    fetch(sys.executable, ROOT / "packaging" / "linux" / "cpython.py", python_version, folder)


def _copy_posix_python(target: Target, downloaded: Path, python: Path) -> None:
    libraries = LINUX_LIBRARIES if target is LINUX else MACOS_LIBRARIES
    # Copy the files so that stripping does not modify conda's cache. The installed files are links into that cache.
    stdlib = shutil.copytree(downloaded / target.stdlib, python / target.stdlib)
    (python / "bin").mkdir()
    for name in (target.python, *(f"lib/{library}" for library in libraries)):
        shutil.copy(downloaded / name, python / name)
    # The uuid module needs its C extension and libuuid only for uuid1().
    _trim(stdlib / "lib-dynload", (*STDLIB_LEFT_OUT, "_uuid*"))
    _trim(stdlib, STDLIB_LEFT_OUT)


def _copy_windows_python(downloaded: Path, python: Path) -> None:
    stdlib = shutil.copytree(downloaded / WINDOWS.stdlib, python / WINDOWS.stdlib)
    for name in (WINDOWS_PYTHON_DLL, *WINDOWS_INTERPRETER_FILES):
        shutil.copy(downloaded / name, python)
    modules = python / "DLLs"
    modules.mkdir()
    for module in (downloaded / modules.name).glob("*.pyd"):
        shutil.copy(module, modules)
    for library in WINDOWS_LIBRARIES:
        shutil.copy(downloaded / "Library" / "bin" / f"{library}.dll", modules)
    _trim(modules, STDLIB_LEFT_OUT)
    # A virtual environment would be useless without pip.
    _trim(stdlib, (*STDLIB_LEFT_OUT, "venv"))


def _install_packages(target: Target, packages: Path) -> None:
    # Copy instead of linking, so that stripping does not modify uv's cache or the environments created from it.
    where = ("--python-version", target.python_version, "--python-platform", target.platform, "--target", packages)
    if target in MACOS.values():
        os.environ["MACOSX_DEPLOYMENT_TARGET"] = OLDEST_MACOS  # uv has no option for this.
    fetch(
        sys.executable,
        "-m",
        "uv",
        "pip",
        "install",
        "-q",
        "--link-mode",
        "copy",
        "--only-binary",
        ":all:",
        "--no-binary",
        "kafkalab",
        *TESTED_VERSIONS,
        *where,
        ROOT,
    )


def _matches(folder: Path, patterns: Iterable[str]) -> Iterator[Path]:
    for pattern in patterns:
        yield from sorted(folder.glob(pattern))


def _trim(folder: Path, patterns: Iterable[str]) -> None:
    for path in _matches(folder, patterns):
        if path.is_dir() and not path.is_symlink():
            shutil.rmtree(path)
        elif path.exists():
            path.unlink()


def qt_modules() -> frozenset[str]:
    """Return the Qt modules that are imported, such as ``Core`` and ``Svg``."""
    found = set(QT_ALWAYS)
    for path in (ROOT / "kafkalab").rglob("*.py"):
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            if isinstance(node, ast.ImportFrom) and (node.module or "").startswith("PySide6.Qt"):
                found.add((node.module or "").removeprefix("PySide6.Qt"))
    return frozenset(found)


def _trim_qt(pyside: Path) -> None:
    """Remove the unused parts of Qt. Keep the imported modules and their dependencies, as well as the plugins and translations that the UI
    uses.
    """
    modules = qt_modules()
    kept = modules | QT_PLUGIN_LIBRARIES
    libraries = pyside / "Qt" / "lib" if (pyside / "Qt" / "lib").is_dir() else pyside
    plugins = next(path for path in (pyside / "Qt" / "plugins", pyside / "plugins") if path.is_dir())
    translations = plugins.with_name("translations")
    for path in list(pyside.iterdir()):
        name = path.name
        is_module = name.startswith("Qt") and name.split(".")[0].removeprefix("Qt") in modules
        is_base = (
            name.startswith(("libpyside6.", "pyside6.", "msvcp", "vcruntime", "concrt"))
            or name.endswith(".py")
            or name in ("support", "Qt")
        )
        is_library = libraries is pyside and name.startswith("Qt6") and name.split(".")[0].removeprefix("Qt6") in kept
        if not (is_module or is_base or is_library or path in (plugins, translations)):
            _remove(path)
    (pyside / "QtOpenGL.py").write_text(QT_OPENGL, encoding="utf-8")
    if libraries is not pyside:
        for path in list(libraries.iterdir()):
            stem = path.name.split(".")[0].removeprefix("libQt6").removeprefix("Qt")
            if path.name.startswith(("libQt6", "Qt")) and stem not in kept:
                _remove(path)
        for path in (pyside / "Qt").iterdir():
            if path not in (libraries, plugins, translations):
                _remove(path)
    languages = {path.stem.rpartition("_")[2] for path in (ROOT / "resources" / "translations").glob("*.ts")}
    wanted = {*_matches(plugins, QT_PLUGINS), *(translations / f"qtbase_{language}.qm" for language in languages)}
    for path in [path for path in (*plugins.rglob("*"), *translations.rglob("*")) if path.is_file() and path not in wanted]:
        path.unlink()
    for folder in list(plugins.iterdir()):
        if not any(folder.iterdir()):
            folder.rmdir()


def _remove(path: Path) -> None:
    if path.is_dir() and not path.is_symlink():
        shutil.rmtree(path)
    else:
        path.unlink()


def compile_modules(folder: Path, target: Target) -> None:
    """Compile all modules to bytecode. Installers change file timestamps, so the bytecode is not validated against the source at import
    time.
    """
    how = ("-m", "compileall", "-q", "-j", str(os.cpu_count() or 1), "--invalidation-mode", "unchecked-hash")
    run(_interpreter_of_version(target.python_version), "-I", *how, folder)


def _compile(target: Target, stdlib: Path) -> None:
    compile_modules(stdlib, target)
    packages = [package for package in (stdlib / "site-packages").iterdir() if package.name not in WITH_SOURCES]
    for source in [source for package in packages for source in package.rglob("*.py")]:
        compiled = source.parent / "__pycache__" / f"{source.stem}.cpython-{target.python_tag}.pyc"
        compiled.replace(source.with_suffix(".pyc"))
        source.unlink()


def _interpreter_of_version(python_version: str) -> Path:
    """A Python that runs on this machine and produces that version's bytecode."""
    if f"{sys.version_info.major}.{sys.version_info.minor}" == python_version:
        return Path(sys.executable)
    if sys.platform != "linux":
        raise SystemExit(f"Building this installer on this system requires Python {python_version}, not {sys.version.split()[0]}.")
    folder = BUILD / "cache" / f"python-{python_version}"
    if not folder.exists():
        # An interrupted download must not pass for a complete one.
        partial = folder.with_name(f"{folder.name}-partial")
        shutil.rmtree(partial, ignore_errors=True)
        _install_linux_python(python_version, partial)
        partial.rename(folder)
    return folder / "bin" / f"python{python_version}"
