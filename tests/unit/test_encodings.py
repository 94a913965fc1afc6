"""No text file is opened without an encoding, because Windows would use the system's code page.

ruff checks this only where it knows the receiver's type, so it misses ``(folder / name).read_text()``. This check goes by the names of the
functions. Pipes are not checked: a child process writes to them in the system's encoding.
"""

import ast
import re
from pathlib import Path
from typing import Final, NamedTuple

import pytest

ROOT: Final = Path(__file__).parents[2]


class Opener(NamedTuple):
    encoding_position: int
    default_mode: str = "r"


OPENERS: Final = {
    "read_text": Opener(0),
    "write_text": Opener(1),
    "open": Opener(3),
    "fdopen": Opener(3),
    "TextIOWrapper": Opener(1),
    "FileHandler": Opener(2),
    "RotatingFileHandler": Opener(4),
    "TemporaryFile": Opener(2, default_mode="w+b"),
    "NamedTemporaryFile": Opener(2, default_mode="w+b"),
    "SpooledTemporaryFile": Opener(3, default_mode="w+b"),
}
MODE: Final = re.compile(r"[rwxa][bt+]{0,2}")


def modes_of(call: ast.Call) -> list[str]:
    candidates = [*call.args[:2], *(keyword.value for keyword in call.keywords if keyword.arg == "mode")]
    texts = [node.value for node in candidates if isinstance(node, ast.Constant) and isinstance(node.value, str)]
    return list(filter(MODE.fullmatch, texts))


def lacks_encoding(call: ast.Call, *, is_context: bool) -> bool:
    name = getattr(call.func, "attr", None) or getattr(call.func, "id", None)
    opener = OPENERS.get(name)
    if opener is None or len(call.args) > opener.encoding_position or any(keyword.arg == "encoding" for keyword in call.keywords):
        return False
    modes = modes_of(call)
    if name == "open" and isinstance(call.func, ast.Attribute):
        # Dialogs, logs and URLs have this method too.
        is_file = is_context and (modes or not call.args)
        if not is_file:
            return False
    if name in ("read_text", "write_text"):
        return True
    return not any("b" in mode for mode in modes or [opener.default_mode])


def lines_without_encoding(source: str) -> list[int]:
    nodes = list(ast.walk(ast.parse(source)))
    contexts = {node.context_expr for node in nodes if isinstance(node, ast.withitem)}
    calls = [node for node in nodes if isinstance(node, ast.Call)]
    return [call.lineno for call in calls if lacks_encoding(call, is_context=call in contexts)]


@pytest.mark.parametrize(
    "source",
    [
        "(folder / name).read_text()",
        "path.write_text('wb')",
        "with path.open() as file: pass",
        "with path.open('a') as file: pass",
        "with path.open(mode='w', newline='') as file: pass",
        "open(name)",
        "os.fdopen(descriptor, 'w')",
        "io.TextIOWrapper(file)",
        "logging.FileHandler(path)",
        "tempfile.NamedTemporaryFile('w')",
    ],
)
def test_a_missing_encoding_is_found(source: str) -> None:
    assert lines_without_encoding(source) == [1]


@pytest.mark.parametrize(
    "source",
    [
        "path.read_text('utf-8')",
        "path.write_text(text, encoding='utf-8')",
        "with path.open('rb') as file: pass",
        "with opener.open(request) as response: pass",
        "dialog.open()",
        "open(name, mode='wb')",
        "tempfile.NamedTemporaryFile()",
    ],
)
def test_other_calls_are_accepted(source: str) -> None:
    assert lines_without_encoding(source) == []


@pytest.mark.parametrize("directory", ["kafkalab", "packaging", "resources", "tests"])
def test_every_text_file_is_opened_with_an_encoding(directory: str) -> None:
    found = []
    for path in sorted((ROOT / directory).rglob("*.py")):
        source = path.read_text(encoding="utf-8")
        # Parsing every file would take much longer.
        if any(f"{name}(" in source for name in OPENERS):
            found += [f"{path.relative_to(ROOT)}:{line}" for line in lines_without_encoding(source)]
    assert found == []
