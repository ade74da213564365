import { afterEach, expect, it, vi } from 'vitest';
import { courseRoot } from '../../../grader/index.ts';
import { nightly } from '../../../test/support/nightly.ts';
import { loadReferences } from '../../client/load-references.ts';
import { loadRules } from '../../goals/engine/load-rules.ts';
import { readGoals } from '../../goals/engine/read-goals.ts';
import { GoalHarness } from '../../goals/engine/testing/goal-harness.ts';
import { GoalTestMachine } from '../../goals/engine/testing/goal-test-machine.ts';
import { setUpGoal } from '../../goals/engine/testing/set-up-goal.ts';
import { ConsentGate } from './consent-gate.ts';

const parts = await loadReferences();
const goals = readGoals(courseRoot);
const gate = new ConsentGate('/no-workspace');
/** These goals create Pods in code. */
const sample = ['ambulance', 'bookshop', 'kitchen', 'lifeboat'];

afterEach(() => void vi.restoreAllMocks());

async function expectNoConsentNeeded(isSelected: (name: string) => boolean): Promise<void> {
  const execute = vi.spyOn(GoalTestMachine.prototype, 'execute');
  for (const goal of goals.filter(({ name }) => isSelected(name))) {
    const harness = new GoalHarness(parts);
    await harness.advanceSeconds(2);
    // A setup that needs real containers fails here, but only after it has started them.
    await setUpGoal(goal, await loadRules(goal.name), harness).catch(() => {});
    await harness.advanceSeconds(3);
  }
  const commands = execute.mock.calls.flatMap(([batch]) => batch);
  const starts = commands.filter((command) => command.type === 'start-container');
  expect(starts.filter(({ container }) => container.command).length).toBeGreaterThan(5);
  expect(starts.filter((start) => !gate.mayStart(start)).map(({ pod }) => pod)).toEqual([]);
}

it('the Pods that goals create in code need no consent', () =>
  expectNoConsentNeeded((name) => sample.includes(name)));

it("the other goals' Pods need no consent", nightly, () =>
  expectNoConsentNeeded((name) => !sample.includes(name)),
);
