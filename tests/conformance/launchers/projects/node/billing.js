// Reads numbers, and commits only during a slow shutdown.
const { setTimeout: sleep } = require("node:timers/promises");
const { Kafka } = require("kafkajs");

const topic = process.env.TOPIC;
const kafka = new Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(",") });
const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs: 200, retry: { retries: 0, restartOnFailure: async () => false } });
let next;

async function close() {
  await sleep(1500);
  await consumer.commitOffsets(next ? [next] : []);
  await consumer.disconnect();
}

async function charge({ partition, message }) {
  const amount = BigInt(message.value.toString()); // crashes here
  console.log(`charged ${amount} in process ${process.pid}.`);
  next = { topic, partition, offset: String(Number(message.offset) + 1) };
}

async function main() {
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ autoCommit: false, eachMessage: charge });
}

consumer.on(consumer.events.CRASH, () => process.exit(1));
process.once("SIGINT", close);
process.once("SIGTERM", close);
main();
