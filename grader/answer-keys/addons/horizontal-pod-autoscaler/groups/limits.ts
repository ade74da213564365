import { expect, it } from 'vitest';
import { limitReplicas } from '#exercise/addons/horizontal-pod-autoscaler';

const bounds = { minReplicas: 2, maxReplicas: 10 };

/** Tests the replica bounds and the scale-up rate limit (rules 12 to 14). */
export function testLimits(): void {
  it('allows any count within the bounds', () => {
    const result = limitReplicas(3, 5, bounds);
    const rule = result === bounds.minReplicas || result === bounds.maxReplicas ? 12 : 13;
    expect(
      result,
      `Rule ${rule}: The 5 wanted Pods are within the bounds, and below the growth limit of 6 (the greater of 2 * 3 and 4)`,
    ).toBe(5);
    expect(limitReplicas(5, 3, bounds), 'Rule 12: The 3 wanted Pods are within all limits').toBe(3);
  });

  it('never goes below minReplicas or above maxReplicas', () => {
    expect(limitReplicas(3, 1, bounds), 'Rule 12').toBe(2);
    expect(limitReplicas(3, 0, bounds), 'Rules 12 and 14: Only wanted is 0, not current').toBe(2);
    expect(limitReplicas(8, 12, bounds), 'Rule 12').toBe(10);
    expect(
      limitReplicas(20, 20, bounds),
      'Rule 12: The bounds apply even if current is above them',
    ).toBe(10);
    expect(
      limitReplicas(1, 1, bounds),
      'Rule 12: The bounds apply even if current is below them',
    ).toBe(2);
  });

  it('at most doubles the count', () => {
    expect(limitReplicas(3, 9, bounds), 'Rule 13: Twice 3 is 6').toBe(6);
    expect(limitReplicas(4, 9, bounds), 'Rule 13: Twice 4 is 8').toBe(8);
    const large = { minReplicas: 1, maxReplicas: 5000 };
    expect(limitReplicas(900, 4000, large), 'Rule 13: Twice 900 is 1800').toBe(1800);
  });

  it('always allows scaling up to 4 Pods', () => {
    expect(
      limitReplicas(1, 9, { minReplicas: 1, maxReplicas: 10 }),
      'Rule 13: Twice 1 is less than 4',
    ).toBe(4);
    expect(
      limitReplicas(1, 9, { minReplicas: 1, maxReplicas: 3 }),
      'Rule 12: The growth limit is 4, but maxReplicas is 3',
    ).toBe(3);
  });

  it('allows removing many Pods at once', () => {
    expect(limitReplicas(9, 2, bounds), 'Rule 13: Only growth is limited').toBe(2);
  });

  it('lets minReplicas override the growth limit', () => {
    expect(
      limitReplicas(3, 9, { minReplicas: 8, maxReplicas: 10 }),
      'Rule 13: Twice 3 is 6, but minReplicas is 8',
    ).toBe(8);
  });

  it('keeps a workload that was scaled to 0 at 0', () => {
    expect(limitReplicas(0, 5, bounds), 'Rule 14').toBe(0);
    expect(limitReplicas(0, 0, bounds), 'Rule 14').toBe(0);
  });
}
