"""Keeps KafkaLab's own processes from importing packages that the user's environment happens to have."""

import sys


def block_hypothesis() -> None:
    """Keep kio from importing Hypothesis, which doubles a tool's run time and creates ``.hypothesis`` in the working directory."""
    sys.modules.setdefault("hypothesis", None)  # type: ignore[arg-type]
