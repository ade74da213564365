import { adjustmentTables } from './adjustment-log.ts';
import { type Database, insertRows, type Row } from './database.ts';

/** What every store knows of a class, wherever it is. */
export const commonTables = [
  'facts',
  'learners',
  'works',
  'former_works',
  'jobs',
  ...adjustmentTables,
];
/** Records are large. */
const rowsAtOnce = 500;

/** Copies all that one database knows of a class into the tables of another. All of it arrives, or nothing. */
export async function copyTables(from: Database, to: Database): Promise<void> {
  await to.together(async (transaction) => {
    for (const table of commonTables) {
      // This is a repetition where the connection was lost before the answer came.
      await transaction.run(`delete from ${table}`);
      let rows: Row[] = [];
      const insert = async () => {
        if (rows.length > 0)
          await insertRows(transaction, table, Object.keys(rows[0]!), rows.map(Object.values));
        rows = [];
      };
      for await (const row of from.iterate(`select * from ${table} order by rowid`)) {
        rows.push(row);
        if (rows.length === rowsAtOnce) await insert();
      }
      await insert();
    }
  });
}
