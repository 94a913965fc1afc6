"""Tests that secrets are hidden when the metadata log is displayed."""

from kafkalab.engine.common.ids import METADATA_TOPIC
from kafkalab.engine.metadata.scram_arguments import parse_scram_argument
from kafkalab.engine.protocol.metadata_records import ConfigRecord, MetadataRecord, encode_record
from kafkalab.records.decoding import HIDDEN, Decoder
from kafkalab.records.record import ListedRecord


def shown(record: MetadataRecord) -> dict[str, object]:
    decoded = Decoder(METADATA_TOPIC).decode(ListedRecord(METADATA_TOPIC, 0, 0, 0, None, encode_record(record)), "value")
    assert decoded is not None
    return dict(decoded[0])


def test_a_scram_credential_shows_no_keys() -> None:
    fields = shown(parse_scram_argument("SCRAM-SHA-256=[name=alice,password=x]", random_salt=b"salt"))
    assert {name for name, value in fields.items() if value != HIDDEN} == {"type", "name", "mechanism", "iterations"}


def test_only_passwords_among_settings_are_hidden() -> None:
    secrets = (("listener.name.a.ssl.key.password", HIDDEN), ("ldap.bind.password", HIDDEN), ("reporter.login", HIDDEN))
    for name, value in (*secrets, ("log.retention.ms", "5")):
        assert shown(ConfigRecord(resource_type=4, resource_name="1", name=name, value="5"))["value"] == value
    assert shown(ConfigRecord(resource_type=2, resource_name="t", name="retention.ms", value="5"))["value"] == "5"
