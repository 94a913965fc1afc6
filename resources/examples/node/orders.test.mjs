// Run with: kafkalab exec --brokers 3 -- node --test
import assert from "node:assert/strict";
import test from "node:test";
import { Kafka, Partitioners, logLevel } from "kafkajs";

/** Calls KafkaLab's control API and returns the result. */
async function lab(operation, args = {}) {
  const response = await fetch(`${process.env.KAFKALAB_URL}/v1/${operation}`, {
    method: "POST",
    headers: { Authorization: `Bearer ${process.env.KAFKALAB_TOKEN}` },
    body: JSON.stringify(args),
    signal: AbortSignal.timeout(120_000),
  });
  const result = await response.json();
  if (!response.ok) throw new Error(result.message);
  return result;
}

test("orders survive a lost response and a failover", async (t) => {
  await lab("reset");
  await lab("commands/create_topic", { name: "orders", partitions: 1, replication_factor: 3 });
  const brokers = process.env.KAFKA_BOOTSTRAP_SERVERS.split(",");
  const kafka = new Kafka({ brokers, requestTimeout: 2000, logLevel: logLevel.NOTHING });
  const producer = kafka.producer({
    idempotent: true,
    retry: { retries: 30, maxRetryTime: 1000 },
    createPartitioner: Partitioners.DefaultPartitioner,
  });
  await producer.connect();
  t.after(() => producer.disconnect());

  // KafkaJS retries on the same connection after a timeout, so this rule drops the response by closing the connection.
  const rule = await lab("commands/add_rule", { api: "Produce", close: true, after_work: true, times: 1 });
  await producer.send({ topic: "orders", messages: [{ value: "order-1" }] });
  await lab("wait_for_hits", { rule_id: rule.id });

  await lab("commands/kill", { node_id: await lab("wait_for_leader", { topic: "orders" }) });
  await producer.send({ topic: "orders", messages: [{ value: "order-2" }] });

  const ledger = await lab("ledger", { topic: "orders" });
  assert.equal(ledger.duplicated.records, 0, "duplicated records");
  assert.equal(ledger.lost.records, 0, "lost records");
  assert.equal(ledger.acknowledged.records, 2, "acknowledged records");
});
