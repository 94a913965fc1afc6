"""Tests for a node's log levels in DescribeConfigs and IncrementalAlterConfigs."""

import logging
from collections.abc import Iterator, Mapping
from typing import Any, cast

import pytest

from kafkalab.engine.broker.loggers import logger_levels
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.fakes.manual_clock import ManualClock
from tests.support.fakes.recording_sink import RecordingSink
from tests.unit.engine.broker.asking import ask

LOGGER = 8
SET, DELETE = 0, 1
PARENT = "kafkalab.of_a_test"
CHILD = f"{PARENT}.one"


@pytest.fixture(autouse=True)
def child() -> Iterator[logging.Logger]:
    """A logger whose parent does not exist yet."""
    logger = logging.getLogger(CHILD)
    yield logger
    for name in (PARENT, CHILD):
        logging.getLogger(name).setLevel(logging.NOTSET)


class Controller:
    """A stub controller that is not the quorum leader."""

    def submit(self, name: str, plan: Any, respond: Any, refuse: Any, *, timeout_ms: float | None = None) -> None:
        refuse(ApiError(Errors.NOT_CONTROLLER))


SERVICES = ControllerServices(
    node_id=1,
    cluster_id="",
    config=BrokerConfig(),
    clock=ManualClock(),
    sink=RecordingSink(),
    image=MetadataImage(),
    controller=cast(Any, Controller()),
    raft=cast(Any, None),
)


def change(*changes: tuple[str, int, str | None], validate_only: bool = False, on_controller: bool = False, **more: Any) -> Any:
    configs = [{"name": name, "config_operation": operation, "value": value} for name, operation, value in changes]
    resources: list[Mapping[str, Any]] = [{"resource_type": LOGGER, "resource_name": "1", "configs": configs}]
    body = {"resources": resources + more.get("others", []), "validate_only": validate_only}
    return ask(SERVICES, ApiKey.INCREMENTAL_ALTER_CONFIGS, 1, body, on_controller=on_controller).responses


def described(*names: str) -> dict[str, str]:
    body = {"resources": [{"resource_type": LOGGER, "resource_name": "1", "configuration_keys": names or None}]}
    (result,) = ask(SERVICES, ApiKey.DESCRIBE_CONFIGS, 4, body).results
    assert result.error_code == 0 and {config.config_source for config in result.configs} == {6}
    return {config.name: config.value for config in result.configs}


@pytest.mark.parametrize("on_controller", [False, True])
def test_a_changed_level_applies(child: logging.Logger, caplog: pytest.LogCaptureFixture, on_controller: bool) -> None:
    logging.getLogger(PARENT).setLevel(logging.WARNING)
    assert described(PARENT, CHILD) == {PARENT: "WARN", CHILD: "WARN"}
    child.debug("not heard")
    (row,) = change((CHILD, SET, "DEBUG"), on_controller=on_controller)
    assert (row.error_code, row.resource_type, row.resource_name) == (0, LOGGER, "1")
    child.debug("heard")
    assert described(CHILD) == {CHILD: "DEBUG"}
    assert [record.getMessage() for record in caplog.records if record.name == CHILD] == ["heard"]
    change((CHILD, DELETE, None), on_controller=on_controller)
    assert described(CHILD) == {CHILD: "WARN"}, "it goes by the one above it again"


def test_pythons_levels_have_kafkas_names(child: logging.Logger) -> None:
    for number, name in ((51, "OFF"), (50, "FATAL"), (40, "ERROR"), (35, "WARN"), (20, "INFO"), (10, "DEBUG"), (5, "TRACE"), (1, "TRACE")):
        child.setLevel(number)
        assert logger_levels()[CHILD] == name
    assert {"root", "kafkalab", "kafkalab.engine.broker"} <= described().keys()


def test_all_changes_of_a_request_are_applied_or_none(child: logging.Logger) -> None:
    child.setLevel(logging.INFO)
    (refused,) = change((CHILD, SET, "DEBUG"), ("no.such", SET, "INFO"))
    assert (refused.error_code, refused.error_message) == (Errors.INVALID_CONFIG, "Logger no.such does not exist!")
    (validated,) = change((CHILD, SET, "DEBUG"), validate_only=True)
    assert (validated.error_code, child.level) == (0, logging.INFO)


def test_a_standby_controller_changes_its_loggers(child: logging.Logger) -> None:
    others = [{"resource_type": 2, "resource_name": "orders", "configs": []}]
    topic, logger = change((CHILD, SET, "ERROR"), on_controller=True, others=others)
    assert (topic.error_code, logger.error_code, child.level) == (Errors.NOT_CONTROLLER, 0, logging.ERROR)
