"""Persists a member's election state: epoch, vote and leader.

The state is stored in ``quorum-state`` next to the metadata log, as one line of JSON in Kafka's format. A static quorum uses format version
0. With kraft.version 1, the file uses format version 1, which includes directory ids.

A vote is persisted before it is sent. Otherwise a member could vote again in the same epoch after a restart, which could produce two
leaders.
"""

import json
import uuid
from collections.abc import Collection
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final, Protocol

from kafkalab.engine.common.ids import ZERO_UUID, uuid_from_text, uuid_to_text
from kafkalab.engine.log.disk.storage import Storage, StorageError

QUORUM_STATE_FILE: Final = "quorum-state"
_SIZE_BYTES_MAX: Final = 1_000_000
_NONE: Final = -1


class QuorumStateError(Exception):
    """Raised when the quorum-state file is invalid. The message identifies the file and the problem."""


@dataclass(frozen=True, slots=True)
class ElectionState:
    """The epoch, its leader (-1 if unknown), and the candidate that this member voted for (None if it has not voted)."""

    epoch: int = 0
    leader_id: int = _NONE
    voted_id: int | None = None
    voted_directory_id: uuid.UUID | None = None
    """The directory id of the candidate that this member voted for. It is stored only with kraft.version 1."""
    kraft_version: int = 0
    """The kraft.version level, which determines the format of the ``quorum-state`` file."""


class QuorumStateStore(Protocol):
    """Persistent storage of the election state."""

    def read(self) -> ElectionState | None:
        """Return the stored election state, or None if no state has been written.

        :raises QuorumStateError: if the stored state is invalid.
        :raises StorageError: if the state cannot be read.
        """

    def write(self, state: ElectionState) -> None:
        """Replace the stored state. The new state is durable when this method returns.

        :raises StorageError: if the write fails. After a restart, the store may then contain either the old or the new state.
        """


def encode_quorum_state(state: ElectionState, voters: Collection[int]) -> str:
    """Serialize the election state in the ``quorum-state`` file format."""
    voted_id = _NONE if state.voted_id is None else state.voted_id
    fields: dict[str, Any]
    if state.kraft_version == 0:
        fields = {
            "clusterId": "",
            "leaderId": state.leader_id,
            "leaderEpoch": state.epoch,
            "votedId": voted_id,
            "appliedOffset": 0,
            "currentVoters": [{"voterId": voter_id} for voter_id in sorted(voters)],
            "data_version": 0,
        }
    else:
        fields = {
            "leaderId": state.leader_id,
            "leaderEpoch": state.epoch,
            "votedId": voted_id,
            "votedDirectoryId": uuid_to_text(state.voted_directory_id or ZERO_UUID),
            "data_version": 1,
        }
    return json.dumps(fields, separators=(",", ":"))


def decode_quorum_state(text: str, source: str = QUORUM_STATE_FILE) -> ElectionState:
    """Parse a ``quorum-state`` file in either of Kafka's format versions.

    :raises QuorumStateError: if the text is invalid. The message includes ``source``.
    """
    try:
        fields: Any = json.loads(text)
    except (ValueError, RecursionError) as error:
        raise QuorumStateError(f"{source} is not valid JSON: {error}") from None
    if not isinstance(fields, dict):
        raise QuorumStateError(f"{source} is not a JSON object")
    if fields.get("data_version") not in (0, 1):
        raise QuorumStateError(f"{source} has data_version {fields.get('data_version')!r}; only 0 and 1 are supported")

    def number(name: str, low: int) -> int:
        value = fields.get(name)
        if not isinstance(value, int) or isinstance(value, bool) or not low <= value < 2**31:
            raise QuorumStateError(f"{source} has {name} = {value!r}; it must be an integer of at least {low}")
        return value

    epoch, leader_id, voted_id = number("leaderEpoch", 0), number("leaderId", _NONE), number("votedId", _NONE)
    directory_id = None
    if fields["data_version"] == 1 and voted_id != _NONE:
        try:
            directory_id = uuid_from_text(fields.get("votedDirectoryId", uuid_to_text(ZERO_UUID)))
        except ValueError, TypeError:
            raise QuorumStateError(f"{source} has votedDirectoryId = {fields.get('votedDirectoryId')!r}, which is not a valid id") from None
    return ElectionState(
        epoch,
        leader_id,
        None if voted_id == _NONE else voted_id,
        None if directory_id == ZERO_UUID else directory_id,
        fields["data_version"],
    )


class FileQuorumStateStore:
    """Stores the election state in the ``quorum-state`` file in the metadata log directory. The file also lists ``voters``, but that list
    is purely informational.
    """

    def __init__(self, storage: Storage, directory: Path, voters: Collection[int] = ()) -> None:
        self._storage = storage
        self._directory = directory
        self._path = directory / QUORUM_STATE_FILE
        self._voters = tuple(voters)
        self._is_directory_synced = False

    def read(self) -> ElectionState | None:
        try:
            # Check for existence explicitly. A "file not found" error from the read would be ambiguous, because an unavailable disk can
            # raise it too.
            if not self._storage.exists(self._path):
                return None
            size = self._storage.size(self._path)
            if size > _SIZE_BYTES_MAX:
                raise QuorumStateError(f"{self._path} has {size} bytes, too many for a quorum-state file")
            text = self._storage.read(self._path).decode()
        except OSError as error:
            raise StorageError(f"{self._path} cannot be read: {error.strerror or error}") from error
        except UnicodeDecodeError:
            raise QuorumStateError(f"{self._path} is not UTF-8 text") from None
        return decode_quorum_state(text, str(self._path))

    def write(self, state: ElectionState) -> None:
        try:
            self._storage.make_dirs(self._directory)
            self._storage.replace(self._path, encode_quorum_state(state, self._voters).encode())
            if not self._is_directory_synced:
                # Sync the parent directory too. The first vote can be written before the log's first flush, so the log's directory may not
                # be durable yet.
                self._storage.sync_dir(self._directory.parent)
                self._is_directory_synced = True
        except OSError as error:
            raise StorageError(f"{self._path} cannot be written: {error.strerror or error}") from error
