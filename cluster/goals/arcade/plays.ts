import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const driver = 'gpu.arcade.example';

function requireMemory(amount: string): GoalAttempt {
  const expression = `device.capacity['${driver}'].memory.compareTo(quantity('${amount}')) >= 0`;
  const requests = [
    { name: 'gpu', exactly: { deviceClassName: driver, selectors: [{ cel: { expression } }] } },
  ];
  return async (cluster) => {
    await cluster.delete('resourceclaims', 'graphics');
    await cluster.create('resourceclaims', {
      metadata: { name: 'graphics' },
      spec: { devices: { requests } },
    });
  };
}

export const solution = requireMemory('40Gi');

/** The Pod starts, but on the smaller GPU. */
export const nearMiss = requireMemory('1Gi');
