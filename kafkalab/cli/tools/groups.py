"""kafka-groups.sh: lists groups of all types."""

from typing import Final

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import UsageError
from kafkalab.cli.tools.frame.java import hash_order, string_hash
from kafkalab.cli.tools.frame.options import BOOTSTRAP_SERVER, COMMAND_CONFIG, Option
from kafkalab.cli.tools.frame.terminal import printed_name
from kafkalab.client.group_descriptions import CONSUMER_PROTOCOLS, list_groups

_TYPES: Final = ("classic", "consumer", "share", "streams")


def _run(call: ToolCall) -> None:
    call.one_of("list", message="Command must include exactly one action: --list.")
    if call.text("group-type", "classic").lower() not in _TYPES:
        raise UsageError("--group-type must be a valid group type.", hint=f"The types are {', '.join(_TYPES)}.")
    call.forbid("consumer", "group-type", "protocol", "share", "streams")
    call.forbid("share", "group-type", "protocol", "streams")
    call.forbid("streams", "group-type", "protocol")
    types = [group_type.title() for group_type in call.which("share", "streams") or call.texts("group-type") or _TYPES]
    protocols = CONSUMER_PROTOCOLS if call.has("consumer") else call.texts("protocol")
    listed = hash_order(list_groups(call.client), lambda listing: string_hash(listing.group_id))
    groups = [listing for listing in listed if listing.type in types and (not protocols or listing.protocol in protocols)]
    width = max([20, *(len(cell) for listing in groups for cell in (listing.group_id, listing.protocol))])
    call.layout(" ".join(title.ljust(width) for title in ("GROUP", "TYPE", "PROTOCOL")))
    for name, kind, protocol, state in groups:
        call.print(
            f"{printed_name(name):{width}} {kind:{width}} {printed_name(protocol):{width}} ",
            {"group": name, "type": kind, "protocol": protocol, "state": state},
        )


COMMAND: Final = ToolCommand(
    [
        BOOTSTRAP_SERVER._replace(required=True),
        COMMAND_CONFIG,
        Option("list", "List the groups."),
        Option("group-type", "Only groups of this type.", "TYPE", choices=_TYPES),
        Option("protocol", "Only groups with this protocol type, such as consumer or connect.", "NAME"),
        Option("consumer", "Only consumer groups (either protocol) and groups that only store offsets."),
        Option("share", "Only share groups."),
        Option("streams", "Only streams groups."),
    ],
    _run,
    report=lambda call, error: call.print(f"Error while executing groups command : {error.message}", style="bad"),
    examples=["--bootstrap-server localhost:9092 --list"],
)
