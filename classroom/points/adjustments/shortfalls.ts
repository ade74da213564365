import { courseVersion, scoreFraction } from '../../../grader/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { formatIdentity } from '../../inputs/assignment/identity.ts';
import { graderVersion, toCourseVersion } from '../../results/grading/grader-version.ts';
import { getAttemptNumber } from '../../store/attempts.ts';
import type { StoredWork } from '../../store/parse-rows.ts';
import type { RecordedScore } from '../../uploads/unpacking/recorded-scores.ts';
import type { GradebookCell } from '../gradebook/cell.ts';
import { type GradedJob, listInputChanges } from '../gradebook/describe-job-change.ts';
import type { Gradebook, GradebookRow } from '../gradebook/gradebook.ts';
import { roundPoints } from '../gradebook/points.ts';
import { describeFailure } from '../gradebook/run-failures.ts';
import type { OpenedClass } from '../opened-class.ts';

/** An exercise that earns less in the class than `hand-in` recorded, before any late penalty. */
export interface Shortfall {
  readonly learner: GradebookRow['learner'];
  readonly exercise: string;
  /** Both scores and the reason, in whole sentences. Only for the teacher. */
  readonly text: string;
}

/** Lists the shortfalls in these rows, except where the teacher has set the points manually. */
export async function listShortfalls(
  course: OpenedClass,
  { rows, rules }: Pick<Gradebook, 'rows' | 'rules'>,
): Promise<Shortfall[]> {
  const { data } = course.store;
  const history = await data.facts.get('uploads');
  const uploads = new Map(history.map((each) => [each.id, each.uploads]));
  const shortfalls: Shortfall[] = [];
  let works: ReadonlyMap<string, readonly StoredWork[]> | undefined;
  for (const { learner, cells, choice } of rows.filter(({ excused }) => !excused)) {
    for (const cell of cells.filter(isAutomatic)) {
      const { exercise, attempt } = cell;
      // Another attempt matters if it would have counted, had it scored what it recorded.
      const mayCount = (number: number): boolean =>
        choice?.value
          ? number === attempt || number === choice.value
          : rules.attempts === 'best' || number >= (attempt ?? 0);
      const higher = (uploads.get(learner.id) ?? [])
        .flatMap(({ number = 1, recordedScores = [] }) =>
          mayCount(number) ? recordedScores.map((score) => ({ number, score })) : [],
        )
        .filter(({ score }) => score.file === course.exercise(exercise).file)
        .filter(({ score }) => isHigher(score, cell.earned, cell.of));
      for (const { number, score } of higher.reverse()) {
        works ??= Map.groupBy(await data.works(), (work) => work.learner);
        const work = works
          .get(learner.id)
          ?.find((each) => each.exercise === exercise && getAttemptNumber(each) === number);
        const text = work && (await explainShortfall(course, cell, work, score));
        if (!text) continue;
        shortfalls.push({ learner, exercise, text });
        break;
      }
    }
  }
  return shortfalls;
}

/** Formats a shortfall as one line that names the student. */
export function formatShortfall({ learner, exercise, text }: Shortfall): string {
  return escapeControlChars(`${formatIdentity(learner)}, ${exercise}: ${text}`);
}

function isAutomatic({ override, held, status, of }: GradebookCell): boolean {
  return of > 0 && !override && !held && status !== 'waiting';
}

/** Points are rounded to hundredths, so they can be off by just under half of one. */
const roundingError = 0.004_999;

/** Compares shares, because the student's copy of the assignment may have another scale. */
function isHigher({ points }: RecordedScore, earned: number, worth: number): boolean {
  if (!points) return false;
  return (points.earned - roundingError) / points.worth > (earned + roundingError) / worth;
}

/** Returns null if the work did score what was recorded, and only lost to a late penalty. */
async function explainShortfall(
  course: OpenedClass,
  cell: GradebookCell,
  work: StoredWork,
  score: RecordedScore,
): Promise<string | null> {
  const attempt = cell.attempts > 1 ? ` for attempt ${getAttemptNumber(work)}` : '';
  const recorded = `The archive${attempt} recorded ${score.points!.earned} of ${score.points!.worth} points`;
  if (work.job === null) return `${recorded}, but it has no usable ${score.file}.`;
  const job = await course.readGradedJob(work.job);
  const { record } = job;
  if (!record) return `${recorded}, but the class has no result for it.`;
  const share = scoreFraction(cell.count ?? 'tests', course.exercise(cell.exercise), record);
  const earned = roundPoints(share * cell.of);
  if (!isHigher(score, earned, cell.of)) return null;
  const cause =
    cell.count && !isHigher(score, record.points, record.maxPoints)
      ? `This assignment only counts complete ${cell.count}, unlike the student's copy.`
      : describeCause(score, job);
  return `${recorded}, but it earns ${earned} of ${cell.of} here. ${cause} ${describeFailure(record)}`.trim();
}

function describeCause({ inputs }: RecordedScore, job: GradedJob): string {
  if (!inputs) return 'It was packed by an older version of the course, or edited afterwards.';
  const packedWith = toCourseVersion(inputs.version);
  // A record doesn't have the grader's revision, so that's only known for this version's records.
  const hasRevisions = packedWith === courseVersion && job.version === courseVersion;
  const changes = listInputChanges(
    hasRevisions ? inputs : { ...inputs, version: packedWith },
    hasRevisions ? { ...job, version: graderVersion } : job,
    'its code changed or a file was lost',
  );
  const mayBeVersion = packedWith !== job.version && inputs.submission === job.submission;
  const advice = mayBeVersion ? ' To avoid this, use the same version as your students.' : '';
  if (changes.length > 0) return `Since \`hand-in\` ran, ${changes.join(', and ')}.${advice}`;
  return job.record?.status === 'timed-out'
    ? "The code and the tests are the same, so the student's computer may be faster."
    : 'The code and the tests are the same, so either the result varies between runs or computers, or the recorded score was edited.';
}
