"""``kafka-storage.sh info``: prints the ``meta.properties`` of a node's directories."""

from pathlib import Path

from kafkalab.cli.tools.frame.call import ToolCall, load_properties
from kafkalab.cli.tools.frame.errors import ToolError
from kafkalab.cli.tools.storage.format import configured_directories
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.ids import ZERO_UUID
from kafkalab.engine.log.disk.storage import StorageError
from kafkalab.engine.log.files.meta_properties import META_PROPERTIES_FILE, MetaProperties


def print_info(call: ToolCall) -> int:
    """Print the directories, their ``meta.properties`` values and any problems found. Return exit status 1 if there is a problem."""
    try:
        directories = configured_directories(Path(call.text("config", "")))
    except ConfigError as e:
        raise ToolError(str(e)) from e
    first: dict[str, str] = {}
    problems: list[str] = []
    for directory in directories:
        try:
            identity = _identity(directory)
        except ToolError as e:
            problems.append(e.message)
            continue
        first = first or identity
        if others := [kind for kind in ("cluster", "node") if identity.get(f"{kind}.id") != first.get(f"{kind}.id")]:
            problems.append(f"Mismatched {others[0]} IDs between storage directories.")
    if first.get("version") == "0":
        problems.append(
            "The kafka configuration file appears to be for a cluster in KRaft mode, but the directories are formatted for legacy mode."
        )
    found = [str(directory) for directory in directories if directory.is_dir()]
    _print_list(call, "Found log directory:" if len(found) == 1 else "Found log directories:", found)
    if first:
        call.layout(f"Found metadata: {{{', '.join(f'{key}={value}' for key, value in sorted(first.items()))}}}\n", style=None)
    _print_list(call, "Found problem:" if len(problems) == 1 else "Found problems:", problems)
    call.data({"directories": found, "metadata": first, "problems": problems})
    return 1 if problems else 0


def _identity(directory: Path) -> dict[str, str]:
    if not directory.is_dir():
        raise ToolError(f"{directory} is not a directory" if directory.exists() else f"{directory} does not exist")
    if not (file := directory / META_PROPERTIES_FILE).exists():
        raise ToolError(f"{directory} is not formatted.")
    identity = {"version": "0", **load_properties(str(file))}
    if identity["version"] != "0":
        try:
            MetaProperties.read(file, make_id=lambda: ZERO_UUID)
        except StorageError as e:
            raise ToolError(f"Error loading {e}") from e
    return identity


def _print_list(call: ToolCall, title: str, lines: list[str]) -> None:
    if lines:
        call.layout(title)
        call.layout("".join(f"  {line}\n" for line in lines), style=None)
