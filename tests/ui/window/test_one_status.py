"""Tests that the summary, the HTTP API and every page agree on each application's status and lag, both live and rewound."""

import re
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, closing
from dataclasses import replace
from pathlib import Path
from typing import get_args

import pytest
from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.analysis.telemetry.applications import (
    ApplicationKey,
    ApplicationSummary,
    InstanceSummary,
    PartitionReads,
    Status,
    TopicReads,
)
from kafkalab.testing.defaults import TEST_SETTINGS
from kafkalab.ui.features.clients.overview import ApplicationsTable
from kafkalab.ui.features.clients.summary import SummaryPage
from kafkalab.ui.features.flow.caption import CaptionKind
from kafkalab.ui.features.flow.project_scene import NodeId, project_graph
from kafkalab.ui.features.flow.tab import FlowTab
from kafkalab.ui.itemmodels.roles import LinkRole, RemarkRole
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.applications import UNPROVEN
from kafkalab.ui.model.core.lag import Lag
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import STATUS_SIGNS, UNCERTAIN_SIGNS, Sign, Tone
from kafkalab.ui.model.listings.findings import labeled_text, of_application
from kafkalab.ui.model.listings.tools import is_tool
from kafkalab.ui.shell.actions.palette_entries import palette_entries
from kafkalab.ui.shell.parts.stage import CLIENT, CLIENTS, FLOW
from kafkalab.ui.shell.services.flow import FLOW_TAB
from tests.support.http_calls import call
from tests.support.waiting import WAIT_S, wait_for
from tests.support.window.live_window import WindowHost
from tests.support.window.rewinding import feed, hand_fed_window
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec
from tests.ui.window.fakes import NotingHost

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


def lags_in(text: str) -> list[int]:
    """Return the numbers that a text calls "lag", but not those that it calls "offset lag"."""
    return [int(number.replace(",", "")) for number in re.findall(r"(?<!offset )\blag (\d[\d,]*)", text)]


def show(window: MainWindow, page: str, tab: str) -> None:
    window.stage.show_page(page, tab)
    window.refresh()


def check_sidebar(window: MainWindow, summary: ApplicationSummary, sign: Sign) -> None:
    window.refresh()
    row = window.sidebar.model.index_of(Link.application(summary.name))
    remark = row.data(RemarkRole)
    assert row.data() == summary.label
    assert (sign.word in remark) == (summary.status != "ok")
    assert not lags_in(remark)


def cells_of(model, row: int) -> dict[str, str]:
    return {column.header: model.cell(model.index(row, place)).text for place, column in enumerate(model.columns())}


def check_facts(facts: str, summary: ApplicationSummary, sign: Sign) -> None:
    """The process says whether it is running. Any other status is a mark."""
    glyph = "○" if summary.status == "exited" else "●"
    assert facts.startswith(glyph)
    if summary.status != "exited":
        assert (sign.text in facts) == (summary.status != "ok")
    assert ("ago" in facts) == (summary.status == "exited")


def check_table(window: MainWindow, summary: ApplicationSummary, sign: Sign) -> None:
    show(window, CLIENTS, "all")
    model = window.stage.findChild(ApplicationsTable).panel.model
    (row,) = [row for row in range(model.rowCount()) if model.index(row, 0).data(LinkRole) == Link.application(summary.name)]
    cells = cells_of(model, row)
    lag = "" if summary.lag is None else f"{summary.lag:,}"
    assert cells["Application"] == summary.label
    assert cells["Lag"] == lag
    check_facts(f"{cells['Process']} · {cells['Kafka']}", summary, sign)
    assert model.index(row, 0).data() == summary.name, "filters and copied text use the name"


def check_page_and_inspector(window: MainWindow, summary: ApplicationSummary, sign: Sign) -> None:
    window.show_link(Link.application(summary.name))
    show(window, CLIENT, "summary")
    facts, banner = window.stage.head.facts.whole_text(), window.stage.diagnosis.shown
    assert window.stage.head.title.whole_text() == summary.label
    check_facts(facts, summary, sign)
    assert summary.framework in facts
    assert lags_in(facts) == ([] if summary.lag is None else [summary.lag])
    page = window.stage.findChild(SummaryPage)
    headlines = [] if banner is None else [found.headline for found in (banner, *banner.others)]
    findings = [labeled_text(window.cluster, finding) for finding in of_application(window.cluster, summary.name)]
    if page.status.isVisible():
        assert summary.status_reason in page.status.whole_text()
    else:
        assert {summary.status_reason, *findings}.intersection(headlines), "a finding may give the reason in more detail"
    assert sum(row.amount for row in page.reads.source.rows) == (summary.lag or 0)
    if sign.is_problem:
        assert banner.tone is sign.tone
    elif summary.status == "ok":
        assert banner is None or banner.tone == "muted"

    inspected = window.inspector.shown
    values = {fact.label: fact.value for fact in inspected.facts}
    assert (inspected.title, inspected.badge, inspected.badge_tone) == (summary.label, sign.text, sign.tone)
    assert (values["status"], values.get("name", summary.label)) == (summary.status_reason, summary.name)
    assert values.get("lag") == (None if summary.lag is None else f"{summary.lag:,}")


def check_flow(window: MainWindow, summary: ApplicationSummary, sign: Sign) -> None:
    show(window, FLOW, FLOW_TAB)
    flow, key = window.stage.findChild(FlowTab), NodeId("application", summary.name)
    flow.show_topic("")
    flow.project_page.view.refresh()
    if sign.is_problem:
        assert CaptionKind.DIAGNOSIS in [caption.kind for caption in flow.caption_bar.captions()], "the node may be out of view"
    graph = flow.project_page.view.graph
    if is_tool(window.context.cluster.applications[summary.name]):
        assert key not in graph.nodes
        graph = project_graph(window.context.cluster, window.context.findings)
    node = graph.nodes[key]
    assert (node.title, node.tip) == (summary.label, summary.status_reason)
    if sign.is_problem:
        assert node.warning.startswith(sign.word) and node.tone is sign.tone
    elif summary.status == "ok":
        assert not node.warning
    else:
        assert sign.word in (node.warning or node.detail)

    for reads in summary.reads:
        edge = graph.edges[NodeId("topic", reads.topic), key]
        assert (edge.lag, edge.is_behind) == (Lag(reads.lag), sign.is_problem and reads.lag > 0)
        flow.show_topic(reads.topic)
        flow.topic_page.view.refresh()
        (group,) = [group for group in flow.topic_page.view.source.scene.groups if group.group_id == reads.group]
        assert (group.note == sign.text) == (summary.status not in ("ok", "exited"))
        # The diagram shows the lag between the pins and the high watermarks.
        places = [place for place in window.cluster.groups[reads.group].partitions.values() if place.topic == reads.topic]
        assert group.lag.records == sum(place.lag for place in places)
        if group.members:
            assert sum(member.lag.records for member in group.members if member.partitions) == group.lag.records


def check_pages(window: MainWindow, summaries: Sequence[ApplicationSummary]) -> None:
    assert window.cluster.applications.keys() == {summary.name for summary in summaries}
    for summary in summaries:
        signs = STATUS_SIGNS if summary.is_certain else UNCERTAIN_SIGNS
        for check in (check_sidebar, check_table, check_page_and_inspector, check_flow):
            check(window, summary, signs[summary.status])


# --- hand-written summaries -------------------------------------------------------------------------


@pytest.fixture
def window(qapp: QApplication, tmp_path: Path) -> Iterator[MainWindow]:
    with hand_fed_window(NotingHost(), tmp_path) as window:
        yield window


@pytest.fixture
def cluster(window: MainWindow) -> SampleCluster:
    cluster = SampleCluster(topics=[TopicSpec("orders", 2)], members=1)
    feed(window, cluster, 1_000)
    return cluster


def billing(window: MainWindow, status: Status | None, lag: int) -> ApplicationSummary:
    """A summary for the only member of the sample cluster's group."""
    member = window.cluster.groups["billing"].members[0]
    ended_ms = window.cluster.now_ms if status == "exited" else None
    return ApplicationSummary(
        name=window.cluster.application_of(member),
        label="invoicer",
        status=status,
        status_reason=f"The reason for being {status}." if status else "",
        framework="FastStream",
        ended_ms=ended_ms,
        groups=("billing",),
        reads=(TopicReads("orders", "billing", lag=lag, partitions=(PartitionReads(0, lag=lag), PartitionReads(1))),),
        instances=(InstanceSummary("70", ended_ms=ended_ms),),
    )


def publish(window: MainWindow, cluster: SampleCluster, summary: ApplicationSummary, after_ms: int = 300) -> float:
    """Publish a summary, and return the time."""
    cluster.advance(after_ms)
    events, levels, _ = cluster.drain()
    window.apply(window.history.apply(events, {**levels, ApplicationKey(summary.name): summary}, 0, cluster.now_ms))
    return window.history.end_ms


def test_every_page_shows_the_status_and_lag_of_the_summary(window: MainWindow, cluster: SampleCluster) -> None:
    summaries = [billing(window, status, 1_000 + number) for number, status in enumerate(get_args(Status))]
    moments = {}
    for summary in summaries:
        moments[publish(window, cluster, summary)] = summary
        check_pages(window, [summary])
    for at_ms in list(moments)[3:1:-1]:
        window.context.player.show(at_ms)
        check_pages(window, [moments[at_ms]])


@pytest.mark.parametrize("status", ["stuck", "stopped"])
def test_every_page_shows_an_uncertain_status_as_uncertain(window: MainWindow, cluster: SampleCluster, status: Status) -> None:
    summary = replace(billing(window, status, 7), is_certain=False)
    publish(window, cluster, summary)
    check_pages(window, [summary])


@pytest.mark.parametrize("step_ms", [10, 110])
def test_the_sidebar_and_flow_change_in_the_same_frame(window: MainWindow, cluster: SampleCluster, step_ms: int) -> None:
    publish(window, cluster, summary := billing(window, "ok", 0))
    show(window, FLOW, FLOW_TAB)
    flow, shown = window.stage.findChild(FlowTab), set()
    flow.show_topic("")
    for status, lag in [("waiting", 2), ("waiting", 5), ("waiting", 9), ("waiting", 14), ("ok", 19), ("stuck", 20), ("stuck", 21)]:
        publish(window, cluster, billing(window, status, lag), step_ms)
        node = flow.project_page.view.graph.nodes[NodeId("application", summary.name)]
        remark = window.sidebar.model.index_of(Link.application(summary.name)).data(RemarkRole)
        in_flow = f"{node.warning} {node.detail}"
        for word in ("waiting", "stuck"):
            assert (word in remark) == (word in in_flow) == (word == status)
        shown.update(lags_in(in_flow))
    assert shown >= {2, 20}


def texts_about(window: MainWindow, summary: ApplicationSummary) -> dict[str, str]:
    """Return what each place that shows an application's status and lag says."""
    link = Link.application(summary.name)
    show(window, CLIENTS, "all")
    model = window.stage.findChild(ApplicationsTable).panel.model
    cells = cells_of(model, 0)
    window.show_link(link)
    show(window, CLIENT, "summary")
    facts = {fact.label: fact.value for fact in window.inspector.shown.facts}
    return {
        "table": f"{cells['Kafka']} lag {cells['Lag']}",
        "heading": window.stage.head.facts.whole_text(),
        "inspector": f"{window.inspector.shown.badge} lag {facts['lag']}",
    }


@pytest.mark.parametrize("status", ["ok", "stuck"])
def test_an_uncertain_status_is_gray_and_gives_its_reason(window: MainWindow, cluster: SampleCluster, status: Status) -> None:
    publish(window, cluster, billing(window, status, 7))
    summary = replace(billing(window, status, 7), is_certain=False)
    publish(window, cluster, summary, after_ms=10)
    sign = UNPROVEN if status == "ok" else UNCERTAIN_SIGNS[status]
    assert [place for place, text in texts_about(window, summary).items() if sign.text not in text] == []
    assert window.inspector.shown.badge_tone is Tone.MUTED
    banner = window.stage.diagnosis.shown
    if status == "ok":
        assert summary.status_reason in window.stage.findChild(SummaryPage).status.whole_text()
    else:
        assert (banner.mark, banner.headline, banner.tone) == ("?", summary.status_reason, Tone.MUTED)
        assert sign.text in window.sidebar.model.index_of(Link.application(summary.name)).data(RemarkRole)
    node = project_graph(window.context.cluster, window.context.findings).nodes[NodeId("application", summary.name)]
    assert sign.text in node.detail
    assert not node.warning


@pytest.mark.parametrize(("lag", "words"), [(0, "lag unknown"), (7, "lag ≥ 7")])
def test_a_lag_that_was_not_measured_is_not_shown_as_exact(window: MainWindow, cluster: SampleCluster, lag: int, words: str) -> None:
    summary = replace(billing(window, "ok", lag), is_lag_known=False)
    publish(window, cluster, summary)
    assert [place for place, text in texts_about(window, summary).items() if words not in text] == []
    assert [row.amount for row in window.stage.findChild(SummaryPage).reads.source.rows] == [lag or -1, -1]


def test_without_a_status_the_pages_show_the_offset_lag(window: MainWindow, cluster: SampleCluster) -> None:
    publish(window, cluster, summary := replace(billing(window, None, 1_000_000), label=""))
    window.show_link(Link.application(summary.name))
    window.refresh()
    assert window.stage.head.title.whole_text() == summary.name
    assert window.stage.head.facts.whole_text().startswith(f"● connected · offset lag {window.cluster.groups['billing'].lag:,} ·")
    assert window.stage.diagnosis.shown is None


def test_both_the_name_and_the_label_can_be_searched_for(window: MainWindow, cluster: SampleCluster) -> None:
    publish(window, cluster, summary := billing(window, "ok", 0))
    assert {summary.name, summary.label} <= {entry.title for entry in palette_entries(window.context)}
    for text in (summary.name, summary.label):
        window.sidebar.model.set_filter(text)
        assert window.sidebar.model.index_of(Link.application(summary.name)).isValid()


def test_a_mystery_lesson_hides_the_status(window: MainWindow, cluster: SampleCluster) -> None:
    publish(window, cluster, summary := billing(window, "stuck", 7))
    window.context.hide_diagnoses(True)
    show(window, FLOW, FLOW_TAB)
    flow, texts = window.stage.findChild(FlowTab), []
    for topic in ("", "orders"):
        flow.show_topic(topic)
        texts.append(str(flow.facts()))
    window.show_link(link := Link.application(summary.name))
    window.refresh()
    texts += [window.stage.head.facts.whole_text(), str(window.inspector.shown), window.sidebar.model.index_of(link).data(RemarkRole)]
    assert not [text for text in texts if "stuck" in text]


# --- a pipeline of real processes -------------------------------------------------------------------

PRELUDE = """
import sys, threading
from confluent_kafka import Consumer, Producer
config = {"bootstrap.servers": sys.argv[1], "log_level": 0}

def consume(group, topic, count=-1):
    consumer = Consumer({**config, "group.id": group, "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe([topic])
    while count:
        if (message := consumer.poll(0.2)) is not None and not message.error():
            yield message
            consumer.commit(message, asynchronous=False)
            count -= 1
    consumer.close()
"""
SERVICES = {
    "shop.py": """
producer = Producer(config)
for number in range(20):
    producer.produce("orders", str(number), partition=number % 2)
producer.flush(60)
""",
    "billing.py": """
producer = Producer({**config, "transactional.id": "billing"})
producer.init_transactions(60)
for message in consume("billing", "orders"):
    producer.begin_transaction()
    producer.produce("invoices", message.value())
    producer.commit_transaction(60)
""",
    "mailer.py": """
for message in consume("mailer", "invoices"):
    pass
""",
    "packer.py": """
for number, message in enumerate(consume("packer", "orders")):
    if number == 12:
        threading.Event().wait()
""",
    "shipper.py": """
for message in consume("shipper", "invoices", 5):
    pass
threading.Event().wait()
""",
}
EXPECTED = {
    "shop.py": ("exited", None),
    "billing.py": ("ok", 0),
    "mailer.py": ("ok", 0),
    "packer.py": ("stuck", 8),
    "shipper.py": ("stopped", 15),
}


def start_service(stack: ExitStack, lab: Lab, script: Path) -> subprocess.Popen[bytes]:
    script.write_text(PRELUDE + SERVICES[script.name], encoding="utf-8")
    process = stack.enter_context(subprocess.Popen([sys.executable, script, lab.bootstrap_servers]))
    stack.callback(process.kill)
    return process


@pytest.mark.thorough
@pytest.mark.timeout(600)
def test_a_pipeline_has_the_same_statuses_everywhere(qapp: QApplication, tmp_path: Path) -> None:
    with ExitStack() as stack:
        lab = stack.enter_context(Lab(brokers=1, controllers=1, combined=True, config=TEST_SETTINGS, control=True))
        window = stack.enter_context(hand_fed_window(WindowHost(lab), tmp_path))
        reader = stack.enter_context(closing(lab.hub.open_reader()))

        def agreed(expected: dict[str, tuple[str, int | None]]) -> list[ApplicationSummary] | None:
            """Return the summaries if they have the expected statuses and lags, and both the window and HTTP have received them."""
            summaries, replies = lab.applications(), call(lab, "/v1/applications").body
            window.apply(window.history.apply(*reader.drain(), time.time() * 1000))
            fields = ("name", "label", "framework", "status", "is_certain", "status_reason", "lag")
            values = {tuple(getattr(summary, field) for field in fields) for summary in summaries}
            shown = {tuple(getattr(found.summary, field, None) for field in fields) for found in window.cluster.applications.values()}
            is_same = values == shown == {tuple(reply[field] for field in fields) for reply in replies}
            return summaries if is_same and {summary.name: (summary.status, summary.lag) for summary in summaries} == expected else None

        lab.create_topic("orders", 2)
        lab.create_topic("invoices", 1)
        processes = {name: start_service(stack, lab, tmp_path / name) for name in SERVICES}
        before = wait_for(lambda: agreed(EXPECTED), "the statuses", 3 * WAIT_S)
        before_ms = window.history.end_ms
        check_pages(window, before)
        assert window.cluster.groups["mailer"].lag == 1, "the last transaction marker counts as offset lag"

        processes["shipper.py"].kill()
        processes["shipper.py"].wait()
        check_pages(window, wait_for(lambda: agreed({**EXPECTED, "shipper.py": ("exited", 15)}), "the exit"))
        window.context.player.show(before_ms)
        check_pages(window, before)
