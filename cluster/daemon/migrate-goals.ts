// Writes the records for attempts from 0.12.0 and earlier, so that no other code has to know them.
import type { GoalController } from '../goals/engine/stages/goal-controller.ts';
import { openStageFiles } from './stage-files.ts';
import { readThrowawayInfo, type ThrowawayInfo, writeThrowawayInfo } from './throwaway-info.ts';

interface LegacyInfo extends ThrowawayInfo {
  readonly isResumable?: boolean;
  readonly rollsBackTo?: number;
}

/** A throwaway cluster's metadata said what the record says now, and one-stage goals had no record. */
export function migrateThrowawayGoal(root: string): void {
  const info: LegacyInfo | undefined = readThrowawayInfo(root);
  if (!info?.goal || !info.isResumable || info.lifetime) return;
  const { goal, rollsBackTo } = info;
  const store = openStageFiles(root);
  if (rollsBackTo) store.write('stage', { goal, index: rollsBackTo - 1, state: 'restoring' });
  if (!store.read('stage')) store.write('stage', { goal, index: 0, state: 'open' });
  writeThrowawayInfo(root, { ...info, lifetime: 'saved' });
}

/** On the learner's own cluster, a one-stage goal had only its label, which needs the cluster running. */
export async function migrateOwnClusterGoal(controller: GoalController): Promise<void> {
  const { goal, host } = controller;
  if (host.lifetime !== 'own-cluster' || controller.read()) return;
  // Every cluster command loads this file, and few need the goals' rules.
  const { isGoalSetUp } = await import('../goals/engine/load-rules.ts');
  if (!(await host.isRunning()) || !(await isGoalSetUp(host.cluster))) return;
  // Another command may have started the goal meanwhile.
  if (controller.read()) return;
  const state = host.wasReached() ? 'over' : 'open';
  host.store.write('stage', { goal: goal.name, index: 0, state });
}
