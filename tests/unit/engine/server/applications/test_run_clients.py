"""Tests for the record of the processes that have connected with a start id."""

from kafkalab.engine.server.applications.run_clients import RunClients


def test_a_client_is_recorded_before_any_name_was_claimed(tmp_path):
    clients = RunClients(tmp_path / "names")
    clients.add("5d1c", 42)
    assert clients.by_start_id() == {"5d1c": {42}}


def test_a_deleted_cluster_directory_is_not_created_again(tmp_path):
    RunClients(tmp_path / "deleted" / "names").add("5d1c", 42)
    assert list(tmp_path.iterdir()) == []
