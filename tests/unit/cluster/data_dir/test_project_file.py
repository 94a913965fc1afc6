"""Tests for the file that remembers a cluster's applications and graph."""

from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.analysis.remembered import ArrangedEdge, Arrangement, RememberedApplication, RememberedCrash, RememberedProject, RememberedRun
from kafkalab.analysis.telemetry.evidence import PrintedException
from kafkalab.analysis.telemetry.runs import OutputLine, Run
from kafkalab.cluster.data_dir.json_file import UnusableFile
from kafkalab.cluster.data_dir.project_file import (
    APPLICATIONS_MAX,
    FILE_NAME,
    SIZE_MAX_BYTES,
    copy_project,
    delete_project,
    encode_project,
    read_project,
)
from kafkalab.cluster.saved.folders import copy_cluster, delete_cluster

FORMAT_1 = Path(__file__).with_name("project-format-1.json").read_bytes()
ORDERS = ("topic", "orders")
BILLING = ("application", "billing/main.py")
INVOICES = ("topic", "invoices")
PROJECT = RememberedProject(
    applications=(
        RememberedApplication(
            name="billing/main.py",
            label="billing",
            client_ids=("rdkafka",),
            groups=("billing-service",),
            reads=("orders",),
            writes=("invoices",),
        ),
    ),
    arrangement=Arrangement(
        nodes=(ORDERS, BILLING, INVOICES),
        edges=(ArrangedEdge(ORDERS, BILLING), ArrangedEdge(BILLING, INVOICES, is_backward=True)),
        is_down=True,
        window_size=(1440, 900),
    ),
)


def read_back(folder: Path, content: bytes) -> RememberedProject | None:
    (folder / FILE_NAME).write_bytes(content)
    return read_project(folder)


def test_format_1_is_read(tmp_path: Path) -> None:
    assert read_back(tmp_path, FORMAT_1) == PROJECT


def test_commands_and_log_files_are_read(tmp_path: Path) -> None:
    command = RememberedRun(
        application="billing/main.py",
        command=("python", "main.py"),
        directory="/project/billing",
        variables=(("BROKERS", "{bootstrap}"),),
        signature="24320f",
    )
    log = RememberedRun(application="Shipping", directory="/project/shipping", log_path="/project/shipping/app.log", signature="00285e")
    content = Path(__file__).with_name("project-with-runs.json").read_bytes()
    assert read_back(tmp_path, content) == RememberedProject(runs=(command, log))


def test_services_are_read(tmp_path: Path) -> None:
    service = RememberedApplication(
        name="manage.py [billing]",
        label="manage billing",
        part_of="manage.py",
        service="billing",
        command_ids=("5d1c03aa",),
        groups=("billing",),
    )
    content = Path(__file__).with_name("project-with-services.json").read_bytes()
    assert read_back(tmp_path, content) == RememberedProject(applications=(service,))


def test_a_procfile_and_its_crashes_are_read(tmp_path: Path) -> None:
    run = Run(id="7f", name="billing", origin="app", state="exited", started_ms=1000.0, command=("python", "billing.py"), exit_status=1)
    crash = RememberedCrash(
        run=run, lines=(OutputLine(1500.0, "KeyError: 'total'"),), exception=PrintedException("KeyError", "'total'", "python")
    )
    command = RememberedRun(application="mailer", name="mailer", command=("npm", "start"), directory="/project")
    project = RememberedProject(runs=(command,), procfile="/project/Procfile", services=("billing",), crashes=(crash,))
    assert read_back(tmp_path, Path(__file__).with_name("project-with-procfile.json").read_bytes()) == project


def test_the_reason_for_a_kill_is_read(tmp_path: Path) -> None:
    (crash,) = read_back(tmp_path, Path(__file__).with_name("project-with-kill-reason.json").read_bytes()).crashes
    assert crash.run.kill_reason == "launcher"
    assert crash.run.has_uncounted_output
    assert crash.run.unsaved_output_reason == "Disk quota exceeded"


def test_how_an_exception_was_handled_is_read(tmp_path: Path) -> None:
    (crash,) = read_back(tmp_path, Path(__file__).with_name("project-with-kill-reason.json").read_bytes()).crashes
    assert crash.exception.is_caught
    assert crash.exception.discarded == (("orders", 0, 4, 9),)


def test_a_crash_keeps_the_last_record_that_the_hook_saw(tmp_path: Path) -> None:
    (crash,) = read_back(tmp_path, Path(__file__).with_name("project-with-newer-record.json").read_bytes()).crashes
    assert crash.exception.last_held_record == ("orders", 0, 3)


def test_an_oversized_command_is_left_out(tmp_path: Path) -> None:
    small = RememberedRun(command=("node",))
    project = RememberedProject(runs=(RememberedRun(command=("x" * SIZE_MAX_BYTES,)), small))
    assert read_back(tmp_path, encode_project(project)) == RememberedProject(runs=(small,))


def test_a_written_project_is_read_back(tmp_path: Path) -> None:
    assert read_back(tmp_path, encode_project(PROJECT)) == PROJECT


def test_a_missing_file_is_no_error(tmp_path: Path) -> None:
    assert read_project(tmp_path / "not created") is None


@pytest.mark.parametrize(
    "content",
    [
        pytest.param(b"", id="empty"),
        pytest.param(FORMAT_1[:100], id="cut off"),
        pytest.param(b"\xff\xfe\x00", id="binary"),
        pytest.param(b"[]", id="no object"),
        pytest.param(b"[" * 100_000, id="deep"),
        pytest.param(b'{"version": 2}', id="newer"),
        pytest.param(b'{"version": 1, "applications": [{"name": 7}]}', id="wrong type"),
        pytest.param(b'{"version": 1, "applications": [{"name": "\\ud800"}]}', id="no text"),
        pytest.param(b'{"version": 1, "arrangement": {"nodes": [["broker", "1"]]}}', id="unknown kind"),
        pytest.param(b'{"version": 1, "padding": "' + b"x" * SIZE_MAX_BYTES + b'"}', id="too large"),
    ],
)
def test_an_unusable_file_is_reported_and_neither_copied_nor_deleted(tmp_path: Path, content: bytes) -> None:
    with pytest.raises(UnusableFile, match=FILE_NAME):
        read_back(tmp_path, content)
    copy = tmp_path / "copy"
    copy.mkdir()
    copy_project(tmp_path, copy)
    delete_project(tmp_path)
    assert list(copy.iterdir()) == []
    assert (tmp_path / FILE_NAME).read_bytes() == content


def test_a_directory_in_the_files_place_is_reported(tmp_path: Path) -> None:
    (tmp_path / FILE_NAME).mkdir()
    with pytest.raises(UnusableFile):
        read_project(tmp_path)


@pytest.mark.integration
@pytest.mark.parametrize("topic_count", [1, 256])
def test_the_applications_seen_longest_ago_make_room(tmp_path: Path, topic_count: int) -> None:
    topics = tuple(f"{number:0100}" for number in range(topic_count))
    applications = tuple(RememberedApplication(name=f"job-{number}", writes=topics) for number in range(APPLICATIONS_MAX + 1))
    kept = read_back(tmp_path, encode_project(RememberedProject(applications=applications))).applications
    assert 0 < len(kept) <= APPLICATIONS_MAX
    assert kept == applications[: len(kept)]


def test_a_huge_arrangement_gives_way_to_the_applications(tmp_path: Path) -> None:
    arrangement = Arrangement(nodes=tuple(("topic", f"{number:0249}") for number in range(5_000)))
    content = encode_project(RememberedProject(applications=PROJECT.applications, arrangement=arrangement))
    assert read_back(tmp_path, content) == RememberedProject(applications=PROJECT.applications)


@pytest.mark.integration
def test_the_file_is_copied_and_deleted_with_its_cluster_and_adds_no_application(tmp_path: Path) -> None:
    source = tmp_path / "source"
    copy = tmp_path / "copy"
    with Lab(1, 1, source, combined=True):
        (source / FILE_NAME).write_bytes(FORMAT_1)
    copy_cluster(source, copy, lambda done, total: None)
    assert read_project(copy) == PROJECT
    with Lab(1, 1, copy, combined=True) as lab:
        assert not lab.applications()
    delete_cluster(copy)
    assert not copy.exists()
