import { addTo } from '../../../platform/index.ts';
import { CommentedFiles } from '../../adjustments/commented-files.ts';
import { ClassInputError } from '../../assignment/class-input-error.ts';
import { type Gradebook, type GradebookRow, hasNothing } from '../../gradebook/gradebook.ts';
import type { OpenedClass } from '../../opened-class.ts';
import { type Feedback, formatFeedbackMarkdown } from '../../pages/feedback.ts';
import { gatherFeedback } from '../../report.ts';
import type { Exported } from '../exported.ts';
import type { ArchiveFormat } from '../formats.ts';
import type { FilledFile } from '../lms-table/filled-file.ts';
import { readLineNotes } from '../notes.ts';
import { outcomeOf } from '../outcome.ts';
import { routeCanvas } from './canvas.ts';
import { routeMail } from './mail.ts';
import { routeMoodle } from './moodle.ts';
import { type Packed, packZip } from './pack.ts';
import { type Obstacle, obstacles, type Plan, type Route } from './route.ts';

const routes: Record<ArchiveFormat, Route> = {
  'moodle-feedback': routeMoodle,
  'canvas-feedback': routeCanvas,
  mail: routeMail,
};

/** What to send, and to whom of the class. */
export interface Sending {
  readonly format: ArchiveFormat;
  readonly chosen: readonly GradebookRow[];
  readonly into: FilledFile | undefined;
}

/** A zip archive with learners' feedback. Throws ClassInputError if it would be empty. */
export async function sendBack(
  course: OpenedClass,
  grades: Gradebook,
  { format, chosen, into }: Sending,
): Promise<Exported> {
  const entries = await course.store.book.fact('entries');
  const lineNotes = await readLineNotes(course, format === 'mail' ? chosen : []);
  const plan = routes[format]({ rows: grades.rows, entries, lineNotes, into });
  const { files, sent, reached } = await makeFiles(course, grades, plan, new Set(chosen));
  const left = chosen.filter((row) => !reached.has(row));
  const remarks = tellLeft(left, plan);
  if (files.length === 0)
    throw new ClassInputError(
      "This archive wouldn't contain feedback for any student.",
      remarks.join('\n'),
    );
  return {
    data: await packZip([...files, ...(plan.extras?.(sent) ?? [])]),
    remarks: [
      `The archive contains feedback for ${chosen.length - left.length} of ${chosen.length} students.`,
      ...remarks,
    ],
    complete: left.every((row) => row.excused || (hasNothing(row.cells) && !isUngraded(row))),
  };
}

async function makeFiles(
  course: OpenedClass,
  grades: Gradebook,
  { deliveries }: Plan,
  chosen: ReadonlySet<GradebookRow>,
) {
  const comments = await CommentedFiles.read(course);
  const made = { files: [] as Packed[], sent: [] as Feedback[], reached: new Set<GradebookRow>() };
  for (const { readers, make } of deliveries) {
    if (readers.some(isUngraded) || !readers.some((row) => chosen.has(row))) continue;
    const own: Feedback[] = [];
    for (const row of readers) own.push(await gatherFeedback(course, grades, row, comments));
    const feedback = own.length === 1 ? own[0]! : shareFeedback(own);
    if (!feedback) continue;
    made.files.push(await make(feedback));
    made.sent.push(feedback);
    for (const row of readers) made.reached.add(row);
  }
  return made;
}

/** One feedback in the name of a team; null if a member's own says anything else than the others'. */
function shareFeedback(members: readonly Feedback[]): Feedback | null {
  const name =
    members[0]!.row.learner.group || members.map(({ row }) => row.learner.name).join(', ');
  const shared = members.map((one) => {
    return { ...one, row: { ...one.row, learner: { ...one.row.learner, name } } };
  });
  return new Set(shared.map(formatFeedbackMarkdown)).size === 1 ? shared[0]! : null;
}

function isUngraded(row: GradebookRow): boolean {
  return outcomeOf(row) === 'ungraded';
}

/** Names everybody who gets no file, however many: the teacher must reach each of them in another way. */
function tellLeft(left: readonly GradebookRow[], plan: Plan): string[] {
  const ids = new Map<Obstacle, string[]>();
  for (const row of left) {
    const hasWay = plan.deliveries.some(({ readers }) => readers.includes(row));
    const other = hasWay ? obstacles.team : plan.obstacle(row);
    const obstacle = isUngraded(row) ? obstacles.ungraded : other;
    addTo(ids, obstacle, row.learner.id);
  }
  return [...ids].map(
    ([{ why, remedy }, own]) => `No file for ${own.join(', ')}. ${why}. ${remedy}`,
  );
}
