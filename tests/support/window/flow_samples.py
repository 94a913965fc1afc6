"""Sample projects and input helpers for the Flow view."""

from collections.abc import Iterable

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from kafkalab.ui.features.flow.canvas import Canvas
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application, TopicTraffic
from kafkalab.ui.model.core.entities import Partition, Topic
from kafkalab.ui.widgets.figures.shapes import Font, Text

AREAS = ("checkout", "payments", "shipping", "inventory", "customer", "catalog", "pricing", "returns")


def rough_width(text: str, font: Font) -> float:
    return len(text) * font.size * 0.55


def add_application(model: ClusterModel, name: str, reads: Iterable[str] = (), writes: Iterable[str] = ()) -> None:
    """Add a running application and its topics. Each edge of the graph carries 10 records per second."""
    application = model.applications[name] = Application(name, instances=("1",))
    for traffic, topics in ((application.reads, reads), (application.writes, writes)):
        for topic in topics:
            traffic[topic] = TopicTraffic(rate=10)
            model.topics.setdefault(topic, Topic(topic, partitions={number: Partition(topic, number) for number in range(3)}))


def add_large_project(model: ClusterModel) -> None:
    """Add 400 topics and 100 applications. Each application writes to four topics and reads from four others."""
    topics = [f"com.example.shop.{AREAS[number % 8]}.event-{number}.v1" for number in range(400)]
    for number in range(100):
        reads = [topics[(number * 7 + step * 101) % 400] for step in range(4)]
        add_application(model, f"{AREAS[number % 8]}-service-{number}", reads, topics[number::100])


def texts_of(view: Canvas) -> list[str]:
    return [figure.text for figure in view.drawing.figures if isinstance(figure, Text)]


def click_on(view: Canvas, description: str) -> None:
    """Click the first target whose description starts with the given text."""
    view.grab()
    region = next(region for region in view.regions if region.name.startswith(description))
    QTest.mouseClick(view, Qt.MouseButton.LeftButton, pos=region.rect.center().toPoint())
