"""A DNS server that answers as Docker's does: ``python dns_stub.py ADDRESS FILE``.

The file is read for each query. It is a JSON object that maps each address to its names, starting with the one for reverse lookups.
"""

import json
import os
import socket
import struct
import sys
from pathlib import Path

A = 1
PTR = 12
ANSWERED = 0x8180
NO_SUCH_NAME = 0x8183


def answer(query: bytes, names: dict[str, list[str]]) -> bytes:
    labels = []
    at = 12
    while query[at]:
        labels.append(query[at + 1 : at + 1 + query[at]].decode().lower())
        at += 1 + query[at]
    kind = int.from_bytes(query[at + 1 : at + 3])
    if kind == PTR:
        found = [encoded(name) for name in names.get(".".join(labels[3::-1]), [])[:1] if name]
    else:
        found = [socket.inet_aton(address) for address, own in names.items() if ".".join(labels) in own]
    values = found if kind in (A, PTR) else []
    records = b"".join(struct.pack(">HHHIH", 0xC00C, kind, 1, 0, len(value)) + value for value in values)
    return query[:2] + struct.pack(">5H", ANSWERED if found else NO_SUCH_NAME, 1, len(values), 0, 0) + query[12 : at + 5] + records


def encoded(name: str) -> bytes:
    return b"".join(bytes([len(label)]) + label.encode() for label in name.split(".")) + b"\0"


if __name__ == "__main__":
    with socket.socket(type=socket.SOCK_DGRAM) as server:
        server.bind((sys.argv[1], 53))
        os.write(1, b"ready\n")
        while True:
            query, client = server.recvfrom(512)
            server.sendto(answer(query, json.loads(Path(sys.argv[2]).read_text(encoding="utf-8"))), client)
