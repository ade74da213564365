import type { Pod } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { summarizePod } from './pod-status.ts';

const running = { state: { running: {} }, ready: true };
const waits = (reason: string) => ({ state: { waiting: { reason } } });
const ended = (exitCode: number, reason?: string, signal?: number) => ({
  state: { terminated: { exitCode, reason, signal } },
});

// Facts from kubernetes pkg/printers/internalversion/printers_test.go, TestPrintPod and its neighbours.
describe('the status of a Pod', () => {
  it.each([
    ['Pending', { phase: 'Pending' }, '0/2'],
    ['Running', { phase: 'Running', containers: [running, running] }, '2/2'],
    ['ContainerCreating', { phase: 'Pending', containers: [waits('ContainerCreating')] }, '0/2'],
    [
      'CrashLoopBackOff',
      { phase: 'Running', containers: [running, waits('CrashLoopBackOff')] },
      '1/2',
    ],
    ['Completed', { phase: 'Succeeded', containers: [ended(0, 'Completed')] }, '0/2'],
    ['Error', { phase: 'Failed', containers: [ended(1, 'Error'), running] }, '1/2'],
    ['ExitCode:3', { phase: 'Failed', containers: [ended(3)] }, '0/2'],
    ['Signal:9', { phase: 'Failed', containers: [ended(137, undefined, 9)] }, '0/2'],
    ['Evicted', { phase: 'Failed', reason: 'Evicted' }, '0/2'],
    ['NotReady', { phase: 'Running', containers: [ended(0, 'Completed'), running] }, '1/2'],
    [
      'Running',
      { phase: 'Running', containers: [ended(0, 'Completed'), running], conditions: ['Ready'] },
      '1/2',
    ],
    ['Terminating', { phase: 'Running', containers: [running, running], deleted: true }, '2/2'],
    [
      'Completed',
      { phase: 'Succeeded', containers: [ended(0, 'Completed')], deleted: true },
      '0/2',
    ],
    ['Unknown', { phase: 'Running', reason: 'NodeLost', deleted: true }, '0/2'],
    ['Init:0/2', { phase: 'Pending', inits: [waits('PodInitializing'), {}] }, '0/2'],
    ['Init:1/2', { phase: 'Pending', inits: [ended(0), { state: { running: {} } }] }, '0/2'],
    ['Init:Error', { phase: 'Pending', inits: [ended(1, 'Error'), {}] }, '0/2'],
    ['Init:ExitCode:1', { phase: 'Pending', inits: [ended(1), {}] }, '0/2'],
    ['Init:CrashLoopBackOff', { phase: 'Pending', inits: [waits('CrashLoopBackOff'), {}] }, '0/2'],
    [
      'PodInitializing',
      { phase: 'Pending', inits: [ended(0)], containers: [waits('PodInitializing')] },
      '0/2',
    ],
  ] as [string, State, string][])('is %s for %j', (reason, state, count) => {
    const summary = summarizePod(pod(state));
    expect(summary.reason).toBe(reason);
    expect(`${summary.ready}/${summary.containers}`).toBe(count);
  });

  it('tells that the scheduler has to wait for a gate', () => {
    const gated = pod({ phase: 'Pending' });
    gated.status!.conditions = [
      { type: 'PodScheduled', status: 'False', reason: 'SchedulingGated' },
    ];
    expect(summarizePod(gated).reason).toBe('SchedulingGated');
  });
});

describe('the restarts of a Pod', () => {
  const ago = (finishedAt: string) => ({ lastState: { terminated: { exitCode: 1, finishedAt } } });

  it('are those of its init containers while they run, with the last time of all', () => {
    const first = { ...ended(0), restartCount: 2, ...ago('2025-01-01T00:01:00Z') };
    const second = {
      ...waits('CrashLoopBackOff'),
      restartCount: 3,
      ...ago('2025-01-01T00:02:00Z'),
    };
    expect(summarizePod(pod({ phase: 'Pending', inits: [first, second] }))).toMatchObject({
      restarts: 5,
      restartedAt: '2025-01-01T00:02:00Z',
    });
  });

  it('are those of its containers afterwards, and of the init containers that go on running', () => {
    const beside = pod({
      phase: 'Running',
      inits: [
        { ...ended(0), restartCount: 5 },
        { ...running, started: true, restartCount: 1 },
      ],
      containers: [{ ...running, restartCount: 2 }, running],
    });
    beside.spec!.initContainers![1]!.restartPolicy = 'Always';
    expect(summarizePod(beside)).toMatchObject({ reason: 'Running', restarts: 3 });
    expect(summarizePod(beside)).toMatchObject({ ready: 3, containers: 3 });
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

function pod({ phase, reason, containers = [], inits = [], ...more }: State): Pod {
  const name = (status: object, i: number) => ({ name: `${i}`, restartCount: 0, ...status });
  return {
    metadata: more.deleted ? { deletionTimestamp: '2025-01-01T00:00:00Z' } : {},
    spec: {
      containers: [{ name: '0' }, { name: '1' }],
      initContainers: inits.map((_, i) => ({ name: `${i}` })),
    },
    status: {
      phase,
      reason,
      conditions: more.conditions?.map((type) => ({ type, status: 'True' })),
      containerStatuses: containers.map(name),
      initContainerStatuses: inits.map(name),
    },
  } as Pod;
}
