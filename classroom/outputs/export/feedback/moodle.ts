import { parseParticipantNumber } from '../../../inputs/assignment/roster-cells.ts';
import { ClassInputError } from '../../../inputs/common/class-input-error.ts';
import { listNameVariants } from '../../../inputs/common/normalize.ts';
import { readTable } from '../../../inputs/tables/table.ts';
import type { GradebookRow } from '../../../points/gradebook/gradebook.ts';
import { renderFeedbackPage } from '../../pages/feedback-page.ts';
import { matchEncoding } from '../lms-table/match-encoding.ts';
import { matchLearners } from '../lms-table/match-learners.ts';
import { uploadOrderAdvice } from '../lms-table/moodle-rules.ts';
import type { TableFile } from '../lms-table/table-file.ts';
import {
  type Delivery,
  type DeliveryPlan,
  obstacles,
  type PlannerInput,
  sendByMailFix,
} from './delivery-plan.ts';
import { findMailboxes, type Mailbox } from './find-mailboxes.ts';

const noNumber = {
  reason:
    'Their Moodle participant number is unknown, because the download has no upload from them',
  fix: "Add this assignment's grading worksheet: --into worksheet.csv.",
};
const notListed = {
  reason: 'No participant number in the grading worksheet clearly belongs to them',
  fix: sendByMailFix,
};
const noTeamUpload = {
  reason: "Moodle identifies this assignment's uploads by team, and their team uploaded nothing",
  fix: sendByMailFix,
};

/** Plans the feedback archive for Moodle's "Upload multiple feedback files in a zip". */
export function planMoodleFeedback({ rows, entryNames, into }: PlannerInput): DeliveryPlan {
  const { mailboxes, misnamed } = findMailboxes('Moodle', rows, entryNames);
  // In a team assignment, Moodle treats every number as a group id, so a participant's number could
  // point to another team.
  const hasTeams = mailboxes.some(isTeamMailbox);
  const listed = into ? readWorksheet(rows, into) : [];
  const fromWorksheet = hasTeams
    ? []
    : listed.filter(
        (mailbox) => !mailboxes.some((existing) => mailboxesOverlap(existing, mailbox)),
      );
  const fallback = hasTeams ? noTeamUpload : into ? notListed : noNumber;
  return {
    deliveries: [...mailboxes, ...fromWorksheet].map(createDelivery),
    advice: uploadOrderAdvice,
    getObstacle: (row) => (misnamed.includes(row) ? obstacles.misnamed : fallback),
  };
}

/**
 * Names a feedback file the way Moodle parses it. Moodle splits the path at its first four
 * underscores: any name, the number, the plugin type, the plugin name and the file name. Its folder
 * layout changed in 3.1 and 4.1, but every version accepts this flat form.
 * Upstream: mod/assign/feedback/file/importziplib.php in moodle/moodle.
 */
function createDelivery({ account, recipients }: Mailbox): Delivery {
  return {
    recipients,
    render: (feedback) => {
      const words = feedback.row.learner.name.match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['Participant'];
      const name = [...words.join(' ')].slice(0, 40).join('');
      return [`${name}_${account}_assignfeedback_file_feedback.html`, renderFeedbackPage(feedback)];
    },
  };
}

function isTeamMailbox({ recipients, uploads }: Mailbox): boolean {
  const [name] = listNameVariants(uploads[0]!.name);
  return recipients.length > 1 || listNameVariants(recipients[0]!.learner.group).includes(name!);
}

function mailboxesOverlap(a: Mailbox, b: Mailbox): boolean {
  return a.account === b.account || a.recipients.includes(b.recipients[0]!);
}

/**
 * Reads participant numbers from a grading worksheet. A user id isn't a participant number, so only
 * cells like `Participant 4711` count.
 */
function readWorksheet(rows: readonly GradebookRow[], file: TableFile): Mailbox[] {
  const table = readTable(file.bytes, file.path, undefined, matchEncoding(file, rows));
  const numbers = table.rows.map(({ cells }) => cells.map(parseParticipantNumber).find(Boolean));
  if (!numbers.some(Boolean))
    throw new ClassInputError(
      `${file.path} is not an offline grading worksheet: it has no cell such as "Participant 4711".`,
      'In Moodle, open the assignment and choose Submissions > Actions > Download grading worksheet.',
    );
  const { learners } = matchLearners(rows, file, table);
  return [...learners].flatMap(([rowIndex, row]) => {
    const account = numbers[rowIndex];
    return account === undefined ? [] : [{ account, uploads: [], recipients: [row] }];
  });
}
