import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const upgrade =
  (...names: readonly string[]): GoalAttempt =>
  async (cluster) => {
    const containers = (await cluster.get('pods', 'kiln'))!.spec!.containers.map((container) =>
      names.includes(container.name) ? { ...container, image: 'busybox:1.36.1' } : container,
    );
    await cluster.patch('pods', 'kiln', { spec: { containers } });
  };

export const solution = upgrade('gauge');

/** Replacing the image everywhere restarts both containers. */
export const nearMiss = upgrade('firing', 'gauge');

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [
  /1\.36\.1.* → kill: \[gauge \(SpecChanged\)\], start: \[gauge\], createSandbox: false$/,
];
