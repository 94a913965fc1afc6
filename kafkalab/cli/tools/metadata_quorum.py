"""kafka-metadata-quorum.sh: describes the KRaft quorum, and adds and removes voters (KIP-853)."""

import json
import re
import time
import uuid
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from kafkalab.cli.tools.frame.call import ToolCall, load_properties
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError, as_tool_error, refusal
from kafkalab.cli.tools.frame.java import parse_int, split
from kafkalab.cli.tools.frame.options import BOOTSTRAP_CONTROLLER, BOOTSTRAP_SERVER, COMMAND_CONFIG, Option
from kafkalab.client.errors import BrokerError, ClientError, TimedOut, Unreachable
from kafkalab.client.partition_requests import checked
from kafkalab.client.quorum import describe_quorum
from kafkalab.common.endpoints import address_text
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import uuid_from_text, uuid_to_text
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import Api, DescribeQuorumResponse

    Replica = DescribeQuorumResponse.CurrentVoter | DescribeQuorumResponse.Observer

_ZERO_ID: Final = uuid.NIL
_VOTERS_HINT: Final = "describe --replication shows the nodes with their directory ids and roles."
_CAUSES: Final[Mapping[int, str]] = {
    Errors.UNSUPPORTED_VERSION: "Voters can only change with kraft.version 1; a quorum from controller.quorum.voters is fixed.",
    Errors.REQUEST_TIMED_OUT: "Voters change one at a time, and a new one must be running and caught up. " + _VOTERS_HINT,
    Errors.DUPLICATE_VOTER: "To replace a voter's disk, first remove the voter with its old directory id. " + _VOTERS_HINT,
    Errors.VOTER_NOT_FOUND: _VOTERS_HINT,
}


def _endpoint(name: str, host: str, port: int) -> str:
    return f"{name}://{address_text(host, port)}"


def _describe(call: ToolCall) -> None:
    call.one_of("bootstrap-server", "bootstrap-controller")
    if not call.has("status", "replication"):
        raise ToolError("One of --status or --replication must be specified with describe sub-command")
    if call.has("status") and call.has("replication"):
        raise ToolError("Only one of --status or --replication should be specified with describe sub-command")
    if call.has("status") and call.has("human-readable"):
        raise ToolError("The option --human-readable is only supported along with --replication")
    client = call.client
    call.progress("Waiting for the leader of the quorum")
    try:
        quorum, response = describe_quorum(client)
    except TimedOut as e:
        if not isinstance(e.__cause__, Unreachable):
            call.hint("Only the leader can describe the quorum. Electing a leader requires a majority of the controllers to be running.")
        raise
    # Include the observers. A leader that removes itself from the voter set is listed as an observer until that change is committed.
    replicas: list[Replica] = [*quorum.current_voters, *quorum.observers]
    leader = next(replica for replica in replicas if replica.replica_id == quorum.leader_id)
    if call.has("status"):
        _print_status(call, quorum, leader, response.nodes)
    else:
        _print_replication(call, quorum, leader)


def _print_status(call: ToolCall, quorum: DescribeQuorumResponse.Partition, leader: Replica, nodes: Sequence[Any]) -> None:
    endpoints = {node.node_id: [_endpoint(listener.name, listener.host, listener.port) for listener in node.listeners] for node in nodes}

    def entry(replica: Replica) -> dict[str, object]:
        details = {
            "directory_id" if call.is_json else "directoryId": replica.replica_directory_id and uuid_to_text(replica.replica_directory_id),
            "endpoints": endpoints.get(replica.replica_id),
        }
        return {"id": replica.replica_id} | {name: value for name, value in details.items() if value}

    slowest = min(quorum.current_voters, key=lambda replica: replica.log_end_offset)
    leader_ms, slowest_ms = leader.last_caught_up_timestamp, slowest.last_caught_up_timestamp
    status = {
        "cluster_id": call.client.retry(lambda: call.client.metadata(())).cluster_id,
        "leader_id": quorum.leader_id,
        "leader_epoch": quorum.leader_epoch,
        "high_watermark": quorum.high_watermark,
        "max_follower_lag": leader.log_end_offset - slowest.log_end_offset,
        "max_follower_lag_time_ms": leader_ms - slowest_ms if slowest is leader or min(leader_ms, slowest_ms) >= 0 else -1,
        "current_voters": [entry(voter) for voter in quorum.current_voters],
        "current_observers": [entry(observer) for observer in quorum.observers],
    }
    lines = (
        f"{name.title().replace('_', '') + ':':24}{json.dumps(value) if isinstance(value, list) else value}"
        for name, value in status.items()
    )
    call.print("\n".join(lines), status)


def _print_replication(call: ToolCall, quorum: DescribeQuorumResponse.Partition, leader: Replica) -> None:
    now_ms = int(time.time() * 1000)

    def moment(timestamp_ms: int) -> int | str:
        if timestamp_ms < 0 or not call.has("human-readable"):
            return timestamp_ms
        if timestamp_ms > now_ms:
            call.hint("Negative ages mean that the leader's clock is ahead of this computer's.")
        return f"{now_ms - timestamp_ms} ms ago"

    def row(replica: Replica, status: str) -> Sequence[object]:
        place = replica.log_end_offset, leader.log_end_offset - replica.log_end_offset
        times = moment(replica.last_fetch_timestamp), moment(replica.last_caught_up_timestamp)
        return replica.replica_id, uuid_to_text(replica.replica_directory_id or _ZERO_ID), *place, *times, status

    others: dict[str, Sequence[Replica]] = {
        "Follower": quorum.current_voters,
        "Observer": quorum.observers,
    }
    rows = [
        row(leader, "Leader"),
        *(row(replica, status) for status, replicas in others.items() for replica in replicas if replica is not leader),
    ]
    header = "NodeId", "DirectoryId", "LogEndOffset", "Lag", "LastFetchTimestamp", "LastCaughtUpTimestamp", "Status"
    call.table(header, rows, separator="\t", end="\t")


def _invalid_config_error(reason: str) -> ToolError:
    hint = "For add-controller, --command-config is the properties file with which the new controller runs."
    return ToolError(f"{reason}. Is this a valid controller configuration file?", hint=hint)


def _node_id(settings: Mapping[str, str]) -> int:
    if "node.id" not in settings:
        raise _invalid_config_error("node.id not found in configuration file")
    if (node_id := parse_int(settings["node.id"].strip())) < 0:
        raise _invalid_config_error("node.id was negative in configuration file")
    if "controller" not in settings.get("process.roles", ""):
        raise _invalid_config_error("process.roles did not contain 'controller' in configuration file")
    return node_id


def _directory_id(settings: Mapping[str, str]) -> uuid.UUID:
    directory = settings.get("metadata.log.dir", settings.get("log.dirs", "").split(",")[0]).strip()
    if not directory:
        raise _invalid_config_error("Neither metadata.log.dir nor log.dirs were found")
    try:
        return uuid_from_text(load_properties(str(Path(directory, "meta.properties"))).get("directory.id", "").strip())
    except ToolError as e:
        hint = "Run this on the new controller's machine, after kafka-storage.sh format --no-initial-controllers."
        raise ToolError(f"Unable to read meta.properties from {directory}", hint=hint) from e
    except ValueError as e:
        raise ToolError(f"No directory id found in {directory}") from e


def _listeners(settings: Mapping[str, str]) -> list[dict[str, Any]]:
    listeners = {}
    for text in re.findall(r"[^,\s]+", f"{settings.get('listeners', '')},{settings.get('advertised.listeners', '')}"):
        if (match := re.fullmatch(r"(.+)://\[?([\w%.:-]*)]?:(\d{1,5})", text)) is None:
            raise ToolError(f"Unable to parse {text} to a broker endpoint", hint="Write NAME://host:port.")
        listeners[match[1].upper()] = {"name": match[1].upper(), "host": match[2] or "localhost", "port": int(match[3])}
    if "controller.listener.names" not in settings:
        raise _invalid_config_error("controller.listener.names was not found")
    try:
        return [listeners[name.strip().upper()] for name in split(settings["controller.listener.names"])]
    except KeyError as e:
        raise ToolError(f"Cannot find information about controller listener name: {e.args[0]}", hint="Add it to listeners.") from e


def _change_voters(call: ToolCall, api_key: Api, node_id: int, directory_id: uuid.UUID, **fields: object) -> dict[str, object]:
    """Send the request that adds or removes a quorum voter, unless this is a dry run. Returns the data to print with ``--json``."""
    call.one_of("bootstrap-server", "bootstrap-controller")
    client = call.client
    body = {"cluster_id": None, "voter_id": node_id, "voter_directory_id": directory_id, **fields}
    if api_key is ApiKey.ADD_RAFT_VOTER:
        body["timeout"] = client.broker_timeout_ms
    if not call.has("dry-run"):
        call.progress("Waiting for the quorum to commit the change")
        try:
            client.retry(lambda: checked(client.send(client.controller(), api_key, body)), final=[Errors.REQUEST_TIMED_OUT])
        except BrokerError as e:
            raise refusal(e.error, e.message, hint=_CAUSES.get(e.error)) from e
    return {"id": node_id, "directory_id": uuid_to_text(directory_id), "dry_run": call.has("dry-run")}


def _add(call: ToolCall) -> None:
    if not call.has("command-config"):
        message = "You must supply the configuration file of the controller you are adding when using add-controller."
        raise ToolError(message, hint="Specify the file with --command-config.")
    node_id, directory_id, listeners = _node_id(call.properties), _directory_id(call.properties), _listeners(call.properties)
    data = _change_voters(call, ApiKey.ADD_RAFT_VOTER, node_id, directory_id, listeners=listeners)
    endpoints = [_endpoint(**listener) for listener in listeners]
    done = f"{'DRY RUN of adding' if call.has('dry-run') else 'Added'} controller {node_id}"
    call.print(f"{done} with directory id {data['directory_id']} and endpoints: {', '.join(endpoints)}", {**data, "endpoints": endpoints})


def _remove(call: ToolCall) -> None:
    node_id, text = call.number("controller-id", 0), call.text("controller-directory-id", "")
    if node_id < 0:
        raise ToolError(f"Invalid negative --controller-id: {node_id}")
    try:
        directory_id = uuid_from_text(text)
    except ValueError as e:
        raise ToolError(f"Failed to parse --controller-directory-id: {text} is not 22 characters of base64", hint=_VOTERS_HINT) from e
    by_hand = f"To unregister the controller from the cluster, run `kafka-cluster.sh unregister-controller --id {node_id}`."
    try:
        data = _change_voters(call, ApiKey.REMOVE_RAFT_VOTER, node_id, directory_id)
    except ToolError as e:
        if call.has("unregister") and e.error in (Errors.UNSUPPORTED_VERSION, Errors.VOTER_NOT_FOUND):
            raise ToolError(f"Failed to remove KRaft voter {node_id}: {e.message}. {by_hand}") from e
        raise
    done = "DRY RUN of removing" if call.has("dry-run") else "Removed"
    call.print(f"{done} KRaft controller {node_id} with directory id {data['directory_id']}", data)
    if call.has("unregister"):
        try:
            if not call.has("dry-run"):
                checked(call.client.ask_controller(ApiKey.UNREGISTER_CONTROLLER, {"controller_id": node_id}))
        except ClientError as e:
            raise ToolError(f"Failed to unregister controller {node_id}: {as_tool_error(e).message}. {by_hand}") from e
        done = "DRY RUN of unregistering" if call.has("dry-run") else "Unregistered"
        call.print(f"{done} KRaft controller {node_id}", {**data, "unregistered": True})


_DRY_RUN: Final = Option("dry-run", "Only show what would be done.")
COMMAND: Final = ToolCommand(
    [BOOTSTRAP_SERVER, BOOTSTRAP_CONTROLLER, COMMAND_CONFIG],
    argparse=True,
    subcommands={
        "describe": ToolCommand(
            [
                Option("status", "Show the leader, the high watermark and the members."),
                Option("replication", "Show each node's metadata log replication progress."),
                Option("human-readable", "With --replication, show ages in place of timestamps."),
            ],
            _describe,
            "Show the state of the quorum.",
        ),
        "add-controller": ToolCommand(
            [_DRY_RUN], _add, "Add a running controller as a voter. Pass its properties file with --command-config."
        ),
        "remove-controller": ToolCommand(
            [
                Option("controller-id", "The node id of the voter.", "ID", aliases=("i",), required=True),
                Option("controller-directory-id", "Directory ID of the voter, as shown by describe.", "ID", aliases=("d",), required=True),
                Option("unregister", "Also unregister the controller. Stop it first, or it will register again."),
                _DRY_RUN,
            ],
            _remove,
            "Remove a controller from the voter set.",
        ),
    },
    examples=["--bootstrap-server localhost:9092 describe --status"],
)
