import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import type { Question } from '../../store/questions.ts';
import type { UncertainTimes } from '../../store/uncertain-times.ts';
import { isMarkedLate } from '../../uploads/times/time-evidence.ts';
import {
  type Deadline,
  getDeadline,
  getPenalty,
  isTrusted,
} from '../../uploads/times/upload-time.ts';
import { type GradebookCell, getDatedAttempt, takesPenalty } from './cell.ts';
import type { TimedUpload } from './date-works.ts';

type Doubt = keyof UncertainTimes;

interface Grades {
  readonly rows: readonly { learner: StoredLearner; cells: readonly GradebookCell[] }[];
  readonly rules: GradingRules;
  readonly questions: readonly Question[];
}

/** Adds the doubts that could change a grade to the `known` ones. `uploads` is keyed by student id. */
export function listUncertainTimes(
  { rows, rules, questions }: Grades,
  uploads: ReadonlyMap<string, readonly TimedUpload[]>,
  known: UncertainTimes = {},
): UncertainTimes {
  if (rules.dueMs === null || rules.late === null) return known;
  const found = { ...known };
  const asked = new Set(
    questions.flatMap(({ about, learners }) => (about === 'time' ? learners : [])),
  );
  for (const { learner, cells } of rows) {
    const deadline = getDeadline(learner, rules);
    const decisive = cells.flatMap(listDecisiveAttempts);
    const doubts = (uploads.get(learner.id) ?? [])
      .filter(
        ({ number, time }) =>
          decisive.includes(number) && !(time.question && asked.has(learner.id)),
      )
      .map((one) =>
        !rules.clockZone && dependsOnZone(one, deadline) ? 'zoneless' : findDoubt(one, deadline),
      );
    for (const doubt of new Set(doubts)) {
      if (doubt) found[doubt] = [...(found[doubt] ?? []), learner.id];
    }
  }
  return found;
}

/** Lists the attempts whose time matters to a cell. A penalty can't lower a zero. */
function listDecisiveAttempts(cell: GradebookCell): number[] {
  const hasPoints = cell.status === 'waiting' || (cell.override?.points ?? cell.earned) > 0;
  return [
    ...(hasPoints && takesPenalty(cell) ? [getDatedAttempt(cell)] : []),
    ...(cell.outscored ? [cell.outscored.attempt!] : []),
  ];
}

function findDoubt({ time, evidence }: TimedUpload, deadline: Deadline): Doubt | undefined {
  const { handInMs, firstSeen, roster } = evidence;
  const { ms, reason } = time;
  if (reason.kind === 'correction' || roster?.isConfirmed) return undefined;
  const late = isMarkedLate(evidence);
  const penalty = getPenalty(ms, deadline, late);
  if (penalty === 0 && getPenalty(handInMs, deadline) > 0) return 'packedLate';
  // An estimate that a mark confirms is as good as the platform's own time.
  if (isTrusted(time) || late === false || (late && ms !== null)) return undefined;
  if (penalty > 0 && ms !== null)
    return reason.kind === 'files' || reason.kind === 'archive' ? 'byFiles' : undefined;
  // Work existed by the time that it was downloaded or copied.
  const latestMs =
    reason.kind === 'files' ? ms : (firstSeen?.downloadedMs ?? deadline.dueMs! + yearMs);
  if (getPenalty(latestMs, deadline) <= penalty) return undefined;
  if (ms !== null) return 'byLearner';
  return penalty > 0 ? 'marked' : 'unknown';
}

const hourMs = 3_600_000;
const yearMs = 365 * 24 * hourMs;

/** Time zones range from 12 hours behind UTC to 14 hours ahead. */
function dependsOnZone(
  { time: { ms, reason }, evidence, zone }: TimedUpload,
  deadline: Deadline,
): boolean {
  const isZoneless =
    reason.kind === 'teacher'
      ? evidence.roster?.isWorksheet
      : reason.kind === 'platform' && zone?.othersMs.length === 0;
  return (
    isZoneless === true &&
    getPenalty(ms! - 14 * hourMs, deadline) !== getPenalty(ms! + 12 * hourMs, deadline)
  );
}
