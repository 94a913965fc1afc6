"""Waits for pipes and terminals on POSIX systems."""

import select
import sys
from collections.abc import Collection

assert sys.platform != "win32"


def wait_until_ready(
    readers: Collection[int], *, writers: Collection[int] = (), outlets: Collection[int] = (), timeout_s: float | None = None
) -> set[int]:
    """Return the descriptors that can be read or written, or an empty set on timeout.

    :param outlets: descriptors that are returned once their other end is closed. On macOS, only a write shows that.
    """
    # On macOS, only select() works with terminals. Elsewhere, poll() has no limit on the descriptor's number.
    if sys.platform == "darwin":
        readable, writable, _ = select.select(readers, writers, [], timeout_s)
        return {*readable, *writable}
    else:
        poll = select.poll()
        for descriptors, events in ((readers, select.POLLIN), (writers, select.POLLOUT), (outlets, 0)):
            for descriptor in descriptors:
                poll.register(descriptor, events)
        return {descriptor for descriptor, _ in poll.poll(None if timeout_s is None else timeout_s * 1000)}
