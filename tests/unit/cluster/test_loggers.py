"""Tests that silencing a cluster covers the code that hosts its nodes."""

import logging

import pytest

from kafkalab.cluster.loggers import silent_cluster

OF_CLUSTER = (
    "kafkalab.engine.events",
    "kafkalab.cluster.nodes.node_supervisor",
    "kafkalab.lab.api",
    "kafkalab.analysis.findings.examiner",
)


@pytest.mark.expects_warnings
def test_a_silent_cluster_leaves_other_warnings_and_restores_its_levels(caplog):
    caplog.set_level(logging.WARNING, "kafkalab")
    with silent_cluster():
        for name in (*OF_CLUSTER, "kafkalab.recording"):
            logging.getLogger(name).warning("A warning")
    assert [record.name for record in caplog.records] == ["kafkalab.recording"]
    assert all(logging.getLogger(name).isEnabledFor(logging.ERROR) for name in OF_CLUSTER)
