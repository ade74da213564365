// A reached goal's debrief outlives its cluster, until the goal is reached again.
import { existsSync, mkdirSync, renameSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { type Goal, loadRules, readJson, replaceFile } from '../../../../cluster/index.ts';
import { collectDebrief, type Debrief, formatDebrief } from './debrief.ts';
import type { GoalJudge } from './goal-judge.ts';

const earlierSuffix = '.earlier';
const pauseMs = 100;
const maxLockAttempts = 300;

/**
 * Returns a reached goal's debrief as Markdown. The cluster only reports its calls once, so the
 * first process to ask saves them for the others.
 */
export async function keepDebrief(
  goal: Goal,
  judge: GoalJudge,
  workspace: string,
  root: string,
): Promise<string | undefined> {
  const path = getPath(workspace, goal.name);
  const lock = await waitForLock(judge, () => existsSync(path));
  try {
    const debrief = readDebriefFile(path) ?? (await collectDebrief(judge, root));
    trySaving(path, debrief);
    return formatDebrief(goal, judge.rules, debrief, workspace);
  } finally {
    lock?.release();
  }
}

/** Returns the debrief from when the goal was last reached, as Markdown. */
export async function reopenDebrief(goal: Goal, workspace: string): Promise<string | undefined> {
  const path = getPath(workspace, goal.name);
  const debrief = readDebriefFile(path) ?? readDebriefFile(path + earlierSuffix);
  return debrief && formatDebrief(goal, await loadRules(goal.name), debrief, workspace);
}

/** Returns whether the goal has been reached since it was last set up. */
export function hasDebrief(workspace: string, name: string): boolean {
  return existsSync(getPath(workspace, name));
}

/** Makes room for a new attempt's debrief. The old one can be reopened until then. */
export function archiveDebrief(workspace: string, name: string): void {
  const path = getPath(workspace, name);
  if (existsSync(path)) renameSync(path, path + earlierSuffix);
}

async function waitForLock({ cluster }: GoalJudge, isNeedless: () => boolean) {
  for (let attempt = 0; attempt < maxLockAttempts && !isNeedless(); attempt++) {
    const lock = cluster.connection.stageStore?.lock();
    if (lock) return lock;
    await setTimeout(pauseMs);
  }
  return undefined;
}

function readDebriefFile(path: string): Debrief | undefined {
  const debrief = readJson(path) as Debrief | null | undefined;
  const lists = [debrief?.calls, debrief?.evidence, debrief?.credited, debrief?.running];
  return lists.every(Array.isArray) ? debrief! : undefined;
}

function trySaving(path: string, debrief: Debrief): void {
  try {
    mkdirSync(dirname(path), { recursive: true });
    replaceFile(path, JSON.stringify(debrief));
  } catch {
    // A full disk shouldn't keep the learner from reading it now.
  }
}

function getPath(workspace: string, name: string): string {
  return join(workspace, '.course', 'debriefs', `${name}.json`);
}
