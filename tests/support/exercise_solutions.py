"""Right and wrong solutions to the built-in exercises. Each fills in a real starter."""

import json
import os
import re
import threading
from typing import NamedTuple

from kafkalab.learn.exercises.exercise import find_exercise
from kafkalab.learn.exercises.folders import create_folder
from kafkalab.learn.exercises.process import check_in_process


class Solution(NamedTuple):
    exercise: str
    name: str
    cause: str | None
    """The code of the cause with which it must fail, or None if it is correct."""
    code: str
    configs: str = ""
    """Words such as ``producer.acks=all``."""
    starter: str = "python"

    def __str__(self):
        return f"{self.starter}-{self.exercise}-{self.name}"

    def write(self, folder):
        """Create the learner's folder, and return the command."""
        exercise = find_exercise(self.exercise)
        create_folder(exercise, folder, self.starter)
        command = exercise.spec.starters[self.starter]
        path = folder / command[-1]
        text = re.sub(r"(#|//) TODO.*", lambda _: self.code, path.read_text(encoding="utf-8"))
        for config in self.configs.split():
            client, _, setting = config.partition(".")
            name, value = map(json.dumps, setting.split("="))
            if self.starter == "java":
                text = text.replace(f"var {client} =", f"{client}Config.put({name}, {value});\nvar {client} =")
            else:
                text = text.replace(f"\n{client} =", f"\n{client}_config[{name}] = {value}\n{client} =")
        path.write_text(text, encoding="utf-8")
        return command

    def check(self, folder):
        command = self.write(folder)
        exercise = find_exercise(self.exercise)
        return check_in_process(exercise, folder, command, os.environ, cancel=threading.Event(), on_progress=lambda result: None)


def failure_of(result):
    assert not result.error
    return next((case.failure for case in result.cases if case.failure), None)


SAFE = "producer.acks=all producer.enable.idempotence=true"
MANUAL = "consumer.enable.auto.commit=false"
TRANSACTIONAL = "producer.transactional.id=billing"

# --- Python ----------------------------------------------------------------------------------------

FLUSH = "producer.flush()"
PRELUDE = "import time\nerrors = []\ndef note(error, message):\n    if error: errors.append(error)"
CHECK = "if errors: raise SystemExit(1)"
BILL = "producer.produce('invoices', invoice_for(message.value()), message.key(), on_delivery=note)"
COMMIT = "consumer.commit(asynchronous=False)"
DEAD_LETTER = "producer.produce('orders-dlq', message.value(), on_delivery=note)"
SUBSCRIBE = "consumer.subscribe(['orders'])"
INITIALIZE = f"producer.init_transactions()\n{SUBSCRIBE}"
BEGIN = "producer.begin_transaction()"
OFFSETS = "producer.send_offsets_to_transaction(consumer.position(consumer.assignment()), consumer.consumer_group_metadata())"
END = "producer.commit_transaction()"
ASSIGN = "from confluent_kafka import TopicPartition\nconsumer.assign([TopicPartition('orders', n) for n in range(4)])"
NEW_ID = f"producer = Producer({{**producer_config, 'transactional.id': str(os.getpid())}})\n{INITIALIZE}"
WARM_UP = "if not is_warm: time.sleep(2); is_warm = True"
FLUSH_ON_REVOKE = "consumer.subscribe(['orders'], on_revoke=lambda *_: producer.flush())"


def job(end=FLUSH, key="order['customer']", orders="orders", value="json.dumps(order)"):
    return f"{PRELUDE}\nfor order in {orders}:\n    producer.produce('orders', {value}, {key}, on_delivery=note)\n{end}"


def service(*steps, start=SUBSCRIBE):
    loop = ["while True:", "message = consumer.poll(1.0)", "if message is None or message.error(): continue", *steps]
    return f"{PRELUDE}\n{start}\n" + "\n    ".join(loop)


def catching(handler):
    return service(f"try: {BILL}", f"except ValueError: {handler}", FLUSH, CHECK, COMMIT)


PYTHON = [
    Solution("send-orders", "obvious", "no-flush", job(end="")),
    Solution("send-orders", "correct", None, job()),
    Solution("never-lose-an-order", "obvious", "acks-1", job()),
    Solution("never-lose-an-order", "correct", None, job(end=f"{FLUSH}\n{CHECK}"), SAFE),
    Solution("bill-every-order", "obvious", "commit-before-write", service(BILL)),
    Solution("bill-every-order", "correct", None, service(BILL, FLUSH, CHECK, COMMIT), MANUAL),
    Solution("survive-a-bad-record", "obvious", "malformed-record", service(BILL, FLUSH, COMMIT)),
    Solution("survive-a-bad-record", "correct", None, catching(DEAD_LETTER)),
    Solution("share-the-work", "obvious", "handover-before-write", service(BILL)),
    Solution("share-the-work", "correct", None, service(BILL, start=FLUSH_ON_REVOKE)),
    Solution("bill-exactly-once", "obvious", "no-transaction", service(BILL, FLUSH, COMMIT)),
    Solution("bill-exactly-once", "correct", None, service(BEGIN, BILL, OFFSETS, END, start=INITIALIZE), TRANSACTIONAL),
]

VARIANTS = [
    Solution("send-orders", "id-as-key", "wrong-key", job(key="order['id']")),
    Solution("send-orders", "sleep", "no-flush", job(end="time.sleep(4)")),
    Solution("send-orders", "nonsense", "not-json", job(value="str(order)")),
    Solution("send-orders", "hard-coded", "wrong-field", job(value="json.dumps({**order, 'prices': [1200, 350]})")),
    Solution("send-orders", "dropped", "skipped", job(orders="orders[1:]")),
    Solution("send-orders", "reversed", "sent-out-of-order", job(orders="orders[::-1]")),
    Solution("send-orders", "twice", "sent-twice", job(orders="orders * 2")),
    Solution("never-lose-an-order", "acks-0", "acks-0", job(), "producer.acks=0"),
    Solution("never-lose-an-order", "no-retries", "no-retry", job(), "producer.acks=all producer.retries=0"),
    Solution("bill-every-order", "sleep", "commit-before-write", service(BILL, "time.sleep(0.1)", COMMIT), MANUAL),
    Solution("bill-every-order", "rare-auto-commit", "commit-before-write", service(BILL), "consumer.auto.commit.interval.ms=12000"),
    Solution("bill-every-order", "dropped", "skipped", service(f"if message.offset() % 5: {BILL}", FLUSH, COMMIT), MANUAL),
    Solution("bill-every-order", "latest", "started-at-end", service(BILL, FLUSH, COMMIT), "consumer.auto.offset.reset=latest"),
    Solution("bill-every-order", "other-group", "wrong-group", service(BILL), "consumer.group.id=mine"),
    Solution("bill-every-order", "other-topic", "wrong-topic", service(BILL.replace("'invoices'", "'invoice'"), FLUSH, COMMIT)),
    Solution("bill-every-order", "hangs", "stalled", service("if message.offset() == 3: time.sleep(999)", BILL, FLUSH, COMMIT), MANUAL),
    Solution("bill-every-order", "resends", None, service(BILL, FLUSH, f"while errors: errors.clear(); {BILL}; {FLUSH}", COMMIT), MANUAL),
    Solution("bill-every-order", "untouched", "exited-early", ""),
    Solution("survive-a-bad-record", "changed", "changed-dead-letter", catching("producer.produce('orders-dlq', 'bad order')")),
    Solution("share-the-work", "assigned", "not-in-group", service(BILL, FLUSH, COMMIT, start=ASSIGN), MANUAL),
    Solution("share-the-work", "sleep", "handover-before-write", service(BILL, start=FLUSH_ON_REVOKE.replace(FLUSH, "time.sleep(2)"))),
    # The first instance writes the new records before the second has begun.
    Solution("share-the-work", "slow-start", "handover-before-write", service(WARM_UP, BILL, start=f"is_warm = False\n{SUBSCRIBE}")),
    Solution("bill-exactly-once", "commit-first", "commit-before-write", service(COMMIT, BILL, FLUSH)),
    # With Kafka, this one waits for its old transaction to time out. It is slow, but correct.
    Solution("bill-exactly-once", "new-id", None, service(BEGIN, BILL, OFFSETS, END, start=NEW_ID)),
]

# --- Java ------------------------------------------------------------------------------------------

JAVA_RESULTS = "var results = new ArrayList<Future<RecordMetadata>>();"
JAVA_CHECK = "for (var result : results) result.get();"
JAVA_SEND = f"""{JAVA_RESULTS}
    for (var order : orders) results.add(producer.send(new ProducerRecord<>("orders", order.get("customer").asText(), order.toString())));
"""
JAVA_JOB = f"{JAVA_SEND} {JAVA_CHECK}"
JAVA_BILL = 'results.add(producer.send(new ProducerRecord<>("invoices", record.key(), invoiceFor(record.value()))));'
JAVA_DEAD_LETTER = 'results.add(producer.send(new ProducerRecord<>("orders-dlq", record.value())));'
JAVA_CATCHING = f"try {{ {JAVA_BILL} }} catch (JsonProcessingException e) {{ {JAVA_DEAD_LETTER} }}"
JAVA_COMMIT = f"{JAVA_CHECK} consumer.commitSync();"
JAVA_BEGIN = "producer.beginTransaction();"
JAVA_OFFSETS = "producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());"
JAVA_END = "producer.commitTransaction();"
JAVA_LISTENER = """, new ConsumerRebalanceListener() {
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) { producer.flush(); }
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
}"""


def java_service(each=JAVA_BILL, before="", after="", listener=""):
    return f"""consumer.subscribe(List.of("orders"){listener});
        while (true) {{
            var records = consumer.poll(Duration.ofSeconds(1));
            if (records.isEmpty()) continue;
            {JAVA_RESULTS}
            {before}
            for (var record : records) {{ {each} }}
            {after}
        }}"""


JAVA_TRANSACTIONS = "producer.initTransactions();" + java_service(before=JAVA_BEGIN, after=JAVA_OFFSETS + JAVA_END)
JAVA = [
    solution._replace(starter="java")
    for solution in (
        Solution("send-orders", "obvious", "no-flush", JAVA_SEND),
        Solution("send-orders", "correct", None, JAVA_JOB),
        Solution("send-orders", "typo", "compile-error", "producer.flsh();"),
        Solution("never-lose-an-order", "obvious", "acks-1", JAVA_JOB),
        Solution("never-lose-an-order", "correct", None, JAVA_JOB, SAFE),
        Solution("bill-every-order", "obvious", "commit-before-write", java_service()),
        Solution("bill-every-order", "correct", None, java_service(after=JAVA_COMMIT), MANUAL),
        Solution("survive-a-bad-record", "obvious", "malformed-record", java_service(after=JAVA_COMMIT)),
        Solution("survive-a-bad-record", "correct", None, java_service(JAVA_CATCHING, after=JAVA_COMMIT)),
        Solution("share-the-work", "obvious", "handover-before-write", java_service()),
        Solution("share-the-work", "correct", None, java_service(listener=JAVA_LISTENER)),
        Solution("bill-exactly-once", "obvious", "no-transaction", java_service(after=JAVA_COMMIT)),
        Solution("bill-exactly-once", "correct", None, JAVA_TRANSACTIONS, TRANSACTIONAL),
    )
]
