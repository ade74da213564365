import { containersReady, initialized, type PodCondition } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { createPod, describeScenario, type Scenario } from './pods.ts';

type Phase = 'Pending' | 'Running' | 'Succeeded' | 'Failed';
type ConditionGenerator = (pod: ReturnType<typeof createPod>, phase: Phase) => PodCondition;

/**
 * Checks a condition's status, reason and message, given in that order. Its type is tested
 * separately.
 */
function expectCondition(
  generate: ConditionGenerator,
  scenario: Scenario,
  phase: Phase,
  ...expected: string[]
): void {
  const [status, reason, message] = expected;
  const { type: _, ...condition } = generate(createPod(scenario), phase);
  expect(condition, `${describeScenario(scenario)}; phase ${phase}`).toEqual({
    status,
    ...(reason && { reason }),
    ...(message && { message }),
  });
}

describe("the kit's containersReady and initialized", () => {
  it('return a condition with its type and a string status', () => {
    const pod = createPod({ main: { app: 'ready' } });
    expect(containersReady(pod, 'Running')).toEqual({ type: 'ContainersReady', status: 'True' });
    expect(initialized(pod, 'Running')).toEqual({ type: 'Initialized', status: 'True' });
  });

  it('report unknown containers when the Pod has no container statuses', () => {
    const scenario = { main: { app: null } };
    for (const phase of ['Pending', 'Failed', 'Succeeded'] as const)
      expectCondition(containersReady, scenario, phase, 'False', 'UnknownContainerStatuses');
    const init = { init: { init: 'ended 0' as const }, main: { app: null } };
    expectCondition(
      ...([containersReady, init, 'Pending', 'False', 'ContainersNotReady'] as const),
      'containers with unknown status: [app]',
    );
  });

  it('report a finished Pod as not ready, regardless of its container statuses', () => {
    const scenario: Scenario = { main: { app: 'ready' } };
    expectCondition(containersReady, scenario, 'Failed', 'False', 'PodFailed');
    expectCondition(containersReady, scenario, 'Succeeded', 'False', 'PodCompleted');
    const partlyUnknown: Scenario = { main: { app: 'ended 0', log: null } };
    expectCondition(containersReady, partlyUnknown, 'Failed', 'False', 'PodFailed');
    expectCondition(
      ...([containersReady, partlyUnknown, 'Succeeded', 'False', 'ContainersNotReady'] as const),
      'containers with unknown status: [log], containers with unready status: [app]',
    );
  });

  it('list the unready containers in spec order', () => {
    expectCondition(
      ...([containersReady, { main: { b: 'runs', a: 'waits', c: 'ready' } }, 'Running'] as const),
      ...(['False', 'ContainersNotReady', 'containers with unready status: [b a]'] as const),
    );
    const main = { a: null, b: 'runs', c: null, d: 'ready' } as const;
    expectCondition(
      ...([containersReady, { main }, 'Pending', 'False', 'ContainersNotReady'] as const),
      'containers with unknown status: [a c], containers with unready status: [b]',
    );
  });

  it('require sidecars to be ready and list them first, but ignore regular init containers', () => {
    const init = { init: 'ended 1', side1: 'ready', side2: 'runs, started' } as const;
    expectCondition(
      ...([containersReady, { init, main: { app: 'runs' } }, 'Running'] as const),
      ...(['False', 'ContainersNotReady'] as const),
      'containers with unready status: [side2 app]',
    );
    const withRegularInit: Scenario = { init: { init: 'ended 1' }, main: { app: 'ready' } };
    expectCondition(containersReady, withRegularInit, 'Running', 'True');
  });

  it('report UnknownContainerStatuses for a Pod with init containers and no statuses', () => {
    const scenario = { init: { init: null }, main: { app: null } };
    expectCondition(initialized, scenario, 'Pending', 'False', 'UnknownContainerStatuses');
    expectCondition(initialized, { main: { app: null } }, 'Pending', 'True');
  });

  it('treat a regular init container as complete once ready, and a sidecar once started', () => {
    const init = { a: 'ended 0', side1: 'runs', side2: 'runs, started', b: 'waits' } as const;
    expectCondition(
      ...([initialized, { init, main: { app: 'waits' } }, 'Pending'] as const),
      ...(['False', 'ContainersNotInitialized'] as const),
      'containers with incomplete status: [a side1 b]',
    );
    const done = { a: 'ready', side: 'runs, started' } as const;
    expectCondition(initialized, { init: done, main: { app: 'waits' } }, 'Pending', 'True');
  });

  it('list init containers without a status before incomplete ones', () => {
    const init = { a: 'runs', b: null } as const;
    expectCondition(
      ...([initialized, { init, main: { app: 'waits' } }, 'Pending'] as const),
      ...(['False', 'ContainersNotInitialized'] as const),
      'containers with unknown status: [b], containers with incomplete status: [a]',
    );
  });

  it('keep a Pod initialized while a main container is running or terminated', () => {
    const restarting: Scenario = { init: { side: 'waits after 1' }, main: { app: 'runs' } };
    expectCondition(initialized, restarting, 'Running', 'True');
    const ended: Scenario = { init: { init: null }, main: { app: 'ended 1' } };
    expectCondition(initialized, ended, 'Running', 'True');
    expectCondition(
      ...([initialized, { ...ended, main: { app: 'waits after 1' } }, 'Running'] as const),
      ...(['False', 'ContainersNotInitialized', 'containers with unknown status: [init]'] as const),
    );
  });

  it('report a succeeded Pod as initialized', () => {
    const scenario: Scenario = { init: { init: 'ended 0' }, main: { app: 'ended 0' } };
    expectCondition(initialized, scenario, 'Succeeded', 'True', 'PodCompleted');
    expectCondition(initialized, { main: { app: 'ended 0' } }, 'Succeeded', 'True', 'PodCompleted');
    const missingInitStatus: Scenario = { init: { init: null }, main: { app: 'ended 0' } };
    expectCondition(initialized, missingInitStatus, 'Succeeded', 'True');
  });

  it('ignore readiness gates', () => {
    const scenario: Scenario = { main: { app: 'ready' }, gates: ['lb'] };
    expectCondition(containersReady, scenario, 'Running', 'True');
  });
});
