"""Keeps the Qt Linguist catalogs in ``resources/translations`` in step with the source.

``python -m tests.support.translations``, followed by:

    update AREA [PATH ...]   collect the area's texts again, adding these files or folders; list the untranslated
    fill AREA < lines        the same, and take translations from lines of "ID translation"
    check [AREA ...]         list what is missing or wrong, without writing

A catalog has one context for each source file, and a file belongs to one catalog. Qt's lupdate is not used, because it knows
neither ``trn`` nor the texts of commands.
"""

from __future__ import annotations

import argparse
import ast
import hashlib
import re
import sys
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from xml.etree import ElementTree
from xml.etree.ElementTree import Element, SubElement

from kafkalab.ui.language import placeholders

ROOT = Path(__file__).resolve().parents[2]
FORMS_SEPARATOR = " || "
"""Between the plural forms of a translation."""


@dataclass(frozen=True)
class Text:
    """An English text; of a text with a count, the plural."""

    source: str
    meaning: str = ""
    has_count: bool = field(default=False, compare=False)

    @property
    def id(self) -> str:
        return hashlib.sha256(f"{self.source}\0{self.meaning}".encode()).hexdigest()[:6]

    def __str__(self) -> str:
        return f"{self.id} {self.source}".replace("\n", "\\n") + (f"   [{self.meaning}]" if self.meaning else "")


Catalog = dict[str, dict[Text, str]]
"""The translations of each source file; empty where there is none yet."""


# --- the source ----------------------------------------------------------------------------------------------


def _calls(node: ast.AST, at_import: bool = True) -> Iterator[tuple[str, ast.Call, bool]]:
    """The calls of plain names and of a ``Voice``'s methods, and whether each runs when its module is imported."""
    match node:
        case ast.Call(func=ast.Name(name) | ast.Attribute(ast.Name("say" | "self"), "tr" | "trn" as name)):
            yield name, node, at_import
    is_function = isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.Lambda)
    for child in ast.iter_child_nodes(node):
        yield from _calls(child, at_import and (not is_function or isinstance(child, ast.arguments)))


def _literal(node: ast.expr) -> str:
    return node.value if isinstance(node, ast.Constant) and isinstance(node.value, str) else ""


@cache
def scan(code: str) -> tuple[list[Text], list[str]]:
    """The texts of a module, and the calls that cannot work."""
    texts, mistakes = [], []
    for name, call, at_import in _calls(ast.parse(code)) if re.search("translatable|language|@command|Voice", code) else ():
        given = [_literal(one) for one in (*call.args, *(keyword.value for keyword in call.keywords))]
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


def listed_texts(content: str) -> list[Text]:
    """The texts of a file that has one on each line."""
    return [Text(line) for line in content.splitlines() if line and not line.startswith("#")]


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
    """Whether a translation has the placeholders of its text."""
    return all(placeholders(form) == placeholders(text.source) for form in translated.split(FORMS_SEPARATOR))


class Catalogs:
    """All catalogs of one language in a checkout."""

    def __init__(self, language: str, root: Path = ROOT) -> None:
        self.language, self.root = language, root
        self.folder = root / "resources" / "translations"
        self.areas = {path.stem.removesuffix(f"_{language}"): read(path) for path in sorted(self.folder.glob(f"*_{language}.ts"))}

    def _scan(self, file: str) -> tuple[list[Text], list[str]]:
        path = self.root / file
        content = path.read_text(encoding="utf-8") if path.exists() else ""
        return scan(content) if path.suffix == ".py" else (listed_texts(content), [])

    def _unlisted(self, paths: Iterable[Path]) -> list[str]:
        """The source files at these paths that no catalog has."""
        files = {one.resolve().relative_to(self.root).as_posix() for path in paths for one in (path, *path.rglob("*.py")) if one.is_file()}
        return sorted(files.difference(*self.areas.values()))

    def translations(self, areas: Iterable[str]) -> dict[Text, str]:
        return {text: done for area in areas for texts in self.areas.get(area, {}).values() for text, done in texts.items() if done}

    def update(self, area: str, paths: Iterable[Path] = (), lines: Iterable[str] = ()) -> list[str]:
        """Write an area's catalog anew, and return what remains to be done. Texts that another area has get its translation."""
        files = {file: texts for file in (*self.areas.get(area, ()), *self._unlisted(paths)) if (texts := self._scan(file)[0])}
        by_id = {text.id: text for texts in files.values() for text in texts}
        known = self.translations([*self.areas, area])
        notes = []
        for line in filter(str.strip, lines):
            text_id, _, translated = line.rstrip("\r\n").replace("\\n", "\n").partition(" ")
            if text_id not in by_id:
                notes.append(f"no text has the id {text_id}")
            elif not fits(by_id[text_id], translated):
                notes.append(f"the translation of {text_id} has other placeholders than its text")
            else:
                known[by_id[text_id]] = translated
        self.areas[area] = {file: {text: known.get(text, "") for text in texts} for file, texts in files.items()}
        write(self.folder / f"{area}_{self.language}.ts", self.areas[area], self.language)
        return notes + self.missing([area]) + self.mistakes([area]) + self.conflicts([area])

    def missing(self, areas: Iterable[str]) -> list[str]:
        """The texts of these areas that have no translation."""
        known = self.translations(self.areas)
        texts = (text for area in areas for file in self.areas[area] for text in self._scan(file)[0] if text not in known)
        return [str(text) for text in dict.fromkeys(texts)]

    def unlisted(self) -> list[str]:
        """The source files with texts that belong to no area."""
        return [f"{file} is in no catalog" for file in self._unlisted([self.root / "kafkalab"]) if self._scan(file)[0]]

    def mistakes(self, areas: list[str]) -> list[str]:
        """Calls and translations that cannot work."""
        calls = [f"{file}:{mistake}" for area in areas for file in self.areas[area] for mistake in self._scan(file)[1]]
        return calls + [f"other placeholders: {text}" for text, done in self.translations(areas).items() if not fits(text, done)]

    def conflicts(self, areas: Iterable[str]) -> list[str]:
        """Texts that two areas translate differently. The window has one translation for each text and meaning."""
        known = {area: self.translations([area]) for area in self.areas}
        return [
            f"agree or give a meaning: {text}: {done} ({area}), {theirs[text]} ({other})"
            for area in areas
            for text, done in known[area].items()
            for other, theirs in known.items()
            if theirs.get(text, done) != done
        ]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("action", choices=("update", "fill", "check"))
    parser.add_argument("names", nargs="*", metavar="AREA or PATH")
    parser.add_argument("--language", default="ko")
    given = parser.parse_args()
    catalogs = Catalogs(given.language)
    if given.action == "check":
        areas = given.names or list(catalogs.areas)
        if not catalogs.areas.keys() >= set(areas):
            parser.error(f"the areas are {', '.join(catalogs.areas)}")
        notes = catalogs.missing(areas) + catalogs.mistakes(areas) + catalogs.conflicts(areas)
        notes += [] if given.names else catalogs.unlisted()
    else:
        if not given.names or not given.names[0].isidentifier():
            parser.error("name the area first")
        lines = sys.stdin.buffer.read().decode("utf-8-sig").splitlines() if given.action == "fill" else []
        notes = catalogs.update(given.names[0], map(Path, given.names[1:]), lines)
    sys.stdout.buffer.write(("\n".join(notes or ["complete"]) + "\n").encode())
    return int(given.action == "check" and bool(notes))


if __name__ == "__main__":
    sys.exit(main())
