"""Tests for the exports of ``kafkalab``, and for a lab's side effects on the calling process."""

import gc
import inspect
import re
import sys
from pathlib import Path

import pytest

import kafkalab
from kafkalab import ClusterSnapshot, Errors, HostError, Lab, RequestRejected

MANUAL = Path(__file__).parents[2] / "resources" / "manual" / "python-api.md"


@pytest.mark.parametrize("name", sorted(set(kafkalab.__all__) - {"__version__"}))
def test_each_public_name_is_a_class_that_the_manual_names(name: str) -> None:
    assert getattr(kafkalab, name).__name__ == name
    assert f"`{name}`" in MANUAL.read_text(encoding="utf-8")


@pytest.mark.parametrize("name", sorted(set(kafkalab.__all__) - {"__version__"}))
def test_the_signature_of_each_public_method_can_be_inspected(name: str) -> None:
    """That evaluates the annotations, which fails for a type that is imported only under ``TYPE_CHECKING``."""
    for method_name, method in inspect.getmembers(getattr(kafkalab, name), inspect.isfunction):
        if method_name == "__init__" or not method_name.startswith("_"):
            assert isinstance(inspect.signature(method), inspect.Signature)


@pytest.mark.integration
def test_a_lab_returns_and_raises_the_public_classes_and_restores_the_interpreter() -> None:
    before = sys.getswitchinterval(), gc.get_threshold()
    with Lab(brokers=1, controllers=1) as lab:
        assert isinstance(lab.describe(), ClusterSnapshot)
        with pytest.raises(HostError) as refusal:
            lab.delete_topic("absent")
    assert isinstance(refusal.value, RequestRejected) and refusal.value.error is Errors.UNKNOWN_TOPIC_OR_PARTITION
    assert (sys.getswitchinterval(), gc.get_threshold()) == before


def test_a_lab_offers_only_what_the_manual_documents() -> None:
    text = "".join(MANUAL.with_name(page).read_text(encoding="utf-8") for page in ("python-api.md", "commands-and-faults.md"))
    offered = {name for name in dir(Lab()) if not name.startswith("_")}
    assert "kill" in offered and offered - set(re.findall(r"`(?:lab\.)?(\w+)[(`]", text)) == set()
