"""Tests that the examples, links and names in the README and the manual are valid."""

import ast
import re
from pathlib import Path
from typing import Any

import pytest
import typer.main
from generators.cli_reference import render_reference
from generators.reference_tables import TABLES, render_page
from generators.tutorial import follow_tutorial

import kafkalab
from kafkalab import Lab
from kafkalab.cli.main import commands
from kafkalab.cli.tools.table import TOOLS, load
from kafkalab.common.manual_pages import MOVED_PAGES, MOVED_SECTIONS, current_place

ROOT = Path(__file__).parents[2]
MANUAL = ROOT / "resources" / "manual"
PROJECT_PAGES = {name: (ROOT / name).read_text(encoding="utf-8") for name in ("README.md", "CONTRIBUTING.md", "INTERNALS.md")}
PACKAGE_PAGES = sorted((ROOT / "kafkalab").glob("*/README.md"))
CONTRIBUTORS_PAGES = [*PACKAGE_PAGES, ROOT / "packaging/README.md", ROOT / "tests/README.md", ROOT / "tests/stored-formats.md"]
PAGES = {path.name: path.read_text(encoding="utf-8") for path in sorted(MANUAL.glob("*.md"))}
SOURCE = "".join(path.read_text(encoding="utf-8") for path in (ROOT / "kafkalab").rglob("*.py"))
COMMANDS: dict[str, Any] = dict(vars(typer.main.get_command(commands))["commands"])
COMMANDS |= {f"{group} {name}": command for group in ("compose", "exercise") for name, command in COMMANDS.pop(group).commands.items()}
GUIDES = re.findall(r"\]\((.+?)\)", PAGES["index.md"].partition("## Guides")[2].partition("\n## ")[0])
API_PAGES = (
    *re.findall(r"\]\((.+?)\)", PAGES["index.md"].partition("## Reference")[2]),
    *("applications.md", "findings.md", "kafka-connect.md", "ledger.md", "recordings.md", "requests.md", "rules.md"),
)
PAGE_OF = {
    "control-api.md": ("app", "exec", "ps", "ctl", "serve"),
    "recordings.md": ("open", "serve", "exec", "simulate"),
    "run-a-headless-cluster.md": ("serve", "app", "ctl"),
    "app.md": ("serve", "app"),
    "connect-a-client.md": ("serve",),
    "data-directories.md": ("dump-log", "format", "random-uuid", "serve"),
    "start-a-whole-project.md": ("up", "topics", "import"),
    "run-your-application.md": ("run", "compose up"),
    "exceptions-and-stack-samples.md": ("run",),
    "work-with-a-debugger.md": ("serve", "run"),
    "fast-mode.md": ("exec", "simulate"),
    "simulator.md": ("simulate",),
    "test-in-ci.md": ("exec", "serve", "ctl"),
    "debug-a-spring-boot-application.md": ("exec",),
    "audit-faults-and-verdicts.md": ("audit",),
    "scenarios.md": ("scenario",),
    "lessons.md": ("lesson", "app"),
    "writing-lessons.md": ("lesson", "app", "console-producer", "exercise check"),
    "exercises.md": ("exercise start", "exercise check", "exercise hint"),
    "troubleshooting.md": ("serve", "app", "run"),
    "import-and-export.md": ("import", "export"),
    "copy-between-clusters.md": ("copy",),
    "copy-reference.md": ("copy",),
    "compose-reference.md": ("compose up", "serve"),
    "replace-kafka-in-docker-compose.md": ("compose up", "compose forward", "compose override", "compose cluster"),
}
"""The commands whose options each page names."""
OPTIONS_OF_OTHER_PROGRAMS = {
    "control-api.md": {"--times"},
    "exceptions-and-stack-samples.md": {"--goto"},
    "start-a-whole-project.md": {"--prefix"},
    "replace-kafka-in-docker-compose.md": {
        *("--abort-on-container-exit", "--build", "--exit-code-from", "--force", "--force-recreate", "--rm", "--wait"),
        *("--bootstrap-server", "--create", "--list"),
    },
    "compose-reference.md": {
        *("--add", "--add-config", "--add-scram", "--bootstrap-server", "--broker-list", "--create", "--force-recreate", "--override"),
    },
}


def options_of(command: str) -> set[str]:
    """Return the command's long options."""
    if command in TOOLS:
        return {f"--{option.name}" for option in load(command).all_options}
    parameters = COMMANDS[command].params
    return {name for parameter in parameters for name in (*parameter.opts, *parameter.secondary_opts) if name.startswith("--")} - {"--help"}


def slug(heading: str) -> str:
    return re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")


def leads_somewhere(page: str, section: str) -> bool:
    text = (PAGES | PROJECT_PAGES).get(page)
    return text is not None and (not section or section in map(slug, re.findall(r"^#+ (.*)", text, re.MULTILINE)))


@pytest.mark.expects_warnings  # A killed broker logs a warning while it waits for its old registration to expire.
@pytest.mark.real_timeouts
def test_the_example_of_the_lab_runs(capsys: pytest.CaptureFixture[str]) -> None:
    example = re.search(r"```python\n(from kafkalab import Lab\n.*?)```", PAGES["python-api.md"], re.DOTALL)
    assert example is not None
    exec(example[1], {})
    printed = capsys.readouterr().out.split(maxsplit=1)
    assert printed[0].count(":") == 3 and "topic='orders', partition=0" in printed[1]


@pytest.mark.thorough
def test_the_commands_of_the_tutorial_read_back_what_they_wrote() -> None:
    with Lab(brokers=3, controllers=1, port=0) as lab:
        typed, printed = follow_tutorial(lab.bootstrap_servers)
    assert len(typed) == 5 and sorted(printed) == sorted(line.partition(":")[2] for line in typed)


@pytest.mark.parametrize("page", PAGE_OF)
def test_options_that_are_named_exist(page: str, pytestconfig: pytest.Config) -> None:
    known = set[str]().union(*(options_of(command) for command in PAGE_OF[page]))
    known |= {f"--{name.replace('_', '-')}" for name in vars(pytestconfig.option) if name.startswith("kafkalab_")}
    known |= OPTIONS_OF_OTHER_PROGRAMS.get(page, set())
    text = re.sub(r"(?m)^ *curl .*", "", PAGES[page])
    assert set(re.findall(r"(?<![\w-])(?<!pip install )(?<!docker run )--[a-z][a-z-]+", text)) <= known


def test_every_command_has_a_page() -> None:
    with_page = {command for commands_of_page in PAGE_OF.values() for command in commands_of_page}
    assert with_page | {*TOOLS, "launchers", "completion", "help", "docs"} == set(COMMANDS)
    assert all(re.search(rf"kafkalab {command}\b", "".join(PAGES.values())) for command in COMMANDS.keys() - TOOLS.keys())


def test_cli_reference_is_current() -> None:
    assert PAGES["cli.md"] == render_reference(), "Run packaging/generators/cli_reference.py"


def test_cli_reference_lists_every_option() -> None:
    sections = dict(section.split("\n", 1) for section in PAGES["cli.md"].split("\n## "))
    for command in COMMANDS.keys() - TOOLS.keys():
        text = sections[f"kafkalab {command}"]
        for name in re.findall(r"`(--[a-z-]+)`", text.partition("[Shared options]")[2]):
            text += re.findall(rf"\| `{name}[ ,`].*", sections["Shared options"])[0]
        if "[CLUSTER OPTIONS]" in text:
            text += sections["Cluster options"]
        assert options_of(command) <= set(re.findall(r"--[a-z-]+", text)), command


def test_app_accepts_the_non_terminal_options_of_serve() -> None:
    assert options_of("app") - {
        "--attach",
        "--command-config",
        "--read-only",
        "--allow-changes",
        "--reset-window",
        "--lesson",
        "--follow-command",
    } == options_of("serve") - {
        "--capture",
        "--commands",
        "--trace",
        "--save-requests",
        "--overwrite",
        "--record",
        "--record-contents",
        "--no-record-contents",
        "--record-output",
        "--no-record-output",
    }


@pytest.mark.parametrize("page", TABLES)
def test_generated_table_is_current(page: str) -> None:
    assert PAGES[page] == render_page(page), "Run packaging/generators/reference_tables.py"


@pytest.mark.parametrize("page", [*GUIDES, *API_PAGES])
def test_guides_and_api_pages_start_with_an_example(page: str) -> None:
    introduction, fence, _ = PAGES[page].partition("```")
    paragraphs = [block for block in introduction.strip().split("\n\n") if not block.startswith(("#", "!["))]
    assert fence
    assert len(paragraphs) <= 2


def test_no_page_installs_kafkalab_by_name() -> None:
    """The package of that name on PyPI belongs to another project."""
    by_name = re.compile(r"""(?:\b(?:pipx? install|tool install|tool run|pipx run|uvx|uv add|poetry add)|--with)(?: -\S+)* ["']?kafkalab""")
    assert [name for name, text in (PAGES | PROJECT_PAGES).items() if by_name.search(text)] == []


def test_the_readme_installs_the_command_before_using_it_in_another_project() -> None:
    readme = PROJECT_PAGES["README.md"]
    assert readme.index("uv tool install .") < readme.index("kafkalab compose up")


def test_every_environment_variable_is_listed() -> None:
    internal = {"KAFKALAB_AUDIT_COMMAND", "KAFKALAB_CHECK_MESSAGES", "KAFKALAB_COMPLETE", "KAFKALAB_TLS"}
    assert set(re.findall(r"KAFKALAB_[A-Z_]+", SOURCE)) - internal <= set(re.findall(r"`(\w+)`", PAGES["environment-variables.md"]))


def test_troubleshooting_messages_exist_in_the_source() -> None:
    cells = re.findall(r"^\| (`.*?) \|", PAGES["troubleshooting.md"].partition("## Client errors")[0], re.MULTILINE)
    # Skip the message that comes from Qt.
    messages = [message for cell in cells for message in re.findall("`(.*?)`", cell) if "platform plugin" not in message]
    # The program fills in names and numbers.
    parts = {part.strip() for message in messages for part in re.split(r"…|[\d.]{4,}|[\w-]+\.json", message)}
    assert messages and not [part for part in parts if part not in SOURCE]


def test_links_to_sections_lead_to_a_heading() -> None:
    for name, text in {**PROJECT_PAGES, **PAGES}.items():
        for page, section in re.findall(r"\]\((?:resources/manual/)?([\w.-]+\.md)?#([^)]+)\)", text):
            assert leads_somewhere(page or name, section), f"{name}: {page}#{section}"


def test_help_links_of_the_app_lead_to_current_pages() -> None:
    links = set(re.findall(r'(?:help_page ?= ?|HELP_PAGE: Final = |show_help(?:\(|, ))"([a-z-]+\.md)#?([^"]*)"', SOURCE))
    assert links and [link for link in links if not leads_somewhere(*link)] == []


def test_released_help_links_still_lead_somewhere() -> None:
    released = (ROOT / "tests" / "released" / "help-links.txt").read_text(encoding="utf-8").split()
    assert [link for link in released if not leads_somewhere(*current_place(link))] == []
    assert not MOVED_PAGES.keys() & PAGES.keys()


@pytest.mark.parametrize("link", [*MOVED_SECTIONS, "exception-rules.md#stack-samples", "exception-rules.md#which-record-caused-it"])
def test_a_link_to_a_moved_section_leads_somewhere(link: str) -> None:
    assert leads_somewhere(*current_place(link))


def test_file_names_match_titles() -> None:
    for page in PAGES.keys() - {"index.md", "glossary.ko.md"}:
        assert page == slug(PAGES[page].splitlines()[0].removeprefix("# ").removeprefix("The ")) + ".md"


def test_every_picture_is_shown() -> None:
    shown = set(re.findall(r"pictures/([\w-]+\.\w+)\)", PROJECT_PAGES["README.md"] + "".join(PAGES.values())))
    assert shown == {path.name for path in (MANUAL / "pictures").glob("*.*")}


def test_links_resolve_and_the_index_lists_every_page() -> None:
    for name, text in {**PROJECT_PAGES, **PAGES}.items():
        folder = ROOT if name in PROJECT_PAGES else MANUAL
        for target in re.findall(r"\]\(([^)#:]+)\)", text):
            assert (folder / target).exists(), f"{name} leads to {target}"
    for page in PAGES.keys() - {"index.md"}:
        assert f"({page})" in PAGES["index.md"]


def test_index_uses_the_page_titles() -> None:
    titles = {page: title for title, page in re.findall(r"^- \[(.+?)\]\((.+?)\)", PAGES["index.md"], re.MULTILINE)}
    assert titles == {page: text.splitlines()[0].removeprefix("# ") for page, text in PAGES.items() if page != "index.md"}


def test_targets_of_make_that_are_named_exist() -> None:
    targets = set(re.findall(r"^([a-z-]+):", (ROOT / "Makefile").read_text(encoding="utf-8"), re.MULTILINE))
    others = [ROOT / name for name in ("README.md", "CONTRIBUTING.md", "tests/benchmarks/README.md", "tests/conformance/README.md")]
    for page in (*others, *CONTRIBUTORS_PAGES, *MANUAL.glob("*.md")):
        assert set(re.findall(r"(?:^|`)make ([a-z-]+)", page.read_text(encoding="utf-8"), re.MULTILINE)) <= targets, page


def test_modules_that_are_named_exist() -> None:
    # Some tests and generators are named without their directory.
    paths = "\n".join(path.as_posix() for top in ("kafkalab", "packaging", "tests") for path in (ROOT / top).rglob("*.py"))
    for page in (*CONTRIBUTORS_PAGES, ROOT / "INTERNALS.md", ROOT / "CONTRIBUTING.md"):
        named = re.findall(r"`([a-z_/]+\.py)`", page.read_text(encoding="utf-8"))
        assert [name for name in named if f"/{name}" not in paths] == [], page


@pytest.mark.parametrize("page", CONTRIBUTORS_PAGES, ids=lambda page: page.relative_to(ROOT).as_posix())
def test_links_for_contributors_resolve(page: Path) -> None:
    for target in re.findall(r"\]\(([^)#:]+)[)#]", page.read_text(encoding="utf-8")):
        assert (page.parent / target).exists(), target


def test_every_package_says_where_to_start_and_names_files_that_exist() -> None:
    for path in (ROOT / "kafkalab").rglob("__init__.py"):
        if "injected" in path.parts:
            continue
        docstring = " ".join(ast.get_docstring(ast.parse(path.read_text(encoding="utf-8"))).split())
        assert re.search(r"[Ss]tart (at|in|with) ", docstring), path
        for name in re.findall(r"[Ss]tart at ([\w/]+\.py)", docstring):
            assert (path.parent / name).exists(), path


def test_the_maps_list_every_package() -> None:
    packages = {path.parent.name for path in (ROOT / "kafkalab").glob("*/__init__.py")}
    for text in (kafkalab.__doc__, PROJECT_PAGES["INTERNALS.md"], PAGES["architecture.md"]):
        assert set(re.findall(r"^ *([a-z]+) {2,}\S", text, re.MULTILINE)) == packages
