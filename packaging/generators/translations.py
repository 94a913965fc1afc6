"""Keeps the Qt Linguist catalogs in ``resources/translations`` in sync with the source code.

Run ``python packaging/generators/translations.py`` with one of these commands:

    update           re-extract the strings, and list the untranslated strings with their ids
    fill < lines     like update, but also read translations from lines in the format "ID translation"
    check            list missing or invalid translations without modifying any files

Each catalog has one context for every source file that it covers. Qt's lupdate is not used, because it does not recognize ``trn`` calls or
the strings in command definitions.
"""

import argparse
import ast
import hashlib
import re
import sys
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from xml.etree import ElementTree
from xml.etree.ElementTree import Element, SubElement

from kafkalab.ui.language import placeholders

ROOT = Path(__file__).resolve().parents[2]
FORMS_SEPARATOR = " || "
"""The separator between the plural forms of a translation."""
SHOWN_ERRORS = frozenset({"HostError", "RequestRejected", "ClientError", "FormatError", "FilterError", "RegistryUnavailable"})
"""The exception classes whose messages are shown in the UI."""
CARRIERS = frozenset({"cause", "problem", "failure"})
"""The names of the attributes that pass translatable messages to the UI."""
FATAL_CALLS = frozenset({"_fail", "_fail_soon", "_on_fatal", "_on_failed", "handle_disk_failed", "context.fail"})
"""Name suffixes of the functions that report a node crash. Their only argument is the cause of the crash."""
_LEAVES = (ast.Name, ast.Constant, ast.expr_context, ast.alias)
"""Leaf node types, which make up most of a syntax tree. They contain no other expressions, so searches skip them."""
ENGLISH_ONLY = ("kafkalab/cli/", "kafkalab/testing/", "kafkalab/simulator/")
"""The source directories whose strings are never shown in the app."""
SCENARIOS = "kafkalab/simulator/scenarios/"
"""An exception to ``ENGLISH_ONLY``: the simulator's scenarios are translated, because the History page shows their strings."""


@dataclass(frozen=True)
class Text:
    """An English source string. If the string depends on a count, this is its plural form."""

    source: str
    meaning: str = ""
    has_count: bool = field(default=False, compare=False)

    @property
    def id(self) -> str:
        return hashlib.sha256(f"{self.source}\0{self.meaning}".encode()).hexdigest()[:10]

    def __str__(self) -> str:
        return f"{self.id} {self.source}".replace("\n", "\\n") + (f"   [{self.meaning}]" if self.meaning else "")


Catalog = dict[str, dict[Text, str]]
"""Translations, keyed by source file and then by source string. An untranslated string has an empty value."""


# --- the source ----------------------------------------------------------------------------------------------


def _calls(node: ast.AST, at_import: bool = True) -> Iterator[tuple[str, ast.Call, bool]]:
    """Yield the calls to plain function names and to ``Voice`` methods. Each call is paired with a flag indicating whether the call runs at
    import time.
    """
    match node:
        case ast.Call(
            func=ast.Name(name) | ast.Attribute(ast.Name("say" | "self") | ast.Attribute(attr="say" | "_say"), "tr" | "trn" as name)
        ):
            yield name, node, at_import
    is_function = isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.Lambda)
    for child in ast.iter_child_nodes(node):
        if not isinstance(child, _LEAVES):
            yield from _calls(child, at_import and (not is_function or isinstance(child, ast.arguments)))


def _literal(node: ast.expr) -> str:
    return node.value if isinstance(node, ast.Constant) and isinstance(node.value, str) else ""


def _mentions(code: str, *words: str) -> bool:
    """Whether the source code contains any of the words. This check is much faster than searching the syntax tree."""
    return any(word in code for word in words)


@cache
def scan(code: str) -> tuple[list[Text], list[str]]:
    """Return a module's translatable strings and a list of errors. The errors cover invalid translation calls, and strings whose
    translation could not be looked up at runtime.
    """
    if not _mentions(code, "translatable", "language", "@command", "Voice", *CARRIERS, *SHOWN_ERRORS, *FATAL_CALLS):
        return [], []
    tree = ast.parse(code)
    texts, mistakes = [], []
    if _mentions(code, "cause", *SHOWN_ERRORS, *FATAL_CALLS):
        mistakes += _unmarked(tree, has_fatal_calls=_mentions(code, *FATAL_CALLS))
    if _mentions(code, "translatable", "joined", *CARRIERS, *SHOWN_ERRORS):
        mistakes += _flattened(tree)
    for name, call, at_import in _calls(tree):
        given = [_literal(argument) for argument in (*call.args, *(keyword.value for keyword in call.keywords))]
        if name == "command":
            texts += map(Text, given)
        elif name in ("tr", "trn", "translatable"):
            texts.append(Text(given[1], has_count=True) if name == "trn" else Text(*given))
            first = call.args[0]
            if isinstance(first, ast.JoinedStr | ast.BinOp) or (isinstance(first, ast.IfExp) and _literal(first.body)):
                mistakes.append(f"{call.lineno}: {name}() needs one literal text")
            if at_import and name != "translatable":
                mistakes.append(f"{call.lineno}: {name}() runs before the language is chosen; use translatable() here")
    return [text for text in dict.fromkeys(texts) if text.source], mistakes


def _unmarked(tree: ast.AST, *, has_fatal_calls: bool) -> Iterator[str]:
    """Report the error messages and event causes that are not built from a translatable template."""
    for node in ast.walk(tree):
        match node:
            case ast.Call(called, [message]) if has_fatal_calls and _is_fatal(called):
                pass
            case ast.FunctionDef() if has_fatal_calls:
                yield from _unmarked_names(node)
                continue
            case ast.Call(ast.Name(name), [message, *_]) if name in SHOWN_ERRORS:
                pass
            case ast.keyword("cause", message) | ast.Assign([ast.Attribute(_, "cause")], message):
                pass
            case _:
                continue
        yield from _if_plain(message)


def _unmarked_names(function: ast.FunctionDef) -> Iterator[str]:
    """Report the crash causes that a function assigns to a variable without using a translatable template."""
    nodes = list(ast.walk(function))
    calls = (node for node in nodes if isinstance(node, ast.Call) and len(node.args) == 1 and _is_fatal(node.func))
    causes = {call.args[0].id for call in calls if isinstance(call.args[0], ast.Name)}
    for node in nodes:
        match node:
            case ast.Assign([ast.Name(name)], message) if name in causes:
                yield from _if_plain(message)


def _is_fatal(called: ast.expr) -> bool:
    return isinstance(called, ast.Attribute) and ast.unparse(called).endswith(tuple(FATAL_CALLS))


def _if_plain(message: ast.expr) -> Iterator[str]:
    if isinstance(message, ast.JoinedStr | ast.BinOp) or " " in _literal(message):
        yield f"{message.lineno}: the window shows this text; make it with translatable() or joined()"


def _is_marked(node: ast.AST, names: Collection[str]) -> bool:
    """Whether an expression evaluates to a string with a translatable template. ``names`` lists the variables that are known to hold such
    strings.
    """
    match node:
        case ast.Call(ast.Name("translatable" | "joined")):
            return True
        case ast.Call(ast.Attribute(inner, "format")) | ast.Call(ast.Name("str"), [inner]) | ast.GeneratorExp(inner) | ast.ListComp(inner):
            return _is_marked(inner, names)
        case ast.IfExp(_, first, second):
            return _is_marked(first, names) or _is_marked(second, names)
        case ast.Attribute(_, attribute):
            return attribute in CARRIERS
    return isinstance(node, ast.Name) and node.id in names


def _flattened(scope: ast.AST, outer: Collection[str] = ()) -> Iterator[str]:
    """Report the operations that discard a string's translatable template. Variables are tracked within a module, but not across function
    calls.
    """
    names, pending = set(outer), list(ast.iter_child_nodes(scope))
    own = []
    for node in pending:
        if isinstance(node, _LEAVES):
            continue
        own.append(node)
        if not isinstance(node, ast.FunctionDef | ast.ExceptHandler):
            pending += ast.iter_child_nodes(node)
        match node:
            case ast.Assign([ast.Name(name)], value) | ast.AnnAssign(ast.Name(name), _, ast.expr() as value) if _is_marked(value, names):
                names.add(name)
            case ast.Expr(ast.Call(ast.Attribute(ast.Name(name), "append"), [value])) if _is_marked(value, names):
                names.add(f"{name}[]")
    for node in own:
        match node:
            case ast.ExceptHandler(ast.expr() as kinds, str(name)) if set(re.findall(r"\w+", ast.unparse(kinds))) & SHOWN_ERRORS:
                yield from _flattened(node, {*names, name})
            case ast.FunctionDef() | ast.ExceptHandler():
                yield from _flattened(node, names)
            case ast.FormattedValue(part) | ast.Call(ast.Attribute(ast.Constant(), "join"), [part]) if _is_marked(part, names):
                yield f"{node.lineno}: a text loses its template here; make it a value of another, or use joined()"
            case ast.Subscript(part, ast.Slice()) | ast.Call(ast.Attribute(part, "replace" | "removesuffix" | "capitalize")) if _is_marked(
                part, names
            ):
                yield f"{node.lineno}: a text loses its template in this change; use edited()"
            case ast.Call(ast.Attribute(ast.Constant(), "join"), [ast.Name(name)]) if f"{name}[]" in names:
                yield f"{node.lineno}: the texts of this list lose their templates; use joined()"
            case ast.BinOp(left, ast.Add(), right) if _is_marked(left, names) or _is_marked(right, names):
                yield f"{node.lineno}: a text loses its template in this sum; use joined()"


# --- the catalogs --------------------------------------------------------------------------------------------


def read(path: Path) -> Catalog:
    catalog: Catalog = {}
    for context in ElementTree.parse(path).iter("context"):
        texts = catalog[context.findtext("name", "")] = {}
        for message in context.iter("message"):
            forms = message.findall("translation/numerusform") or message.findall("translation")
            text = Text(message.findtext("source", ""), message.findtext("comment", ""))
            texts[text] = FORMS_SEPARATOR.join(form.text for form in forms if form.text)
    return catalog


def write(path: Path, catalog: Catalog, language: str) -> None:
    root = Element("TS", version="2.1", language=language, sourcelanguage="en")
    for file, texts in sorted(catalog.items()):
        context = SubElement(root, "context")
        SubElement(context, "name").text = file
        for text, translated in texts.items():
            message = SubElement(context, "message", {"numerus": "yes"} if text.has_count else {})
            SubElement(message, "source").text = text.source
            if text.meaning:
                SubElement(message, "comment").text = text.meaning
            translation = SubElement(message, "translation", {} if translated else {"type": "unfinished"})
            if text.has_count:
                for form in translated.split(FORMS_SEPARATOR):
                    SubElement(translation, "numerusform").text = form
            else:
                translation.text = translated
    ElementTree.indent(root)
    body = ElementTree.tostring(root, encoding="unicode")
    path.write_text(f'<?xml version="1.0" encoding="utf-8"?>\n<!DOCTYPE TS>\n{body}\n', encoding="utf-8", newline="\n")


def fits(text: Text, translated: str) -> bool:
    """Whether a translation has the same placeholders as its source string."""
    return all(placeholders(form) == placeholders(text.source) for form in translated.split(FORMS_SEPARATOR))


def area_of(file: str) -> str:
    """Return the catalog name for a source file. If the file belongs to a UI feature, the catalog is named after that feature. Otherwise,
    it is named after the ``kafkalab`` subpackage that contains the file.
    """
    return file.removeprefix("kafkalab/ui/features/").removeprefix("kafkalab/").partition("/")[0].removesuffix(".py")


class Catalogs:
    """The translation catalogs for one language, and the translatable strings found in the checkout's source code."""

    def __init__(self, language: str, root: Path = ROOT) -> None:
        self.language, self.folder = language, root / "resources" / "translations"
        self.stored = {path: read(path) for path in sorted(self.folder.glob(f"*_{language}.ts"))}
        self.entries = [entry for catalog in self.stored.values() for texts in catalog.values() for entry in texts.items() if entry[1]]
        self.known = dict(self.entries)
        files = {path.relative_to(root).as_posix(): path for path in sorted((root / "kafkalab").rglob("*.py"))}
        self.scanned = {
            file: scan(path.read_text(encoding="utf-8"))
            for file, path in files.items()
            if file.startswith(SCENARIOS) or not file.startswith(ENGLISH_ONLY)
        }
        self.texts = {text.id: text for texts, _ in self.scanned.values() for text in texts}

    def fill(self, lines: Iterable[str]) -> list[str]:
        """Read translations from lines in the format "ID translation", and return an error message for each rejected line."""
        notes = []
        for line in filter(str.strip, lines):
            text_id, _, translated = line.rstrip("\r\n").replace("\\n", "\n").partition(" ")
            if text_id not in self.texts:
                notes.append(f"no text has the id {text_id}")
            elif not fits(self.texts[text_id], translated):
                notes.append(f"the translation of {text_id} has other placeholders than its text")
            else:
                self.known[self.texts[text_id]] = translated
        return notes

    def update(self) -> None:
        """Rewrite the catalogs. A string keeps its translation when it moves to another file."""
        catalogs: dict[Path, Catalog] = {}
        for file, (texts, _) in self.scanned.items():
            if texts:
                catalog = catalogs.setdefault(self.folder / f"{area_of(file)}_{self.language}.ts", {})
                catalog[file] = {text: self.known.get(text, "") for text in texts}
        for path, catalog in catalogs.items():
            write(path, catalog, self.language)
        for path in self.stored.keys() - catalogs.keys():
            path.unlink()

    def missing(self) -> list[str]:
        """Return the strings that have no translation."""
        return [str(text) for text in self.texts.values() if text not in self.known]

    def mistakes(self) -> list[str]:
        """Return the errors found in the source code and in the translations."""
        calls = [f"{file}:{mistake}" for file, (_, mistakes) in self.scanned.items() for mistake in mistakes]
        return calls + [f"other placeholders: {text}" for text, done in self.known.items() if not fits(text, done)]

    def conflicts(self) -> list[str]:
        """Return the strings that have conflicting translations. The UI supports only one translation for each combination of source string
        and meaning.
        """
        last = dict(self.entries)
        return [f"agree or give a meaning: {text}: {done}, {last[text]}" for text, done in self.entries if last[text] != done]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("action", choices=("update", "fill", "check"))
    parser.add_argument("--language", default="ko")
    given = parser.parse_args()
    catalogs = Catalogs(given.language)
    notes = catalogs.conflicts()
    # Do not write the catalogs if there are conflicts. One of the two conflicting translations would be overwritten, and it might be the
    # corrected version.
    if given.action != "check" and not notes:
        notes += catalogs.fill(sys.stdin.buffer.read().decode("utf-8-sig").splitlines() if given.action == "fill" else [])
        catalogs.update()
    notes += catalogs.missing() + catalogs.mistakes()
    sys.stdout.buffer.write(("\n".join(notes or ["complete"]) + "\n").encode())
    return int(given.action == "check" and bool(notes))


if __name__ == "__main__":
    sys.exit(main())
