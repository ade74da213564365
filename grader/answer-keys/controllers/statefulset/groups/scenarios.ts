import { expect, it } from 'vitest';
import { planPods, revisionFor } from '#exercise/controllers/statefulset';
import { World } from '../world.ts';

/** Runs end-to-end scenarios in which the provided controller calls the learner's functions. */
export function testScenarios(): void {
  const start = (spec: Parameters<World['create']>[0]) => {
    const world = new World({ planPods, revisionFor });
    world.create(spec);
    return world;
  };

  it('creates a StatefulSet, replaces a Pod, scales down and reuses the disks', () => {
    const world = start({ replicas: 3 });
    expect(world.settle()).toEqual(['create web-0', 'create web-1', 'create web-2']);
    world.delete('web-1');
    expect(world.settle(), 'You delete web-1').toEqual(['create web-1']);
    world.update({ replicas: 1 });
    expect(world.settle(), 'You scale to 1 Pod').toEqual(['delete web-2', 'delete web-1']);
    expect(world.claims).toEqual(['disk-web-0', 'disk-web-1', 'disk-web-2']);
    world.update({ replicas: 2 });
    expect(world.settle(), 'You scale to 2 Pods').toEqual(['create web-1']);
    expect(world.claims).toHaveLength(3);
  });

  it('never duplicates a Pod that is stuck terminating on an unreachable node', () => {
    const world = start({ replicas: 2 });
    world.settle();
    world.delete('web-0');
    expect(world.runController(), 'The kubelet running web-0 has stopped reporting').toEqual([]);
    world.cluster.clock.advance(3_600_000);
    expect(world.runController(), 'An hour later').toEqual([]);
    world.delete('web-0', 'by force');
    expect(world.settle(), 'You make sure that web-0 has stopped, and force-delete it').toEqual([
      'create web-0',
    ]);
  });

  it('tries a new image on one Pod, then rolls it out to all', () => {
    const world = start({ replicas: 3 });
    world.settle();
    world.update({ image: 'new', updateStrategy: { rollingUpdate: { partition: 2 } } });
    expect(world.settle()).toEqual(['delete web-2', 'create web-2']);
    expect(world.pods).toEqual(['web-0 old', 'web-1 old', 'web-2 new']);
    world.delete('web-0');
    world.settle();
    expect(world.pods, 'You delete web-0').toEqual(['web-0 old', 'web-1 old', 'web-2 new']);
    world.update({ updateStrategy: { rollingUpdate: { partition: 0 } } });
    world.settle();
    expect(world.pods, 'partition is 0').toEqual(['web-0 new', 'web-1 new', 'web-2 new']);
  });
}
