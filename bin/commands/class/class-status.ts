import {
  type ClassStatus,
  checkStaleness,
  openClassDatabase,
  readGradedInputs,
} from '../../../classroom/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { pluralize } from '../../../text/words.ts';
import { printJson, printText } from '../../terminal.ts';
import { logStatus } from './log-status.ts';
import { formatTimeLeft } from './progress-reporter.ts';

/** The options of `course class status`. */
export interface ClassStatusOptions {
  readonly database: string;
  readonly json?: boolean;
}

/** A class and its grading progress. */
interface ClassSummary extends ClassStatus {
  readonly id: string;
  readonly title: string;
}

/** Prints the grading progress of each class in a database, and what each worker is grading. */
export async function classStatus({ database: address, json }: ClassStatusOptions): Promise<void> {
  const database = await openClassDatabase(address, { log: logStatus });
  try {
    const classes: ClassSummary[] = [];
    for (const entry of await database.classes()) {
      // A preview's temporary copy of a class is deleted when the preview ends, so it may be gone
      // by now.
      if (await database.has(entry.id))
        classes.push({ ...entry, ...(await database.status(entry.id)) });
    }
    if (json) printJson(classes);
    else
      printText(
        `${classes.map(formatClassStatus).join('\n') || 'The database has no classes yet.'}\n`,
      );
    const catalog = readCatalog(courseRoot);
    for (const { id } of classes) {
      if (!(await database.has(id))) continue;
      const { isStale, remarks } = await checkStaleness(
        await database.read(id, readGradedInputs),
        catalog,
      );
      if (isStale) {
        for (const remark of remarks) logStatus(remark);
      }
    }
  } finally {
    await database.close();
  }
}

/** Formats one line for the class and one for each worker. */
export function formatClassStatus({ id, title, done, all, rate, gradings }: ClassSummary): string {
  const remaining = all - done;
  const pace = rate > 0 ? `, ${rate.toFixed(1)} per second` : '';
  const eta = rate > 0 && remaining > 0 ? `, about ${formatTimeLeft(remaining / rate)} left` : '';
  const workerLines = gradings.map(({ owner, exercises }) => {
    const [host, pid] = owner.split(' ');
    return `  ${host}, process ${pid}: ${exercises.join(', ')}`;
  });
  const head = `${title} (${id}): ${done} of ${pluralize(all, 'job')} done${remaining > 0 ? pace + eta : ''}`;
  return [head, ...workerLines].join('\n');
}
