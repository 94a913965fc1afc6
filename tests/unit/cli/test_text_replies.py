"""Tests the responses of a real cluster to valid and invalid text commands."""

from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.cli.orders import obey


@pytest.mark.real_timeouts
def test_each_text_command_gets_its_reply(snapshot) -> None:
    commands = Path(__file__).with_name("text-commands.txt").read_text(encoding="utf-8").splitlines()
    replies: list[str] = []
    with Lab(brokers=2, controllers=1) as lab:
        obey(lab, commands, replies.append)
    assert "\n".join(replies) == snapshot


def test_an_unknown_command_lists_the_known_ones(snapshot) -> None:
    replies: list[str] = []
    obey(Lab(), ["shout 1"], replies.append)
    assert replies[0].partition(" kill, ")[0] == snapshot
