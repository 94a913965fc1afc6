"""Kills KafkaLab before each step of the commands that take several, and checks what a restart or a second run makes of it."""

from contextlib import closing
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.client.configs import alter_broker, own_values
from kafkalab.client.quorum import describe_quorum
from kafkalab.client.reassignments import THROTTLED_RATES, THROTTLED_REPLICAS
from kafkalab.cluster.attached.host import AttachedCluster
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.overrides_file import FILE_NAME
from kafkalab.cluster.saved.library import Library
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.log.disk.dir_lock import LOCK_FILE
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import BrokerKey
from tests.support.clients.administration import CONFIG, client_of, offsets_of
from tests.support.kills import kills
from tests.support.waiting import WAIT_S, wait_for

pytestmark = pytest.mark.integration

POLICY = "cleanup.policy"
USERS_RATE = {"leader.replication.throttled.rate": "70000000"}


def cluster(folder: Path, brokers: int = 1, controllers: int = 1) -> Lab:
    return Lab(brokers, controllers, data_dir=folder, config=CONFIG)


def on_zookeeper(folder: Path) -> Lab:
    return Lab(1, 1, zookeeper=1, data_dir=folder)


def overrides(lab: Lab, owner: str | int, *names: str) -> dict[str, str | None]:
    with client_of(lab) as client:
        return own_values(client, owner, names)


def values(lab: Lab, topic: str) -> list[bytes]:
    return [record.value for record in lab.find_records(topic)]


def voters(lab: Lab) -> set[int]:
    with client_of(lab) as client:
        return {voter.replica_id for voter in describe_quorum(client)[0].current_voters}


def fill(lab: Lab) -> None:
    lab.create_topic("stock", 1, 1, {POLICY: "compact"})
    lab.produce("stock", "7", key="chair")


def prepare_move(lab: Lab) -> None:
    fill(lab)
    lab.reassign("stock", 0, [1])
    with client_of(lab) as client:
        client.retry(lambda: alter_broker(client, 1, USERS_RATE))
    wait_for(lambda: overrides(lab, 1, *THROTTLED_RATES) == USERS_RATE, "the user's throttle")


def wait_for_original_throttles(lab: Lab, file: Path) -> None:
    wait_for(lambda: not file.exists(), "the end of the temporary configs")
    wait_for(lambda: overrides(lab, 1, *THROTTLED_RATES) == USERS_RATE, "the user's throttle")
    wait_for(lambda: not overrides(lab, 2, *THROTTLED_RATES), "no throttle on broker 2")
    wait_for(lambda: not overrides(lab, "stock", *THROTTLED_REPLICAS), "no throttled replicas")


def test_deleting_all_records(tmp_path: Path) -> None:
    for kill in kills(tmp_path):
        with kill, cluster(kill.folder) as lab:
            fill(lab)
            lab.set_offsets("shop", {"stock-0": 1})
            kill.arm()
            lab.delete_all_records()
        with cluster(kill.folder) as lab:
            assert overrides(lab, "stock", POLICY) == {POLICY: "compact"}
            assert not (kill.folder / FILE_NAME).exists()
            lab.delete_all_records()
            assert values(lab, "stock") == []
            assert offsets_of(lab, "shop") == {}


def test_a_throttled_move(tmp_path: Path) -> None:
    for kill in kills(tmp_path):
        with kill, cluster(kill.folder, 2) as lab:
            prepare_move(lab)
            kill.arm()
            lab.move_replicas({"stock-0": [2]}, throttle=5_000_000)
        with cluster(kill.folder, 2) as lab:
            wait_for_original_throttles(lab, kill.folder / FILE_NAME)
            assert values(lab, "stock") == [b"7"]


def test_a_throttled_move_that_is_repeated_at_once_on_an_attached_cluster(tmp_path: Path) -> None:
    def attach(file: Path) -> closing[AttachedCluster]:
        return closing(AttachedCluster(lab.bootstrap_servers, TelemetryHub(), is_read_only=False, configs_file=file))

    with cluster(tmp_path / "data", 2) as lab:
        prepare_move(lab)
        for kill in kills(tmp_path):
            file = kill.folder / "configs"
            with kill, attach(file) as attached:
                kill.arm()
                attached.move_replicas({"stock-0": [2]}, throttle=5_000_000, timeout=WAIT_S)
            with attach(file) as attached:
                attached.move_replicas({"stock-0": [1]}, throttle=6_000_000, timeout=WAIT_S)
                wait_for_original_throttles(lab, file)


def test_adding_a_broker(tmp_path: Path) -> None:
    for kill in kills(tmp_path):
        with kill, cluster(kill.folder) as lab:
            kill.arm()
            lab.add_broker()
        with cluster(kill.folder) as lab:
            if lab.broker_ids == (1,):
                lab.add_broker()
            assert lab.create_topic("stock", 1, 2).partitions[0].isr in ((1, 2), (2, 1))


def test_removing_a_broker(tmp_path: Path) -> None:
    for kill in kills(tmp_path):
        with kill, cluster(kill.folder) as lab:
            fill(lab)
            lab.add_broker()
            kill.arm()
            lab.remove_broker(1)
        with cluster(kill.folder) as lab:
            if 1 in lab.broker_ids:
                lab.remove_broker(1)
            assert values(lab, "stock") == [b"7"]
            assert BrokerKey(1) not in lab.hub.levels()
            assert not (kill.folder / "broker-1").exists()


def test_adding_a_controller(tmp_path: Path) -> None:
    for kill in kills(tmp_path):
        with kill, cluster(kill.folder) as lab:
            kill.arm()
            lab.add_controller(WAIT_S)
        with cluster(kill.folder) as lab:
            # A kill before a retry can come after the first request has added the voter.
            if 102 not in voters(lab):
                assert kill.has_happened and lab.add_controller(WAIT_S) == 102
            assert lab.controller_ids == (101, 102)
            assert voters(lab) == {101, 102}


def test_removing_a_controller(tmp_path: Path) -> None:
    for kill in kills(tmp_path):
        with kill, cluster(kill.folder, controllers=2) as lab:
            kill.arm()
            lab.remove_controller(102, WAIT_S)
        with cluster(kill.folder, controllers=2) as lab, client_of(lab) as client:
            if 102 in lab.controller_ids:
                lab.remove_controller(102, WAIT_S)
            assert voters(lab) == {101}
            response = client.send(None, ApiKey.UNREGISTER_CONTROLLER, {"controller_id": 102})
            assert response.error_code == Errors.CONTROLLER_ID_NOT_REGISTERED


@pytest.mark.thorough
@pytest.mark.expects_warnings  # A broker that stopped without a controller waits for its old session.
def test_a_migration(tmp_path: Path) -> None:
    for kill in kills(tmp_path):
        with kill, on_zookeeper(kill.folder) as lab:
            fill(lab)
            kill.arm()
            lab.migrate_to_kraft()
        with on_zookeeper(kill.folder) as lab:
            lab.migrate_to_kraft()
            assert lab.zookeeper_ids == ()
            assert values(lab, "stock") == [b"7"]


@pytest.mark.thorough
@pytest.mark.expects_warnings  # A broker that stopped without a controller waits for its old session.
def test_a_rollback(tmp_path: Path) -> None:
    for kill in kills(tmp_path):
        with kill, on_zookeeper(kill.folder) as lab:
            lab.migrate_to_kraft("brokers")
            fill(lab)
            kill.arm()
            lab.roll_back_migration()
        with on_zookeeper(kill.folder) as lab:
            lab.roll_back_migration()
            assert lab.controller_ids == ()
            lab.migrate_to_kraft()
            assert values(lab, "stock") == [b"7"]


def test_duplicating_a_saved_cluster(tmp_path: Path) -> None:
    with cluster(tmp_path / "original") as lab:
        fill(lab)
    for kill in kills(tmp_path):
        library = Library(kill.folder / "list", kill.folder / "default")
        original = library.of_folder(tmp_path / "original")
        with kill:
            kill.arm()
            library.duplicate(original, "First")
        library.duplicate(original, "Second")
        copies = {entry.folder for entry in library.entries() if entry.folder != library.default_folder}
        assert set((kill.folder / "clusters").iterdir()) == copies
        for folder in copies:
            with cluster(folder) as lab:
                assert values(lab, "stock") == [b"7"]


def test_deleting_a_saved_cluster(tmp_path: Path) -> None:
    for kill in kills(tmp_path):
        library = Library(kill.folder / "list", kill.folder / "default")
        entry = library.create("Shop", ClusterOptions(brokers=1, controllers=1), "")
        with cluster(entry.folder) as lab:
            fill(lab)
        with kill:
            kill.arm()
            library.delete(entry, with_files=True)
        if entry.key in {listed.key for listed in library.entries()}:
            library.delete(entry, with_files=True)
        assert {path.name for path in entry.folder.glob("*")} <= {LOCK_FILE}
