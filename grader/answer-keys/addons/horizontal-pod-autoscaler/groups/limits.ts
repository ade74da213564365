import { expect, it } from 'vitest';
import { limitReplicas } from '#exercise/addons/horizontal-pod-autoscaler';

const bounds = { minReplicas: 2, maxReplicas: 10 };

/** Tests the replica bounds and the scale-up rate limit (rules 12 to 14). */
export function testLimits(): void {
  it('allows any count within the bounds', () => {
    expect(limitReplicas(3, 5, bounds), 'rule 12').toBe(5);
    expect(limitReplicas(5, 3, bounds), 'rule 12').toBe(3);
  });

  it('never goes below minReplicas or above maxReplicas', () => {
    expect(limitReplicas(3, 1, bounds), 'rule 12').toBe(2);
    expect(limitReplicas(3, 0, bounds), 'rule 12: the Pods are idle, not turned off').toBe(2);
    expect(limitReplicas(8, 12, bounds), 'rule 12').toBe(10);
    expect(limitReplicas(20, 20, bounds), 'rule 12: someone scaled it to 20').toBe(10);
    expect(limitReplicas(1, 1, bounds), 'rule 12: someone scaled it to 1').toBe(2);
  });

  it('at most doubles the count', () => {
    expect(limitReplicas(3, 9, bounds), 'rule 13').toBe(6);
    expect(limitReplicas(4, 9, bounds), 'rule 13').toBe(8);
    const large = { minReplicas: 1, maxReplicas: 5000 };
    expect(limitReplicas(900, 4000, large), 'rule 13: a large workload').toBe(1800);
  });

  it('always allows scaling up to 4 Pods', () => {
    expect(limitReplicas(1, 9, { minReplicas: 1, maxReplicas: 10 }), 'rule 13').toBe(4);
    expect(limitReplicas(1, 9, { minReplicas: 1, maxReplicas: 3 }), 'rules 12 and 13').toBe(3);
  });

  it('allows removing many Pods at once', () => {
    expect(limitReplicas(9, 2, bounds), 'rule 13 limits only how fast the count grows').toBe(2);
  });

  it('lets minReplicas override the growth limit', () => {
    expect(
      limitReplicas(3, 9, { minReplicas: 8, maxReplicas: 10 }),
      'rule 13: 8 is more than 6',
    ).toBe(8);
  });

  it('keeps a workload that was scaled to 0 at 0', () => {
    expect(limitReplicas(0, 5, bounds), 'rule 14').toBe(0);
    expect(limitReplicas(0, 0, bounds), 'rule 14').toBe(0);
  });
}
