import type { CallSummary } from '#scene';
import {
  type DecidedCall,
  findCluster,
  type Goal,
  getThrowawayCluster,
  listDecisions,
  readDecisions,
} from '../../../../cluster/index.ts';
import { courseVersion } from '../../../../grader/index.ts';
import { findWorkspace, openProgress } from '../../../../learner/index.ts';
import { escapeControlChars } from '../../../../text/index.ts';
import { joinItems, t } from '../../../../text/messages.ts';
import type { GoalJudge } from './goal-judge.ts';
import { formatCauses } from './stage-wording.ts';

/**
 * Returns Markdown about a goal that was just reached: an outage's chain of causes, then what the
 * learner's code decided. Returns undefined if it has neither. The cluster must still be running.
 */
export async function readDebrief(
  goal: Goal,
  judge: GoalJudge,
  workspace: string,
): Promise<string | undefined> {
  const calls = await creditLearner(goal, judge, workspace);
  if (!judge.rules.causes) return calls;
  const store = judge.cluster.connection.stageStore;
  const evidence = store?.read('evidence') ?? [];
  const observed = judge.rules.causes.map((cause, index) => ({
    ...cause,
    evidence: evidence[index],
  }));
  const progress = openProgress(findWorkspace({ from: workspace, flag: workspace, courseVersion }));
  const causes = formatCauses(observed, store?.read('own') ?? [], progress.read());
  return calls ? `${causes}\n\n${calls}` : causes;
}

async function creditLearner(
  { throwaway }: Goal,
  { cluster, rules }: GoalJudge,
  workspace: string,
): Promise<string | undefined> {
  const decisions = [rules, ...(rules.laterStages ?? [])].flatMap((stage) => listDecisions(stage));
  const exercises = [...new Set(decisions.map(({ exercise }) => exercise))];
  if (exercises.length === 0) return undefined;
  const root = throwaway ? (await getThrowawayCluster(workspace)).root : workspace;
  // Another terminal that's watching the goal may be deleting its throwaway cluster right now.
  const view = await findCluster(root)
    .then((running) => running?.view())
    .catch(() => undefined);
  if (!view) return undefined;
  const calls: readonly DecidedCall[] = rules.laterStages
    ? (cluster.connection.stageStore?.read('calls') ?? [])
    : await readDecisions(cluster, decisions).catch(() => []);
  const callsTo = (id: string) => calls.filter(({ exercise }) => exercise === id);
  const isOwn = (id: string) => view.parts.some(({ exercise, own }) => own && exercise === id);
  const silent = exercises.filter((id) => callsTo(id).length === 0);
  return [
    ...exercises.flatMap((id) => formatCalls(id, callsTo(id))),
    ...describeUnrecorded(silent.filter(isOwn)),
    ...describeStandIns(
      silent.filter((id) => !isOwn(id)),
      throwaway,
    ),
  ].join('\n\n');
}

function formatCalls(exercise: string, calls: readonly CallSummary[]): string[] {
  if (calls.length === 0) return [];
  const title = t('What your `{file}` decided', { file: `${exercise}.ts` });
  return [`## ${title}`, ...calls.map(formatCall)];
}

function describeUnrecorded(exercises: readonly string[]): string[] {
  if (exercises.length === 0) return [];
  return [
    t(
      'Your cluster runs your {files}, but has no record of the calls for this goal. It forgets them when it restarts or loads a saved file. To see them, play the goal again.',
      { files: formatFiles(exercises) },
    ),
  ];
}

function describeStandIns(exercises: readonly string[], throwaway: boolean | undefined): string[] {
  if (exercises.length === 0) return [];
  const files = formatFiles(exercises);
  return [
    throwaway
      ? t(
          'The reference solution stood in for your {files}, so there are no calls of yours to show.',
          { files },
        )
      : t(
          "The reference solution stood in for your {files}, so there are no calls of yours to show. If your file passes, `npx course cluster status` says why it isn't in use.",
          { files },
        ),
  ];
}

function formatFiles(exercises: readonly string[]): string {
  return joinItems(exercises.map((exercise) => `\`${exercise}.ts\``));
}

function formatCall({ asked, answered, meaning }: CallSummary): string {
  const lines = [asked, `→ ${answered}`].map((text) =>
    escapeControlChars(text.replace(/\s+/g, ' ')),
  );
  return ['```text', ...lines, '```', meaning].join('\n');
}
