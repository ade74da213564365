import { ClassInputError } from '../../../inputs/common/class-input-error.ts';
import { CommentedFiles } from '../../../points/adjustments/commented-files.ts';
import {
  type Gradebook,
  type GradebookRow,
  hasNoWork,
} from '../../../points/gradebook/gradebook.ts';
import type { OpenedClass } from '../../../points/opened-class.ts';
import { type Feedback, formatFeedbackMarkdown } from '../../pages/feedback.ts';
import { gatherFeedback } from '../../report.ts';
import type { ExportResult } from '../export-result.ts';
import type { ArchiveFormat } from '../formats.ts';
import { getOutcome } from '../outcome.ts';
import { planCanvasFeedback } from './canvas.ts';
import {
  type DeliveryPlan,
  type FeedbackPlanner,
  obstacles,
  type PlannerInput,
} from './delivery-plan.ts';
import { planMailFeedback } from './mail.ts';
import { planMoodleFeedback } from './moodle.ts';
import { type ArchiveFile, packZip } from './pack.ts';

const planners: Record<ArchiveFormat, FeedbackPlanner> = {
  'moodle-feedback': planMoodleFeedback,
  'canvas-feedback': planCanvasFeedback,
  mail: planMailFeedback,
};

export interface FeedbackExportOptions extends Pick<PlannerInput, 'into' | 'lineNotes'> {
  readonly format: ArchiveFormat;
  readonly chosen: readonly GradebookRow[];
}

/**
 * Exports students' feedback as a zip archive to upload to a platform or send by email. The
 * format's planner lists the deliveries, each of which is one file and the students who can read
 * it. A delivery is skipped if a recipient is still ungraded, or if teammates' feedback differs.
 * Everyone who gets no file is reported with the reason (an "obstacle"). Throws ClassInputError if
 * the archive would be empty.
 */
export async function exportFeedbackArchive(
  course: OpenedClass,
  grades: Gradebook,
  { format, chosen, into, lineNotes }: FeedbackExportOptions,
): Promise<ExportResult> {
  const entryNames = new Map(await course.store.data.facts.get('entries'));
  const plan = planners[format]({ rows: grades.rows, entryNames, lineNotes, into });
  const { files, sent, reached } = await renderFiles(course, grades, plan, new Set(chosen));
  const unreached = chosen.filter((row) => !reached.has(row));
  const remarks = describeUnreached(unreached, plan);
  if (files.length === 0)
    throw new ClassInputError(
      "This archive wouldn't contain feedback for any student.",
      remarks.join('\n'),
    );
  return {
    data: await packZip([...files, ...(plan.createExtraFiles?.(sent) ?? [])]),
    remarks: [
      `The archive contains feedback for ${chosen.length - unreached.length} of ${chosen.length} students.`,
      ...remarks,
      ...(plan.advice ? [plan.advice] : []),
    ],
    complete: unreached.every((row) => row.excused || (hasNoWork(row.cells) && !isUngraded(row))),
  };
}

async function renderFiles(
  course: OpenedClass,
  grades: Gradebook,
  { deliveries }: DeliveryPlan,
  chosen: ReadonlySet<GradebookRow>,
) {
  const comments = await CommentedFiles.read(course);
  const result = {
    files: [] as ArchiveFile[],
    sent: [] as Feedback[],
    reached: new Set<GradebookRow>(),
  };
  for (const { recipients, render } of deliveries) {
    if (recipients.some(isUngraded) || !recipients.some((row) => chosen.has(row))) continue;
    const individual: Feedback[] = [];
    for (const row of recipients)
      individual.push(await gatherFeedback(course, grades, row, comments));
    const feedback = individual.length === 1 ? individual[0]! : mergeTeamFeedback(individual);
    if (!feedback) continue;
    result.files.push(await render(feedback));
    result.sent.push(feedback);
    for (const row of recipients) result.reached.add(row);
  }
  return result;
}

/**
 * Merges the members' feedback into one under the team's name. Returns null if it differs between
 * members.
 */
function mergeTeamFeedback(members: readonly Feedback[]): Feedback | null {
  const name =
    members[0]!.row.learner.group || members.map(({ row }) => row.learner.name).join(', ');
  const shared = members.map((feedback) => {
    return { ...feedback, row: { ...feedback.row, learner: { ...feedback.row.learner, name } } };
  });
  return new Set(shared.map(formatFeedbackMarkdown)).size === 1 ? shared[0]! : null;
}

function isUngraded(row: GradebookRow): boolean {
  return getOutcome(row) === 'ungraded';
}

/**
 * Explains who gets no file. The list is never truncated, because the teacher has to reach each of
 * them some other way.
 */
function describeUnreached(unreached: readonly GradebookRow[], plan: DeliveryPlan): string[] {
  const byObstacle = Map.groupBy(unreached, (row) => {
    if (isUngraded(row)) return obstacles.ungraded;
    const hasDelivery = plan.deliveries.some(({ recipients }) => recipients.includes(row));
    return hasDelivery ? obstacles.team : plan.getObstacle(row);
  });
  return [...byObstacle].map(
    ([{ reason, fix }, rows]) =>
      `No file for ${rows.map(({ learner }) => learner.id).join(', ')}. ${reason}. ${fix}`,
  );
}
