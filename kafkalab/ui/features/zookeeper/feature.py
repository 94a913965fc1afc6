"""Adds the ZooKeeper tab to the cluster page."""

from PySide6.QtWidgets import QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLUSTER


def install(context: WindowContext) -> None:
    """Add the tab. It is available only while the cluster has a ZooKeeper ensemble."""

    def build() -> QWidget:
        from kafkalab.ui.features.zookeeper.view import ZooKeeperView

        return ZooKeeperView(context)

    tab = context.add_tab(
        CLUSTER, "zookeeper", tr("ZooKeeper"), build, order=28, shows=[LinkKind.ENSEMBLE], help_page="zookeeper-mode.md#in-the-app"
    )
    tab.is_about, tab.is_offered = LinkKind.ENSEMBLE, lambda: context.cluster.has_ensemble
