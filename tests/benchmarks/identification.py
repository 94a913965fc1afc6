"""Measures the CPU cost of process lookup at ten new connections a second, with a TCP table full of TIME_WAIT entries."""

import socket
import subprocess
import sys
import time

from kafkalab import Lab

CONNECTIONS = 100
INTERVAL_S = 0.1
TIME_WAIT_ENTRIES = 5_000
CLIENT = """
import socket, sys
with socket.create_connection(("127.0.0.1", int(sys.argv[1]))) as connection:
    connection.sendall(bytes.fromhex("0000000a 0012 0000 00000001 0000"))  # ApiVersions
    connection.recv(4096)
"""


def fill_tcp_table() -> None:
    with socket.create_server(("127.0.0.1", 0)) as server:
        for _ in range(TIME_WAIT_ENTRIES):
            with socket.create_connection(server.getsockname()):
                server.accept()[0].close()


def measure(*, identify: bool) -> tuple[float, int]:
    """Return the CPU seconds per connection and the number of identified processes. Each connection comes from a new process."""
    with Lab(1, 1, combined=True, identify_processes=identify) as lab:
        port = lab.bootstrap_servers.rpartition(":")[2]
        started_s, cpu_before_s = time.monotonic(), time.process_time()
        for number in range(CONNECTIONS):
            time.sleep(max(0.0, started_s + number * INTERVAL_S - time.monotonic()))
            subprocess.run([sys.executable, "-S", "-c", CLIENT, port], check=True)
        cpu_s = time.process_time() - cpu_before_s
        return cpu_s / CONNECTIONS, sum(row.instance.isdigit() for row in lab.requests("ApiVersions"))


def main() -> None:
    fill_tcp_table()
    # Run with lookups enabled first, so that one-time import costs are included in that measurement.
    enabled_s, identified = measure(identify=True)
    disabled_s, _ = measure(identify=False)
    print(f"identified {identified} of {CONNECTIONS} processes")
    print(f"CPU per connection: {enabled_s * 1000:.1f} ms with lookup, {disabled_s * 1000:.1f} ms without")
    print(f"cost: {(enabled_s - disabled_s) / INTERVAL_S:.1%} of a core")


if __name__ == "__main__":
    main()
