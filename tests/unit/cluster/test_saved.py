"""Tests for the list of saved clusters and how it manages their directories."""

import shutil
import sys
from dataclasses import replace
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.cluster.data_dir.output_files import folder_in, keep_output, output_files
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.layout import remembered_plan
from kafkalab.cluster.plan.settings import node_settings
from kafkalab.cluster.saved.folders import copy_cluster
from kafkalab.cluster.saved.library import Library
from kafkalab.cluster.saved.presets import PRESETS
from kafkalab.cluster.saved.project_cluster import delete_records
from kafkalab.common.known_secrets import KnownSecrets
from kafkalab.engine.common.config import definition_of
from kafkalab.engine.log.disk.dir_lock import DirLock
from kafkalab.runner.archive import OutputArchive
from kafkalab.ui.app import places, remove_data
from tests.support.clients.steady_load import Load, check


@pytest.fixture(scope="module")
def written(tmp_path_factory: pytest.TempPathFactory) -> tuple[Path, Load]:
    folder = tmp_path_factory.mktemp("written")
    with Lab(1, 1, folder, log_dirs=2) as lab:
        lab.create_topic("dir", 2)
        with Load(lab.bootstrap_servers, "dir") as load:
            load.wait_for(20)
    return folder, load


@pytest.fixture
def folder(written: tuple[Path, Load], tmp_path: Path) -> Path:
    return Path(shutil.copytree(written[0], tmp_path / "mine"))


@pytest.fixture
def library(tmp_path: Path) -> Library:
    return Library(tmp_path / "list", tmp_path / "data" / "cluster")


def _files(folder: Path) -> set[str]:
    return {path.relative_to(folder).as_posix() for path in folder.rglob("*") if path.is_file() and path.name != ".lock"}


def test_zookeeper_mode_has_a_default_directory_of_its_own(tmp_path: Path) -> None:
    library = Library(tmp_path / "saved", tmp_path / "cluster")
    entry = library.save(library.of_options(ClusterOptions(zookeeper=3, zookeeper_port=2181)))
    assert entry.folder == tmp_path / "zookeeper" and library.has_made(entry)
    assert [element.options.zookeeper for element in library.entries() if element.options] == [0, 3]


@pytest.mark.integration
def test_an_existing_default_directory_is_the_first_cluster(folder: Path, tmp_path: Path) -> None:
    library = Library(tmp_path / "list", folder)
    library.attach("A", "127.0.0.1:1", is_read_only=True)
    assert library.entries()[0].options == ClusterOptions(brokers=1, controllers=1, port=9092, data_dir=folder, log_dirs=2)
    assert library.of_options(ClusterOptions(data_dir=folder / ".." / "mine")).name == "Default"
    assert library.of_address("127.0.0.1:1").is_read_only
    assert not library.of_address("127.0.0.1:1", is_read_only=False).is_read_only


@pytest.mark.integration
def test_a_copy_has_all_records_and_another_id(library: Library, folder: Path, written: tuple[Path, Load]) -> None:
    copy, original = library.duplicate(library.of_folder(folder), "Copy"), remembered_plan(folder)
    assert copy.folder is not None and _files(copy.folder) == _files(folder)
    with Lab(1, 1, copy.folder, log_dirs=2, config={"offsets.topic.num.partitions": 1}) as lab:
        assert original is not None and lab.cluster_id != original.cluster_id
        check(lab.bootstrap_servers, "dir", written[1])
    assert not library.delete(copy, with_files=True) and not copy.folder.exists()


@pytest.mark.integration
def test_deleting_keeps_all_files_of_others(library: Library, folder: Path) -> None:
    others = {"notes.txt", "broker-1/notes.txt", "broker-1/dir-1/dir-0/dump.log", "broker-1/photos-2024/a.jpg", "broker-9/meta.properties"}
    for name in others:
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).write_text("mine", encoding="utf-8")
    assert library.delete(library.of_folder(folder), with_files=True)
    assert _files(folder) == others


@pytest.mark.integration
def test_saved_output_is_not_copied_and_is_deleted_with_the_cluster(folder: Path, tmp_path: Path) -> None:
    output = folder_in(folder)
    keep_output(output)
    OutputArchive(output, "billing", KnownSecrets()).note_start(1_000)
    assert output_files(output)
    copy_cluster(folder, tmp_path / "copy", lambda done, total: None)
    assert not folder_in(tmp_path / "copy").exists()
    delete_records(folder)
    assert not output.exists()


@pytest.mark.integration
def test_the_uninstaller_deletes_only_what_kafkalab_made(
    folder: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    data = tmp_path / "data"
    monkeypatch.setattr(places, "default_data_dir", lambda: data / "cluster")
    monkeypatch.setattr(remove_data, "settings_path", lambda: data / "window.ini")
    monkeypatch.setenv("KAFKALAB_LABS", str(data / "labs"))
    (data / "labs").mkdir(parents=True)
    (data / "labs" / "killed.kafkalab-lab").write_text("{}", encoding="utf-8")
    library, chosen = places.library_beside(data / "window.ini"), _files(folder)
    shutil.copytree(folder, library.default_folder)
    library.attach("Elsewhere", "127.0.0.1:1", is_read_only=True)
    mine = library.save(library.of_folder(folder))
    busy, _ = (library.duplicate(mine, name) for name in ("Busy", "Idle"))
    others = {"cluster/notes.txt", "cluster/broker-1/dir-1/dir-0/dump.log", "clusters/plan.txt", "saved-clusters/notes.txt"}
    for name in others:
        (data / name).write_text("mine", encoding="utf-8")
    before = _files(data)
    assert remove_data.main([]) == 2 and _files(data) == before

    assert busy.folder is not None
    lock = DirLock(busy.folder)
    assert remove_data.main([remove_data.CONSENT]) == 1 and "is in use by process" in capsys.readouterr().err
    lock.release()
    assert _files(data) == others | {name for name in before if busy.key in name}

    assert remove_data.main([remove_data.CONSENT]) == 0
    assert (_files(data), _files(folder)) == (others, chosen)
    for name in ("clusters/plan.txt", "saved-clusters/notes.txt"):
        (data / name).unlink()
    assert library.delete_all() == [] and list(data.iterdir()) == [library.default_folder]


@pytest.mark.integration
@pytest.mark.skipif(sys.platform == "win32", reason="links need a privilege")
def test_links_are_not_followed(library: Library, folder: Path, tmp_path: Path) -> None:
    elsewhere = (folder / "broker-1").rename(tmp_path / "elsewhere")
    (folder / "broker-1").symlink_to(elsewhere)
    before = _files(elsewhere)
    with pytest.raises(HostError, match="is a link"):
        library.duplicate(library.of_folder(folder), "Copy")
    library.delete(library.of_folder(folder), with_files=True)
    assert _files(elsewhere) == before


@pytest.mark.integration
def test_a_directory_in_use_or_of_kafka_is_left_alone(library: Library, folder: Path) -> None:
    before, lock = _files(folder), DirLock(folder)
    for place, reason in ((folder, "in use by process"), (folder / "broker-1" / "dir-1", "created by Apache Kafka")):
        entry = library.save(library.of_folder(place))
        with pytest.raises(HostError, match=reason):
            library.delete(entry, with_files=True)
        with pytest.raises(HostError, match=reason):
            library.duplicate(entry, "Copy")
    lock.release()
    assert _files(folder) == before and len(library.entries()) == 3


@pytest.mark.parametrize("content", [b"", b"\xff\x00\x01", b"[]", b'{"version": 2}', b'{"version": 1}', b'{"version": 1, "address": 5}'])
def test_a_damaged_entry_does_not_affect_other_entries(library: Library, tmp_path: Path, content: bytes) -> None:
    kept = library.create("주문", PRESETS["learn"].options, "learn")
    path = tmp_path / "list" / f"{kept.key}.json"
    path.write_text(path.read_text(encoding="utf-8"), encoding="utf-16")
    (tmp_path / "list" / "broken.json").write_bytes(content)
    entries, (problem,) = library.read()
    assert entries[1:] == [kept] and "broken.json is not a valid saved cluster" in problem


def test_a_command_line_does_not_replace_a_preset(library: Library) -> None:
    made = library.create("Course", PRESETS["learn"].options, "learn")
    library.note_opened(library.of_options(ClusterOptions(data_dir=made.folder)))
    assert replace(library.entries()[1], opened_ms=0) == made


def test_a_kafka_version_is_saved_with_a_new_cluster_but_not_from_a_command_line(library: Library, tmp_path: Path) -> None:
    library.note_opened(library.create("Old", ClusterOptions(kafka_version="2.8"), "learn"))
    for folder in (None, tmp_path / "other"):
        library.note_opened(library.of_options(ClusterOptions(data_dir=folder, kafka_version="3.6")))
    versions = {entry.name: entry.options.kafka_version for entry in library.entries() if entry.options}
    assert versions == {"Default": None, "Old": "2.8", "other": None}


def test_a_command_line_replaces_the_options_of_an_earlier_one_but_no_edited_ones(library: Library, tmp_path: Path) -> None:
    for port in (19092, 29092):
        library.note_opened(library.of_options(ClusterOptions(port=port, racks=("a",), config={"num.partitions": "3"})))
    path = tmp_path / "list" / "default.json"
    path.write_text(path.read_text(encoding="utf-8").replace("29092", "39092"), encoding="utf-8")
    for _ in range(2):
        library.note_opened(library.of_options(ClusterOptions()))
    options = library.entries()[0].options
    assert options is not None and (options.port, options.config) == (39092, {"num.partitions": "3"})


@pytest.mark.parametrize("content", ['{"version": 2, "name": "Mine"}', '{"version": 1, "options": {"port": 1,}}'])
def test_opening_a_cluster_does_not_replace_a_file_that_cannot_be_read(library: Library, tmp_path: Path, content: str) -> None:
    (tmp_path / "list").mkdir(exist_ok=True)
    (path := tmp_path / "list" / "default.json").write_text(content, encoding="utf-8")
    with pytest.raises(OSError, match="is not a valid saved cluster"):
        library.note_opened(library.of_options(ClusterOptions()))
    assert path.read_text(encoding="utf-8") == content


def test_presets_are_valid_and_one_has_the_defaults_of_kafka() -> None:
    settings = {key: node_settings(preset.options.config, preset.options.brokers) for key, preset in PRESETS.items()}
    assert settings["kafka"] == {key: str(definition_of(key).default) for key in settings["kafka"]}
