import type { ContainerStatus, ProbeType } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { withProbeResults } from '#exercise/kubelet/probe-worker';
import { copyBack } from '#suite';
import { running, terminated, waiting } from '../pods.ts';
import { F, S } from './harness.ts';

export function testStartedAndReady(): void {
  describe('Started and ready', startedAndReadyTests);
}

function startedAndReadyTests(): void {
  const containerID = 'containerd://4f1a';
  /** The container's status from the previous sync. */
  const status = (state = running): ContainerStatus => ({
    name: 'app',
    containerID,
    image: '',
    imageID: '',
    restartCount: 2,
    state,
    started: true,
    ready: true,
  });
  const createResultLookup =
    (results: Partial<Record<ProbeType, 'success' | 'failure' | 'unknown'>>) =>
    (type: ProbeType, id: string) =>
      id === containerID ? results[type] : undefined;

  const update = (
    types: ProbeType[],
    results: Parameters<typeof createResultLookup>[0],
    state = running,
  ) => {
    const probes = Object.fromEntries(types.map((type) => [`${type}Probe`, {}]));
    return withProbeResults({ name: 'app', ...probes }, status(state), createResultLookup(results));
  };

  it('marks a running container without probes as started and ready (rules 12 and 13)', () => {
    expectFlags(
      update([], {}),
      { started: true, ready: true },
      'The container is running and has no probes.',
    );
    expectFlags(
      update([], {}, { running: {} }),
      { started: true, ready: true },
      'The container is running, though it has no startedAt.',
    );
  });

  it("marks a container that isn't running as neither started nor ready (rules 12 and 13)", () => {
    const all = { startup: S, readiness: S } as const;
    expectFlags(
      update([], {}, waiting),
      { started: false, ready: false },
      'The container is waiting and has no probes.',
    );
    expectFlags(
      update(['startup', 'readiness'], all, terminated),
      { started: false, ready: false },
      'The container has terminated, though both of its probes last succeeded.',
    );
    const done = { terminated: { exitCode: 0 } };
    expectFlags(
      update([], {}, done),
      { started: false, ready: false },
      'The container has terminated with exit code 0.',
    );
    const { state: _, ...stateless } = status();
    const actual = withProbeResults({ name: 'app' }, stateless, createResultLookup({}));
    expectFlags(actual, { started: false, ready: false }, 'The status has no state.');
  });

  it('sets started only once the startup probe succeeds (rule 12)', () => {
    expectFlags(
      update(['startup'], { startup: S }),
      { started: true, ready: true },
      'The only probe is a startupProbe, and its result is success.',
    );
    expectFlags(
      update(['startup'], { startup: 'unknown' }),
      { started: false, ready: false },
      'The only probe is a startupProbe, and its result is unknown.',
    );
    expectFlags(
      update(['startup'], { startup: F }),
      { started: false, ready: false },
      'The only probe is a startupProbe, and its result is failure.',
    );
    expectFlags(
      update(['startup'], {}),
      { started: false, ready: false },
      'The only probe is a startupProbe, and it has no result yet.',
    );
  });

  it('sets ready only once the readiness probe succeeds (rule 13)', () => {
    expectFlags(
      update(['readiness'], { readiness: S }),
      { started: true, ready: true },
      'The only probe is a readinessProbe, and its result is success.',
    );
    expectFlags(
      update(['readiness'], { readiness: F }),
      { started: true, ready: false },
      'The only probe is a readinessProbe, and its result is failure.',
    );
    expectFlags(
      update(['readiness'], {}),
      { started: true, ready: false },
      'The only probe is a readinessProbe, and it has no result yet.',
    );
  });

  it("isn't ready before it has started, and ignores liveness (rule 13)", () => {
    const unstarted = { startup: 'unknown', readiness: S } as const;
    expectFlags(
      update(['startup', 'readiness'], unstarted),
      { started: false, ready: false },
      'The readiness result is success, but the startup result is unknown.',
    );
    expectFlags(
      update(['liveness'], { liveness: F }),
      { started: true, ready: true },
      'The only probe is a livenessProbe, and its result is failure.',
    );
  });

  it("keeps all other fields and doesn't modify the argument (rule 13)", () => {
    const input = { ...status(), lastState: terminated, started: false, ready: false };
    const actual = withProbeResults({ name: 'app' }, input, createResultLookup({}));
    expect(actual, 'The container is running and has no probes.').toEqual({
      ...input,
      started: true,
      ready: true,
    });
    const { args } = copyBack(withProbeResults, { name: 'app' }, input, createResultLookup({}));
    expect(args[1], 'Compared: the status argument after the call').toEqual(input);
  });
}

function expectFlags(
  actual: ContainerStatus,
  { started, ready }: { started: boolean; ready: boolean },
  note: string,
): void {
  expect(actual.started, `Rule 12: ${note} Compared: started in the returned status`).toBe(started);
  expect(actual.ready, `Rule 13: ${note} Compared: ready in the returned status`).toBe(ready);
}
