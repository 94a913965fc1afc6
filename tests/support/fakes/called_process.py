"""A child process for channel tests, with functions that return, raise, print or block."""

import errno
import sys
import threading
from functools import partial
from typing import Any

from kafkalab.cluster.errors import PortInUse
from kafkalab.cluster.processes.frames import RemoteCall
from kafkalab.cluster.processes.parent_link import parent_link
from kafkalab.engine.common.config import ConfigError


def give_back(value: Any) -> Any:
    """Return the argument."""
    return value


def give_bytes(size: int) -> bytes:
    """Return ``size`` bytes."""
    return bytes(size)


def give_lock() -> Any:
    """Return an object that cannot be sent to another process."""
    return threading.Lock()


def fail_with_port_in_use() -> None:
    """Raise a host error whose constructor takes arguments other than a message."""
    raise PortInUse("127.0.0.1", 9092, 9192, 3)


def fail_with_config_error() -> None:
    """Raise a config error."""
    raise ConfigError("num.partitons", "3", "there is no such setting")


def fail_with_missing_file() -> None:
    """Raise an OS error."""
    raise FileNotFoundError(errno.ENOENT, "no such file", "missing")


def fail_strangely() -> None:
    """Raise an error whose class the parent does not have."""
    raise type("Strange", (Exception,), {"__module__": __name__})("one of a kind")


def print_something() -> None:
    """Write to standard output."""
    sys.stdout.write("printed\n")
    sys.stdout.flush()


def read_input() -> str:
    """Read standard input to its end."""
    return sys.stdin.read()


def wait() -> None:
    """Never return."""
    threading.Event().wait()


def main() -> int:
    """Serve calls to the functions above until the parent exits."""
    with parent_link() as link:
        while isinstance(call := link.take(), RemoteCall):
            link.execute_in_thread(call, partial(globals()[call.name], *call.args, **call.named))
    return 0


if __name__ == "__main__":
    sys.exit(main())
