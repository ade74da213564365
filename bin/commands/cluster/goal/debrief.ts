import type { CallSummary } from '#scene';
import {
  type DecidedCall,
  findCluster,
  type Goal,
  type GoalRules,
  listDecisions,
  readDecisions,
} from '../../../../cluster/index.ts';
import { courseVersion } from '../../../../grader/index.ts';
import { findWorkspace, openProgress } from '../../../../learner/index.ts';
import { escapeControlChars } from '../../../../text/index.ts';
import { joinItems, t } from '../../../../text/messages.ts';
import type { GoalJudge } from './goal-judge.ts';
import { formatCauses } from './stage-wording.ts';

/** What a cluster reported about a goal that was reached. */
export interface Debrief {
  readonly calls: readonly DecidedCall[];
  readonly evidence: readonly (string | null)[];
  /** The exercises for which the learner's file ran throughout an outage. */
  readonly credited: readonly string[];
  /** The exercises for which it was running at the end. */
  readonly running: readonly string[];
}

/** Reads the debrief of a goal that was just reached from its cluster, whose directory is `root`. */
export async function collectDebrief(
  { cluster, rules }: GoalJudge,
  root: string,
): Promise<Debrief> {
  const store = cluster.connection.stageStore;
  const view = await findCluster(root)
    .then((running) => running?.view())
    .catch(() => undefined);
  return {
    calls: store?.read('calls') ?? (await readDecisions(cluster, rules.decisions).catch(() => [])),
    evidence: store?.read('evidence') ?? [],
    credited: store?.read('own') ?? [],
    running: (view?.parts ?? []).filter(({ own }) => own).map(({ exercise }) => exercise),
  };
}

/**
 * Returns Markdown: an outage's chain of causes, then what the learner's code decided. Returns
 * undefined if the goal has neither.
 */
export function formatDebrief(
  goal: Goal,
  rules: GoalRules,
  debrief: Debrief,
  workspace: string,
): string | undefined {
  const calls = creditLearner(goal, rules, debrief);
  if (!rules.causes) return calls;
  const observed = rules.causes.map((cause, index) => ({
    ...cause,
    evidence: debrief.evidence[index],
  }));
  const progress = openProgress(findWorkspace({ from: workspace, flag: workspace, courseVersion }));
  const causes = formatCauses(observed, debrief.credited, progress.read());
  return calls ? `${causes}\n\n${calls}` : causes;
}

function creditLearner(
  { throwaway }: Goal,
  rules: GoalRules,
  { calls, running }: Debrief,
): string | undefined {
  const decisions = [rules, ...(rules.laterStages ?? [])].flatMap((stage) => listDecisions(stage));
  const exercises = [...new Set(decisions.map(({ exercise }) => exercise))];
  if (exercises.length === 0) return undefined;
  const callsTo = (id: string) => calls.filter(({ exercise }) => exercise === id);
  const isOwn = (id: string) => running.includes(id);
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
