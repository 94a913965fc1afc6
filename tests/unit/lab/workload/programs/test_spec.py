"""Tests that validation of built-in client settings agrees with librdkafka."""

import pytest
from confluent_kafka import Consumer, Producer

from kafkalab.lab.workload.programs.presets import PRESETS
from kafkalab.lab.workload.programs.settings import SETTINGS, Kind
from kafkalab.lab.workload.programs.spec import ProgramSpec


@pytest.mark.parametrize("kind", SETTINGS)
def test_librdkafka_takes_every_choice_and_bound_that_the_checks_allow(kind: Kind) -> None:
    base = {"enable.idempotence": "false"} if kind == "producer" else {}
    changes = [{setting.name: str(value)} for setting in SETTINGS[kind].values() for value in setting.bounds or setting.choices]
    allowed = [spec for change in changes if not (spec := ProgramSpec("p", kind, "t", base | change)).problems()]
    assert len(allowed) >= len(changes) - 3
    for spec in (candidate for candidate in allowed if not candidate.is_shared):
        # Without an address the client connects to nothing.
        (Producer if kind == "producer" else Consumer)({**spec.client_settings(), "log_level": 0}).close()


@pytest.mark.parametrize(
    ("kind", "name", "typed", "said"),
    [
        ("producer", "acks", "1", "Idempotence requires acks=all"),
        ("producer", "retries", "0", "Idempotence requires"),
        ("producer", "max.in.flight", "6", "Idempotence requires"),
        ("producer", "linger.ms", "200000", "less than delivery.timeout.ms"),
        ("producer", "linger.ms", "1,5", "whole number"),
        ("producer", "rate", "", "from 1 to 50,000"),
        ("producer", "partitioner", "mine", "Choose one of"),
        ("consumer", "group.id", " ", "Enter a name"),
        ("consumer", "heartbeat.interval.ms", "10000", "less than session.timeout.ms"),
    ],
)
def test_validation_errors_name_their_field(kind: Kind, name: str, typed: str, said: str) -> None:
    assert said in ProgramSpec("p", kind, "t", {name: typed}).problems()[name]


@pytest.mark.parametrize("typed", ["16,384", " 16 384 ", "16_384", "１６３８４"])
def test_numbers_are_read_as_people_type_them(typed: str) -> None:
    spec = ProgramSpec("p", "producer", "t", {"batch.size": typed})
    assert (spec.problems(), spec.client_settings()["batch.size"]) == ({}, "16384")


def test_the_presets_are_valid() -> None:
    assert not any(spec.problems() for preset in PRESETS.values() for spec in preset.programs)
