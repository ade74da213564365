import type { Play } from '../engine/testing/play.ts';

const start =
  (...members: number[]): Play =>
  async (cluster) => {
    for (const member of members) await cluster.interfere({ do: 'start-member', member });
    await cluster.patch('deployments', 'gate', { spec: { replicas: 2 } });
  };

export const solution = start(1, 3);

/** A quorum, with none to spare. */
export const nearMiss = start(1);
