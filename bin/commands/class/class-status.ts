import { type ClassStatus, openClassDatabase } from '../../../classroom/index.ts';
import { countNoun } from '../../../text/words.ts';
import { printJson, printText } from '../../terminal.ts';
import { tellDuration } from './class-progress.ts';
import { tellLine } from './tell-line.ts';

/** What `course class status` was told. */
export interface ClassStatusOptions {
  readonly database: string;
  readonly json?: boolean;
}

/** A class with how it is doing. */
interface ClassLine extends ClassStatus {
  readonly id: string;
  readonly title: string;
}

/** Says how far the classes of a database are, and who grades what. */
export async function classStatus({ database: address, json }: ClassStatusOptions): Promise<void> {
  const database = await openClassDatabase(address, { log: tellLine });
  try {
    const classes: ClassLine[] = [];
    for (const entry of await database.classes()) {
      // The copy of a preview is deleted when that ends.
      if (await database.has(entry.id))
        classes.push({ ...entry, ...(await database.status(entry.id)) });
    }
    if (json) printJson(classes);
    else printText(`${classes.map(tellClass).join('\n') || 'The database has no classes yet.'}\n`);
  } finally {
    await database.close();
  }
}

/** A class in a line, and a line for each who grades. */
export function tellClass({ id, title, done, all, rate, gradings }: ClassLine): string {
  const left = all - done;
  const pace = rate > 0 ? `, ${rate.toFixed(1)} per second` : '';
  const end = rate > 0 && left > 0 ? `, about ${tellDuration(left / rate)} left` : '';
  const computers = gradings.map(({ owner, exercises }) => {
    const [host, pid] = owner.split(' ');
    return `  ${host}, process ${pid}: ${exercises.join(', ')}`;
  });
  const head = `${title} (${id}): ${done} of ${countNoun(all, 'job')} done${left > 0 ? pace + end : ''}`;
  return [head, ...computers].join('\n');
}
