"""Selects the version in which each metadata record is written, based on the cluster's ``metadata.version``.

Every node must be able to read the records, but older nodes cannot read newer record versions. Each record version therefore requires a
minimum ``metadata.version``. The minimums match Kafka's (kafka-features; KIP-631, KIP-858, KIP-966, KIP-1066).
"""

from collections.abc import Mapping
from types import MappingProxyType
from typing import Final

from kafkalab.engine.protocol.metadata_records import (
    BrokerRegistrationChangeRecord,
    MetadataRecord,
    PartitionChangeRecord,
    PartitionRecord,
    RegisterBrokerRecord,
    encode_record,
)

# Pairs of (minimum metadata.version, record version), newest first. If the metadata.version is older than all of these, record version 0 is
# used.
_FROM: Final[Mapping[type[MetadataRecord], tuple[tuple[int, int], ...]]] = MappingProxyType(
    {
        RegisterBrokerRecord: ((30, 4), (17, 3), (8, 2), (7, 1)),
        BrokerRegistrationChangeRecord: ((30, 3), (17, 2), (7, 1)),
        PartitionRecord: ((23, 2), (17, 1)),
        PartitionChangeRecord: ((23, 2), (17, 1)),
    }
)


def record_version(kind: type[MetadataRecord], metadata_version: int) -> int:
    """Return the newest record version that every node in the cluster can read."""
    for since, version in _FROM.get(kind, ()):
        if metadata_version >= since:
            return version
    return 0


def encode_for(record: MetadataRecord, metadata_version: int) -> bytes:
    """Encode a record value for the given metadata version, omitting fields that the record version does not support."""
    return encode_record(record, record_version(type(record), metadata_version))
