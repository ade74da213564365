// What a workspace has kept of earlier goals.
import {
  countFinishedStages,
  findCluster,
  type Goal,
  getThrowawayCluster,
  hasGoalLabel,
  openGoalCluster,
  openStageFiles,
} from '../../../../cluster/index.ts';
import { joinSentences, plural, t } from '../../../../text/messages.ts';
import { printText } from '../../../terminal.ts';
import { confirm } from '../../confirm.ts';
import { connectGoal } from './connect-goal.ts';

/** A goal that's half done. */
export interface KeptStages {
  readonly goal: string;
  readonly finished: number;
}

/** Returns the half-done goals of these clusters, which needn't be running. */
export async function findKeptStages(roots: readonly string[]): Promise<KeptStages[]> {
  const stores = await Promise.all(roots.map(openStageFiles));
  return stores
    .flatMap((store) => store.read('stage') ?? [])
    .filter(({ state }) => state !== 'over')
    .map((record) => ({ goal: record.goal, finished: countFinishedStages(record) }))
    .filter(({ finished }) => finished > 0);
}

/** Returns the goal that's set up. One on a running cluster comes before one on a stopped cluster. */
export async function findCurrentGoal(
  goals: readonly Goal[],
  workspace: string,
): Promise<Goal | undefined> {
  const throwaway = await getThrowawayCluster(workspace);
  const names = [
    ...((await throwaway.isRunning()) ? [] : await listGoalNamespaces(workspace).catch(() => [])),
    throwaway.goal,
    (await openStageFiles(workspace)).read('stage')?.goal,
  ];
  return names.flatMap((name) => goals.filter((goal) => goal.name === name))[0];
}

async function listGoalNamespaces(workspace: string): Promise<string[]> {
  if (!(await findCluster(workspace))) return [];
  const cluster = await openGoalCluster('', await connectGoal({ workspace }));
  const namespaces = await cluster.list('namespaces');
  return namespaces.filter(hasGoalLabel).map(({ metadata }) => metadata.name);
}

export function describeLosses(losses: readonly KeptStages[]): string {
  return joinSentences(
    losses.map(({ goal, finished }) =>
      plural(
        'This discards {count} finished stage of "{goal}".',
        'This discards {count} finished stages of "{goal}".',
        finished,
        { goal },
      ),
    ),
  );
}

export function isInTerminal(): boolean {
  return Boolean(process.stdin.isTTY && process.stdout.isTTY);
}

/** Asks whether these stages may be discarded. Without a terminal, it only says that they will be. */
export async function confirmLosses(losses: readonly KeptStages[]): Promise<boolean> {
  if (losses.length === 0) return true;
  printText(`${describeLosses(losses)}\n`, isInTerminal() ? process.stdout : process.stderr);
  if (!isInTerminal() || (await confirm(t('Go ahead?')))) return true;
  const advice = t('To continue later: npx course cluster goal {name}', { name: losses[0]!.goal });
  printText(`${t('Nothing was changed.')} ${advice}\n`);
  return false;
}
