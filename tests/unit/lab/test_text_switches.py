"""Tests that Lab rejects a switch that is given as text, which Python would take for true."""

import pytest

from kafkalab import HostError, Lab


@pytest.mark.parametrize("name", ["secure", "combined", "fast"])
def test_the_constructor_rejects_it(name):
    with pytest.raises(HostError, match=name):
        Lab(**{name: "false"})


@pytest.mark.parametrize(("command", "name"), [("start_connect", "download"), ("elect_leaders", "unclean"), ("auto_remove_members", "on")])
def test_a_command_rejects_it(command, name):
    with pytest.raises(HostError, match=name):
        getattr(Lab(), command)(**{name: "false"})
