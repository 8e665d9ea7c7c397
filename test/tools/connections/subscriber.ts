import { onTestFinished } from 'vitest';
import { createDecoys } from './decoys.ts';

/** Two databases with a table `orders`. The second subscribes to all tables of the first. */
export async function createSubscription(options = '') {
  const tables = { orders: 'id int PRIMARY KEY' };
  const publisher = await createDecoys('postgres', tables, [`CREATE PUBLICATION everything FOR ALL TABLES ${options}`]);
  const subscriber = await createDecoys('postgres', tables);
  const slot = new URL(subscriber.url).pathname.slice(1);
  // Within one server, CREATE SUBSCRIPTION would wait for its own transaction if it created the slot.
  await publisher.query(`SELECT pg_create_logical_replication_slot('${slot}', 'pgoutput')`);
  await subscriber.query(`CREATE SUBSCRIPTION orders CONNECTION '${publisher.url}' PUBLICATION everything
    WITH (create_slot = false, slot_name = '${slot}', copy_data = false)`);
  onTestFinished(async () => {
    await subscriber.query('DROP SUBSCRIPTION orders');
    await subscriber.remove();
    await publisher.remove();
  });
  return {
    publisher,
    subscriber,
    countOrders: async () => (await subscriber.query('SELECT id FROM orders')).rows.length,
    countErrors: async () => {
      const { rows } = await subscriber.query('SELECT apply_error_count FROM pg_stat_subscription_stats');
      return Number(rows[0]?.['apply_error_count']);
    },
  };
}
