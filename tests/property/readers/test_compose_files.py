"""Tests that any Compose file either yields a cluster on loopback or is rejected with a message."""

import random
from pathlib import Path

import pytest
import yaml

from kafkalab.cluster.containers.compose.cluster import read_compose
from kafkalab.cluster.errors import HostError
from kafkalab.engine.common.config import ConfigError
from tests.support.fuzzing import RUNS, fuzz, memory_cap, mutated_text

SAMPLE = """
x-common: &common {KAFKA_ZOOKEEPER_CONNECT: "z:2181/root", KAFKA_NUM_PARTITIONS: "${N:-${M:-3}}"}
secrets: {s: {file: compose.yml}}
include: [{path: compose.yml}]
services:
  z: {image: "zookeeper:3.8", ports: ["2181:2181"], networks: {net: {aliases: [zk]}}}
  a:
    image: confluentinc/cp-kafka:7.4.0
    ports: ["9092-9093:9092-9093", {target: 1, published: 2}]
    env_file: [{path: absent.env, required: false}]
    volumes: ["./data:/data", {type: bind, source: ., target: /etc/kafka/secrets}]
    secrets: [{source: s, target: jaas}]
    environment:
      <<: *common
      CLUSTER_ID: shop
      KAFKA_BROKER_ID: 1
      KAFKA_ADVERTISED_LISTENERS: IN://a.invalid:29092,OUT://localhost:9092,SAFE://localhost:9093
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: IN:PLAINTEXT,OUT:PLAINTEXT,SAFE:SASL_SSL
      KAFKA_SSL_KEYSTORE_FILENAME: compose.yml
      KAFKA_OPTS: -Djava.security.auth.login.config=/run/secrets/jaas
      KAFKA_CREATE_TOPICS: t:1:1:compact
  b: {extends: {service: a}, environment: [KAFKA_BROKER_ID=2], deploy: {replicas: 1}}
  r: {image: bitnami/schema-registry, environment: ["SCHEMA_REGISTRY_LISTENERS=http://r.invalid:8081"], profiles: []}
  i: {image: apache/kafka, command: [sh, "for t in u v; do kafka-topics --create --topic $$t --partitions 2 --config retention.ms=5; done"]}
"""


def mutated_value(rng: random.Random, value: object) -> object:
    """Replace one part of a document while keeping it valid YAML."""
    if isinstance(value, dict | list) and value and rng.random() < 0.93:
        keys = list(value) if isinstance(value, dict) else range(len(value))
        (key,), copy = rng.choices(keys, [len(str(value[key])) for key in keys]), value.copy()
        copy[key] = mutated_value(rng, value[key])
        return copy
    return mutated_text(rng, str(value)) if rng.random() < 0.7 else rng.choice([None, "", "\0", -1, [], [value], {"a": value}])


@pytest.mark.parametrize(("seed", "factor"), RUNS)
def test_mutated_files(seed: int, factor: int, tmp_path: Path) -> None:
    rng, path, document = random.Random(seed), tmp_path / "compose.yml", yaml.safe_load(SAMPLE)

    def read(text: str) -> None:
        path.write_text(text, encoding="utf-8", errors="replace")
        try:
            options, report = read_compose([path], environment={})
        except HostError as e:
            raise ConfigError("", None, str(e)) from e
        assert report.sections() and all(end.host == "localhost" and end.serves_this_machine for end in options.check().brokers)

    texts = [mutated_text(rng, SAMPLE) for _ in range(100 * factor)]
    fuzz(read, texts + [yaml.safe_dump(mutated_value(rng, document)) for _ in range(100 * factor)], ConfigError)


SCRIPT = """
add() { kafka-configs --alter --user "$1" --add-config "SCRAM-SHA-256=[iterations=4096,password=${2:-x}]"; shift; }
USERS=(ann:a bob:b); cp /a/* /b; cd /b
cat > jaas <<EOF
$USERS
EOF
printf '%s\\n' a b >> jaas
for pair in "${USERS[@]}"; do IFS=: read -r name word <<< "$pair"; add ${pair%%:*} `cat jaas`; done
if true; then kafka-acls --add --allow-principal User:$name --producer --topic t; fi
eval "kafka-storage format -S 'SCRAM-SHA-512=[name=a,password=b]'" && rpk acl user create u -p p
"""
RUNS_SCRIPT = "kafka: {image: apache/kafka}\ninit: {image: apache/kafka, volumes: ['.:/a'], command: sh /a/init.sh}"


@pytest.mark.parametrize(("seed", "factor"), RUNS)
def test_mutated_scripts(seed: int, factor: int, tmp_path: Path) -> None:
    rng = random.Random(seed)
    (tmp_path / "compose.yml").write_text(RUNS_SCRIPT, encoding="utf-8")

    for _ in range(30 * factor):
        (tmp_path / "init.sh").write_text(mutated_text(rng, SCRIPT), encoding="utf-8", errors="replace")
        assert read_compose([tmp_path], environment={}).options.brokers == 1


ENDLESS = {
    "function": "f() { f; f; }; f",
    "variable": "a=aaaa;" + "a=$a$a;" * 60,
    "script": "sh /a/init.sh",
    "loops": "for a in 1 2; do " * 25,
    "defaults": "echo " + "${a:-" * 5_000 + "}" * 5_000,
}


@pytest.mark.parametrize("name", ENDLESS)
def test_scripts_are_limited(name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kafkalab.cluster.containers.compose.shell.WORK_MAX", 100_000)
    (tmp_path / "compose.yml").write_text(RUNS_SCRIPT, encoding="utf-8")
    (tmp_path / "init.sh").write_text(ENDLESS[name], encoding="utf-8")
    with memory_cap():
        assert len(read_compose([tmp_path], environment={}).report.warnings) == 1


OVERSIZED = {
    "nested more than 50": "a: " + "[" * 60 + "]" * 60,
    "nested more than 20": "kafka: {image: '" + "${A:-" * 5_000 + "}" * 5_000 + "'}",
    "anchor a is not defined": "a: &a [*a]",
    "too large": f"x: &x {'a' * 100_000}\nkafka: {{image: a, command: [{'*x, ' * 10_000}]}}",
    "is too large": "x0: &x0 a\n" + "".join(f"x{n + 1}: &x{n + 1} [*x{n}, *x{n}]\n" for n in range(60)) + "kafka: {image: *x60}",
    "too large after": f"x: &x {'a' * 100_000}\nkafka: {{image: apache/kafka, volumes: [{'*x, ' * 10_000}]}}",
    "large after its": f"x: &x {'a' * 100_000}\nkafka: {{image: apache/kafka, labels: [{'*x, ' * 10_000}]}}",
    "large after its anchors": f"kafka: {{image: a, labels: {'a' * 100_000}}}\n"
    + "".join(f"s{n}: {{extends: kafka}}\n" for n in range(200)),
    "single value": "kafka: {image: [a, b]}",
}


@pytest.mark.parametrize("message", OVERSIZED)
def test_expansion_is_limited(message: str, tmp_path: Path) -> None:
    (tmp_path / "compose.yml").write_text(OVERSIZED[message], encoding="utf-8")
    with memory_cap(), pytest.raises(ConfigError, match=message):
        read_compose([tmp_path], environment={})
