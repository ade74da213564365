import { expect, it } from 'vitest';
import { HorizontalPodAutoscalerController } from '#exercise/addons/horizontal-pod-autoscaler';
import { World } from '../world.ts';

/** All functions together, as the given controller calls them. */
export function testTheWholeController(): void {
  it('scales a busy Deployment up immediately, and down after five minutes', () => {
    const world = new World(HorizontalPodAutoscalerController, 1);
    world.load = 1900;
    world.look();
    expect(world.replicas, '190 / 50 for 1 Pod').toBe(4);
    world.pass(1);
    expect(world.replicas, '47 / 50 for 4 Pods').toBe(4);
    world.load = 100;
    world.pass(4);
    expect(world.replicas, '4 Pods were needed 4 minutes ago').toBe(4);
    world.pass(2);
    expect(world.replicas, '4 Pods were needed 6 minutes ago').toBe(1);
  });

  it('changes nothing without metrics', () => {
    const world = new World(HorizontalPodAutoscalerController, 3);
    world.load = undefined;
    world.pass(10);
    expect(world.replicas).toBe(3);
  });
}
