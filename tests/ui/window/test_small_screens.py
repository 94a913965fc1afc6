"""Tests that every page fits a small laptop screen in English and in Korean."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from confluent_kafka import Producer
from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.theme.translator import apply_language
from tests.support.window.clipping import clipped_texts
from tests.support.window.layouts import LAPTOP_SIZE, unstable_layouts
from tests.support.window.live_window import open_window
from tests.support.window.schema_samples import register_versions, show_subject

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")

SIZES = ((1366, 768), (1280, 720), LAPTOP_SIZE)
TABS_MAX = 6
TOPIC = "com.example.shop.inventory.order-created.retry.v1"
GROUP = "example-shop-inventory-service-projector"


@pytest.fixture(scope="module")
def degraded_lab() -> Iterator[Lab]:
    """A cluster with long names, an open transaction and a cut link, so that tables have rows and pages have banners."""
    with Lab(brokers=3, controllers=1, port=0) as lab:
        lab.create_topic(TOPIC, partitions=3, replication_factor=3)
        lab.set_offsets(GROUP, {f"{TOPIC}-0": 0})
        producer = Producer({"bootstrap.servers": lab.bootstrap_servers, "transactional.id": "checkout", "log_level": 0})
        producer.init_transactions(60)
        producer.begin_transaction()
        producer.produce(TOPIC, b"{}", b"order-1", partition=0)
        assert producer.flush(60) == 0
        register_versions(lab, f"{TOPIC}-value")
        lab.cut(2, 3)
        yield lab


@pytest.fixture(params=["en", "ko"])
def language(qapp: QApplication, request: pytest.FixtureRequest) -> Iterator[None]:
    apply_language(qapp, request.param)
    yield
    apply_language(qapp, "en")


@pytest.mark.integration
@pytest.mark.usefixtures("language")
@pytest.mark.parametrize("size", SIZES, ids=str)
def test_no_page_has_clipped_text_or_too_many_tabs(degraded_lab: Lab, tmp_path: Path, size: tuple[int, int]) -> None:
    problems = []
    with open_window(degraded_lab, tmp_path) as live:
        window, stage, cluster = live.window, live.window.stage, live.window.cluster
        live.wait(lambda: GROUP in cluster.groups)
        live.wait(lambda: cluster.applications)
        live.wait(lambda: cluster.notice)
        show_subject(live, f"{TOPIC}-value")
        window.resize(*size)
        window.show_link(Link.group(GROUP))
        live.trigger("groups.reset")
        assert not unstable_layouts()
        problems += [f"{size} reset: {text}" for text in clipped_texts(window)]
        stage.tab.content().reset.close_button.click()
        for page, tabs in stage.tabs.items():
            for key in tabs:
                stage.show_page(page, key)
                QApplication.processEvents()
                assert not unstable_layouts()
                assert window.size().toTuple() == size and stage.bar.count() <= TABS_MAX, (page, key)
                problems += [f"{size} {page}/{key}: {text}" for text in clipped_texts(window)]
    assert not problems, "\n".join(problems)
