"""Gives all the clients in one container the same application name, whatever their client ids.

The container's first client decides the name. If that client has a default id, the container is named after its program, or else after its
address. Docker soon gives the address of a stopped container to another one, so a name is kept only while there is evidence that the
container is the same. The nodes may run in separate processes, so they share the claims through a file.
"""

import sys
import time
from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from ipaddress import IPv4Address
from pathlib import Path
from typing import Final, NamedTuple, Protocol

from kafkalab.engine.server.applications.programs import NUMBER_MAX, ContainedProcess, NameClaims, Program
from kafkalab.engine.server.applications.sockets import table_address

RECONNECTS_WITHIN_S: Final = 2.0
"""How long a container may have no connection, as after it has closed its bootstrap connection."""
REMEMBERED_MAX: Final = 32
CLAIMS_MAX: Final = 256
_FILE_NAME: Final = "containers"


class NewClient(NamedTuple):
    name: str
    """The name that follows from the client id. It includes the address if the id is a library's default."""
    is_chosen: bool
    """Whether the client id is not a library's default."""
    host: str
    port: int
    process: ContainedProcess | None = None
    is_on_container_network: bool = True
    """If False, unrelated programs may have the same address, so only the clients of one process share a name."""


@dataclass(slots=True, eq=False)
class ContainerClaim:
    """What is known about one container."""

    host: str
    first_name: str
    """The name that follows from the id of the container's first client."""
    program_name: str = ""
    """The name after the container's program, which is used instead of a name with the address."""
    program: str = ""
    """The program's own name, which other containers may share. Set only along with ``program_name``."""
    client_names: dict[str, bool] = field(default_factory=dict)
    """The names of the container's clients, and whether each was chosen. A restarted container is recognized by its chosen names."""
    pids: list[int] = field(default_factory=list)
    ports: list[int] = field(default_factory=list)
    """The container's ends of its latest connections."""
    connected_s: float = 0.0

    @property
    def name(self) -> str:
        return self.program_name or self.first_name


class ClaimContext(Protocol):
    """What :func:`claim_for` needs to know about the machine and the cluster."""

    def is_connected(self, host: str, ports: Collection[int]) -> bool:
        """Whether one of some ports at an address still has a connection."""

    def is_alive(self, pid: int) -> bool: ...

    def name_of(self, program: Program) -> str:
        """Return a name that no other program has."""


def claim_for(client: NewClient, claims: list[ContainerClaim], now_s: float, context: ClaimContext) -> ContainerClaim:
    """Add a client to the claim of its container, or to a new claim. That claim becomes the last of ``claims``."""
    claim = _existing_claim(client, claims, now_s, context)
    if claim is None:
        claim = ContainerClaim(client.host, client.name, _program_name(client, claims, context))
        if claim.program_name and client.process is not None:
            claim.program = client.process.program.name
    else:
        claims.remove(claim)
    if len(claim.client_names) < REMEMBERED_MAX:
        claim.client_names[client.name] = client.is_chosen
    if client.process is not None:
        claim.pids = _with_latest(claim.pids, client.process.pid, REMEMBERED_MAX)
    claim.ports = _with_latest(claim.ports, client.port, REMEMBERED_MAX)
    claim.connected_s = now_s
    claims[:] = _with_latest(claims, claim, CLAIMS_MAX)
    return claim


def _with_latest[T](items: Sequence[T], latest: T, limit: int) -> list[T]:
    return [*(item for item in items if item != latest), latest][-limit:]


def _existing_claim(client: NewClient, claims: Sequence[ContainerClaim], now_s: float, context: ClaimContext) -> ContainerClaim | None:
    at_address = [claim for claim in reversed(claims) if claim.host == client.host]
    for claim in at_address:
        if client.process is not None and client.process.pid in claim.pids:
            return claim
    if not client.is_on_container_network:
        ended = (claim for claim in at_address if not _is_running(claim, context))
        return next((claim for claim in ended if not claim.program_name and claim.client_names.get(client.name)), None)
    return next((claim for claim in at_address[:1] if _is_same_container(client, claim, now_s, context)), None)


def _is_same_container(client: NewClient, claim: ContainerClaim, now_s: float, context: ClaimContext) -> bool:
    if claim.program_name:
        return _is_running(claim, context)
    if client.name == claim.first_name or claim.client_names.get(client.name):
        return True
    return abs(now_s - claim.connected_s) < RECONNECTS_WITHIN_S or context.is_connected(claim.host, claim.ports)


def _is_running(claim: ContainerClaim, context: ClaimContext) -> bool:
    return any(map(context.is_alive, claim.pids))


def _program_name(client: NewClient, claims: Sequence[ContainerClaim], context: ClaimContext) -> str:
    """Return the program's first name that no running container at another address has, or an empty string.

    Unrelated images have files with the same path, such as ``/app.jar``. A container that is recreated gets the name that it has freed.
    """
    if client.process is None:
        return ""
    others = (claim for claim in claims if claim.program_name and claim.host != client.host)
    taken = {claim.program_name for claim in others if _is_running(claim, context)}
    program = client.process.program
    if client.is_chosen:
        # The clients of a restarted container can connect in another order.
        earlier = (claim for claim in reversed(claims) if claim.program == program.name and client.name in claim.client_names)
        ended = (claim.program_name for claim in earlier if not _is_running(claim, context))
        return next((name for name in ended if name not in taken), "")
    variants = (program._replace(detail=f"{program.detail} in container {number}") for number in range(NUMBER_MAX))
    return next((name for name in map(context.name_of, variants) if name not in taken), "")


def claim_container(directory: Path, client: NewClient) -> ContainerClaim:
    """Call :func:`claim_for` with the claims that a cluster keeps in ``directory``."""
    if sys.platform == "linux":
        import fcntl

        import msgspec

        with suppress(OSError):
            directory.mkdir(exist_ok=True)
            with (directory / _FILE_NAME).open("a+b") as file:
                fcntl.flock(file, fcntl.LOCK_EX)
                file.seek(0)
                claims = _decode(file.read())
                claim = claim_for(client, claims, time.monotonic(), _ThisMachine(directory))
                file.truncate(0)
                file.write(msgspec.msgpack.encode(claims))
            return claim
    return ContainerClaim(client.host, client.name)


def container_aliases(directory: Path | None) -> dict[str, set[str]]:
    """Map the names that follow from the client ids in a cluster's containers to the names of those containers."""
    aliases: dict[str, set[str]] = {}
    if sys.platform == "linux" and directory is not None:
        import fcntl

        with suppress(OSError), (directory / _FILE_NAME).open("rb") as file:
            fcntl.flock(file, fcntl.LOCK_SH)
            for claim in _decode(file.read()):
                for alias in claim.client_names.keys() - {claim.name}:
                    aliases.setdefault(alias, set()).add(claim.name)
    return aliases


def _decode(data: bytes) -> list[ContainerClaim]:
    import msgspec

    try:
        return msgspec.msgpack.decode(data, type=list[ContainerClaim])
    except msgspec.DecodeError:
        return []


class _ThisMachine(NameClaims):
    def is_alive(self, pid: int) -> bool:
        from kafkalab.engine.server.applications.owners import is_process_alive

        return is_process_alive(pid)

    def is_connected(self, host: str, ports: Collection[int]) -> bool:
        """Read the kernel's table directly, because psutil would also search every process for each connection's owner."""
        for table in ("tcp", "tcp6"):
            with suppress(OSError):
                connections = Path("/proc/net", table).read_text(encoding="utf-8")
                if any(f"{table_address(IPv4Address(host), port)} 01 " in connections for port in ports):
                    return True
        return False
