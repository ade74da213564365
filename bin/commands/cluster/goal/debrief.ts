import type { CallSummary } from '#scene';
import {
  findCluster,
  type Goal,
  getThrowawayCluster,
  loadRules,
  openGoalCluster,
  readDecisions,
} from '../../../../cluster/index.ts';
import { courseVersion } from '../../../../grader/index.ts';
import { findWorkspace, openProgress } from '../../../../learner/index.ts';
import { escapeControlChars } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import { connectGoal } from './connect-goal.ts';
import type { GoalJudge } from './goal-judge.ts';
import { formatCauses } from './outage-wording.ts';

/**
 * Returns Markdown about a goal that was just reached: an outage's chain of causes, then what the
 * learner's code decided. Returns undefined if it has neither. The cluster must still be running.
 */
export async function readDebrief(
  goal: Goal,
  { status }: GoalJudge,
  workspace: string,
): Promise<string | undefined> {
  const calls = await creditLearner(goal, workspace);
  if (status?.stage !== 'over') return calls;
  const progress = openProgress(findWorkspace({ from: workspace, flag: workspace, courseVersion }));
  const causes = formatCauses(status.causes, status.own, progress.read());
  return calls ? `${causes}\n\n${calls}` : causes;
}

async function creditLearner(
  { name, throwaway }: Goal,
  workspace: string,
): Promise<string | undefined> {
  const { decisions } = await loadRules(name);
  if (!decisions) return undefined;
  const root = throwaway ? (await getThrowawayCluster(workspace)).root : workspace;
  // Another terminal that's watching the goal may be deleting its throwaway cluster right now.
  const view = await findCluster(root)
    .then((running) => running?.view())
    .catch(() => undefined);
  if (!view) return undefined;
  const cluster = await openGoalCluster(name, await connectGoal({ workspace }));
  // The results come from the learner's code. One in an odd shape mustn't cost them the goal.
  const calls = await readDecisions(cluster, decisions).catch(() => []);
  const file = `${decisions.exercise}.ts`;
  if (calls.length > 0)
    return [`## ${t('What your `{file}` decided', { file })}`, ...calls.map(formatCall)].join(
      '\n\n',
    );
  if (view.parts.some(({ exercise, own }) => own && exercise === decisions.exercise))
    return t(
      'Your cluster runs your `{file}`, but has no record of its calls for this goal. It forgets them when it restarts or loads a saved file. To see them, play the goal again.',
      { file },
    );
  return throwaway
    ? t(
        'The reference solution stood in for your `{file}`, so there are no calls of yours to show.',
        { file },
      )
    : t(
        "The reference solution stood in for your `{file}`, so there are no calls of yours to show. If your file passes, `npx course cluster status` says why it isn't in use.",
        { file },
      );
}

function formatCall({ asked, answered, meaning }: CallSummary): string {
  const lines = [asked, `→ ${answered}`].map((text) =>
    escapeControlChars(text.replace(/\s+/g, ' ')),
  );
  return ['```text', ...lines, '```', meaning].join('\n');
}
