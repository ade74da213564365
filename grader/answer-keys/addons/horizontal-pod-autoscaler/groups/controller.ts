import { expect, it } from 'vitest';
import { HorizontalPodAutoscalerController } from '#exercise/addons/horizontal-pod-autoscaler';
import { AutoscalerHarness } from '../harness.ts';

/** Tests all of the learner's functions together, through the provided controller. */
export function testController(): void {
  it('scales a busy Deployment up immediately, and down after five minutes', () => {
    const harness = new AutoscalerHarness(HorizontalPodAutoscalerController, 1);
    harness.load = 1900;
    harness.sync();
    expect(harness.replicas, '190 / 50 for 1 Pod').toBe(4);
    harness.runForMinutes(1);
    expect(harness.replicas, '47 / 50 for 4 Pods').toBe(4);
    harness.load = 100;
    harness.runForMinutes(4);
    expect(harness.replicas, '4 Pods were needed 4 minutes ago').toBe(4);
    harness.runForMinutes(2);
    expect(harness.replicas, '4 Pods were needed 6 minutes ago').toBe(1);
  });

  it('changes nothing without metrics', () => {
    const harness = new AutoscalerHarness(HorizontalPodAutoscalerController, 3);
    harness.load = undefined;
    harness.runForMinutes(10);
    expect(harness.replicas).toBe(3);
  });
}
