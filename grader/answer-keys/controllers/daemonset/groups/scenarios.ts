import { expect, it } from 'vitest';
import { pinToNode } from '#exercise/controllers/daemonset';
import { callPlanPods, callPodsToReplace } from '../logged-calls.ts';
import { node } from '../objects.ts';
import { World } from '../world.ts';

const images = "Compared: each Pod's node and image";

/** Runs end-to-end scenarios that use all of the learner's functions together. */
export function testScenarios(): void {
  const createWorld = (...nodes: string[]) =>
    new World({ planPods: callPlanPods, pinToNode, podsToReplace: callPodsToReplace }, ...nodes);

  it('creates one Pod per node, even with a slow scheduler (rules 8 and 11)', () => {
    const world = createWorld('n1', 'n2', 'n3');
    for (let sync = 0; sync < 3; sync++) world.sync();
    world.schedule();
    world.runKubelets();
    expect(world.pods, `Three syncs run before any Pod is scheduled. ${images}`).toEqual([
      'n1 has v1',
      'n2 has v1',
      'n3 has v1',
    ]);
  });

  it('keeps up as nodes are added, removed and tainted (rules 2, 3, 8 and 10)', () => {
    const world = createWorld('n1', 'n2', 'n3');
    world.runRound();
    world.setNodes(node('n4'), node('n1', 'NoSchedule'), node('n2', 'NoExecute'));
    world.removeNode('n3');
    world.runRound();
    expect(
      world.pods,
      `Node n4 is new, n3 is gone, n1 has a NoSchedule taint, and n2 has a NoExecute taint. ${images}`,
    ).toEqual(['n1 has v1', 'n4 has v1']);
    world.setNodes(node('n2'));
    world.runRound();
    expect(world.pods, `Node n2 is no longer tainted. ${images}`).toEqual([
      'n1 has v1',
      'n2 has v1',
      'n4 has v1',
    ]);
  });

  it('rolls out a new version one node at a time (rules 8 and 14)', () => {
    const world = createWorld('n1', 'n2', 'n3');
    world.runRound();
    world.image = 'v2';
    const steps = Array.from({ length: 7 }, () => {
      world.runRound();
      return world.pods.join(', ');
    });
    expect(
      steps,
      `The image changes from v1 to v2, with maxUnavailable 1. ${images} after each sync`,
    ).toEqual([
      'n2 has v1, n3 has v1',
      'n1 has v2, n2 has v1, n3 has v1',
      'n1 has v2, n3 has v1',
      'n1 has v2, n2 has v2, n3 has v1',
      'n1 has v2, n2 has v2',
      'n1 has v2, n2 has v2, n3 has v2',
      'n1 has v2, n2 has v2, n3 has v2',
    ]);
  });

  it('stops a bad version at the first node, and fixes that node first (rules 13 and 14)', () => {
    const world = createWorld('n1', 'n2', 'n3');
    world.runRound();
    world.isHealthyImage = (image) => image !== 'bad';
    world.image = 'bad';
    for (let round = 0; round < 6; round++) world.runRound();
    expect(
      world.pods,
      `The image changes from v1 to one that never becomes ready. ${images}`,
    ).toEqual(['n1 has bad (not ready)', 'n2 has v1', 'n3 has v1']);
    world.image = 'v3';
    world.runRound();
    expect(
      world.pods,
      `The Pod on n1 isn't ready when the image changes to v3. ${images} after one sync`,
    ).toEqual(['n2 has v1', 'n3 has v1']);
    world.runRound();
    expect(
      world.pods,
      `The Pod on n1 isn't ready when the image changes to v3. ${images} after two syncs`,
    ).toEqual(['n1 has v3', 'n2 has v1', 'n3 has v1']);
  });
}
