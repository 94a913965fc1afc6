"""The sample that the empty Schemas page offers: two versions of an Avro record."""

import json
from typing import Final

from kafkalab.records.formats import RegistryAddress
from kafkalab.records.formats.registry import registry_at

SUBJECT: Final = "sample-orders-value"
_FIELDS: Final = ({"name": "item", "type": "string"}, {"name": "cups", "type": "int"})
_ADDED: Final = {"name": "size", "type": "string", "default": "small"}


def register_sample(address: RegistryAddress) -> None:
    for fields in (_FIELDS, (*_FIELDS, _ADDED)):
        registry_at(address).register(SUBJECT, json.dumps({"type": "record", "name": "Order", "fields": fields}))
