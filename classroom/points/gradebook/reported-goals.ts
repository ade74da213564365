import { NameSearch } from '../../inputs/assignment/name-search.ts';
import type { ClassData } from '../../store/class-data.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import type { LearnerHistory } from '../../uploads/times/upload-record.ts';
import type { GoalReport } from '../../uploads/unpacking/goal-report.ts';
import type { Gradebook } from './gradebook.ts';

export type GoalStatus = 'reached' | 'not reached' | 'not reported';

/** What each student says about each assigned goal, by student id and then by the goal's name. */
export type ReportedGoals = ReadonlyMap<string, ReadonlyMap<string, GoalStatus>>;

/**
 * Derives the goals that students report from all their uploads, whichever attempt is graded,
 * because a goal stays reached. Returns undefined if the assignment has no goals.
 */
export async function readReportedGoals(
  data: ClassData,
  { rules: { goals }, rows }: Gradebook,
): Promise<ReportedGoals | undefined> {
  if (goals.length === 0) return undefined;
  const histories = await data.facts.get('uploads');
  const learners = rows.map(({ learner }) => learner);
  const reports = Map.groupBy(listOwnReports(learners, histories), ({ id }) => id);
  return new Map(
    learners.map(({ id }) => {
      const own = reports.get(id)?.map(({ report }) => report) ?? [];
      return [id, new Map(goals.map((goal) => [goal, getStatus(goal, own)]))];
    }),
  );
}

function getStatus(goal: string, reports: readonly GoalReport[]): GoalStatus {
  if (reports.some(({ reached }) => reached.includes(goal))) return 'reached';
  const isListed = reports.some(({ notReached }) => notReached.includes(goal));
  return isListed ? 'not reached' : 'not reported';
}

/**
 * Pairs each report with the students that it's about. A team shares its uploads, but a report
 * describes one workspace, so it only counts for the members that its signature names.
 */
function listOwnReports(
  learners: readonly StoredLearner[],
  histories: readonly LearnerHistory[],
): { id: string; report: GoalReport }[] {
  const uploads = new Map(histories.map(({ id, uploads }) => [id, uploads]));
  const copies = learners.flatMap((learner) =>
    (uploads.get(learner.id) ?? []).flatMap(({ key, goalReports = [] }) =>
      goalReports.map((report) => ({ learner, key, report })),
    ),
  );
  const byReport = Map.groupBy(copies, ({ key, report }) => key + JSON.stringify(report));
  return [...byReport.values()].flatMap((same) => {
    const { report } = same[0]!;
    const team = [...new Set(same.map(({ learner }) => learner))];
    const ids = team.length === 1 ? [team[0]!.id] : findNamed(team, report.from ?? '');
    return ids.map((id) => ({ id, report }));
  });
}

function findNamed(team: readonly StoredLearner[], signature: string): string[] {
  const members = team.map((learner) => ({ person: { ...learner, entry: learner.id } }));
  return new NameSearch(members).inCell(signature);
}
