"""Derives a recognizable name for a process, such as ``billing.py``, ``OrderApplication`` or ``node server.js``.

Command lines can contain passwords and source code. To avoid exposing them, the name is derived from a single argument: the one that
identifies the program. If that argument cannot be found, the process is named after its runtime.
"""

from __future__ import annotations

import ntpath
import re
from collections.abc import Sequence

# PureWindowsPath accepts both path separators, so it can parse paths from any platform.
from pathlib import PureWindowsPath as AnyPath
from typing import Final

from kafkalab.engine.telemetry.identity import JAVA_NAME_OPTION

_PROXY: Final = re.compile(
    r"docker-proxy|com\.docker\..*|vpnkit.*|rootlesskit|rootlessport|slirp4netns|pas(ta|st)(\.avx2)?|gvproxy|limactl|orbstack.*"
    r"|qemu-system-.*|wslrelay|wslhost|ssh|sshd(-session)?|socat|kubectl|toxiproxy.*|haproxy|envoy|nginx|stunnel\d?"
)
_RUNTIME: Final = re.compile(r"(python|pypy|java|node|bun|deno|dotnet|ruby|php|perl)(?:w|js)?[\d.]*t?")
_GENERIC_STEMS: Final = frozenset({"main", "index"})
_GENERIC_DIRECTORIES: Final = frozenset({"src", "dist", "build", "out", "bin", "lib", "cmd"})

_PYTHON_OPTION: Final = re.compile(r"-[bBdEiIOPqRsSuvx]*([cmWX])(.*)", re.DOTALL)
_PYTHON_WORKERS: Final = ("from multiprocessing.", "import sys;exec(eval(sys.stdin.readline()))")
"""Prefixes of the bootstrap code that multiprocessing and pytest-xdist pass to their worker processes."""

_JAVA_OPTION_WITH_VALUE: Final = re.compile(
    r"-cp|-classpath|-p|--source|--[a-z-]+-path|--add-[a-z]+|--limit-modules|--patch-module|--enable-native-access"
)
_QUALIFIED_CLASS: Final = re.compile(r"(?:[a-z_]\w*\.)+[A-Z][\w$]*")
_JAVA_LAUNCHERS: Final = {
    "Maven": re.compile(r"org\.codehaus\.plexus\.classworlds\..*|org\.apache\.maven\..*|surefirebooter.*\.jar"),
    "Gradle": re.compile(r"(worker\.)?org\.gradle\..*"),
    "Spring Boot": re.compile(r"org\.springframework\.boot\.loader\..*"),
    "JUnit": re.compile(r"com\.intellij\.rt\.junit\..*|org\.junit\..*|org\.eclipse\.jdt\.internal\.junit\..*"),
}
"""Generic main classes and JARs that do not identify a project. A process that runs such a launcher is named after its working
directory.
"""
_JAR_VERSION: Final = re.compile(r"-\d+\.\d.*(?=\.[jw]ar$)")

_SCRIPT_SUFFIXES: Final = frozenset({".js", ".mjs", ".cjs", ".jsx", ".ts", ".mts", ".cts", ".tsx", ".rb", ".php", ".pl", ".dll"})
_INLINE_CODE: Final = re.compile(r"-|-[a-z]{0,3}[eEp].*|--(eval|print)(=.*)?|eval", re.DOTALL)
_OPTIONS_WITH_VALUE: Final = frozenset(
    {"-r", "-I", "--require", "--import", "--loader", "--experimental-loader", "--preload", "--env-file", "--depsfile", "--runtimeconfig"}
)
_SUBCOMMANDS: Final = frozenset({"run", "exec", "watch"})
_SCRIPT_RUNNERS: Final = frozenset({"tsx", "ts-node", "ts-node-esm", "vite-node", "babel-node"})


def process_name(executable: str, command_line: Sequence[str], directory: str) -> str:
    """Return the application name for a process, or an empty string if the process is a proxy for other applications.

    :param directory: the working directory. It is used to tell projects apart when the entry point has a generic name.
    """
    program = _file_name(executable)
    if _PROXY.fullmatch(program.lower()):
        return ""
    match = _RUNTIME.fullmatch(program.lower())
    if match is None:
        # Ignore the executable's path for "go run", which builds the program in a temporary or cache directory.
        return _entry_point(program if "go-build" in executable else executable, directory)
    runtime, arguments = match[1], command_line[1:]
    # A process can overwrite its command line with arbitrary text by setting its title. Parse the command line only if it still starts with
    # the name of a runtime, such as "python".
    if not command_line or not _RUNTIME.fullmatch(_file_name(command_line[0]).lower()):
        return runtime
    if runtime in ("python", "pypy"):
        return _python_name(arguments, directory) or runtime
    if runtime == "java":
        return _java_name(arguments, directory) or runtime
    if runtime == "php" and "-r" in arguments:
        return runtime
    script = _script_name(arguments, directory)
    if runtime in ("node", "bun", "deno") and AnyPath(script).suffix:
        return f"{runtime} {script}"
    return script.removesuffix(".dll") or runtime


def is_worker(command_line: Sequence[str]) -> bool:
    """Whether the process is a Python worker. Workers are attributed to the same application as their parent process."""
    return any(word.startswith(_PYTHON_WORKERS) for word in command_line)


def _file_name(path: str) -> str:
    return re.sub(r"(?i)\.exe$", "", AnyPath(path).name)


def _entry_point(path: str, directory: str) -> str:
    """Return a file's name. A generic name such as ``main.py`` is prefixed with its project's directory."""
    full_path = AnyPath(ntpath.normpath(AnyPath(directory, path)))
    name = _file_name(full_path.name)
    project = next((parent.name for parent in full_path.parents if parent.name not in _GENERIC_DIRECTORIES), "")
    if name == "__main__.py":
        return project
    return f"{project}/{name}" if project and full_path.stem in _GENERIC_STEMS else name


def _python_name(arguments: Sequence[str], directory: str) -> str:
    words = iter(arguments)
    for word in words:
        if word == "-":
            break
        if not word.startswith("-"):
            return _entry_point(word, directory)
        if word == "--check-hash-based-pycs":
            next(words, "")
        elif option := _PYTHON_OPTION.fullmatch(word):
            value = option[2] or next(words, "")
            if option[1] == "m":
                return value.removesuffix(".__main__")
            if option[1] == "c":
                break
    return ""


def _java_name(arguments: Sequence[str], directory: str) -> str:
    words = iter(arguments)
    has_argument_file = False
    for word in words:
        if word.startswith(JAVA_NAME_OPTION):
            return word.removeprefix(JAVA_NAME_OPTION)
        if word.startswith("@"):
            has_argument_file = True
        elif _JAVA_OPTION_WITH_VALUE.fullmatch(word):
            next(words, "")
        elif word.startswith("--module=") or not word.startswith("-"):
            main = AnyPath(word.removeprefix("--module=")).name
            # If a Java @argfile specifies the main class, this token is just an application argument. Use it as the process name only if it
            # looks like a jar or a qualified class name.
            if has_argument_file and not (main.endswith(".jar") or _QUALIFIED_CLASS.fullmatch(main)):
                break
            return _java_main_name(main, directory)
    return ""


def _java_main_name(main: str, directory: str) -> str:
    for launcher, pattern in _JAVA_LAUNCHERS.items():
        if pattern.fullmatch(main):
            project = AnyPath(directory).name
            return f"{project} ({launcher})" if project else launcher
    if main.endswith((".jar", ".war")):
        return _JAR_VERSION.sub("", main)
    *packages, name = main.removesuffix(".java").split(".")
    return f"{packages[-1]}.{name}" if packages and name in ("Main", "MainKt", "App", "Application") else name


def _script_name(arguments: Sequence[str], directory: str) -> str:
    """Guess which argument in a command line is the script name. Runtimes such as Node.js have too many options for their command lines to
    be parsed exactly.
    """
    words = iter(arguments)
    may_be_value = False
    for word in words:
        if _INLINE_CODE.fullmatch(word):
            break
        if word in _OPTIONS_WITH_VALUE:
            next(words, "")
            may_be_value = False
        elif word.startswith("-"):
            may_be_value = "=" not in word
        elif word not in _SUBCOMMANDS:
            path = AnyPath(word)
            if may_be_value and path.suffix not in _SCRIPT_SUFFIXES:
                break
            package = _node_package(path)
            if package not in _SCRIPT_RUNNERS and path.name not in _SCRIPT_RUNNERS:
                return package or _entry_point(word, directory)
    return ""


def _node_package(path: AnyPath) -> str:
    """Return the name of the installed package that contains a script, or an empty string."""
    _, separator, rest = path.as_posix().rpartition("node_modules/")
    return next((part for part in rest.split("/") if separator and not part.startswith((".", "@"))), "")
