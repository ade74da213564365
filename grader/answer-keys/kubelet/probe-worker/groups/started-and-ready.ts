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
  const flags = (
    types: ProbeType[],
    results: Parameters<typeof createResultLookup>[0],
    state = running,
  ) => {
    const probes = Object.fromEntries(types.map((type) => [`${type}Probe`, {}]));
    const actual = withProbeResults(
      { name: 'app', ...probes },
      status(state),
      createResultLookup(results),
    );
    return { started: actual.started, ready: actual.ready };
  };

  it('marks a running container without probes as started and ready (rules 12 and 13)', () => {
    expect(flags([], {})).toEqual({ started: true, ready: true });
    expect(flags([], {}, { running: {} }), 'Without startedAt').toEqual({
      started: true,
      ready: true,
    });
  });

  it("marks a container that isn't running as neither started nor ready (rules 12 and 13)", () => {
    const all = { startup: S, readiness: S } as const;
    expect(flags([], {}, waiting), 'Without probes').toEqual({ started: false, ready: false });
    expect(flags(['startup', 'readiness'], all, terminated)).toEqual({
      started: false,
      ready: false,
    });
    const done = { terminated: { exitCode: 0 } };
    expect(flags([], {}, done), 'Exit code 0').toEqual({ started: false, ready: false });
    const { state: _, ...stateless } = status();
    const actual = withProbeResults({ name: 'app' }, stateless, createResultLookup({}));
    expect({ started: actual.started, ready: actual.ready }, 'No state').toEqual({
      started: false,
      ready: false,
    });
  });

  it('sets started only once the startup probe succeeds (rule 12)', () => {
    expect(flags(['startup'], { startup: S }), 'success').toEqual({ started: true, ready: true });
    expect(flags(['startup'], { startup: 'unknown' }), 'unknown').toEqual({
      started: false,
      ready: false,
    });
    expect(flags(['startup'], { startup: F }), 'failure').toEqual({ started: false, ready: false });
    expect(flags(['startup'], {}), 'No result yet').toEqual({ started: false, ready: false });
  });

  it('sets ready only once the readiness probe succeeds (rule 13)', () => {
    expect(flags(['readiness'], { readiness: S }), 'success').toEqual({
      started: true,
      ready: true,
    });
    expect(flags(['readiness'], { readiness: F }), 'failure').toEqual({
      started: true,
      ready: false,
    });
    expect(flags(['readiness'], {}), 'No result yet').toEqual({ started: true, ready: false });
  });

  it("isn't ready before it has started, and ignores liveness (rule 13)", () => {
    const unstarted = { startup: 'unknown', readiness: S } as const;
    expect(flags(['startup', 'readiness'], unstarted)).toEqual({ started: false, ready: false });
    expect(flags(['liveness'], { liveness: F }), 'A failed liveness probe').toEqual({
      started: true,
      ready: true,
    });
  });

  it("keeps all other fields and doesn't modify the argument (rule 13)", () => {
    const input = { ...status(), lastState: terminated, started: false, ready: false };
    const actual = withProbeResults({ name: 'app' }, input, createResultLookup({}));
    expect(actual).toEqual({ ...input, started: true, ready: true });
    const { args } = copyBack(withProbeResults, { name: 'app' }, input, createResultLookup({}));
    expect(args[1], 'The argument after the call').toEqual(input);
  });
}
