import { expect, it } from 'vitest';
import { HorizontalPodAutoscalerController } from '#exercise/addons/horizontal-pod-autoscaler';
import { AutoscalerHarness } from '../harness.ts';

/** Tests all of the learner's functions together, through the provided controller. */
export function testController(): void {
  it('scales a busy Deployment up immediately, and down after five minutes', () => {
    const harness = new AutoscalerHarness(HorizontalPodAutoscalerController, 1);
    harness.load = 1900;
    harness.sync();
    expect(
      harness.replicas,
      "Rules 1 and 13: One Pod is at 190%, and the target is 50%. Compared: the Deployment's replicas",
    ).toBe(4);
    harness.runForMinutes(1);
    expect(
      harness.replicas,
      "Rule 2: Four Pods are at 47%, and the target is 50%. Compared: the Deployment's replicas",
    ).toBe(4);
    harness.load = 100;
    harness.runForMinutes(4);
    expect(
      harness.replicas,
      "Rule 10: Four Pods were wanted 4 minutes ago, and the window is 5 minutes. Compared: the Deployment's replicas",
    ).toBe(4);
    harness.runForMinutes(2);
    expect(
      harness.replicas,
      "Rule 10: One Pod has been enough for 6 minutes, and the window is 5 minutes. Compared: the Deployment's replicas",
    ).toBe(1);
  });

  it('changes nothing without metrics', () => {
    const harness = new AutoscalerHarness(HorizontalPodAutoscalerController, 3);
    harness.load = undefined;
    harness.runForMinutes(10);
    expect(
      harness.replicas,
      "Rules 4 and 9: None of the 3 Pods has metrics. Compared: the Deployment's replicas",
    ).toBe(3);
  });
}
