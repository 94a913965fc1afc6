import pytest

from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.ranking.ranked_list import RankedList
from tests.support.window import telemetry_samples as samples


@pytest.fixture
def model():
    return ClusterModel()


@pytest.fixture
def cluster(model):
    return samples.running(model, topics=samples.LOOK_TOPICS)


@pytest.fixture
def findings(model, cluster):
    return RankedList(model)
