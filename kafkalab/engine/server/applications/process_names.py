"""Finds the program that a process runs, such as ``billing.py``, ``OrderApplication`` or ``node server.js``.

Command lines can contain passwords and source code. To avoid exposing them, the name is derived from a single argument: the one that
identifies the program. If that argument cannot be found, the process is named after its runtime.
"""

import ntpath
import os
import re
from collections.abc import Iterator, Sequence
from itertools import pairwise

# PureWindowsPath accepts both path separators, so it can parse paths from any platform.
from pathlib import PureWindowsPath as AnyPath
from typing import Final, NamedTuple

from kafkalab.engine.server.applications.programs import Program
from kafkalab.engine.telemetry.identity import JAVA_NAME_OPTION

_PROXY: Final = re.compile(
    r"docker-proxy|com\.docker\..*|vpnkit.*|rootlesskit|rootlessport|slirp4netns|pas(ta|st)(\.avx2)?|gvproxy|limactl|orbstack.*"
    r"|qemu-system-.*|wslrelay|wslhost|ssh|sshd(-session)?|socat|kubectl|toxiproxy.*|haproxy|envoy|nginx|stunnel\d?"
)
_RUNTIME: Final = re.compile(r"(python|pypy|java|node|bun|deno|dotnet|ruby|php|perl)(?:w|js)?[\d.]*t?")
_BUILD_DIRECTORY: Final = re.compile(r"src|dist|build|out|bin|libs?|cmd|target|classes|quarkus-app|[Dd]ebug|[Rr]elease|net\d+\.\d+")
"""Directories inside a project that do not say which project it is."""

_PYTHON_OPTION: Final = re.compile(r"-[bBdEiIOPqRsSuvx]*([cmWX])(.*)", re.DOTALL)
_PYTHON_WORKERS: Final = ("from multiprocessing.", "import sys;exec(eval(sys.stdin.readline()))")
"""Prefixes of the bootstrap code that multiprocessing and pytest-xdist pass to their worker processes."""
_PYTHON_TARGET: Final = re.compile(r"(?P<module>[A-Za-z_][\w.]*):[A-Za-z_][\w.]*(\(.*\))?")
"""How tools such as uvicorn, gunicorn and FastStream are told which application to run: ``shop.main:app``."""
_TARGET_OPTIONS: Final = ("-A", "--app")
_DIRECTORY_OPTIONS: Final = ("--app-dir", "--chdir", "--workdir")
_RUN_COMMANDS: Final = ("run", "dev")
_DEFAULT_TARGETS: Final = ("app", "main")

PYTHON_DEBUGGERS: Final = frozenset({"pdb", "ipdb", "pudb", "debugpy", "pydevd"})
_KNOWN_WRAPPERS: Final = PYTHON_DEBUGGERS | {
    "coverage",
    "run_coverage",
    "run_profiler",
    "cProfile",
    "profile",
    "trace",
    "memray",
    "scalene",
}
"""The tools that are wrappers even if their arguments look like a server's, as in ``coverage run app.py``."""
_BUNDLED_WRAPPER: Final = re.compile(r"(?:^|\\)(debugpy|pydevd|run_coverage|run_profiler)(\.py|(\\launcher)?(\\__main__\.py)?)$")
"""The paths by which IDEs start their own copies of wrappers, once they are normalized to backslashes."""
_TEST_RUNNERS: Final = frozenset({"pytest", "py.test", "unittest", "nose2", "nosetests"})
_WRAPPER_OPTIONS_WITH_VALUE: Final = frozenset({"-c", "--command", "--config", "--include", "--omit", "--source"})
"""The options whose value may look like a script."""
_MODULE_OPTIONS: Final = ("-m", "--module")
_MODULE: Final = re.compile(r"[A-Za-z_][\w.]*")
_DELVE_BINARY: Final = re.compile(r"__debug_bin(\.exe)?\d*")

_CLASS_PATH_OPTIONS: Final = ("-cp", "-classpath", "--class-path")
_CLASS_PATH_SEPARATOR: Final = re.compile(r";|(?<!^[A-Za-z])(?<!;[A-Za-z]):")
_GRADLE_CLASSES: Final = re.compile(r"(?<=classes)[/\\]\w+[/\\](main|test)$")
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

SPARK_TOOL: Final = "SparkSubmit"
_SPARK_MAIN: Final = "org.apache.spark.deploy.SparkSubmit"
_PYSPARK_SHELL: Final = "pyspark-shell"
_SPARK_FLAGS: Final = frozenset({"--verbose", "-v", "--supervise", "--load-spark-defaults"})
"""The options of spark-submit that take no value."""
_ERLANG_MACHINE: Final = re.compile(r"beam(\.smp)?|w?erl")

_SCRIPT_SUFFIXES: Final = frozenset({".js", ".mjs", ".cjs", ".jsx", ".ts", ".mts", ".cts", ".tsx", ".rb", ".php", ".pl", ".dll"})
_INLINE_CODE: Final = re.compile(r"-|-[a-z]{0,3}[eEp].*|--(eval|print)(=.*)?|eval", re.DOTALL)
_OPTIONS_WITH_VALUE: Final = frozenset(
    {"-r", "-I", "--require", "--import", "--loader", "--experimental-loader", "--preload", "--env-file", "--depsfile", "--runtimeconfig"}
    | {"--inspect-port"}
)
_INSPECTOR_FLAGS: Final = frozenset({"--inspect", "--inspect-brk", "--inspect-wait"})
_SUBCOMMANDS: Final = frozenset({"run", "exec", "watch"})
_SCRIPT_RUNNERS: Final = frozenset({"tsx", "ts-node", "ts-node-esm", "vite-node", "babel-node"})


def program_of(executable: str, command_line: Sequence[str], directory: str) -> Program | None:
    """Return the program that a process runs, or None if the process is a proxy for other applications.

    :param directory: the working directory.
    """
    file_name = _file_name(executable)
    if _PROXY.fullmatch(file_name.lower()):
        return None
    if _ERLANG_MACHINE.fullmatch(file_name):
        return _erlang_program(file_name, command_line, directory)
    if _DELVE_BINARY.fullmatch(file_name) and (package := _go_package(executable)) is not None:
        return package
    match = _RUNTIME.fullmatch(file_name.lower())
    if match is None:
        # Ignore the executable's path for "go run", which builds the program in a temporary or cache directory.
        return _entry_point(file_name if "go-build" in executable else executable, directory)
    runtime, program = match[1], None
    # A process can overwrite its command line with arbitrary text by setting its title. Parse the command line only if it still starts with
    # the name of a runtime, such as "python".
    if command_line and _RUNTIME.fullmatch(_file_name(command_line[0]).lower()):
        program = _interpreted_program(runtime, command_line[1:], directory)
    return program or _located(runtime, directory)


def _interpreted_program(runtime: str, arguments: Sequence[str], directory: str) -> Program | None:
    if runtime in ("python", "pypy"):
        return _python_program(arguments, directory)
    if runtime == "java":
        return _java_program(arguments, directory)
    if (runtime == "php" and "-r" in arguments) or (script := _script(arguments, directory)) is None:
        return None
    *directories, name = script.path
    if runtime in ("node", "bun", "deno") and AnyPath(name).suffix:
        return script._replace(runtime=runtime)
    return Program((*directories, name.removesuffix(".dll")))


def python_wrappers(command_line: Sequence[str], directory: str) -> list[str]:
    """Return the tools, such as ``pdb`` or ``coverage``, under which a Python process runs its program. The outermost comes first."""
    if not command_line or not is_python(command_line[0]):
        return []
    return [_tool_name(call, directory) for call in _python_calls(command_line[1:], directory)][:-1]


def is_worker(command_line: Sequence[str]) -> bool:
    """Whether the process is a Python worker. Workers are attributed to the same application as their parent process."""
    return any(word.startswith(_PYTHON_WORKERS) for word in command_line)


def is_pyspark_gateway(command_line: Sequence[str]) -> bool:
    """Whether the process is the JVM that a Python script has started through PySpark."""
    return _SPARK_MAIN in command_line and _PYSPARK_SHELL in command_line


def is_python(executable: str) -> bool:
    match = _RUNTIME.fullmatch(_file_name(executable).lower())
    return match is not None and match[1] in ("python", "pypy")


def _file_name(path: str) -> str:
    return re.sub(r"(?i)\.exe$", "", AnyPath(path).name)


def _directories(*path: str) -> tuple[str, ...]:
    """Return the names of the directories in a path, without those that only hold a project's sources or build output."""
    full_path = AnyPath(ntpath.normpath(AnyPath(*path)))
    return tuple(part for part in full_path.parts if part != full_path.anchor and not _BUILD_DIRECTORY.fullmatch(part))


def _located(name: str, *home: str) -> Program:
    return Program((*_directories(*home), name))


def _entry_point(path: str, directory: str) -> Program:
    """Return the program that starts in a file. A Python package is named after its directory."""
    full_path = AnyPath(ntpath.normpath(AnyPath(directory, path)))
    home = _directories(str(full_path.parent))
    return Program(home if home and full_path.name in ("__main__.py", "__init__.py") else (*home, _file_name(full_path.name)))


def _go_package(debug_binary: str) -> Program | None:
    """Return the program that Delve has built in its package's directory, under the name that ``go run`` gives it."""
    package = AnyPath(debug_binary).parent
    home = _directories(str(package))
    if not home:
        return None
    return Program(home if package.parent.name == "cmd" else (*home, home[-1]))


def _option(arguments: Sequence[str], names: Sequence[str]) -> str:
    """Return the value of an option that is given as one argument (``--app=shop``) or as two."""
    joined = (argument.partition("=")[::2] for argument in arguments)
    return next((value for name, value in (*pairwise(arguments), *joined) if name in names and value), "")


class _PythonCall(NamedTuple):
    """What a Python interpreter or a wrapper is told to run."""

    target: str
    is_module: bool
    arguments: Sequence[str]


def _python_program(arguments: Sequence[str], directory: str) -> Program | None:
    calls = list(_python_calls(arguments, directory))
    if not calls:
        return None
    call = calls[-1]
    if tool := _tool_name(call, directory):
        return _run_by(Program((tool,)) if call.is_module else _entry_point(call.target, directory), call.arguments, directory)
    return _located(call.target, directory) if call.is_module else _entry_point(call.target, directory)


def _python_calls(arguments: Sequence[str], directory: str) -> Iterator[_PythonCall]:
    """Yield what the interpreter runs, and then what each wrapper runs in turn."""
    call = _interpreter_call(arguments)
    while call is not None:
        yield call
        call = _wrapped_call(call, directory)


def _interpreter_call(arguments: Sequence[str]) -> _PythonCall | None:
    words = iter(arguments)
    for word in words:
        if word == "-":
            break
        if not word.startswith("-"):
            return _PythonCall(word, False, list(words))
        if word == "--check-hash-based-pycs":
            next(words, "")
        elif option := _PYTHON_OPTION.fullmatch(word):
            value = option[2] or next(words, "")
            if option[1] == "m" and (module := value.removesuffix(".__main__")):
                return _PythonCall(module, True, list(words))
            if option[1] == "c":
                break
    return None


def _tool_name(call: _PythonCall, directory: str) -> str:
    """Return the name of the installed tool that a call starts, or an empty string if it starts the project's own code."""
    if call.is_module:
        return "" if _module_file(call.target, directory) else call.target
    if bundled := _BUNDLED_WRAPPER.search(ntpath.normpath(call.target)):
        return bundled[1]
    return _file_name(call.target) if _is_installed(call.target) else ""


def _is_installed(script: str) -> bool:
    return AnyPath(script).parent.name in ("bin", "Scripts") and not script.endswith(".py")


def _wrapped_call(call: _PythonCall, directory: str) -> _PythonCall | None:
    """Return the script or module that a debugger, profiler or other wrapper runs.

    Any installed tool that is given one is a wrapper, except for test runners and for servers, which :func:`_run_by` names.
    """
    tool = _tool_name(call, directory)
    if not tool or tool in _TEST_RUNNERS:
        return None
    is_known = tool in _KNOWN_WRAPPERS
    if not is_known and _run_by(Program((tool,)), call.arguments, directory).tool:
        return None
    for index, (previous, word) in enumerate(pairwise(["", *call.arguments])):
        if word.startswith("-") or previous in _WRAPPER_OPTIONS_WITH_VALUE:
            continue
        rest = call.arguments[index + 1 :]
        # The process may have changed its directory, so the script of a known wrapper need not be found.
        if (word.endswith(".py") or _is_installed(word)) and (is_known or os.path.isfile(os.path.join(directory, word))):
            return _PythonCall(word, False, rest)
        # pydevd is given "--module", other options, and then "--file MODULE".
        is_module = previous in _MODULE_OPTIONS or (previous == "--file" and "--module" in call.arguments[:index])
        if is_module and _MODULE.fullmatch(word) and (is_known or _module_file(word, directory)):
            return _PythonCall(word.removesuffix(".__main__"), True, rest)
    return None


def _run_by(tool: Program, arguments: Sequence[str], directory: str) -> Program:
    """Return the application that an installed Python tool runs, or the tool itself if it is not given one.

    An argument is used in the name only if it refers to an existing file, because ``user:password`` looks just like ``module:app``.
    """
    directory = os.path.join(directory, _option(arguments, _DIRECTORY_OPTIONS))
    targets = [match["module"] for argument in arguments if (match := _PYTHON_TARGET.fullmatch(argument))]
    if named := _option(arguments, _TARGET_OPTIONS):
        targets.insert(0, named.partition(":")[0])
    elif not targets and arguments and arguments[0] in _RUN_COMMANDS:
        targets = [argument for argument in arguments if argument.endswith(".py")] or list(_DEFAULT_TARGETS)
    for target in targets:
        # The target may end with the name of an object in the module, as in "shop.celery.app".
        if file := _module_file(target, directory) or _module_file(target.rpartition(".")[0], directory):
            return _entry_point(file, directory)._replace(tool=tool.path[-1])
    return tool._replace(detail=" ".join(targets))


def _module_file(module: str, directory: str) -> str:
    """Return the file of a Python module in a project, or an empty string. ``module`` may also be the file's path."""
    base = module.replace(".", "/")
    files = [module] if module.endswith(".py") else [f"{base}.py", f"{base}/__init__.py", f"{base}/__main__.py"]
    paths = (os.path.join(directory, root, file) for root in ("", "src") for file in files if module)
    return next(filter(os.path.isfile, paths), "")


def _java_program(arguments: Sequence[str], directory: str) -> Program | None:
    words = iter(arguments)
    has_argument_file = False
    for word in words:
        if word.startswith(JAVA_NAME_OPTION):
            return Program((name,)) if (name := word.removeprefix(JAVA_NAME_OPTION)) else None
        if word.startswith("@"):
            has_argument_file = True
        elif _JAVA_OPTION_WITH_VALUE.fullmatch(word):
            next(words, "")
        elif word == _SPARK_MAIN:
            return _spark_job(list(words), directory)
        elif word.startswith("--module=") or not word.startswith("-"):
            main = AnyPath(word.removeprefix("--module="))
            # If a Java @argfile specifies the main class, this token is just an application argument. Use it as the process name only if it
            # looks like a jar or a qualified class name.
            if has_argument_file and not (main.name.endswith(".jar") or _QUALIFIED_CLASS.fullmatch(main.name)):
                break
            return _java_main(main, _option(arguments, _CLASS_PATH_OPTIONS), directory)
    return None


def _java_main(main: AnyPath, class_path: str, directory: str) -> Program:
    for launcher, pattern in _JAVA_LAUNCHERS.items():
        if pattern.fullmatch(main.name):
            return Program(project, tool=launcher) if (project := _directories(directory)) else Program((launcher,))
    if main.suffix in (".jar", ".war"):
        return _located(_JAR_VERSION.sub("", main.name), directory, str(main.parent))
    *packages, name = main.name.removesuffix(".java").split(".")
    if packages and name in ("Main", "MainKt", "App", "Application"):
        name = f"{packages[-1]}.{name}"
    home = str(main.parent) if main.suffix == ".java" else _own_classes(class_path)
    return _located(name, directory, home)._replace(detail=".".join(packages))


def _spark_job(arguments: Sequence[str], directory: str) -> Program:
    """Return the script or class that spark-submit runs. A shell has neither, and is named after its Spark application."""
    words = iter(arguments)
    options: list[str] = []
    resource = ""
    # The arguments after the first one that is not an option belong to the job.
    for word in words:
        if not word.startswith("-"):
            resource = word
            break
        options.append(word)
        if "=" not in word and word not in _SPARK_FLAGS:
            options.append(next(words, ""))
    main_class = _option(options, ("--class",))
    if resource.endswith((".py", ".R")):
        job = _entry_point(AnyPath(resource).name if "://" in resource else resource, directory)
    elif resource.endswith(".jar"):
        job = _java_main(AnyPath(main_class or AnyPath(resource).name), "", directory)
    elif name := _option(options, ("--name",)) or _option(options, ("spark.app.name",)):
        job = _located(name, directory)
    else:
        return _located(SPARK_TOOL, directory)
    return job._replace(tool=SPARK_TOOL)


def _erlang_program(machine: str, arguments: Sequence[str], directory: str) -> Program:
    """Return the release that an Erlang virtual machine runs. Without one, as with ``mix run``, return the project."""
    boot_script = AnyPath(_option(arguments, ("-boot",)))
    is_release = boot_script.parent.parent.name == "releases"
    project = _directories(directory, str(boot_script.parents[2]) if is_release else "")
    return Program(project, tool=machine) if project else Program((machine,))


def _own_classes(class_path: str) -> str:
    """Return the directory in a class path that most likely holds the application's own classes."""
    entries = _CLASS_PATH_SEPARATOR.split(class_path)
    directories = (entry for entry in entries if not entry.endswith((".jar", "*")) and not entry.startswith("@"))
    return _GRADLE_CLASSES.sub("", next(directories, "" if entries[0].startswith("@") else str(AnyPath(entries[0]).parent)))


def _script(arguments: Sequence[str], directory: str) -> Program | None:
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
            may_be_value = "=" not in word and word not in _INSPECTOR_FLAGS
        elif word not in _SUBCOMMANDS:
            path = AnyPath(word)
            if may_be_value and path.suffix not in _SCRIPT_SUFFIXES:
                break
            package = _node_package(path)
            if package not in _SCRIPT_RUNNERS and path.name not in _SCRIPT_RUNNERS:
                return _located(package, directory) if package else _entry_point(word, directory)
    return None


def _node_package(path: AnyPath) -> str:
    """Return the name of the installed package that contains a script, or an empty string."""
    _, separator, rest = path.as_posix().rpartition("node_modules/")
    return next((part for part in rest.split("/") if separator and not part.startswith((".", "@"))), "")
