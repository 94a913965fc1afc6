"""Error messages for features whose dependencies are not included in ``kafkalab-headless``."""

from importlib.util import find_spec
from typing import Final

WINDOW: Final = "kafkalab.ui"
_WHOLE_PROGRAM: Final = (
    "This feature requires the full KafkaLab package, but only kafkalab-headless is installed. In the KafkaLab source directory, "
    "run: pip install ."
)
_SECURITY: Final = "TLS and SASL require the [secure] extra of kafkalab-headless. Run: pip install cryptography joserfc regex"
_PROTOBUF: Final = (
    "Protobuf schemas require the [schemas] extra of kafkalab-headless. Run: pip install protobuf grpcio-tools googleapis-common-protos"
)
_JSON_SCHEMA: Final = "JSON schemas require the [schemas] extra of kafkalab-headless. Run: pip install jsonschema regex"
_BY_PACKAGE: Final = {
    **dict.fromkeys(("google", "grpc_tools"), _PROTOBUF),
    **dict.fromkeys(("jsonschema", "jsonschema_specifications", "referencing"), _JSON_SCHEMA),
    "avro": "Registering Avro schemas requires the [schemas] extra of kafkalab-headless. Run: pip install avro",
    "yaml": "Compose files require the [compose] extra of kafkalab-headless. Run: pip install pyyaml",
    "cryptography": _SECURITY,
    "joserfc": _SECURITY,
    "regex": "This feature requires a package from the [secure] extra of kafkalab-headless. Run: pip install regex",
    "confluent_kafka": "This feature requires a client library that kafkalab-headless does not include. Run: pip install confluent-kafka",
}


def require_window() -> None:
    """Check that the desktop app is installed.

    :raises ModuleNotFoundError: if only ``kafkalab-headless`` is installed.
    """
    if find_spec(WINDOW) is None:
        raise ModuleNotFoundError(f"No module named {WINDOW!r}", name=WINDOW)


def explain_missing(error: ModuleNotFoundError) -> str:
    """Return a message that tells the user what to install."""
    name = error.name or ""
    if find_spec(WINDOW) is not None:
        return f"The module {name} is missing. Reinstall KafkaLab."
    return _BY_PACKAGE.get(name.partition(".")[0], _WHOLE_PROGRAM)
