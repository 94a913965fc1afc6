// Writes an invoice for each order. The bug logs a failed write and continues, so the order is committed without its invoice.
import { consumer, isBuggy, send, sendOnce } from "./clients.mjs";

await consumer.subscribe({ topic: "orders", fromBeginning: true });
await consumer.run({
  eachMessage: async ({ message, heartbeat }) => {
    const record = { topic: "invoices", messages: [{ key: message.key, value: "invoice" }] };
    await (isBuggy ? sendOnce(record).catch(console.error) : send(record));
    await heartbeat();
  },
});
