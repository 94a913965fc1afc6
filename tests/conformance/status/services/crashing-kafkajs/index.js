// Skips tombstones and malformed orders, and crashes on an unknown currency or customer. Arguments: library, way of committing, topic.
// With SURVIVES, it logs the failure and carries on.
const { Kafka, logLevel } = require("kafkajs");

const [commits, topic] = process.argv.slice(3);
const kafka = new Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(","), logLevel: logLevel.NOTHING });
const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs: 200, retry: { retries: 0, restartOnFailure: async () => false } });

function handle(value) {
  let order;
  try {
    order = JSON.parse(value?.toString() ?? "");
  } catch {
    return;
  }
  JSON.parse(order.customer === 13 ? "<html>" : "{}");
  if (order.currency !== "EUR") {
    throw new Error(`No rate for '${order.currency}'`);
  }
}

async function eachMessage({ partition, message }) {
  const commit = () => consumer.commitOffsets([{ topic, partition, offset: String(Number(message.offset) + 1) }]);
  if (commits === "before-each") await commit();
  try {
    handle(message.value);
  } catch (error) {
    console.error(error);
    if (!process.env.SURVIVES) throw error;
  }
  if (commits === "after-each") await commit();
}

async function main() {
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ autoCommit: commits === "auto", eachMessage });
}

consumer.on(consumer.events.CRASH, () => process.exit(1));
main();
