"""A file-based registry of the user's running KafkaLab clusters.

Each cluster writes a JSON file, and holds a lock on a second file to show that it is alive. The OS releases the lock even if the process is
killed. A process id would be less reliable, because an unrelated process can reuse it.
"""

import json
import os
from contextlib import suppress
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Final

import platformdirs

from kafkalab.common.endpoints import LOOPBACK
from kafkalab.engine.log.disk.dir_lock import DirLock, DirLocked
from kafkalab.lab.control.contract import API_VERSION, VERSION_MISMATCH
from kafkalab.version import __version__

DIRECTORY_VARIABLE: Final = "KAFKALAB_LABS"
_SUFFIX: Final = ".kafkalab-lab"
_OWNER_NOTE: Final = "lab"
"""The text written to the lock file to show that a running cluster holds the lock. It is needed because other processes also take the lock
briefly, when they check for stale entries.
"""


@dataclass(frozen=True, kw_only=True)
class RunningLab:
    """An entry in the registry of running clusters. Other KafkaLab versions read these entries, so new fields need defaults."""

    name: str
    source: str
    """How the cluster was started: ``app``, ``serve``, ``exec``, ``audit`` or ``python``."""
    pid: int
    started_ms: int
    cluster_id: str
    bootstrap_servers: str
    """The broker addresses at the time the cluster was started."""
    url: str
    token: str = field(repr=False)
    version: str
    api_version: int = API_VERSION


def labs_directory() -> Path:
    """Return the directory in which running clusters are registered. The directory may not exist yet."""
    return Path(os.environ.get(DIRECTORY_VARIABLE) or Path(platformdirs.user_state_dir("kafkalab", appauthor=False), "labs")).absolute()


class Registration:
    """Keeps a cluster listed in the registry of running clusters until :meth:`close` is called.

    Only the current user can read the entry, because it contains the API token.

    :raises OSError: if the entry cannot be written.
    """

    def __init__(self, lab: RunningLab) -> None:
        # Imported here, because kafkalab ctl only reads the entries.
        from kafkalab.cluster.secure.folder import write_file

        self._path = labs_directory() / f"{os.urandom(8).hex()}{_SUFFIX}"
        self._path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        _remove_stale_entries()
        self._lock = DirLock(self._path.parent, _OWNER_NOTE, _lock_file(self._path).name)
        try:
            write_file(self._path, json.dumps(asdict(lab)).encode())
        except OSError:
            self.close()
            raise

    def close(self) -> None:
        """Remove this cluster from the registry of running clusters."""
        self._lock.release()
        _remove(self._path)


def running_labs() -> list[RunningLab]:
    """Return the running KafkaLab clusters, oldest first. Entries left behind by killed processes are removed, and unreadable entries are
    skipped.
    """
    import msgspec

    labs = []
    for path in _remove_stale_entries():
        with suppress(OSError, ValueError, msgspec.DecodeError):
            labs.append(msgspec.json.decode(path.read_bytes(), type=RunningLab))
    return sorted(labs, key=lambda lab: lab.started_ms)


def lab_at(bootstrap_servers: str) -> RunningLab | None:
    """Find a running cluster by broker address, or return None. Only the addresses that each cluster had at startup are considered."""
    wanted = normalized_addresses(bootstrap_servers)
    return next((lab for lab in reversed(running_labs()) if wanted & normalized_addresses(lab.bootstrap_servers)), None)


def why_incompatible(lab: RunningLab) -> str:
    """Explain why the app cannot open a running cluster, or return an empty string. Unlike ``ctl``, the app requires the cluster to run
    exactly the same KafkaLab version.
    """
    if (lab.version, lab.api_version) == (__version__, API_VERSION):
        return ""
    return VERSION_MISMATCH.format(name=lab.name, theirs=lab.version, ours=__version__)


def normalized_addresses(bootstrap_servers: str) -> set[str]:
    """Split a list of broker addresses, and normalize the addresses for comparison."""
    addresses = (address.rpartition("://")[2].strip().lower() for address in bootstrap_servers.split(","))
    return {address.replace("localhost:", f"{LOOPBACK}:") for address in addresses}


def remove_unused_directory() -> None:
    """Remove any discovery entries left behind by killed KafkaLab processes, and then remove the directory if it is empty."""
    _remove_stale_entries()
    with suppress(OSError):
        labs_directory().rmdir()


def _remove_stale_entries() -> list[Path]:
    """Remove the discovery files for clusters that are no longer running, and return the paths of the remaining files."""
    live = []
    for path in labs_directory().glob(f"*{_SUFFIX}"):
        try:
            DirLock(path.parent, file_name=_lock_file(path).name).release()
        except DirLocked as holder:
            if holder.note == _OWNER_NOTE:
                live.append(path)
        except OSError:
            continue  # Windows denies access to a file while it is being deleted.
        else:
            _remove(path)
    return live


def _lock_file(entry: Path) -> Path:
    return entry.with_suffix(".lock")


def _remove(entry: Path) -> None:
    # On Windows, this fails if the file is open elsewhere. The deletion is retried the next time the running clusters are listed.
    with suppress(OSError):
        _lock_file(entry).unlink(missing_ok=True)
        entry.unlink(missing_ok=True)
