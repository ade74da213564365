import { resolveGroup } from '../../../exercises/index.ts';
import { settleOverrides } from '../../authors/authorship/settle-changes.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import type { Attribution, Override } from '../../store/adjustments.ts';
import { identifyUpload, type UploadId } from '../../uploads/times/upload-record.ts';
import { type GradebookCell, listAllGroups } from '../gradebook/cell.ts';
import { formatTarget, getWorth, rescale } from '../gradebook/overrides.ts';
import { applyPercent, scalePoints, unscalePoints } from '../gradebook/points.ts';
import type { OpenedClass } from '../opened-class.ts';
import { findLearnerCell } from './find-learner-row.ts';

/** A teacher's request to set points manually. */
export interface SetPointsOptions {
  readonly learner: string;
  readonly exercise: string;
  /**
   * The test group to override, or the whole exercise if omitted. By default, group points are on
   * the exercise's internal 100-point scale.
   */
  readonly group?: string | undefined;
  /** Null removes the override. */
  readonly points: number | null;
  /**
   * `assignment` uses the scale shown on the pages, even for a group. `percent` is a percentage of
   * the maximum.
   */
  readonly unit?: 'assignment' | 'percent' | undefined;
  readonly reason: string;
  /** Allows more than the maximum points. */
  readonly bonus?: boolean | undefined;
  /** Set to false to waive the late penalty on these points. Only valid for a whole exercise. */
  readonly latePenalty?: boolean | undefined;
}

/** Validates a request and returns the override to store. Throws ClassInputError. */
export async function createOverride(
  course: OpenedClass,
  options: SetPointsOptions,
): Promise<Omit<Override, keyof Attribution>> {
  const { reason, latePenalty = true } = options;
  const { cell, id } = await findLearnerCell(course, options.learner, options.exercise);
  const { exercise } = cell;
  const group = options.group === undefined ? null : findGroup(course, exercise, options.group);
  const worth = getWorth({ exercise, group }, course.rules());
  const maxPoints = worth ?? course.exercise(exercise).points[group!]!;
  const isShare = options.unit === 'percent' || group !== null;
  // On the pages, every group of such an exercise shows 0 of 0.
  const isOutOfZero = group !== null && options.unit === 'assignment' && options.points !== null;
  if (cell.of === 0 && (isOutOfZero || (options.bonus && isShare)))
    throw new ClassInputError(
      `${exercise} is worth 0 points, so any share of it is 0 too.`,
      'To award a bonus, set a number of points for the whole exercise.',
    );
  const points = convertPoints(options, cell, group, maxPoints);
  const target = formatTarget({ exercise, group });
  const [unit, maxLabel] = options.unit === 'percent' ? ['%', '100%'] : ['points', maxPoints];
  if (points !== null && points > maxPoints && !options.bonus)
    throw new ClassInputError(
      `${options.points} ${unit} is more than ${target} is worth: ${maxPoints}.`,
      `Use a number up to ${maxLabel}, or add --bonus to award more than full points.`,
    );
  if (group !== null && !latePenalty)
    throw new ClassInputError(
      `The late penalty applies to all of ${exercise}, not to a single test group.`,
      'Remove --group and set the points for the whole exercise.',
    );
  const fields = { learner: id, exercise, group, points, reason, beforeLateness: latePenalty };
  const resent = await findResent(course, fields);
  const percent = options.unit === 'percent' ? options.points : null;
  return {
    ...fields,
    worth: maxPoints,
    percent: options.unit === 'assignment' ? (resent?.percent ?? null) : percent,
    upload: resent?.upload ?? (await findCountedUpload(course, id, cell)),
  };
}

/** The marking page resends the points if only their reason changes, and they keep their meaning. */
async function findResent(
  course: OpenedClass,
  next: Omit<Override, keyof Attribution>,
): Promise<Override | undefined> {
  const { active } = settleOverrides(await course.store.data.listCurrentChanges('overrides'));
  const last = active.findLast(
    ({ learner, exercise, group }) =>
      learner === next.learner && exercise === next.exercise && group === next.group,
  );
  return last && rescale(last, course.rules()).points === next.points ? last : undefined;
}

async function findCountedUpload(
  { store }: OpenedClass,
  id: string,
  { attempt }: GradebookCell,
): Promise<UploadId | undefined> {
  const history = (await store.data.facts.get('uploads')).find((one) => one.id === id);
  const upload = history?.uploads.find(({ number }) => number === attempt);
  return upload && identifyUpload(upload);
}

function convertPoints(
  { points, unit }: SetPointsOptions,
  cell: GradebookCell,
  group: string | null,
  maxPoints: number,
): number | null {
  if (points === null || unit === undefined) return points;
  if (unit === 'percent') return applyPercent(points, maxPoints);
  if (group === null) return points;
  // Editing only the reason resends the rounded points, so keep the exact stored value.
  const stored = listAllGroups(cell).find((override) => override.group === group)?.points;
  if (stored !== undefined && scalePoints(stored, cell.of) === points) return stored;
  return unscalePoints(points, cell.of, maxPoints);
}

function findGroup(course: OpenedClass, exercise: string, name: string): string {
  const { points, steps } = course.exercise(exercise);
  const normalize = (text: string) => text.trim().toLowerCase();
  const wanted = normalize(resolveGroup(exercise, name));
  const match = Object.keys(points).find((group) => normalize(group) === wanted);
  if (match !== undefined) return match;
  // A step in the stub often maps to a single group with a different name.
  const step = Object.entries(steps ?? {}).find(
    ([title]) => normalize(title) === normalize(name),
  )?.[1];
  if (step?.length === 1) return step[0]!;
  const groupLabels = Object.entries(points).map(([group, worth]) => `"${group}" (${worth})`);
  throw new ClassInputError(
    `${exercise} has no test group "${name}".`,
    `Its groups are: ${groupLabels.join(', ')}.`,
  );
}
