"""Fuzzes the parser of the relay's header."""

import random
from ipaddress import ip_address

import pytest

from kafkalab.cluster.containers.relay_program import HEALTH_CHECK, End, proxy_header
from kafkalab.engine.server.relay_header import HEADER_BYTES_MAX, BadHeader, parse_header
from tests.support.fuzzing import RUNS, fuzz, mutated_bytes


def read(data: bytes) -> None:
    header = parse_header(data)
    if header is None:
        assert len(data) < HEADER_BYTES_MAX
    elif header.origin is not None:
        assert not header.origin.instance.isdigit()


@pytest.mark.parametrize(("seed", "multiplier"), RUNS)
def test_header_is_parsed_or_rejected(seed: int, multiplier: int) -> None:
    rng = random.Random(seed)
    ends = [End(ip_address(address), 5_000) for address in ("172.18.0.5", "fd00::5")]
    valid = [HEALTH_CHECK, *(proxy_header(end, end, "billing", container) for end in ends for container in ("shop-billing-1", "7"))]
    fuzz(read, [mutated_bytes(rng, rng.choice(valid)) for _ in range(5_000 * multiplier)], BadHeader)
