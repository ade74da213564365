import { ApiError } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { now, pod, revisions, web } from './objects.ts';
import * as reference from './reference.ts';
import {
  availabilityCases,
  minReadyCases,
  nameCases,
  parallelCases,
  readyCases,
  type ScaleCase,
  scaleCases,
  updateCases,
} from './upstream-cases.ts';
import { World } from './world.ts';

const { needOf, ordinalOf, planPods } = reference;
const policies = ['OrderedReady', 'Parallel'];
const serverError = new ApiError({
  code: 500,
  reason: 'InternalError',
  message: 'API server failed',
});

describe('the reference solution passes the upstream Kubernetes tests', () => {
  it.each(nameCases)('TestGetParentNameAndOrdinal: %s', (name, ordinal) => {
    expect(ordinalOf(pod(name))).toBe(ordinal);
  });

  it.each(readyCases)('TestIsRunningAndReady: $about', ({ phase, ready, healthy }) => {
    const { status, ...built } = pod('foo-1', ready ? 'ready' : 'starting');
    const observed = { ...built, ...(phase && { status: { ...status, phase } }) };
    expect(needOf(web(3), observed, now)).toBe(healthy ? 'nothing' : 'wait');
  });

  it.each(availabilityCases)(
    'TestStatefulSetAvailability: $about',
    ({ readyForSeconds, available }) => {
      const built = pod('foo-0', 'ready', { readyForSeconds });
      const need = needOf(web(1, { minReadySeconds: 3600 }), built, now);
      expect(need).toBe(available ? 'nothing' : 'wait');
    },
  );

  for (const podManagementPolicy of policies) {
    it.each(scaleCases)(`TestStatefulSetControl: $test, ${podManagementPolicy}`, (testCase) => {
      const world = new World(reference);
      if (testCase.rejectedVerb === 'create')
        world.cluster.fail({ verb: 'create', resource: 'pods', nth: 2, error: serverError });
      world.create({ ...testCase.spec, podManagementPolicy });
      settleWithRetries(world);
      injectFailures(world, testCase);
      if (testCase.scaleTo !== undefined) world.update({ replicas: testCase.scaleTo });
      settleWithRetries(world);
      expect(world.pods).toEqual(testCase.ordinals.map((ordinal) => `web-${ordinal} old`));
    });

    it.each(updateCases)(`$test: from $from to $to, ${podManagementPolicy}`, (testCase) => {
      const { strategy, from, to, images, next, finalImages } = testCase;
      const world = new World(reference);
      const getImages = () => world.pods.map((text) => text.split(' ')[1]).join(' ');
      world.create({
        replicas: from,
        podManagementPolicy,
        ...(strategy && { updateStrategy: strategy }),
      });
      world.settle();
      world.update({ image: 'new', replicas: to });
      world.settle();
      expect(getImages()).toBe(images);
      if (!next) return;
      if (next === 'roll back') world.update({ image: 'old' });
      else {
        world.update({ replicas: 0 });
        world.settle();
        world.update({ replicas: to });
      }
      world.settle();
      expect(getImages()).toBe(finalImages);
    });
  }

  it.each(parallelCases)('TestParallelScale: from %i to %i', (from, to) => {
    const pods = Array.from({ length: from }, (_, ordinal) => pod(`web-${ordinal}`));
    const set = web(to, { podManagementPolicy: 'Parallel' });
    const plan = planPods(set, pods, revisions.new, now);
    expect([plan.create.length, plan.delete.length]).toEqual([
      Math.max(0, to - from),
      Math.max(0, from - to),
    ]);
  });

  it.each(minReadyCases)('$test: ready for $readyForSeconds s', (testCase) => {
    const { spec, pods, readyForSeconds, plan } = testCase;
    const old = { revision: revisions.old, readyForSeconds };
    const built = Array.from({ length: pods }, (_, i) => pod(`web-${i}`, 'ready', old));
    const { replicas, ...overrides } = spec;
    expect(planPods(web(replicas, overrides), built, revisions.new, now)).toEqual(plan);
  });
});

/** Injects the case's failures: lost Pods, a finished Pod, or a rejected delete. */
function injectFailures(
  world: World,
  { lostOrdinals = [], terminalPhase, rejectedVerb }: ScaleCase,
): void {
  const { server } = world.cluster;
  for (const ordinal of lostOrdinals)
    server.delete('pods', 'default', `web-${ordinal}`, { gracePeriodSeconds: 0 });
  if (terminalPhase) {
    const first = server.get('pods', 'default', 'web-0');
    server.updateStatus('pods', { ...first, status: { ...first.status, phase: terminalPhase } });
  }
  if (rejectedVerb === 'delete')
    world.cluster.fail({ verb: 'delete', resource: 'pods', nth: 1, error: serverError });
}

/** Settles the cluster, advancing the clock so that the queue also retries rejected requests. */
function settleWithRetries(world: World): void {
  for (let round = 0; round < 3; round++) {
    world.settle();
    world.cluster.clock.advance(60_000);
  }
}
