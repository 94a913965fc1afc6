"""The smallest macOS binaries that declare a minimum version of the system."""

import struct

from kafkalab.common import mach_o


def binary(major: int, minor: int = 0, *, is_old_format: bool = False) -> bytes:
    version, sdk = major << 16 | minor << 8, 99 << 16
    declaration = struct.pack("<4I", 0x24, 16, version, sdk) if is_old_format else struct.pack("<6I", 0x32, 24, 1, version, sdk, 0)
    uuid = struct.pack("<II16x", 0x1B, 24)
    return mach_o.MAGIC + struct.pack("<12xI12x", 2) + uuid + declaration


def universal(**slices: bytes) -> bytes:
    head, body = mach_o.FAT_MAGICS[0] + struct.pack(">I", len(slices)), b""
    for architecture, content in slices.items():
        head += struct.pack(">5I", mach_o.CPU_TYPES[architecture], 0, 8 + 20 * len(slices) + len(body), len(content), 0)
        body += content
    return head + body
