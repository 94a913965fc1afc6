"""A frame that the Python hook has reported, together with its statement."""

from collections.abc import Mapping, Sequence
from types import MappingProxyType
from typing import Final, NamedTuple

from kafkalab.analysis.output.frames import Frame, is_own_line
from kafkalab.analysis.stacks.python_code import POLL_NAMES, Statement
from kafkalab.analysis.telemetry.evidence import RecordPosition

_CONSUMER_MODULES: Final = ("kafka.consumer", "aiokafka.consumer", "confluent_kafka")
_POLL_FUNCTIONS: Final = POLL_NAMES | {"__next__", "__anext__", "__aiter__"}
_KAFKA_PACKAGES: Final = frozenset({"kafka", "aiokafka", "confluent_kafka", "faststream", "faust", "quixstreams"})


class PythonFrame(NamedTuple):
    frame: Frame
    module: str = ""
    public_name: str = ""
    """The name by which the function is imported, such as ``requests.post``."""
    records: Mapping[str, RecordPosition] = MappingProxyType({})
    """The variables that hold a record."""
    batches: frozenset[str] = frozenset()
    """The variables that hold a list of records."""
    statement: Statement | None = None
    """None if the source is unavailable or has been edited, and in a lambda or a comprehension."""

    @property
    def is_own(self) -> bool:
        return is_own_line(self.frame, "python")

    @property
    def is_expression(self) -> bool:
        """Whether the frame runs a lambda or a comprehension."""
        return self.frame.function.startswith("<") and self.frame.function != "<module>"

    @property
    def is_kafka_library(self) -> bool:
        return self.module.partition(".")[0] in _KAFKA_PACKAGES and not self.is_own


def is_in_poll(frames: Sequence[PythonFrame]) -> bool:
    """Whether some library frames, innermost first, are waiting for records."""
    if any(frame.module.startswith(_CONSUMER_MODULES) and frame.frame.function in _POLL_FUNCTIONS for frame in frames):
        return True
    return bool(frames) and frames[-1].is_kafka_library and frames[-1].frame.function in _POLL_FUNCTIONS
