"""Tests for a node's file system queries."""

from pathlib import Path

from kafkalab.engine.common.topic_names import LENGTH_MAX
from kafkalab.engine.server.machine import PATH_LENGTH_MAX, max_topic_name_length


def test_every_file_of_the_longest_topic_fits_into_a_path_of_windows() -> None:
    directory = Path("/Users/jonathan/AppData/Local/kafkalab/cluster/controller-101").absolute()
    name = "n" * max_topic_name_length(directory)
    assert len(name) > 100
    assert len(f"{directory}/{name}-99999.{'0' * 32}-delete/{'0' * 20}.timeindex.deleted") == PATH_LENGTH_MAX
    assert max_topic_name_length(Path("/")) <= LENGTH_MAX
    assert max_topic_name_length(Path("/" + "x" * 300)) == 0
