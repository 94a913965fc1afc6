// Writes an invoice for each order. The bug handles and commits orders concurrently, so a fast order commits past a slow one.
// The invoices repeat neither the key nor the value of their orders.
import { setTimeout } from "node:timers/promises";
import { consumer, isBuggy, send } from "./clients.mjs";

async function bill({ topic, partition, message }) {
  if (String(message.key) === "20") await setTimeout(3000);
  await send({ topic: "invoices", messages: [{ value: `invoice ${message.key}` }] });
  if (isBuggy) await consumer.commitOffsets([{ topic, partition, offset: String(Number(message.offset) + 1) }]);
}

await consumer.subscribe({ topic: "orders", fromBeginning: true });
await consumer.run({
  autoCommit: !isBuggy,
  eachMessage: async (order) => {
    if (isBuggy) bill(order).catch(console.error);
    else await bill(order);
  },
});
