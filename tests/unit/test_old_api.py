"""Tests that every name documented in version 0.1.0 still exists and accepts the same calls."""

import inspect
import pkgutil
from pathlib import Path

import pytest

from kafkalab import DataDirInUse, Lab
from kafkalab.engine.log import reader

NAMES = [line for line in (Path(__file__).parent / "api-0.1.0.txt").read_text(encoding="utf-8").splitlines() if not line.startswith("#")]


@pytest.mark.parametrize("line", NAMES, ids=lambda line: line.partition(":")[2].partition("(")[0])
def test_an_old_name_takes_its_old_arguments(line: str) -> None:
    name, has_parameters, rest = line.removesuffix(")").partition("(")
    owner, _, attribute = name.partition(":")[2].partition(".")
    # Use an instance, because some attributes are not defined on the class.
    found = getattr(Lab(), attribute) if owner == "Lab" and attribute == "hub" else pkgutil.resolve_name(name)
    if not has_parameters:
        return
    signature = inspect.signature(found)
    old = ["self"] * ("self" in signature.parameters) + [argument for argument in rest.split(", ") if argument]
    positional = [argument.rstrip("=") for argument in (old[: old.index("*")] if "*" in old else old)]
    assert list(signature.bind_partial(*positional).arguments) == positional
    signature.bind(**{argument.rstrip("="): None for argument in old if argument != "*"})
    signature.bind(**{argument: None for argument in old if argument != "*" and not argument.endswith("=")})


def test_the_transaction_index_has_aborted_transactions(tmp_path: Path) -> None:
    index = tmp_path / "00000000000000000000.txnindex"
    index.write_bytes(bytes(34))
    assert [type(entry) for entry in reader.read_transaction_index(index)] == [reader.AbortedTransaction]


@pytest.mark.integration
def test_the_undocumented_members_of_a_lab_still_work() -> None:
    lab = Lab(brokers=1, controllers=1)
    assert (lab.options.brokers, lab.has_own_process, lab.has_window) == (1, False, False)
    lab.has_window = True
    with lab:
        with pytest.raises(DataDirInUse, match="KafkaLab app"):
            Lab(data_dir=lab.data_dir).start()
        assert lab.own_bootstrap_servers == lab.access.bootstrap_servers == lab.reach[0].bootstrap_servers == lab.bootstrap_servers
        assert lab.wait_for_levels(bool, 60) and not lab.wait_until_all_gone(0) and not lab.is_closing
    assert lab.is_closing
    with pytest.raises(AttributeError, match="'Lab' object has no attribute 'kil'"):
        lab.kil(1)
