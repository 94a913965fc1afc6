"""Provides lessons with information about Connect workers, their files, and word count applications."""

from kafkalab.analysis.telemetry.java import JavaProgramKey, JavaState
from kafkalab.learn.lessons.errors import unknown_word
from kafkalab.learn.lessons.facts import Facts
from kafkalab.learn.lessons.java_orders import FILES, last_lines, lines_in, path_of
from kafkalab.learn.lessons.quantities.table import Value, quantity


@quantity("java-state", "NAME", words=[state.value for state in JavaState])
def java_state(facts: Facts, name: str) -> Value:
    """The state of a Java process."""
    return program.state.value if (program := facts.view.get(JavaProgramKey(name))) is not None else None


@quantity("running-java")
def running_java(facts: Facts) -> Value:
    """The number of Java processes that are ready."""
    return sum(level.state is JavaState.RUNNING for level in facts.view.of(JavaProgramKey).values())


def _check_file(file: str) -> None:
    if file not in FILES:
        raise unknown_word(file, FILES)


@quantity("file-path", "FILE", check=_check_file)
def file_path(facts: Facts, file: str) -> Value:
    """The path of a file in the Connect workers' directory."""
    return None if (path := path_of(facts, file)) is None else str(path)


@quantity("file-lines", "FILE", check=_check_file)
def file_lines(facts: Facts, file: str) -> Value:
    """The number of lines in a file in the Connect workers' directory. The count is read from disk rather than from the cluster
    snapshot.
    """
    return None if (path := path_of(facts, file)) is None else lines_in(path)


@quantity("file-text", "FILE", check=_check_file)
def file_text(facts: Facts, file: str) -> Value:
    """The last lines of a file in the Connect workers' directory."""
    return None if (path := path_of(facts, file)) is None else last_lines(path)
