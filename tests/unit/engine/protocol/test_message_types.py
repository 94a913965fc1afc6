"""Tests that mypy catches a misspelled field name. The message encoders must also catch it when running in tests or in the simulator."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
from generators.message_types import STUB, stub

from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.known_keys import UnknownKey

ROOT = Path(__file__).parents[4]
WRITES = """
from kafkalab.engine.protocol import codec

def write():
    try:
        codec.encode_response(12, 4, 1, {"eror_code": 27})
        print("written")
    except AssertionError:
        print("refused")

write()
"""
SIMULATES = """
from kafkalab.simulator.world.world import SimWorld

world = SimWorld(1)
write()
world.close()
write()
"""
CHECKED = """
from kafkalab.engine.protocol.messages import Api, ApiKey, BodyFor, BodyT, DecodedT, HeartbeatRequest, HeartbeatResponse

def send(api_key: Api[BodyT, DecodedT], body: BodyFor[BodyT]) -> DecodedT:
    raise NotImplementedError

def handle(request: HeartbeatRequest) -> HeartbeatResponse.Body:
    if request.group_id:
        return {"error_code": 27}
    if request.grup_id:  # wrong
        return {"error_code": "27"}  # wrong
    return {"eror_code": 27}  # wrong

send(ApiKey.METADATA, {"topics": [{"name": name} for name in "ab"]}).brokers[0].host.upper()
send(ApiKey.METADATA, {"topics": [{"nme": name} for name in "ab"]})  # wrong
send(ApiKey.HEARTBEAT, {"topics": None})  # wrong
send(ApiKey.METADATA, {}).brokers[0].hots  # wrong
"""


def python(*arguments: str, environment: dict[str, str] | None = None) -> str:
    done = subprocess.run([sys.executable, *arguments], cwd=ROOT, env=environment, capture_output=True, text=True, check=False)
    assert not done.stderr
    return done.stdout


def test_a_misspelt_key_is_rejected() -> None:
    with pytest.raises(UnknownKey, match="no version of HeartbeatResponse has the field eror_code"):
        codec.encode_response(ApiKey.HEARTBEAT, 4, 1, {"eror_code": 27})


@pytest.mark.parametrize(
    ("body", "path"),
    [
        ({"topics": [{"partitions": [{"partition": 0}, {"partiton": 1}]}]}, "topics.partitions.partiton"),
        ({"replica_state": {"replica": 1}}, "replica_state.replica"),
        ({"topics": [{"max_wait": 1}]}, "topics.max_wait"),
    ],
)
@pytest.mark.parametrize("version", [4, 18])
def test_keys_of_nested_parts_are_checked(body: codec.Body, path: str, version: int) -> None:
    with pytest.raises(UnknownKey, match=re.escape(path)):
        codec.encode_request_body(ApiKey.FETCH, version, body)


@pytest.mark.parametrize(("version", "own"), [(3, {"key": "a"}), (4, {"coordinator_keys": ["a"]})])
def test_keys_of_other_versions_are_left_out(version: int, own: codec.Body) -> None:
    both = codec.encode_request_body(ApiKey.FIND_COORDINATOR, version, {"key": "a", "coordinator_keys": ["a"]})
    assert both == codec.encode_request_body(ApiKey.FIND_COORDINATOR, version, own)


@pytest.mark.integration
def test_child_processes_of_tests_check_keys() -> None:
    assert python("-c", WRITES).split() == ["refused"]


@pytest.mark.integration
def test_outside_of_tests_keys_are_checked_only_while_a_simulation_runs() -> None:
    environment = {name: value for name, value in os.environ.items() if name != "KAFKALAB_CHECK_MESSAGES"}
    assert python("-c", WRITES + SIMULATES, environment=environment).split() == ["written", "refused", "written"]


def test_the_stub_is_up_to_date() -> None:
    is_current = STUB.read_text(encoding="utf-8") == stub()
    assert is_current, "run: python packaging/generators/message_types.py"


@pytest.mark.timeout(600)
@pytest.mark.thorough
def test_mypy_finds_wrong_fields(tmp_path: Path) -> None:
    said = python("-m", "mypy", "--strict", "--config-file=", f"--cache-dir={tmp_path}", "-c", CHECKED)
    found = {int(number) for number in re.findall(r"^<string>:(\d+): error", said, re.MULTILINE)}
    assert found == {number for number, line in enumerate(CHECKED.split("\n"), 1) if line.endswith("# wrong")}, said
