"""Makes a connection to a dead local broker fail immediately on Windows too."""

import ctypes
import socket
import struct
import sys
from typing import Final

_SIO_TCP_INITIAL_RTO: Final = 0x98000011
_DEFAULT_ROUND_TRIP_TIME: Final = 0xFFFF
_NO_SYN_RETRANSMISSIONS: Final = 0xFE
_FIRST_BUILD_WITHOUT_RETRANSMISSIONS: Final = 16_299
"""Earlier builds of Windows 10 would take that value for a number of attempts."""


def fail_at_first_refusal(sock: socket.socket) -> None:
    """Keep Windows from retrying a refused connection for two seconds. Call this before connecting. If it fails, they are retried."""
    if sys.platform == "win32" and sys.getwindowsversion().build >= _FIRST_BUILD_WITHOUT_RETRANSMISSIONS:
        # socket.ioctl() does not accept this control code.
        parameters = struct.pack("HBx", _DEFAULT_ROUND_TRIP_TIME, _NO_SYN_RETRANSMISSIONS)
        returned = ctypes.c_ulong()
        handle = ctypes.c_size_t(sock.fileno())
        code = ctypes.c_ulong(_SIO_TCP_INITIAL_RTO)
        ctypes.windll.ws2_32.WSAIoctl(handle, code, parameters, len(parameters), None, 0, ctypes.byref(returned), None, None)
