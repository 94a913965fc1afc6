"""Orders in JSON, Avro and Protobuf: flat with 30 fields, or nested in a change event with a list of items."""

import json
import random
from collections.abc import Iterator
from typing import Any, NamedTuple

from kafkalab import Lab
from kafkalab.records.formats import FormatChoice, FormatKind, RegistryAddress, open_format
from kafkalab.records.formats.registry import registry_at
from tests.support.clients.sample_records import produce

DISTINCT = 2000
"""The values repeat after this many records, of which one has a large amount."""
LARGE_AMOUNT = 90_000
PROTO_TYPES = {"long": "int64", "double": "double", "boolean": "bool", "string": "string"}
WORDS = "leave at the door call before delivery fragile second floor gift wrap invoice by mail"


class Sample(NamedTuple):
    language: str
    is_nested: bool

    @property
    def topic(self) -> str:
        return f"{self.language}-{'nested' if self.is_nested else 'flat'}"

    @property
    def order_path(self) -> str:
        return "value.after" if self.is_nested else "value"


SAMPLES = [Sample(language, is_nested) for is_nested in (False, True) for language in ("json", "avro", "protobuf")]


def order(number: int, rng: random.Random) -> dict[str, Any]:
    customer = f"cust-{rng.randrange(2000):05}"
    net = round(rng.random() * 500, 2)
    return {
        "id": 100_000 + number,
        "order_number": f"SO-{100_000 + number}",
        "customer_id": customer,
        "customer_email": f"{customer}@example.com",
        "channel": rng.choice(["web", "ios", "android"]),
        "store_id": number % 8 + 1,
        "locale": "en-GB",
        "currency": "EUR",
        "subtotal": net,
        "tax": round(net * 0.2, 2),
        "shipping_fee": 4.9,
        "discount": 0.5,
        "amount": LARGE_AMOUNT + 0.5 if number == DISTINCT // 2 else round(net * 1.2 + 4.9, 2),
        "status": rng.choice(["CREATED", "PAID", "SHIPPED"]),
        "payment_method": "CARD",
        "coupon": None,
        "item_count": number % 6 + 1,
        "weight_grams": 100 + number,
        "ship_street": f"{number % 200} Example Road",
        "ship_city": "Berlin",
        "ship_zip": str(10_000 + number),
        "ship_country": rng.choice(["DE", "FR", "SE", "PL"]),
        "warehouse": "WH-1",
        "tracking_code": f"TRK{number:09}",
        "is_gift": number % 20 == 0,
        "risk_score": round(rng.random(), 3),
        "notes": " ".join(rng.choices(WORDS.split(), k=80)),
        "version": 1,
        "created_at": 1_700_000_000_000 + number,
        "updated_at": 1_700_000_000_000 + number,
    }


def document(sample: Sample, number: int, rng: random.Random) -> dict[str, Any]:
    flat = order(number, rng)
    if not sample.is_nested:
        return flat
    after = flat | {"notes": "", "items": [{"sku": f"SKU-{rng.randrange(100)}", "quantity": 1, "price": 9.5} for _ in range(3)]}
    return {"before": after | {"status": "CREATED"}, "after": after, "source": {"table": "orders", "lsn": number}, "op": "u"}


def avro_type(name: str, data: Any) -> Any:
    if isinstance(data, dict):
        fields = [{"name": field, "type": avro_type(f"{name}_{field}", member)} for field, member in data.items()]
        return {"type": "record", "name": name, "fields": fields}
    if isinstance(data, list):
        return {"type": "array", "items": avro_type(name, data[0])}
    return {int: "long", float: "double", bool: "boolean", str: "string"}.get(type(data), ["null", "string"])


def proto_message(record: dict[str, Any]) -> str:
    """Translate an Avro record."""
    lines = []
    for number, field in enumerate(record["fields"], 1):
        kind = "string" if isinstance(field["type"], list) else field["type"]
        label = ""
        if isinstance(kind, dict) and kind["type"] == "array":
            label, kind = "repeated ", kind["items"]
        if isinstance(kind, dict):
            lines.append(proto_message(kind))
        lines.append(f"{label}{kind['name'] if isinstance(kind, dict) else PROTO_TYPES[kind]} {field['name']} = {number};")
    return f"message {record['name']} {{ {' '.join(lines)} }}"


def schema_of(sample: Sample) -> str:
    record = avro_type("Order", document(sample, 0, random.Random(1)))
    return json.dumps(record) if sample.language == "avro" else f'syntax = "proto3"; {proto_message(record)}'


def write(lab: Lab, sample: Sample, count: int) -> None:
    """Create and fill the sample's topic."""
    choice = FormatChoice(FormatKind.TEXT)
    if sample.language != "json":
        address, subject = RegistryAddress(lab.schema_registry_url), f"{sample.topic}-value"
        entry = {"schemaType": sample.language.upper(), "schema": schema_of(sample)}
        registry_at(address).request("POST", f"/subjects/{subject}/versions", entry)
        choice = FormatChoice(FormatKind.REGISTRY, registry=address, subject=subject)
    encode, rng = open_format(choice).encode, random.Random(1)
    values = [encode(json.dumps(document(sample, number, rng), separators=(",", ":"))) for number in range(DISTINCT)]

    def records(numbers: range) -> Iterator[dict[str, Any]]:
        return ({"key": f"cust-{number % DISTINCT:05}", "value": values[number % DISTINCT]} for number in numbers)

    lab.create_topic(sample.topic, 3)
    # The producer's queue is unlimited, so it gets one part at a time.
    for start in range(0, count, 100_000):
        part = range(start, min(count, start + 100_000))
        produce(lab, sample.topic, records(part), {"linger.ms": 100, "compression.type": "lz4", "log_level": 3})
