import { ApiError } from 'course/kit';
import { expect, it } from 'vitest';
import { AutoscalerHarness } from '../harness.ts';
import { HorizontalPodAutoscalerController } from '../reference.ts';

const start = (replicas: number, spec = {}) =>
  new AutoscalerHarness(HorizontalPodAutoscalerController, replicas, spec);

it('reports the current metrics and conditions in the status', () => {
  const harness = start(3);
  harness.load = 1500;
  harness.sync();
  expect(harness.status).toMatchObject({ currentReplicas: 3, desiredReplicas: 3 });
  expect(harness.status.currentMetrics).toEqual([
    {
      type: 'Resource',
      resource: { name: 'cpu', current: { averageUtilization: 50, averageValue: '500m' } },
    },
  ]);
  expect(harness.conditions).toEqual([
    'AbleToScale=True ReadyForNewScale',
    'ScalingActive=True ValidMetricFound',
    'ScalingLimited=False DesiredWithinRange',
  ]);
});

it("doesn't write the status when nothing has changed", () => {
  const harness = start(3);
  harness.load = 1500;
  harness.sync();
  harness.cluster.takeWrites();
  harness.runForMinutes(2);
  expect(harness.cluster.takeWrites()).toEqual([]);
});

it('records an event when it scales, and patches only the replica count', () => {
  const harness = start(3);
  harness.load = 3000;
  harness.sync();
  expect(harness.cluster.told).toEqual([
    {
      about: 'HorizontalPodAutoscaler default/web',
      type: 'Normal',
      reason: 'SuccessfulRescale',
      message: 'New size: 6; reason: cpu resource utilization (percentage of request) above target',
    },
  ]);
  expect(harness.status.lastScaleTime).toBeDefined();
  const [write] = harness.cluster.takeWrites();
  expect(write).toMatchObject({ verb: 'patch', body: { patch: { spec: { replicas: 6 } } } });
});

it.each([
  [{ maxReplicas: 4 }, 3000, 4, 'TooManyReplicas'],
  [{ maxReplicas: 100 }, 30_000, 6, 'ScaleUpLimit'],
  [{ minReplicas: 4 }, 1500, 4, 'TooFewReplicas'],
])(
  'limits %j under a load of %i to %i replicas, with reason %s',
  (spec, load, replicas, reason) => {
    const harness = start(3, spec);
    harness.load = load;
    harness.sync();
    expect(harness.replicas).toBe(replicas);
    expect(harness.conditions).toContain(`ScalingLimited=True ${reason}`);
  },
);

it('disables scaling for a workload with 0 replicas', () => {
  const harness = start(0);
  harness.sync();
  expect(harness.replicas).toBe(0);
  expect(harness.conditions).toContain('ScalingActive=False ScalingDisabled');
});

it('reports missing metrics only once', () => {
  const harness = start(3);
  harness.load = undefined;
  harness.runForMinutes(2);
  expect(harness.conditions).toContain('ScalingActive=False FailedGetResourceMetric');
  expect(harness.cluster.told.map(({ message }) => message)).toEqual([
    'the HPA was unable to compute the replica count: failed to get cpu utilization: unable to get metrics for resource cpu: no metrics returned from resource metrics API',
  ]);
});

it('reports a missing scale target, and scales it once it exists', () => {
  const harness = start(3, { scaleTargetRef: { kind: 'Deployment', name: 'db' } });
  harness.sync();
  expect(harness.conditions).toEqual(['AbleToScale=False FailedGetScale']);
  const labels = { app: 'db' };
  const template = { metadata: { labels }, spec: { containers: [] } };
  const spec = { replicas: 20, selector: { matchLabels: labels }, template };
  harness.cluster.server.create('deployments', { metadata: { name: 'db' }, spec });
  harness.sync();
  expect(harness.conditions[0]).toBe('AbleToScale=True SucceededRescale');
});

it('sets a condition and rethrows when the scale update is rejected', () => {
  const harness = start(3);
  harness.load = 3000;
  const error = new ApiError({ code: 403, reason: 'Forbidden', message: 'no' });
  harness.cluster.fail({ verb: 'patch', resource: 'deployments', error });
  expect(() => harness.sync()).toThrow('no');
  expect(harness.conditions).toEqual(['AbleToScale=False FailedUpdateScale']);
  expect(harness.replicas).toBe(3);
});

it('honors a custom stabilization window', () => {
  const behavior = { scaleDown: { stabilizationWindowSeconds: 30 } };
  const harness = start(3, { behavior });
  harness.runForMinutes(0.5);
  expect(harness.replicas).toBe(3);
  harness.runForMinutes(0.5);
  expect(harness.replicas).toBe(1);
});

it('scales down without waiting if the stabilization window is 0', () => {
  const harness = start(3, { behavior: { scaleDown: { stabilizationWindowSeconds: 0 } } });
  harness.runForMinutes(0.5);
  expect(harness.replicas).toBe(1);
});

it("doesn't scale down right after a restart", () => {
  const harness = start(3);
  harness.runForMinutes(4);
  harness.restart();
  harness.runForMinutes(4);
  expect(harness.replicas).toBe(3);
});

it('keeps a status entry for a failing metric, which blocks scaling down but not up', () => {
  const target = { type: 'Utilization', averageUtilization: 50 };
  const metrics = ['memory', 'cpu'].map((name) => {
    return { type: 'Resource', resource: { name, target } };
  });
  const harness = start(3, { metrics, behavior: { scaleDown: { stabilizationWindowSeconds: 0 } } });
  harness.load = 300;
  harness.runForMinutes(1);
  expect(harness.status.currentMetrics?.map(({ resource }) => resource?.name)).toEqual([
    undefined,
    'cpu',
  ]);
  expect([harness.replicas, harness.status.conditions?.[1]?.message]).toEqual([
    3,
    'the HPA was unable to compute the replica count: failed to get memory utilization: missing request for memory in container web of Pod web-0',
  ]);
  harness.load = 3000;
  harness.sync();
  expect(harness.replicas).toBe(6);
});
