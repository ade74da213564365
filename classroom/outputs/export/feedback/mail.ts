import { formatCsv } from '../../../inputs/tables/format-csv.ts';
import type { GradebookRow } from '../../../points/gradebook/gradebook.ts';
import type { Feedback } from '../../pages/feedback.ts';
import { renderFeedbackPage } from '../../pages/feedback-page.ts';
import { assignFileNames } from '../../pages/file-names.ts';
import { words } from '../../pages/wording.ts';
import { formatGradeNotes, getGradeNotes } from '../notes.ts';
import type { Delivery, DeliveryPlan, PlannerInput } from './delivery-plan.ts';

const addressFix =
  'Enter each student\'s own address in the roster\'s "email" column and run class grade again, or hand out their pages from the class\'s "feedback" folder.';
const noAddress = { reason: 'They have no email address', fix: addressFix };
const sameAddress = { reason: 'They share an email address with someone else', fix: addressFix };

const header = ['email', 'name', 'id', 'assignment', 'points', 'of', 'attachment', 'notes'];

/**
 * Plans an archive with a page for each student, and a `list.csv` for sending them with a mail
 * merge.
 */
export function planMailFeedback({ rows, lineNotes }: PlannerInput): DeliveryPlan {
  const names = assignFileNames(rows.map(({ learner }) => learner.id));
  const getFileName = ({ learner }: GradebookRow) => `feedback-${names.get(learner.id)}.html`;
  const createDelivery = (row: GradebookRow): Delivery => ({
    recipients: [row],
    render: (feedback) => [getFileName(row), renderFeedbackPage(feedback)],
  });
  const toCsvRow = ({ row, title, of }: Feedback) => {
    const points = row.excused ? words.excusedShort : row.total;
    const notes = formatGradeNotes(getGradeNotes(row, lineNotes)).join('\n');
    return [
      getEmailAddress(row),
      row.learner.name,
      row.learner.id,
      title,
      points,
      of,
      getFileName(row),
      notes,
    ];
  };
  return {
    deliveries: listWithUniqueAddress(rows).map(createDelivery),
    getObstacle: (row) => (getEmailAddress(row) ? sameAddress : noAddress),
    // Without a UTF-8 byte-order mark, Word and Excel garble names.
    createExtraFiles: (sent) => [
      ['list.csv', `\ufeff${formatCsv([header, ...sent.map(toCsvRow)])}`],
    ],
  };
}

/** Lists the students who have a unique email address. */
function listWithUniqueAddress(rows: readonly GradebookRow[]): GradebookRow[] {
  const addresses = rows.map((row) => getEmailAddress(row).toLowerCase());
  return rows.filter((_, index) => {
    const address = addresses[index]!;
    return address !== '' && addresses.indexOf(address) === addresses.lastIndexOf(address);
  });
}

function getEmailAddress({ learner }: GradebookRow): string {
  return [learner.email, learner.id].find((text) => /^\S+@\S+$/.test(text)) ?? '';
}
