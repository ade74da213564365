import { adjustmentTables } from './adjustment-log.ts';
import { type Database, insertRows, type Row } from './database.ts';

/** The tables that SQLite and PostgreSQL stores have in common. */
export const commonTables = [
  'facts',
  'learners',
  'works',
  'former_works',
  'jobs',
  ...adjustmentTables,
];
/** Kept small because result records are large. */
const batchSize = 500;

/** Copies a class's tables from one database to another in a single transaction. */
export async function copyTables(from: Database, to: Database): Promise<void> {
  await to.transaction(async (transaction) => {
    for (const table of commonTables) {
      // Clear the table first: this may be a retry after the connection dropped before the response
      // arrived.
      await transaction.run(`delete from ${table}`);
      let rows: Row[] = [];
      const flush = async () => {
        if (rows.length > 0)
          await insertRows(transaction, table, Object.keys(rows[0]!), rows.map(Object.values));
        rows = [];
      };
      for await (const row of from.iterate(`select * from ${table} order by rowid`)) {
        rows.push(row);
        if (rows.length === batchSize) await flush();
      }
      await flush();
    }
  });
}
