import type { GradebookRow } from '../../gradebook/gradebook.ts';
import type { Feedback } from '../../pages/feedback.ts';
import { renderFeedbackPage } from '../../pages/feedback-page.ts';
import { assignFileNames } from '../../pages/file-names.ts';
import { words } from '../../pages/wording.ts';
import { csv } from '../csv.ts';
import { notesOf, tellNotes } from '../notes.ts';
import type { Delivery, Plan, RoutedClass } from './route.ts';

const toRoster =
  'Enter each student\'s own address in the roster\'s "email" column and run class grade again, or hand out their pages from the class\'s "feedback" folder.';
const noAddress = { why: 'They have no email address', remedy: toRoster };
const sameAddress = { why: 'They share an email address with someone else', remedy: toRoster };

const header = ['email', 'name', 'id', 'assignment', 'points', 'of', 'attachment', 'notes'];

/** A page for each learner, and `list.csv`, from which a mail merge sends them. */
export function routeMail({ rows, lineNotes }: RoutedClass): Plan {
  const names = assignFileNames(rows.map(({ learner }) => learner.id));
  const fileOf = ({ learner }: GradebookRow) => `feedback-${names.get(learner.id)}.html`;
  const deliver = (row: GradebookRow): Delivery => ({
    readers: [row],
    make: (feedback) => [fileOf(row), renderFeedbackPage(feedback)],
  });
  const lineOf = ({ row, title, of }: Feedback) => {
    const points = row.excused ? words.excusedShort : row.total;
    const notes = tellNotes(notesOf(row, lineNotes)).join('\n');
    return [
      addressOf(row),
      row.learner.name,
      row.learner.id,
      title,
      points,
      of,
      fileOf(row),
      notes,
    ];
  };
  return {
    deliveries: listAddressed(rows).map(deliver),
    obstacle: (row) => (addressOf(row) ? sameAddress : noAddress),
    // Without the mark of UTF-8, Word and Excel misread names.
    extras: (sent) => [['list.csv', `\ufeff${csv([header, ...sent.map(lineOf)])}`]],
  };
}

/** Those with an address of their own. */
function listAddressed(rows: readonly GradebookRow[]): GradebookRow[] {
  const addresses = rows.map((row) => addressOf(row).toLowerCase());
  return rows.filter((_, at) => {
    const address = addresses[at]!;
    return address !== '' && addresses.indexOf(address) === addresses.lastIndexOf(address);
  });
}

function addressOf({ learner }: GradebookRow): string {
  return [learner.email, learner.id].find((text) => /^\S+@\S+$/.test(text)) ?? '';
}
