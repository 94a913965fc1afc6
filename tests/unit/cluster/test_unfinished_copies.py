"""Tests that cleaning up after an interrupted duplication deletes only a copy's directory."""

import pytest

from kafkalab.cluster.saved.library import Library


@pytest.mark.parametrize(("name", "stays"), [("notes", True), ("shop-0123abcd", False)])
def test_only_a_directory_with_the_key_of_a_copy_is_deleted(tmp_path, name, stays):
    library = Library(tmp_path / "entries", tmp_path / "data" / "default")
    directory = library._folder_for(name)
    assert directory.is_relative_to(tmp_path)
    directory.mkdir(parents=True)
    directory.with_name(f"{name}.kafkalab-copying").touch()
    library._delete_unfinished_copies()
    assert directory.exists() == stays
