"""Sphinx configuration for ``make docs``. The pages stay plain Markdown, because the app displays the same files."""

import json
import re
from collections.abc import Iterator
from pathlib import Path

from sphinx.application import Sphinx

from kafkalab.common.manual_pages import MOVED_PAGES, MOVED_SECTIONS, current_place

project = "KafkaLab"
extensions = ["myst_parser"]
myst_heading_anchors = 4
highlight_language = "none"
smartquotes = False  # Smart quotes would convert the double hyphen in a command-line option to a dash.
html_theme = "furo"
html_title = "KafkaLab"
html_favicon = "../../resources/icons/kafkalab.svg"
html_show_copyright = False
html_copy_source = False
html_extra_path = ["../../resources/manual/pictures/failover.html"]
templates_path = ["templates"]


def add_navigation(app: Sphinx, name: str, source: list[str]) -> None:
    """Build the sidebar from the headings and lists in ``index.md``."""
    if name != "index":
        return
    for section in source[0].split("\n## ")[1:]:
        links = re.findall(r"^- \[(.+?)\]\((.+?)\.md\)", section, re.MULTILINE)
        entries = "\n".join(f"{title} <{page}>" for title, page in links)
        source[0] += f"\n```{{toctree}}\n:hidden:\n:caption: {section.splitlines()[0]}\n\n{entries}\n```\n"


def redirect_lesson_links(app: Sphinx, name: str, source: list[str]) -> None:
    """Redirect lesson links to the list of lessons, because lessons can only be started from the app. Broken links are left for Sphinx to
    report.
    """

    def redirect(link: re.Match[str]) -> str:
        return "](lessons.md)" if Path(app.srcdir, link[1]).exists() else link[0]

    source[0] = re.sub(r"\]\((\.\./lessons/[^)]+)\)", redirect, source[0])


def link_exported_pages(app: Sphinx, name: str, source: list[str]) -> None:
    """Link to the copies of the pages in ``html_extra_path``. Sphinx would offer them as downloads instead of opening them."""
    source[0] = re.sub(r"\[([^]]+)\]\(pictures/([\w-]+\.html)\)", r'<a href="\2">\1</a>', source[0])


def moved_pages(app: Sphinx) -> Iterator[tuple[str, dict[str, str], str]]:
    """Yield a page that redirects to the current one for each page that was renamed or merged."""
    for name in MOVED_PAGES:
        page, section = current_place(name)
        yield name.removesuffix(".md"), {"target": page.replace(".md", ".html"), "section": section}, "moved.html"


def redirect_moved_sections(app: Sphinx, name: str, *details: object) -> None:
    """Add a script to a page that has lost a section, so that a link to the section leads to its current place."""
    targets = {}
    for old, new in MOVED_SECTIONS.items():
        page, _, section = old.partition("#")
        if page == f"{name}.md":
            targets[f"#{section}"] = new.replace(".md", ".html")
    if targets:
        app.add_js_file(None, body=f"{{ const target = {json.dumps(targets)}[location.hash]; if (target) location.replace(target); }}")


def setup(app: Sphinx) -> None:
    app.connect("source-read", add_navigation)
    app.connect("source-read", redirect_lesson_links)
    app.connect("source-read", link_exported_pages)
    app.connect("html-collect-pages", moved_pages)
    app.connect("html-page-context", redirect_moved_sections)
