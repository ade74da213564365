import { expect, it, vi } from 'vitest';
import type { StageRules } from './goal.ts';
import { GoalCluster, type GoalRequest } from './goal-cluster.ts';
import { loadRules } from './load-rules.ts';

const state = vi.hoisted(() => ({ missing: undefined as string | undefined, isSetUp: true }));

vi.mock('./setup-marker.ts', () => ({ isSetupComplete: async () => state.isSetUp }));
vi.mock('./replacements/require-lasting.ts', () => ({ requireLasting: undefined }));
vi.mock('../mall/check.ts', () => {
  const createStage = (exercise: string): StageRules => ({
    check: async () => state.missing,
    decisions: { exercise, listens: ['decide'], summarize: async () => [] },
  });
  const tested = { ...createStage('tested/file'), trial: async () => undefined };
  return { ...createStage('first/file'), laterStages: [createStage('second/file'), tested] };
});

/** Checks a stage on a cluster that has just restarted, and so records no file's calls. */
async function checkStage(index: number, missing: string | undefined, isSetUp = true) {
  Object.assign(state, { missing, isSetUp });
  const recorded: string[] = [];
  const request = async (sent: GoalRequest) => {
    if ('goalTap' in sent && typeof sent.goalTap === 'object')
      recorded.push(...Object.keys(sent.goalTap.calls ?? {}));
    return { id: 0, told: [] };
  };
  const rules = await loadRules('mall');
  const { check } = [rules, ...rules.laterStages!][index]!;
  const result = await check(new GoalCluster('mall', { request, pause: async () => {} }));
  return { result, recorded };
}

it.each([
  ['the first stage is failing', 0, 'No shop.', ['first/file']],
  ['a later stage is failing', 1, 'No shop.', ['second/file']],
  ["a stage's test is still to come", 2, undefined, ['tested/file']],
  ['a stage has passed', 1, undefined, []],
])('records calls again only while a stage is open: %s', async (_, index, missing, recorded) => {
  expect(await checkStage(index, missing)).toEqual({ result: missing, recorded });
});

it("doesn't pass a goal whose setup was interrupted", async () => {
  expect((await checkStage(0, undefined, false)).result).toContain("This goal isn't set up.");
});
