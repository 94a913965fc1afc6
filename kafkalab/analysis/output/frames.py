"""Parses the frames of stack traces, and picks the one that is in the application's own code."""

import re
from collections.abc import Iterable, Iterator
from typing import Final, NamedTuple
from urllib.parse import unquote

from kafkalab.analysis.output import libraries
from kafkalab.analysis.telemetry.evidence import CodeLocation, Language, PrintedException

FRAME_LENGTH_MAX: Final = 2_000
"""A longer line is not a frame."""
_NAME_LENGTH_MAX: Final = 200

_JAVA: Final = re.compile(r"at ([^(]++)(?<! )\(([^()]*+)\)(?: ~?\[([^\]]*+)\]| \[\d++ skipped\])?")
# Maven puts a space before the parenthesis, as Node.js does, whose positions have a column.
_MAVEN: Final = re.compile(r"(at [^\s(]++) (\((?:[\w$-]++\.[a-z]++(?::-?\d{1,9})?|Native Method|Unknown Source)\))")
_JAVA_SOURCE: Final = re.compile(r"([^\s:]++(?=:)|[^\s:.]++(?:\.[a-z]++)?|Native Method|Unknown Source)(?::(-?\d{1,9}))?")
_JAVA_HIDDEN_CLASS: Final = re.compile(r"/(?:0x[0-9a-f]++|\d++)(?=\.)")
_JAVA_LAMBDA: Final = re.compile(r"lambda\$([^$]++)\$\d++$")
_DOTNET: Final = re.compile(r"at (?:async )?((?:[^\s(]++ )?[^\s(]++)\([^()]*+\)(?:\+[^\s(]++\([^()]*+\))?(?: in (.+):line (\d{1,9}))?")
_DOTNET_GENERATED: Final = re.compile(r"<([^<>]++)>")
_NODE_POSITION: Final = re.compile(r":(\d{1,9}):\d{1,9}$")
_NODE_NATIVE: Final = re.compile(r"<anonymous>|native|index \d++|unknown location")
_NODE_BUNDLE: Final = re.compile(r"^webpack(?:-internal)?:/++(?:[^/]*+/(?=\./))?")


class Frame(NamedTuple):
    """One call in a stack. ``line`` is 0 if it is unknown."""

    path: str
    line: int
    function: str
    archive: str = ""
    """The jar or directory from which a JVM class was loaded, if the logger prints it."""

    @property
    def is_from_class_directory(self) -> bool:
        """Whether the class is in a build's output directory, or in the application's part of a Spring Boot jar."""
        return self.archive.endswith("/") and ".jar" not in self.archive


def is_library(frame: Frame, language: Language) -> bool:
    """Whether a frame is in a runtime, a dependency or generated code."""
    path = frame.path.replace("\\", "/")
    match language:
        case "python":
            return libraries.is_python_library(path)
        case "node":
            return libraries.is_node_library(path)
        case "go":
            return libraries.is_go_library(path, frame.function)
        case "dotnet":
            return libraries.is_dotnet_library(frame.function)
        case "java":
            if libraries.is_jvm_generated(frame.function) or ".jar!" in frame.archive:
                return True
            return libraries.is_jvm_library(frame.function) and not frame.is_from_class_directory


def is_own_line(frame: Frame, language: Language) -> bool:
    """Whether a frame names a line of the application's own code."""
    return frame.line > 0 and bool(frame.path) and not is_library(frame, language)


def own_location(frames_innermost_first: Iterable[Frame], language: Language) -> CodeLocation | None:
    """The innermost line that is not library code."""
    own = [frame for frame in frames_innermost_first if is_own_line(frame, language)]
    # An unknown jar may be the application itself, but not if the application's classes are in a directory.
    own = [frame for frame in own if frame.is_from_class_directory] or own
    if not own:
        return None
    frame = own[0]
    return CodeLocation(frame.path, frame.line, _short_function(frame.function, language)[:_NAME_LENGTH_MAX])


def other_vendors_callers(exception: PrintedException) -> Iterator[CodeLocation]:
    """The lines that may be the application's if ``exception.location`` is in an unknown library, innermost first.

    A line with the same vendor as that location, such as ``com.shop``, is left out. The two are then modules of one project.
    """
    language = exception.language
    if exception.location is None or language not in ("java", "dotnet"):
        return
    if language == "java":
        lines = [line for cause in reversed(exception.text.split("Caused by: ")) for line in cause.splitlines()]
        frames = list(filter(None, map(java_frame, lines)))
    else:
        frames = list(filter(None, map(dotnet_frame, exception.text.splitlines())))
    vendors = {_vendor(frame, language) for frame in frames if frame.path == exception.location.path}
    for frame in frames:
        if vendors and _vendor(frame, language) not in vendors and (location := own_location([frame], language)):
            yield location


def _vendor(frame: Frame, language: Language) -> tuple[str, ...]:
    package = frame.function.split(".")[:-2]
    return tuple(package[: 2 if language == "java" else 1])


def _short_function(function: str, language: Language) -> str:
    match language:
        case "java":
            return _JAVA_LAMBDA.sub(r"\1", ".".join(function.split(".")[-2:]))
        case "dotnet":
            # The compiler names lambdas and the state machines of async methods after their method: Worker.<Run>d__3.MoveNext.
            owner, is_generated, _ = function.partition(".<")
            method = _DOTNET_GENERATED.search(function)
            if is_generated and method:
                function = f"{owner}.{method[1]}"
            return ".".join(function.partition("[")[0].split(".")[-2:])
        case "go":
            return function.rpartition("/")[2]
        case _:
            return function


def java_frame(text_line: str) -> Frame | None:
    """Parses a line of a JVM stack trace or thread dump, such as ``at com.shop.Billing.charge(Billing.java:16)``."""
    if len(text_line) > FRAME_LENGTH_MAX:
        return None
    text = text_line.strip()
    maven = _MAVEN.fullmatch(text)
    found = _JAVA.fullmatch(maven[1] + maven[2] if maven else text)
    if found is None:
        return None
    # Stack traces have the module before the class, and thread dumps have it before the file.
    function = _JAVA_HIDDEN_CLASS.sub("", found[1]).rpartition("/")[2]
    source = _JAVA_SOURCE.fullmatch(found[2].rpartition("/")[2])
    if source is None or "." not in function:
        return None
    archive = (found[3] or "").partition(":")[0]
    if "." not in source[1]:
        return Frame("", 0, function, archive)
    package = function.split(".")[:-2]
    return Frame("/".join([*package, source[1]]), max(0, int(source[2] or 0)), function, archive)


def dotnet_frame(text_line: str) -> Frame | None:
    """Parses a line such as ``at Shop.Billing.Charge(Order order) in /src/Billing.cs:line 16``."""
    text = text_line.strip().removesuffix("<---")
    found = _DOTNET.fullmatch(text) if len(text) <= FRAME_LENGTH_MAX else None
    if found is None:
        return None
    return Frame(found[2] or "", int(found[3] or 0), found[1].rpartition(" ")[2])


def node_frame(text_line: str) -> Frame | None:
    """Parses a line such as ``at async charge (file:///app/billing.js:16:9)``."""
    text = text_line.strip().removesuffix(" {").removesuffix(",")
    if not text.startswith("at ") or len(text) > FRAME_LENGTH_MAX:
        return None
    function = ""
    place = text.removeprefix("at ").removeprefix("async ")
    if place.endswith(")"):
        function, _, place = place.removesuffix(")").partition(" (")
    if _NODE_NATIVE.fullmatch(place) or place.startswith("eval at "):
        return Frame("", 0, function)
    position = _NODE_POSITION.search(place)
    if position is None or not any(character.isalpha() for character in place):
        return None
    function = function.partition(" [as ")[0].removeprefix("Object.")
    return Frame(node_path(place[: position.start()]), int(position[1]), "" if function == "<anonymous>" else function)


def node_path(place: str) -> str:
    """The file's path for a module's name, which may be a URL."""
    if not place.startswith("file:///"):
        return _NODE_BUNDLE.sub("", place)
    path = unquote(place.removeprefix("file://").partition("?")[0])
    has_drive = path[2:3] == ":"
    return path[1:] if has_drive else path
