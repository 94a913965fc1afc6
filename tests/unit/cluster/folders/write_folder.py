"""Writes a data directory for test_folder_formats.py. Run it with the version of the code that produces the desired format.

    git worktree add ../old <commit>
    PYTHONPATH=../old python -P tests/unit/cluster/folders/write_folder.py /tmp/format-N
    tar -cJf tests/unit/cluster/folders/format-N.tar.xz -C /tmp format-N

The script uses only the first release's API, so that it runs with every version. For format 2 (ZooKeeper mode), add the argument
``zookeeper``.
"""

import sys
from pathlib import Path

from confluent_kafka import Consumer, Producer, TopicPartition

from kafkalab import Lab


def fill(lab: Lab, topic: str, numbers: range, codec: str) -> None:
    settings = {"bootstrap.servers": lab.bootstrap_servers, "compression.type": codec, "enable.idempotence": True, "log_level": 0}
    producer = Producer(settings)
    for number in numbers:
        producer.produce(topic, key=f"key {number % 10}", value=f"{topic} {number}", partition=number % 2)
    assert producer.flush(30) == 0


def main(folder: Path, on_zookeeper: bool) -> None:
    # Make the server write a snapshot followed by a transaction log. Use short sessions, because every startup waits for the killed
    # brokers' sessions to expire.
    mode = {"zookeeper": 1, "config": {"snapCount": 40, "zookeeper.session.timeout.ms": 1_500}} if on_zookeeper else {}
    with Lab(brokers=2, controllers=1, data_dir=folder, **mode) as lab:
        lab.create_topic("orders", partitions=2, replication_factor=2, config={"retention.ms": -1})
        lab.create_topic("prices", partitions=2, replication_factor=2, config={"cleanup.policy": "compact"})
        for turn, codec in enumerate(("none", "gzip", "snappy", "lz4", "zstd")):
            fill(lab, "orders", range(20 * turn, 20 * turn + 20), codec)
        fill(lab, "prices", range(100), "none")
        # The two names have hashes of opposite sign, which affected the partition choice in some versions.
        for group, offsets in {"audit": (30, 7), "billing": (12, 50)}.items():
            consumer = Consumer({"bootstrap.servers": lab.bootstrap_servers, "group.id": group, "log_level": 0})
            consumer.commit(offsets=[TopicPartition("orders", index, offset) for index, offset in enumerate(offsets)], asynchronous=False)
            consumer.close()
        lab.alter_topic("orders", {"max.message.bytes": 2_000_000})
        # One broker lags behind the other, and neither shuts down cleanly.
        lab.kill(2)
        fill(lab, "orders", range(100, 120), "none")
        lab.kill(1)


main(Path(sys.argv[1]), "zookeeper" in sys.argv[2:])
