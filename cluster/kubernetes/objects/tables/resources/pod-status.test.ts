import type { Pod } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { summarizePod } from './pod-status.ts';

const running = { state: { running: {} }, ready: true };
const waiting = (reason: string) => ({ state: { waiting: { reason } } });
const terminated = (exitCode: number, reason?: string, signal?: number) => ({
  state: { terminated: { exitCode, reason, signal } },
});

// Cases from kubernetes pkg/printers/internalversion/printers_test.go, TestPrintPod and related
// tests.
describe("a Pod's status", () => {
  it.each([
    ['Pending', { phase: 'Pending' }, '0/2'],
    ['Running', { phase: 'Running', containers: [running, running] }, '2/2'],
    ['ContainerCreating', { phase: 'Pending', containers: [waiting('ContainerCreating')] }, '0/2'],
    [
      'CrashLoopBackOff',
      { phase: 'Running', containers: [running, waiting('CrashLoopBackOff')] },
      '1/2',
    ],
    ['Completed', { phase: 'Succeeded', containers: [terminated(0, 'Completed')] }, '0/2'],
    ['Error', { phase: 'Failed', containers: [terminated(1, 'Error'), running] }, '1/2'],
    ['ExitCode:3', { phase: 'Failed', containers: [terminated(3)] }, '0/2'],
    ['Signal:9', { phase: 'Failed', containers: [terminated(137, undefined, 9)] }, '0/2'],
    ['Evicted', { phase: 'Failed', reason: 'Evicted' }, '0/2'],
    ['NotReady', { phase: 'Running', containers: [terminated(0, 'Completed'), running] }, '1/2'],
    [
      'Running',
      {
        phase: 'Running',
        containers: [terminated(0, 'Completed'), running],
        conditions: ['Ready'],
      },
      '1/2',
    ],
    ['Terminating', { phase: 'Running', containers: [running, running], deleted: true }, '2/2'],
    [
      'Completed',
      { phase: 'Succeeded', containers: [terminated(0, 'Completed')], deleted: true },
      '0/2',
    ],
    ['Unknown', { phase: 'Running', reason: 'NodeLost', deleted: true }, '0/2'],
    ['Init:0/2', { phase: 'Pending', inits: [waiting('PodInitializing'), {}] }, '0/2'],
    ['Init:1/2', { phase: 'Pending', inits: [terminated(0), { state: { running: {} } }] }, '0/2'],
    ['Init:Error', { phase: 'Pending', inits: [terminated(1, 'Error'), {}] }, '0/2'],
    ['Init:ExitCode:1', { phase: 'Pending', inits: [terminated(1), {}] }, '0/2'],
    [
      'Init:CrashLoopBackOff',
      { phase: 'Pending', inits: [waiting('CrashLoopBackOff'), {}] },
      '0/2',
    ],
    [
      'PodInitializing',
      { phase: 'Pending', inits: [terminated(0)], containers: [waiting('PodInitializing')] },
      '0/2',
    ],
  ] as [string, State, string][])('is %s for %j', (reason, state, count) => {
    const summary = summarizePod(pod(state));
    expect(summary.reason).toBe(reason);
    expect(`${summary.ready}/${summary.containers}`).toBe(count);
  });

  it('is SchedulingGated while the Pod has a scheduling gate', () => {
    const gated = pod({ phase: 'Pending' });
    gated.status!.conditions = [
      { type: 'PodScheduled', status: 'False', reason: 'SchedulingGated' },
    ];
    expect(summarizePod(gated).reason).toBe('SchedulingGated');
  });
});

describe("a Pod's restart count", () => {
  const lastExitedAt = (finishedAt: string) => ({
    lastState: { terminated: { exitCode: 1, finishedAt } },
  });

  it('sums the init containers during initialization, and reports the latest restart time', () => {
    const first = { ...terminated(0), restartCount: 2, ...lastExitedAt('2025-01-01T00:01:00Z') };
    const second = {
      ...waiting('CrashLoopBackOff'),
      restartCount: 3,
      ...lastExitedAt('2025-01-01T00:02:00Z'),
    };
    expect(summarizePod(pod({ phase: 'Pending', inits: [first, second] }))).toMatchObject({
      restarts: 5,
      restartedAt: '2025-01-01T00:02:00Z',
    });
  });

  it('sums the regular containers and sidecars after initialization', () => {
    const withSidecar = pod({
      phase: 'Running',
      inits: [
        { ...terminated(0), restartCount: 5 },
        { ...running, started: true, restartCount: 1 },
      ],
      containers: [{ ...running, restartCount: 2 }, running],
    });
    withSidecar.spec!.initContainers![1]!.restartPolicy = 'Always';
    expect(summarizePod(withSidecar)).toMatchObject({ reason: 'Running', restarts: 3 });
    expect(summarizePod(withSidecar)).toMatchObject({ ready: 3, containers: 3 });
  });
});

interface State {
  phase: string;
  reason?: string;
  containers?: object[];
  inits?: object[];
  conditions?: string[];
  deleted?: boolean;
}

function pod({ phase, reason, containers = [], inits = [], ...rest }: State): Pod {
  const name = (status: object, i: number) => ({ name: `${i}`, restartCount: 0, ...status });
  return {
    metadata: rest.deleted ? { deletionTimestamp: '2025-01-01T00:00:00Z' } : {},
    spec: {
      containers: [{ name: '0' }, { name: '1' }],
      initContainers: inits.map((_, i) => ({ name: `${i}` })),
    },
    status: {
      phase,
      reason,
      conditions: rest.conditions?.map((type) => ({ type, status: 'True' })),
      containerStatuses: containers.map(name),
      initContainerStatuses: inits.map(name),
    },
  } as Pod;
}
