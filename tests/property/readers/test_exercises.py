"""Fuzzes the files of an exercise."""

import random
import shutil

import pytest

from kafkalab.learn.exercises.exercise import SPEC_FILE, TASK_FILE, find_exercise, read_exercise
from kafkalab.learn.lessons.errors import LessonError
from tests.support.fuzzing import RUNS, mutated_bytes


@pytest.mark.parametrize("name", [SPEC_FILE, TASK_FILE])
@pytest.mark.parametrize(("seed", "multiplier"), RUNS)
def test_a_damaged_file_opens_or_is_rejected_with_a_reason(seed, multiplier, name, tmp_path):
    rng = random.Random(seed)
    directory = shutil.copytree(find_exercise("survive-a-bad-record").directory, tmp_path / "exercise")
    valid = (directory / name).read_bytes()
    for _ in range(500 * multiplier):
        (directory / name).write_bytes(mutated_bytes(rng, valid))
        try:
            exercise = read_exercise(directory)
        except LessonError as error:
            assert error.reason
        else:
            assert exercise.spec.cases
