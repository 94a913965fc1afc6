"""A Compose project's network, in Docker Engine's or Docker Desktop's layout. Use it only inside :func:`.isolation.isolated`.

With Docker Engine, the bridge is on the host, and containers reach the host at another bridge's address. With Docker Desktop, the bridge
is in a virtual machine that has no link to the host, and a proxy connects to the host's loopback on the containers' behalf.
"""

import itertools
import json
import subprocess
import sys
from collections.abc import Iterable, Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Final, Literal

import psutil

from kafkalab.cluster.containers.compose.relays import Relay, RelayRequest, relay_source
from kafkalab.cluster.options import ClusterOptions
from kafkalab.lab.cluster import ClusterHost
from tests.support.waiting import WAIT_S, wait_for

Layout = Literal["engine", "desktop"]
LAYOUTS: Final[tuple[Layout, ...]] = ("engine", "desktop")
PROJECT: Final = "my-shop"
GATEWAY: Final = "172.18.0.1"
ENGINE_HOST: Final = "172.17.0.1"
DESKTOP_HOST: Final = "192.168.65.254"
FIRST_RELAY_PORT: Final = 15_000


@contextmanager
def running(options: ClusterOptions) -> Iterator[ClusterHost]:
    """Run a cluster that captures requests."""
    with closing(ClusterHost(options)) as host:
        host.capture(32)
        host.start()
        host.wait_until_ready(WAIT_S)
        yield host


def _started(command: Sequence[str]) -> subprocess.Popen[bytes]:
    """Start a program, and wait for its first line of output."""
    process = subprocess.Popen(command, stdout=subprocess.PIPE)
    assert process.stdout.readline(), f"{command} has failed"
    return process


def _new_namespace() -> int:
    """Return the id of a process that holds a new network, and mounts of its own."""
    return _started(["unshare", "--net", "--mount", "sh", "-c", "ip link set lo up && echo ready && exec sleep infinity"]).pid


def _entering(pid: int) -> list[str]:
    return ["nsenter", f"--target={pid}", "--net", "--mount", f"--wd={Path.cwd()}"]


class Container:
    """A network namespace on the project's network."""

    def __init__(self, name: str, address: str, directory: Path) -> None:
        self.name = name
        self.address = address
        self.pid = _new_namespace()
        self.prefix = _entering(self.pid)
        """The words that make a command run in the container."""
        self._log = directory / f"{name}.log"
        self.process: subprocess.Popen[bytes]

    def start(self, *command: str) -> None:
        """Start the container's main process, as process 1. Killing :attr:`process` kills it too."""
        with self._log.open("ab") as log:
            self.process = subprocess.Popen([*self.prefix, "unshare", "--pid", "--fork", "--kill-child", *command], stdout=log, stderr=log)

    @property
    def main_process(self) -> psutil.Process:
        return psutil.Process(self.process.pid).children()[0]

    def run(self, *command: str) -> subprocess.CompletedProcess[str]:
        """Run a command to its end, as ``docker exec`` does."""
        return subprocess.run([*self.prefix, *command], capture_output=True, text=True, timeout=2 * WAIT_S, check=False)

    @property
    def log(self) -> str:
        return self._log.read_text(errors="replace", encoding="utf-8")


class ProjectNetwork:
    """The bridge and its DNS server. Everything that it starts ends with the isolated function."""

    def __init__(self, layout: Layout, directory: Path) -> None:
        self.layout = layout
        self._directory = directory
        self._names: dict[str, list[str]] = {}
        self._numbers = itertools.count(2)
        self._relay_ports = itertools.count(FIRST_RELAY_PORT)
        self.prefix = _entering(_new_namespace()) if layout == "desktop" else []
        """The words that make a command run where the bridge is."""
        host = DESKTOP_HOST if layout == "desktop" else ENGINE_HOST
        # Without an address of its own, a bridge changes its MAC address as containers are added.
        setup = f"ip link add name br-0123456789ab address 02:00:00:00:00:01 type bridge && ip addr add {GATEWAY}/16 dev br-0123456789ab"
        setup += f" && ip link set br-0123456789ab up && ip addr add {host}/32 dev lo"
        subprocess.run([*self.prefix, "sh", "-ec", setup], check=True)
        (directory / "resolv.conf").write_text(f"nameserver {GATEWAY}\noptions ndots:0\n", encoding="utf-8")
        (directory / "hosts").write_text(f"127.0.0.1 localhost\n{host} host.docker.internal\n", encoding="utf-8")
        (directory / "relay.py").write_text(relay_source(), encoding="utf-8")
        self._publish_names()
        _started([*self.prefix, sys.executable, "-I", str(Path(__file__).with_name("dns_stub.py")), GATEWAY, str(directory / "names.json")])

    @property
    def relay_request(self) -> RelayRequest:
        """The argument for ``read_compose``."""
        return RelayRequest("127.0.0.1" if self.layout == "desktop" else ENGINE_HOST, lambda service, port: next(self._relay_ports))

    def _publish_names(self) -> None:
        draft = self._directory / "names.draft"
        draft.write_text(json.dumps(self._names), encoding="utf-8")
        draft.replace(self._directory / "names.json")

    def add(self, service: str, aliases: Iterable[str] = (), *, name: str = "", has_reverse_name: bool = True) -> Container:
        """Create a container without a process. ``service`` is empty for one that has no service's name in DNS."""
        number = next(self._numbers)
        container = Container(name or f"{PROJECT}-{service}-1", f"172.18.0.{number}", self._directory)
        link = f"ip link add name veth{number} type veth peer name eth0 netns {container.pid}"
        subprocess.run([*self.prefix, "sh", "-ec", f"{link} && ip link set veth{number} master br-0123456789ab up"], check=True)
        setup = f"ip addr add {container.address}/16 dev eth0 && ip link set eth0 up && ip route add default via {GATEWAY}"
        setup += ' && mount --bind "$0/resolv.conf" /etc/resolv.conf && mount --bind "$0/hosts" /etc/hosts'
        subprocess.run([*container.prefix, "sh", "-ec", setup, str(self._directory)], check=True)
        reverse_name = f"{container.name}.{PROJECT}_default" if has_reverse_name else ""
        self._names[container.address] = [name.lower() for name in (reverse_name, service, container.name, *aliases)]
        self._publish_names()
        return container

    def reach_host_port(self, port: int) -> None:
        """Let containers connect to a port of the host's loopback, if this is Docker Desktop's layout."""
        if self.layout == "desktop":
            # A Unix socket is the only way between the two networks. The name is relative, because its length is limited.
            options = ["socat", "-b262144", "-lf/dev/null"]
            subprocess.Popen([*options, f"UNIX-LISTEN:{port}.sock,fork,backlog=128", f"TCP:127.0.0.1:{port},nodelay"], cwd=self._directory)
            wait_for((self._directory / f"{port}.sock").exists, "the proxy's socket")
            listening = f"TCP-LISTEN:{port},bind={DESKTOP_HOST},fork,backlog=128,nodelay"
            subprocess.Popen([*self.prefix, "env", "-C", str(self._directory), *options, listening, f"UNIX-CONNECT:{port}.sock"])

    def relay_command(self, arguments: Sequence[str]) -> list[str]:
        """Return the command for the relay program. It cannot import anything but the standard library."""
        return [sys.executable, "-I", "-S", str(self._directory / "relay.py"), *arguments]

    def start_relay(self, relay: Relay, aliases: Iterable[str] = ()) -> Container:
        """Start the real relay in a new container, without waiting for it."""
        for route in relay.routes:
            self.reach_host_port(route.host_port)
        container = self.add(relay.service, aliases)
        container.start(*self.relay_command(relay.arguments()))
        return container

    def is_healthy(self, container: Container, relay: Relay) -> bool:
        """Run the relay's health check once."""
        return container.run(*self.relay_command(relay.check_arguments())).returncode == 0
