import { formatDateTime } from '../../inputs/assignment/format-date-time.ts';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import { formatLearnerName } from '../../inputs/assignment/learner-name.ts';
import { parseDateTime } from '../../inputs/assignment/parse-date-time.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { toCourseVersion } from '../../results/grading/grader-version.ts';
import { readCorrectedUploads } from '../../store/corrections.ts';
import { type CorrectedUpload, decideTimes } from '../../uploads/times/decide-time.ts';
import { identifyUpload } from '../../uploads/times/upload-record.ts';
import { getDeadline, isPlausible } from '../../uploads/times/upload-time.ts';
import { describeTime } from '../../uploads/times/wording.ts';
import { scoreAttempt } from '../gradebook/better-attempts.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import { formatDeadline, formatSubmissionTime } from '../gradebook/penalties.ts';
import type { OpenedClass } from '../opened-class.ts';
import { findLearnerRow } from './find-learner-row.ts';

/** A submission time for one upload. Null `submitted` takes an earlier correction back. */
export interface CorrectTimeOptions {
  readonly learner: string;
  /** Defaults to the student's latest upload. */
  readonly attempt?: number | undefined;
  readonly submitted: string | null;
  readonly reason: string;
}

/**
 * Sets the time of an upload. Returns the student's id and a description of the upload as it is now.
 * Throws ClassInputError.
 */
export async function correctTime(
  course: OpenedClass,
  { attempt, submitted, reason, ...options }: CorrectTimeOptions,
): Promise<{ id: string; description: string }> {
  const row = await findLearnerRow(course, options.learner);
  const { id } = row.learner;
  const name = formatLearnerName(row.learner);
  const uploads = await listUploads(course, id);
  if (uploads.length === 0)
    throw new ClassInputError(
      `The class has no upload on record for ${name}.`,
      row.learner.entry === null
        ? 'To add work that arrived in another way, use `class add`.'
        : 'An older version graded this class, so run `class grade` once first.',
    );
  const candidates = uploads.filter((one) => submitted !== null || one.correctedMs !== undefined);
  const upload = candidates.findLast(({ number }) => attempt === undefined || number === attempt);
  if (!upload)
    throw new ClassInputError(
      submitted === null
        ? `${name} has no corrected time to take back${attempt ? ` for attempt ${attempt}` : ''}.`
        : `${name} has no attempt ${attempt}.`,
      (await describeAttempts(course, row)).join('\n'),
    );
  const submittedMs = submitted === null ? null : parseSubmitted(submitted, row, course.rules());
  await course.store.data.adjustments.append('time_corrections', {
    learner: id,
    upload: identifyUpload(upload),
    submittedMs,
    reason,
  });
  const lines = await describeAttempts(course, await findLearnerRow(course, options.learner));
  return { id, description: lines[uploads.indexOf(upload)]! };
}

/** Describes each of a student's attempts in one line, oldest first. */
export async function describeAttempts(course: OpenedClass, row: GradebookRow): Promise<string[]> {
  const { learner } = row;
  const uploads = await listUploads(course, learner.id);
  const rules = course.rules();
  return decideTimes(uploads, getDeadline(learner, rules)).map((time, index) => {
    const upload = uploads[index]!;
    const when = `${time.ms === null ? 'at' : 'on'} ${formatSubmissionTime(describeTime(time), rules)}`;
    const version = upload.recordedScores?.find(({ inputs }) => inputs)?.inputs?.version;
    const packed = version ? ` It was packed with course version ${toCourseVersion(version)}.` : '';
    return `Attempt ${upload.number} is ${JSON.stringify(identifyUpload(upload).name)}, submitted ${when}.${describeScore(row, upload.number)}${packed}`;
  });
}

function describeScore(row: GradebookRow, attempt: number): string {
  if (row.excused) return '';
  const score = scoreAttempt(row, attempt);
  if (!score) return ' It has no grade yet.';
  const { points, pointsIfOnTime } = score;
  const isManual = row.cells.some(({ override, groups }) => override || groups.length > 0);
  const penalty = pointsIfOnTime > points ? ` (${pointsIfOnTime} before the late penalty)` : '';
  return ` ${isManual ? 'With your manual points, it' : 'It'}'s worth ${points} points${penalty}.`;
}

/** Parses the value of `--submitted` into epoch ms. Throws ClassInputError. */
export function parseSubmitted(text: string, row: GradebookRow, rules: GradingRules): number {
  const ms = parseDateTime(text, '--submitted', rules);
  if (isPlausible(ms, getDeadline(row.learner, rules))) return ms;
  throw new ClassInputError(
    `--submitted is ${formatDateTime(ms, rules)}, which is at least half a year from the deadline, ${formatDeadline(row, rules)}.`,
    'Check the year and the month. If the student really had that much longer, use `class extend` first.',
  );
}

async function listUploads(
  { store }: OpenedClass,
  id: string,
): Promise<readonly CorrectedUpload[]> {
  return (await readCorrectedUploads(store.data)).get(id) ?? [];
}
