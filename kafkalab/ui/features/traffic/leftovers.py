"""Finds what is left of the demo once the user has stopped it for a project of their own."""

from kafkalab.client.built_in_names import DEMO_APPLICATIONS, FORM_CLIENT_ID, MANUAL_CLIENT_ID
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.listings.built_in_groups import is_added_consumer
from kafkalab.ui.model.listings.tools import is_script


def demo_leftovers(cluster: ClusterModel, topic: str) -> set[Link]:
    """Return the stopped demo's applications, groups and topic, except those that another application uses."""
    names = set(DEMO_APPLICATIONS.values())
    demos = [cluster.applications[name] for name in names if name in cluster.applications]
    if not (demos or topic) or any(demo.is_running for demo in demos):
        return set()
    # The consumers that the user added in the demo's diagram go with it.
    demos += [each for each in cluster.applications.values() if _is_added_to_demo(each, topic)]
    names.update(demo.name for demo in demos)
    built_in = (FORM_CLIENT_ID, MANUAL_CLIENT_ID)
    others = [other for name, other in cluster.applications.items() if name not in names and not name.startswith(built_in)]
    has_project = any(not is_script(other) and {*other.reads, *other.writes} - {topic} for other in others)
    # After a cluster is reopened, its topics are there before the applications that use them.
    is_reopened_project = not any(demo.has_connected for demo in demos) and _has_other_topics(cluster, topic)
    if not (has_project or is_reopened_project):
        return set()
    # The demo's groups are named after its applications.
    groups = names.union(*(demo.groups for demo in demos)).difference(*(other.groups for other in others))
    links = {*(demo.link for demo in demos), *map(Link.group, groups)}
    if not any(other.is_running and (topic in other.reads or topic in other.writes) for other in others):
        links.add(Link.topic(topic))
    return set(filter(cluster.exists, links))


def _is_added_to_demo(application: Application, topic: str) -> bool:
    is_built_in = application.name.startswith(MANUAL_CLIENT_ID) or is_added_consumer(application)
    return is_built_in and not application.is_running and {*application.reads} <= {topic}


def _has_other_topics(cluster: ClusterModel, demo_topic: str) -> bool:
    return any(name != demo_topic and not topic.internal for name, topic in cluster.topics.items())
