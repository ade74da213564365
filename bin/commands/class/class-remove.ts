import { ClassInputError, openClassDatabase } from '../../../classroom/index.ts';
import { printText } from '../../terminal.ts';
import { logStatus } from './log-status.ts';

/** Deletes a class from a database, including all its learners' data. */
export async function classRemove(
  id: string,
  { database: address }: { readonly database: string },
): Promise<void> {
  const database = await openClassDatabase(address, { log: logStatus });
  try {
    const classes = await database.classes();
    const existing = classes.find((entry) => entry.id === id);
    if (!existing)
      throw new ClassInputError(
        `The database has no class "${id}".`,
        `Its classes are: ${classes.map((entry) => entry.id).join(', ') || 'none'}.`,
      );
    await database.remove(id);
    printText(
      `Deleted "${existing.title}" from the database. Its output folder still contains the pages and submissions, so delete that too if you no longer need it.\n`,
    );
  } finally {
    await database.close();
  }
}
