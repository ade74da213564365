import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import type { AdjustableClass } from '../../points/adjustments/adjustable-class.ts';
import { findLearnerCell } from '../../points/adjustments/find-learner-row.ts';
import type { Recipients } from '../../points/adjustments/recipients.ts';
import { getUploadId } from '../../points/gradebook/add-marking.ts';
import { getCell } from '../../points/gradebook/get-cell.ts';
import { ConcurrentChangeError } from '../../store/adjustment-log.ts';
import type { MarkRequest } from './mark-request.ts';
import { getWorkView, type ManualPoints, type WorkView } from './marking-view.ts';
import { listMarkRecipients } from './team-marks.ts';

/** The outcome of a request, and the student's exercise as it is now. */
export interface SaveResult {
  /** False if someone else changed the same value after the marker saw it. */
  readonly saved: boolean;
  /** `savedFor` has the ids of the students who got the change. */
  readonly work: WorkView & { readonly savedFor?: readonly string[] };
}

/** How many times to try if concurrent changes keep getting in first. */
const maxTries = 20;

/**
 * Saves a change. The write fails if any other change lands between the check and the write, in
 * which case both are retried. Throws ClassInputError for an invalid change.
 */
export async function applyMarkRequest(
  course: AdjustableClass,
  request: MarkRequest,
): Promise<SaveResult> {
  for (let attempt = 1; ; attempt++) {
    const before = await getWorkView(course, request.learner, request.exercise);
    rejectOutdatedCode(before, request);
    rejectOutdatedScale(before, request);
    const expectedValues = [
      request.was,
      ...('sent' in request && request.sent !== undefined ? [request.sent] : []),
    ];
    if (
      !expectedValues.includes(getCurrentValue(before, request)) ||
      hasReasonChanged(before, request)
    )
      return { saved: false, work: before };
    const found = await findLearnerCell(course, before.learner, request.exercise);
    const recipients = await listMarkRecipients(course, found, request);
    const change = { ...request, recipients, since: before.version };
    try {
      const rows =
        change.do === 'extend'
          ? await course.extend({ ...change, reason: '' })
          : await saveChange(course, change).then(() => recipients.rows);
      const work = await getWorkView(course, request.learner, request.exercise);
      return {
        saved: true,
        work: { ...work, savedFor: rows.map(({ learner }) => learner.id) },
      };
    } catch (error) {
      if (!(error instanceof ConcurrentChangeError) || attempt === maxTries) throw error;
    }
  }
}

/** After a regrade, a line number on the page could mean any line of the new file. */
function rejectOutdatedCode(view: WorkView, request: MarkRequest): void {
  const isAboutCode = request.do === 'comment' || request.do === 'points';
  if (isAboutCode && (request.upload ?? view.upload) !== view.upload)
    throw new ClassInputError(
      `Another upload now counts for ${view.name}. Copy what you typed, and reload the page.`,
      'Then mark the new code.',
    );
}

function rejectOutdatedScale(view: WorkView, request: MarkRequest): void {
  if (request.do === 'points' && (request.of ?? view.of) !== view.of)
    throw new ClassInputError(
      `The exercise is now worth ${view.of} points, not ${request.of}. Reload the page.`,
      'Then enter the points again.',
    );
}

/** Returns the current value of the field that a request would change. */
function getCurrentValue(view: WorkView, request: MarkRequest): MarkRequest['was'] {
  switch (request.do) {
    case 'comment':
      return view.comments[request.line] ?? null;
    case 'overall':
      return view.overall;
    case 'marked':
      return view.upload;
    case 'points':
      return findOverride(view, request.group)?.points ?? null;
    case 'excuse':
      return view.excused;
    case 'extend':
      return view.extended;
    case 'attempt':
      return view.chosen;
  }
}

function hasReasonChanged(view: WorkView, request: MarkRequest): boolean {
  if (request.do !== 'points' || request.wasReason === undefined) return false;
  return request.wasReason !== (findOverride(view, request.group)?.reason ?? '');
}

function findOverride(view: WorkView, group: string | null): ManualPoints | null {
  return (
    (group === null ? view : view.groups.find((candidate) => candidate.group === group))
      ?.override ?? null
  );
}

function saveChange(
  course: AdjustableClass,
  request: Exclude<MarkRequest, { do: 'extend' }> & {
    readonly since: number;
    readonly recipients: Recipients;
  },
): Promise<unknown> {
  switch (request.do) {
    case 'comment':
      return course.comment(request);
    case 'overall':
      return course.commentOverall(request);
    case 'marked': {
      const { exercise, marked, recipients, since } = request;
      const marks = recipients.rows.map((row) => {
        const upload = getUploadId(row, getCell(row, exercise));
        return { learner: row.learner.id, exercise, upload, marked };
      });
      return course.store.data.adjustments.append('marks', marks, since);
    }
    case 'points':
      return course.override({ ...request, group: request.group ?? undefined, unit: 'assignment' });
    case 'excuse':
      return course.excuse(request);
    case 'attempt':
      return course.chooseAttempt(request);
  }
}
