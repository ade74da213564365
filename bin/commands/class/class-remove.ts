import { ClassInputError, openClassDatabase } from '../../../classroom/index.ts';
import { printText } from '../../terminal.ts';
import { tellLine } from './tell-line.ts';

/** Deletes a class from a database, with all that it holds of the learners. */
export async function classRemove(
  id: string,
  { database: address }: { readonly database: string },
): Promise<void> {
  const database = await openClassDatabase(address, { log: tellLine });
  try {
    const classes = await database.classes();
    const found = classes.find((entry) => entry.id === id);
    if (!found)
      throw new ClassInputError(
        `The database has no class "${id}".`,
        `Its classes are: ${classes.map((entry) => entry.id).join(', ') || 'none'}.`,
      );
    await database.remove(id);
    printText(
      `Deleted "${found.title}" from the database. Its output folder still contains the pages and submissions, so delete that too if you no longer need it.\n`,
    );
  } finally {
    await database.close();
  }
}
