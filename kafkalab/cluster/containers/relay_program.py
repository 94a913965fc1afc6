"""Takes the place of a Kafka service in a Compose project, and forwards its ports to KafkaLab on the Docker host.

This file is copied into a plain Python container, so it may import only the standard library.

    relay.py serve --host host.docker.internal --clients billing,shipping 9092=41001 8081=41002/http
    relay.py check 9092=41001 8081=41002/http

Each connection starts with a PROXY header (https://www.haproxy.org/download/3.0/doc/proxy-protocol.txt, section 2.2) that names the
client's service and container. HTTP is forwarded unchanged.
"""

import argparse
import asyncio
import logging
import os
import re
import signal
import socket
import struct
import sys
from collections.abc import Callable, Collection, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from ipaddress import IPv4Address, IPv6Address, ip_address
from typing import Final, NamedTuple

SIGNATURE: Final = b"\r\n\r\n\0\r\nQUIT\n"
HEALTH_CHECK: Final = SIGNATURE + b"\x20\0\0\0"
SERVICE_ENTRY: Final = 0xE0
CONTAINER_ENTRY: Final = 0xE1
NAME_BYTES_MAX: Final = 200
CHUNK_BYTES: Final = 262_144
CONNECT_TIMEOUT_S: Final = 3.0
CHECK_TIMEOUT_S: Final = 4.0
LOOKUP_TIMEOUT_S: Final = 3.0
PAUSE_AFTER_ERROR_S: Final = 0.25

IpAddress = IPv4Address | IPv6Address
log = logging.getLogger("relay")


class Route(NamedTuple):
    container_port: int
    host_port: int
    is_http: bool

    @classmethod
    def parse(cls, text: str) -> Route:
        container_port, host_port = text.removesuffix("/http").split("=")
        return cls(int(container_port), int(host_port), text.endswith("/http"))


class End(NamedTuple):
    """One end of a TCP connection."""

    address: IpAddress
    port: int

    @classmethod
    def of(cls, name: tuple[str, int]) -> End:
        host, port = name[:2]
        address = ip_address(host.partition("%")[0])
        return cls(getattr(address, "ipv4_mapped", None) or address, port)


def proxy_header(source: End, destination: End, service: str, container: str) -> bytes:
    body = source.address.packed + destination.address.packed + struct.pack(">HH", source.port, destination.port)
    for kind, name in ((SERVICE_ENTRY, service), (CONTAINER_ENTRY, container)):
        value = name.encode()[:NAME_BYTES_MAX]
        body += struct.pack(">BH", kind, len(value)) + value
    return SIGNATURE + struct.pack(">BBH", 0x21, 0x11 if source.address.version == 4 else 0x21, len(body)) + body


class Names:
    """Asks Docker's DNS server who has an address. Nothing is cached, because a new container soon gets a stopped one's address."""

    def __init__(self, services: Sequence[str], project: str) -> None:
        self._numbered = re.compile(rf"{re.escape(project)}-(.+)-\d+")
        self._services = services
        self._threads = ThreadPoolExecutor(2 * len(services) + 16)
        self._pending: dict[tuple[object, ...], asyncio.Future[list[str]]] = {}

    async def container_at(self, address: IpAddress) -> str:
        # Docker answers with CONTAINER.NETWORK (https://github.com/moby/moby/issues/26298). That is not documented, so it is optional.
        names = await self._ask(_names_of, str(address))
        return names[0].partition(".")[0] if names else ""

    async def service_at(self, address: IpAddress, container: str) -> str:
        # A service's name resolves to the addresses of its containers: https://docs.docker.com/compose/how-tos/networking/
        # Docker passes the name of a stopped service on to the host's DNS server, so the likely services are tried first.
        likely = [service for service in self._services if f"-{service}-" in container]
        if (numbered := self._numbered.fullmatch(container)) and numbered[1] not in likely:
            # The service may be in another file of the project.
            likely.append(numbered[1])
        others = [service for service in self._services if service not in likely]
        if found := await self._first_at(address, likely) or await self._first_at(address, others):
            return found
        # A container of "docker compose run" does not get its service's name without --use-aliases:
        # https://docs.docker.com/reference/cli/docker/compose/run/
        return max(likely, key=len, default="") if "-run-" in container else ""

    async def _first_at(self, address: IpAddress, services: Collection[str]) -> str:
        async def confirmed(service: str) -> str:
            return service if str(address) in await self._ask(_addresses_of, service, address.version) else ""

        for answer in asyncio.as_completed([asyncio.create_task(confirmed(service)) for service in services]):
            if service := await answer:
                return service
        return ""

    async def _ask(self, look_up: Callable[..., list[str]], *question: object) -> list[str]:
        """Run a lookup in a thread. Connections share a lookup that is under way, so a slow DNS server cannot use up the threads."""
        if question not in self._pending:
            self._pending[question] = asyncio.get_running_loop().run_in_executor(self._threads, look_up, *question)
            self._pending[question].add_done_callback(lambda _: self._pending.pop(question))
        done, _ = await asyncio.wait([self._pending[question]], timeout=LOOKUP_TIMEOUT_S)
        return done.pop().result() if done else []


def _names_of(address: str) -> list[str]:
    with suppress(OSError, UnicodeError):
        return [socket.getnameinfo((address, 0), socket.NI_NAMEREQD)[0]]
    return []


def _addresses_of(name: str, version: int) -> list[str]:
    with suppress(OSError, UnicodeError):
        found = socket.getaddrinfo(name, None, socket.AF_INET if version == 4 else socket.AF_INET6, socket.SOCK_STREAM)
        return [str(address[0]) for *_, address in found]
    return []


def advice(host: str, port: int, error: OSError) -> str:
    """Explain why the host cannot be reached, and what to do."""
    if isinstance(error, socket.gaierror):
        # https://docs.docker.com/reference/cli/dockerd/#configure-host-gateway-ip
        return f"The name {host} is unknown. Add {host}:host-gateway to this service's extra_hosts."
    if isinstance(error, ConnectionRefusedError):
        return (
            f"{host}:{port} refuses connections. This is expected while KafkaLab starts or this node is stopped. Otherwise, start "
            "KafkaLab, and check that no firewall on the host rejects the port."
        )
    return (
        f"Cannot reach {host}:{port} ({error.strerror or 'timed out'}). A firewall on the host is the likely cause. Allow incoming TCP "
        f"connections from Docker's networks to port {port}, for example: sudo ufw allow from 172.16.0.0/12 to any port {port} proto tcp"
    )


async def connect(host: str, port: int) -> socket.socket:
    connection = socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET)
    connection.setblocking(False)
    try:
        async with asyncio.timeout(CONNECT_TIMEOUT_S):
            await asyncio.get_running_loop().sock_connect(connection, (host, port))
    except BaseException:
        connection.close()
        raise
    return connection


class Forwarder:
    """Serves one route."""

    def __init__(self, route: Route, host: str, names: Names) -> None:
        self._route = route
        self._host = host
        self._names = names
        self._last_report = ""

    async def serve(self) -> None:
        # The wildcard covers only the container's own networks, because the service publishes no port.
        has_ipv6 = socket.has_dualstack_ipv6()
        family = socket.AF_INET6 if has_ipv6 else socket.AF_INET
        with socket.create_server(("", self._route.container_port), family=family, dualstack_ipv6=has_ipv6) as listening:
            listening.setblocking(False)
            log.info("Forwarding port %d to KafkaLab at %s:%d.", self._route.container_port, self._host, self._route.host_port)
            async with asyncio.TaskGroup() as connections:
                while True:
                    try:
                        client, _ = await asyncio.get_running_loop().sock_accept(listening)
                    except OSError as error:
                        self._report(f"Cannot accept a connection: {error}.")
                        await asyncio.sleep(PAUSE_AFTER_ERROR_S)
                    else:
                        connections.create_task(self._forward(client))

    async def _forward(self, client: socket.socket) -> None:
        loop = asyncio.get_running_loop()
        with client:
            try:
                # The client speaks first in all these protocols. A port probe sends nothing, and should not appear as an application.
                if first := await loop.sock_recv(client, CHUNK_BYTES):
                    header = b"" if self._route.is_http or first == HEALTH_CHECK else await self._header(client)
                    with await self._connect() as server:
                        await loop.sock_sendall(server, header + first)
                        await _exchange(client, server)
            except OSError:
                _reset_on_close(client)

    async def _header(self, client: socket.socket) -> bytes:
        source = End.of(client.getpeername())
        destination = End.of(client.getsockname())
        if source.address == destination.address:
            # The client shares the relay's network, so its address says nothing.
            return proxy_header(source, destination, "", "")
        container = await self._names.container_at(source.address)
        return proxy_header(source, destination, await self._names.service_at(source.address, container), container)

    async def _connect(self) -> socket.socket:
        try:
            server = await connect(self._host, self._route.host_port)
        except OSError as error:
            self._report(advice(self._host, self._route.host_port, error))
            # Some clients do not back off from an address that has accepted their connection.
            await asyncio.sleep(PAUSE_AFTER_ERROR_S)
            raise
        self._report(f"Connected to {self._host}:{self._route.host_port}.")
        return server

    def _report(self, text: str) -> None:
        if text != self._last_report:
            self._last_report = text
            log.info("%s", text)


async def _exchange(client: socket.socket, server: socket.socket) -> None:
    """Copy data both ways until both sides have closed. A reset is passed on, so that a killed broker looks killed."""
    for connection in (client, server):
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    is_complete = False
    try:
        async with asyncio.TaskGroup() as group:
            copies = [group.create_task(_copy(client, server)), group.create_task(_copy(server, client))]
        is_complete = all(copy.result() for copy in copies)
    except* OSError:
        pass
    if not is_complete:
        _reset_on_close(client)
        _reset_on_close(server)


async def _copy(source: socket.socket, target: socket.socket) -> bool:
    """Return whether the target took everything. If it did not, what it sent before it closed must still be copied back."""
    loop = asyncio.get_running_loop()
    while data := await loop.sock_recv(source, CHUNK_BYTES):
        try:
            await loop.sock_sendall(target, data)
        except OSError:
            return False
        # These calls do not yield while data is ready, so one busy connection could hold up the others.
        await asyncio.sleep(0)
    with suppress(OSError):
        target.shutdown(socket.SHUT_WR)
    return True


def _reset_on_close(connection: socket.socket) -> None:
    with suppress(OSError):
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))


async def serve(routes: Sequence[Route], host: str, clients: Sequence[str], project: str) -> None:
    names = Names(clients, project)
    # A service without routes must keep running too.
    await asyncio.gather(asyncio.Event().wait(), *(Forwarder(route, host, names).serve() for route in routes))


async def check(routes: Sequence[Route], host: str | None) -> bool:
    """Whether KafkaLab answers on every route: through the running relay, or directly if ``host`` is given."""
    loop = asyncio.get_running_loop()
    # An open connection proves nothing, because the relay and Docker Desktop's proxy both accept it before they connect.
    with suppress(OSError):
        async with asyncio.timeout(CHECK_TIMEOUT_S):
            for route in routes:
                with await connect(host or "127.0.0.1", route.host_port if host else route.container_port) as connection:
                    await loop.sock_sendall(connection, b"GET / HTTP/1.0\r\nHost: localhost\r\n\r\n" if route.is_http else HEALTH_CHECK)
                    if not (await loop.sock_recv(connection, CHUNK_BYTES)).startswith(b"HTTP/" if route.is_http else b"KafkaLab"):
                        break
            else:
                return True
    log.info("KafkaLab does not answer. Check that it is running, and see this service's log.")
    return False


def main() -> int:
    parser = argparse.ArgumentParser(description="Forwards a Compose service's ports to KafkaLab.")
    actions = parser.add_subparsers(dest="action", required=True)
    for name in ("serve", "check"):
        action = actions.add_parser(name)
        action.add_argument("--host", required=name == "serve")
        action.add_argument("--clients", default="")
        action.add_argument("--project", default="")
        action.add_argument("routes", nargs="*", type=Route.parse)
    arguments = parser.parse_args()
    logging.basicConfig(level=logging.INFO, format="%(message)s")
    if arguments.action == "check":
        return 0 if asyncio.run(check(arguments.routes, arguments.host)) else 1
    # Process 1 ignores a signal that it has no handler for: https://docs.docker.com/reference/cli/docker/container/run/
    # A normal exit would wait for the threads that are looking up names.
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda *_: os._exit(0))
    asyncio.run(serve(arguments.routes, arguments.host, list(filter(None, arguments.clients.split(","))), arguments.project))
    return 0


if __name__ == "__main__":
    sys.exit(main())
