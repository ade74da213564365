import { expect, it } from 'vitest';
import { planPods, revisionFor } from '#exercise/controllers/statefulset';
import { World } from '../world.ts';

const writes = "Compared: the controller's requests for Pods";
const images = 'Compared: each Pod and its image';
const claims = 'Compared: the PersistentVolumeClaims';

/** Runs end-to-end scenarios in which the provided controller calls the learner's functions. */
export function testScenarios(): void {
  const start = (spec: Parameters<World['create']>[0]) => {
    const world = new World({ planPods, revisionFor });
    world.create(spec);
    return world;
  };

  it('creates a StatefulSet, replaces a Pod, scales down and reuses the disks', () => {
    const world = start({ replicas: 3 });
    expect(world.settle(), `Rule 7: A new StatefulSet wants 3 Pods. ${writes}`).toEqual([
      'create web-0',
      'create web-1',
      'create web-2',
    ]);
    world.delete('web-1');
    expect(world.settle(), `Rule 7: A user deletes web-1. ${writes}`).toEqual(['create web-1']);
    world.update({ replicas: 1 });
    expect(world.settle(), `Rule 9: A user scales from 3 Pods to 1. ${writes}`).toEqual([
      'delete web-2',
      'delete web-1',
    ]);
    expect(world.claims, claims).toEqual(['disk-web-0', 'disk-web-1', 'disk-web-2']);
    world.update({ replicas: 2 });
    expect(world.settle(), `Rule 7: A user scales from 1 Pod to 2. ${writes}`).toEqual([
      'create web-1',
    ]);
    expect(world.claims, claims).toHaveLength(3);
  });

  it('never duplicates a Pod that is stuck terminating on an unreachable node', () => {
    const world = start({ replicas: 2 });
    world.settle();
    world.delete('web-0');
    expect(
      world.runController(),
      `Rules 4 and 7: Pod web-0 is stuck terminating. ${writes}`,
    ).toEqual([]);
    world.cluster.clock.advance(3_600_000);
    expect(
      world.runController(),
      `Rules 4 and 7: Pod web-0 has been terminating for an hour. ${writes}`,
    ).toEqual([]);
    world.delete('web-0', 'by force');
    expect(world.settle(), `Rule 7: A user force-deletes web-0. ${writes}`).toEqual([
      'create web-0',
    ]);
  });

  it('tries a new image on one Pod, then rolls it out to all', () => {
    const world = start({ replicas: 3 });
    world.settle();
    world.update({ image: 'new', updateStrategy: { rollingUpdate: { partition: 2 } } });
    expect(
      world.settle(),
      `Rules 11 and 12: The image changes, with partition 2. ${writes}`,
    ).toEqual(['delete web-2', 'create web-2']);
    expect(world.pods, `Rule 14: The image changes, with partition 2. ${images}`).toEqual([
      'web-0 old',
      'web-1 old',
      'web-2 new',
    ]);
    world.delete('web-0');
    world.settle();
    expect(
      world.pods,
      `Rule 14: A user deletes web-0, which partition 2 covers. ${images}`,
    ).toEqual(['web-0 old', 'web-1 old', 'web-2 new']);
    world.update({ updateStrategy: { rollingUpdate: { partition: 0 } } });
    world.settle();
    expect(world.pods, `Rules 11 and 14: A user lowers partition to 0. ${images}`).toEqual([
      'web-0 new',
      'web-1 new',
      'web-2 new',
    ]);
  });
}
