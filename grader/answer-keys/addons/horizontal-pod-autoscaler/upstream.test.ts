import { formatTime, type Pod } from 'course/kit';
import { describe, expect, it } from 'vitest';
import {
  type LoadSources,
  type PodMeasurement,
  podLoads,
} from '../../../../libraries/kit/autoscaling/pod-load.ts';
import { AutoscalerHarness } from './harness.ts';
import { minute } from './objects.ts';
import {
  HorizontalPodAutoscalerController,
  limitReplicas,
  replicasForMetric,
  ScaleDownWindow,
} from './reference.ts';
import {
  averageCases,
  limitCases,
  type PodCase,
  type ReplicaCase,
  startingCases,
  syncCases,
  utilizationCases,
  windowCases,
} from './upstream-cases.ts';

const now = Date.parse('2025-01-01T00:00:00Z');
const ago = (seconds: number) => formatTime(now - seconds * 1000);
/** The upstream tests use shorter delays than a real cluster. */
const delays = { startingMs: 120_000, firstReadyMs: 10_000 };
const longAgo = '2020-01-01T00:00:00Z';

describe('the reference solution agrees with the Kubernetes tests', () => {
  for (const testCase of utilizationCases)
    it(testCase.origin.join(', '), () => {
      const target = { type: 'Utilization', value: testCase.target } as const;
      const loads = toPodLoads(testCase, 'cpu', target);
      expect(replicasForMetric(testCase.current, loads, target)).toBe(testCase.expected);
    });

  for (const testCase of averageCases)
    it(testCase.origin.join(', '), () => {
      const target = { type: 'AverageValue', value: testCase.target } as const;
      const loads = toPodLoads(testCase, 'memory', target);
      expect(replicasForMetric(testCase.current, loads, target)).toBe(testCase.expected);
    });

  it('replica_calculator_test.go, TestReplicaCalcComputedToleranceAlgImplementation', () => {
    const requests = [400, 200, 310, 290, 302, 298, 301, 299, 300, 300];
    const loads = requests.map((requested) => ({
      used: 150,
      requested,
      worstCase: requested,
      isStarting: false,
    }));
    expect(replicasForMetric(10, loads, { type: 'Utilization', value: 56 })).toBe(9);
    expect(replicasForMetric(10, loads, { type: 'Utilization', value: 55 })).toBe(10);
  });

  it('replica_calculator_test.go, TestReplicaCalcEmptyCPURequest', () => {
    const pod: Pod = { metadata: { name: 'a' }, spec: { containers: [{ name: 'c' }] } };
    const target = { type: 'Utilization', value: 100 } as const;
    const sources = { pods: [pod], measurements: [], resource: 'cpu', target, now };
    expect(() => podLoads(sources)).toThrow('missing request for cpu in container c of Pod a');
  });

  for (const {
    description,
    resource = 'cpu',
    startedAgo,
    ready,
    measured,
    expected,
  } of startingCases)
    it(`replica_calculator_test.go, TestGroupPods: ${description}`, () => {
      const condition = ready && {
        type: 'Ready',
        status: ready[0],
        lastTransitionTime: ago(ready[1]),
      };
      const pod: Pod = {
        metadata: { name: 'a' },
        status: {
          phase: 'Running',
          ...(startedAgo !== undefined && { startTime: ago(startedAgo) }),
          ...(condition && { conditions: [condition] }),
        },
      };
      const measurements = measured
        ? [measurement('a', 1, resource, ago(measured.ago), `${measured.window}s`)]
        : [];
      const target = { type: 'AverageValue', value: 1 } as const;
      const [load] = podLoads({ pods: [pod], measurements, resource, target, now, ...delays });
      expect([load!.isStarting, load!.used]).toEqual([expected, measured ? 1 : undefined]);
    });

  for (const { description, history, wanted, expected } of windowCases)
    it(`horizontal_test.go, TestNormalizeDesiredReplicas: ${description}`, () => {
      const window = new ScaleDownWindow(0, now - 10 * minute);
      for (const [replicas, minutes] of history)
        window.highest(replicas, now - minutes * minute, 5 * minute);
      expect(window.highest(wanted, now, 5 * minute)).toBe(expected);
    });

  for (const { description, current, wanted, bounds, expected } of limitCases)
    it(`horizontal_test.go, TestConvertDesiredReplicasWithRules: ${description}`, () => {
      const [minReplicas, maxReplicas] = bounds;
      expect(limitReplicas(current, wanted, { minReplicas, maxReplicas })).toBe(expected);
    });

  for (const { origin, replicas, bounds, target, load, expected, reason } of syncCases)
    it(origin.join(', '), () => {
      const [minReplicas, maxReplicas] = bounds;
      const metricTarget = { type: 'Utilization', averageUtilization: target };
      const harness = new AutoscalerHarness(HorizontalPodAutoscalerController, replicas, {
        minReplicas,
        maxReplicas,
        metrics: [{ type: 'Resource', resource: { name: 'cpu', target: metricTarget } }],
      });
      harness.load = load;
      harness.sync();
      expect([harness.replicas, harness.conditions[0]]).toEqual([
        expected,
        `AbleToScale=True ${reason}`,
      ]);
    });
});

function toPodLoads({ pods }: ReplicaCase, resource: string, target: LoadSources['target']) {
  const names = pods.map((_, i) => `pod-${i}`);
  const measurements = pods.flatMap(([used], i) =>
    used === '-' ? [] : [measurement(names[i]!, used, resource, ago(0), '60s')],
  );
  return podLoads({
    pods: pods.map((testCase, i) => toPod(names[i]!, testCase)),
    measurements,
    resource,
    target,
    now,
    ...delays,
  });
}

function toPod(name: string, [, podState]: PodCase): Pod {
  const state: string = podState ?? '';
  const isNew = state.startsWith('new');
  const lastTransitionTime = isNew ? ago(0) : longAgo;
  const status = state.endsWith('unready') ? 'False' : 'True';
  const resources = { requests: { cpu: '1', memory: '1Gi' } };
  const phase = { failed: 'Failed', pending: 'Pending' }[state] ?? 'Running';
  return {
    metadata: { name, ...(state === 'deleted' && { deletionTimestamp: ago(0) }) },
    spec: { containers: [{ name: 'c', resources }] },
    status: {
      phase,
      startTime: isNew ? ago(0) : longAgo,
      conditions: [{ type: 'Ready', status, lastTransitionTime }],
    },
  };
}

function measurement(
  name: string,
  used: number,
  resource: string,
  timestamp: string,
  window: string,
): PodMeasurement {
  const usage = { [resource]: `${used}m` };
  return { metadata: { name }, timestamp, window, containers: [{ name: 'c', usage }] };
}
