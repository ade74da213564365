import { ClassInputError } from '../../assignment/class-input-error.ts';
import { parseParticipantNumber } from '../../assignment/roster-cells.ts';
import type { GradebookRow } from '../../gradebook/gradebook.ts';
import { listNameVariants } from '../../matching/normalize.ts';
import { renderFeedbackPage } from '../../pages/feedback-page.ts';
import { countColumnNames } from '../../tables/column-kinds.ts';
import { readTable } from '../../tables/table.ts';
import type { FilledFile } from '../lms-table/filled-file.ts';
import { matchLearners } from '../lms-table/match-learners.ts';
import { byMail, type Delivery, obstacles, type Plan, type RoutedClass } from './route.ts';
import { findMailboxes, type Mailbox } from './uploads.ts';

const noNumber = {
  why: 'Their Moodle participant number is unknown, because the download has no upload from them',
  remedy: "Add this assignment's grading worksheet: --into worksheet.csv.",
};
const notListed = {
  why: 'No participant number in the grading worksheet clearly belongs to them',
  remedy: byMail,
};
const byGroups = {
  why: "Moodle identifies this assignment's uploads by team, and their team uploaded nothing",
  remedy: byMail,
};

/** Moodle, "Upload multiple feedback files in a zip". */
export function routeMoodle({ rows, entries, into }: RoutedClass): Plan {
  const { boxes, misnamed } = findMailboxes('Moodle', rows, entries);
  // Where teams hand in, Moodle takes each number for a group's: that of a participant can be another team's.
  const hasTeams = boxes.some(isOfTeam);
  const listed = into ? readWorksheet(rows, into) : [];
  const more = hasTeams ? [] : listed.filter((box) => !boxes.some((one) => overlap(one, box)));
  const lacking = hasTeams ? byGroups : into ? notListed : noNumber;
  return {
    deliveries: [...boxes, ...more].map(deliver),
    obstacle: (row) => (misnamed.includes(row) ? obstacles.misnamed : lacking),
  };
}

/**
 * mod/assign/feedback/file/importziplib.php of moodle/moodle cuts a path at its first four underscores: any name, the number, the
 * plugin's type and name, and the file's name. Moodle's own folders changed in 3.1 and 4.1, but each version reads this flat form.
 */
function deliver({ account, readers }: Mailbox): Delivery {
  return {
    readers,
    make: (feedback) => {
      const words = feedback.row.learner.name.match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['Participant'];
      const name = [...words.join(' ')].slice(0, 40).join('');
      return [`${name}_${account}_assignfeedback_file_feedback.html`, renderFeedbackPage(feedback)];
    },
  };
}

function isOfTeam({ readers, uploads }: Mailbox): boolean {
  const [name] = listNameVariants(uploads[0]!.name);
  return readers.length > 1 || listNameVariants(readers[0]!.learner.group).includes(name!);
}

function overlap(one: Mailbox, other: Mailbox): boolean {
  return one.account === other.account || one.readers.includes(other.readers[0]!);
}

/** A user's id is no participant's number, so only a cell such as `Participant 4711` counts. */
function readWorksheet(rows: readonly GradebookRow[], file: FilledFile): Mailbox[] {
  const table = readTable(file.bytes, file.path, countColumnNames);
  const numbers = table.rows.map(({ cells }) => cells.map(parseParticipantNumber).find(Boolean));
  if (!numbers.some(Boolean))
    throw new ClassInputError(
      `${file.path} is not an offline grading worksheet: it has no cell such as "Participant 4711".`,
      'In Moodle, open the assignment and choose Submissions > Actions > Download grading worksheet.',
    );
  const named = rows.map((row) => ({ row, names: file.namesOf(row.learner) }));
  const { learners } = matchLearners(named, table, [...table.rows.keys()]);
  return [...learners].flatMap(([place, row]) => {
    const account = numbers[place];
    return account === undefined ? [] : [{ account, uploads: [], readers: [row] }];
  });
}
