import { ApiError } from 'course/kit';
import { expect, it } from 'vitest';
import { HorizontalPodAutoscalerController } from '../reference.ts';
import { World } from '../world.ts';

const start = (replicas: number, spec = {}) =>
  new World(HorizontalPodAutoscalerController, replicas, spec);

it('the status says what was measured, and how the number came about', () => {
  const world = start(3);
  world.load = 1500;
  world.look();
  expect(world.status).toMatchObject({ currentReplicas: 3, desiredReplicas: 3 });
  expect(world.status.currentMetrics).toEqual([
    {
      type: 'Resource',
      resource: { name: 'cpu', current: { averageUtilization: 50, averageValue: '500m' } },
    },
  ]);
  expect(world.conditions).toEqual([
    'AbleToScale=True ReadyForNewScale',
    'ScalingActive=True ValidMetricFound',
    'ScalingLimited=False DesiredWithinRange',
  ]);
});

it('it writes only what is new', () => {
  const world = start(3);
  world.load = 1500;
  world.look();
  world.cluster.takeWrites();
  world.pass(2);
  expect(world.cluster.takeWrites()).toEqual([]);
});

it('it tells why it scales, and changes nothing but the size', () => {
  const world = start(3);
  world.load = 3000;
  world.look();
  expect(world.cluster.told).toEqual([
    {
      about: 'HorizontalPodAutoscaler default/web',
      type: 'Normal',
      reason: 'SuccessfulRescale',
      message: 'New size: 6; reason: cpu resource utilization (percentage of request) above target',
    },
  ]);
  expect(world.status.lastScaleTime).toBeDefined();
  const [write] = world.cluster.takeWrites();
  expect(write).toMatchObject({ verb: 'patch', body: { patch: { spec: { replicas: 6 } } } });
});

it.each([
  [{ maxReplicas: 4 }, 3000, 4, 'TooManyReplicas'],
  [{ maxReplicas: 100 }, 30_000, 6, 'ScaleUpLimit'],
  [{ minReplicas: 4 }, 1500, 4, 'TooFewReplicas'],
])('%j and a load of %i: %i replicas, %s', (spec, load, replicas, reason) => {
  const world = start(3, spec);
  world.load = load;
  world.look();
  expect(world.replicas).toBe(replicas);
  expect(world.conditions).toContain(`ScalingLimited=True ${reason}`);
});

it('a workload without replicas is switched off', () => {
  const world = start(0);
  world.look();
  expect(world.replicas).toBe(0);
  expect(world.conditions).toContain('ScalingActive=False ScalingDisabled');
});

it('without numbers it says so once', () => {
  const world = start(3);
  world.load = undefined;
  world.pass(2);
  expect(world.conditions).toContain('ScalingActive=False FailedGetResourceMetric');
  expect(world.cluster.told.map(({ message }) => message)).toEqual([
    'the HPA was unable to compute the replica count: failed to get cpu utilization: unable to get metrics for resource cpu: no metrics returned from resource metrics API',
  ]);
});

it('a target that does not exist is told, and found when it comes', () => {
  const world = start(3, { scaleTargetRef: { kind: 'Deployment', name: 'db' } });
  world.look();
  expect(world.conditions).toEqual(['AbleToScale=False FailedGetScale']);
  const labels = { app: 'db' };
  const template = { metadata: { labels }, spec: { containers: [] } };
  const spec = { replicas: 20, selector: { matchLabels: labels }, template };
  world.cluster.server.create('deployments', { metadata: { name: 'db' }, spec });
  world.look();
  expect(world.conditions[0]).toBe('AbleToScale=True SucceededRescale');
});

it('a refused change is told and thrown', () => {
  const world = start(3);
  world.load = 3000;
  const error = new ApiError({ code: 403, reason: 'Forbidden', message: 'no' });
  world.cluster.fail({ verb: 'patch', resource: 'deployments', error });
  expect(() => world.look()).toThrow('no');
  expect(world.conditions).toEqual(['AbleToScale=False FailedUpdateScale']);
  expect(world.replicas).toBe(3);
});

it('another window can be asked for', () => {
  const behavior = { scaleDown: { stabilizationWindowSeconds: 30 } };
  const world = start(3, { behavior });
  world.pass(0.5);
  expect(world.replicas).toBe(3);
  world.pass(0.5);
  expect(world.replicas).toBe(1);
});

it('a controller that is restarted removes nothing at first', () => {
  const world = start(3);
  world.pass(4);
  world.restart();
  world.pass(4);
  expect(world.replicas).toBe(3);
});

it('a metric without numbers has its place in the status, and keeps Pods from going', () => {
  const target = { type: 'Utilization', averageUtilization: 50 };
  const metrics = ['memory', 'cpu'].map((name) => {
    return { type: 'Resource', resource: { name, target } };
  });
  const world = start(3, { metrics, behavior: { scaleDown: { stabilizationWindowSeconds: 0 } } });
  world.load = 300;
  world.pass(1);
  expect(world.status.currentMetrics?.map(({ resource }) => resource?.name)).toEqual([
    undefined,
    'cpu',
  ]);
  expect([world.replicas, world.status.conditions?.[1]?.message]).toEqual([
    3,
    'the HPA was unable to compute the replica count: failed to get memory utilization: missing request for memory in container web of Pod web-0',
  ]);
  world.load = 3000;
  world.look();
  expect(world.replicas).toBe(6);
});
