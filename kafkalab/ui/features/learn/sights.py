"""Opens the page specified by a lesson step."""

from collections.abc import Callable, Mapping, Sequence
from typing import Final, Protocol, cast

from kafkalab.ui.model.core.links import CONNECT, SCHEMAS, TRACE, Link
from kafkalab.ui.model.state.ledger import Scope
from kafkalab.ui.model.why import CountOf
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENT, CLIENTS, CLUSTER, FLOW, GROUP, NODE, TOPIC, TOPICS
from kafkalab.ui.shell.services.flow import FLOW_TAB, flow_page, show_flow
from kafkalab.ui.shell.services.log import show_log
from kafkalab.ui.shell.services.requests import REQUESTS, show_requests
from kafkalab.ui.shell.services.trace import show_trace

ALL_PARTITIONS: Final = -1
TABS: Final[Mapping[str, tuple[str, str]]] = {
    "flow": (FLOW, FLOW_TAB),
    "map": (CLUSTER, "main"),
    "failover": (CLUSTER, "failover"),
    "quorum": (CLUSTER, "metadata"),
    "metadata-log": (CLUSTER, "metadata_log"),
    "zookeeper": (CLUSTER, "zookeeper"),
    "migration": (CLUSTER, "migration"),
    "java": (CLUSTER, "java"),
    "cluster-settings": (CLUSTER, "settings"),
    "node": (NODE, "details"),
    "topics": (TOPICS, "all"),
    "log": (TOPIC, "partitions"),
    "records": (TOPIC, "records"),
    "replicas": (TOPIC, "partitions"),
    "topic-settings": (TOPIC, "settings"),
    "topic-ledger": (TRACE, "records"),
    "clients": (CLIENTS, "all"),
    "groups": (CLIENTS, "groups"),
    "transactions": (CLIENTS, "transactions"),
    "programs": (CLIENTS, "programs"),
    "errors": ("Findings", "all"),
    "connections": (CLIENTS, "connections"),
    "client": (CLIENT, "summary"),
    "client-requests": (CLIENT, "requests"),
    "client-connections": (CLIENT, "summary"),
    "client-errors": (CLIENT, "summary"),
    "position": (GROUP, "summary"),
    "members": (GROUP, "rebalances"),
    "rebalances": (GROUP, "rebalances"),
    "group-ledger": (TRACE, "records"),
    "in-flight": (GROUP, "in_flight"),
    "topology": (GROUP, "topology"),
    "connectors": (CONNECT, "connectors"),
    "workers": (CONNECT, "workers"),
    "connect-history": (CONNECT, "history"),
    "schemas": (SCHEMAS, "subjects"),
    "acls": (CLUSTER, "acls"),
    "requests": (REQUESTS, "all"),
    "rules": ("Faults", "all"),
    "held": ("Faults", "all"),
    "findings": ("Findings", "all"),
}
"""Maps each keyword in :data:`kafkalab.learn.lessons.sights.PAGES` to a page and tab."""
_OF_CLIENT: Final = ("client", "client-requests", "client-connections", "client-errors")
"""The keywords whose argument is an application or a client id. The other keywords for the same page take a group."""
_OF_LEDGER: Final = {"topic-ledger": Link.topic, "group-ledger": Link.group}


class _SupportsZnodeFilter(Protocol):
    def filter_znodes(self, words: str) -> None: ...


def node_named(word: str) -> Link:
    """Convert a lesson step's node argument to a :class:`Link`. The argument is ``none`` if the node is unknown, in which case the link
    points to node id -1.
    """
    return Link.node(int(word) if word.isdecimal() else -1)


def subject_of(words: Sequence[str]) -> Link | None:
    """Return a :class:`Link` to the topic, group or node that a lesson step's page shows, if any. ``words`` holds the page name followed by
    its arguments.
    """
    if words and words[0] in _OF_LEDGER:
        return _OF_LEDGER[words[0]](words[1])
    links: dict[str, Callable[[str], Link]] = {TOPIC: Link.topic, GROUP: Link.group, NODE: node_named}
    link_to = links.get(TABS[words[0]][0]) if words and words[0] not in _OF_CLIENT else None
    return None if link_to is None else link_to(words[1])


def is_displayed(context: WindowContext, words: Sequence[str]) -> bool:
    """Whether the central pane is showing the tab and resource specified by ``words``."""
    stage = context.stage
    if words[0] == "flow" and flow_page(context).topic != words[1]:
        return False
    if words[0] in _OF_LEDGER:
        return stage.current == TRACE and context.services.traced_scope() == Scope.of_link(_OF_LEDGER[words[0]](words[1]), {})
    return (stage.current, stage.tab.key) == TABS[words[0]] and subject_of(words) in (None, stage.page.subject)


def select_program(context: WindowContext, name: str) -> bool:
    """Select a built-in client by name. Returns False if there is no such client."""
    programs = context.services.programs
    if (program := programs.named(name)) is not None:
        programs.selected = program
        programs.changed.emit()
        context.registry.refresh()
    return program is not None


def show_sight(context: WindowContext, words: Sequence[str]) -> bool:
    """Switch to a page. Does nothing and returns False if the resource that the page should show does not exist yet."""
    (page, tab), (word, *arguments), subject = TABS[words[0]], words, subject_of(words)
    if subject is not None and not context.cluster.exists(subject):
        return False
    if word in _OF_CLIENT:
        if not context.services.show_client(arguments[0]):
            return False
    elif word == "flow":
        show_flow(context, *arguments)
    elif word in _OF_LEDGER and subject is not None:
        show_trace(context, CountOf("", Scope.of_link(subject, {})))
    elif word == "requests":
        show_requests(context, " ".join(arguments))
    elif word == "log" and arguments[1:]:
        show_log(context, arguments[0], int(arguments[1]) if arguments[1].isdecimal() else ALL_PARTITIONS)
    elif (link := subject or context.stage.pages[page].subject) is not None:
        context.stage.choose_tab(page, tab)
        context.show_link(link)
    context.show_page(page, tab)
    if word == "client-connections":
        context.registry["application.details"].trigger()
    elif word == "programs" and arguments:
        select_program(context, arguments[0])
    elif word == "connectors" and arguments:
        context.selection.select(Link.connector(arguments[0]))
    elif word == "zookeeper" and context.stage.tab.key == tab:
        cast("_SupportsZnodeFilter", context.stage.tab.content()).filter_znodes(" ".join(arguments))
    return True
