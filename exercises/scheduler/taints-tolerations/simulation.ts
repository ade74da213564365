import { msg, type Simulation } from '#simulation';
import type { AffinityPart, ResourcesPart, TaintsPart } from './simulation/plugins.ts';
import { SchedulerWorld } from './simulation/scheduler-world.ts';

/** The other scheduler exercises that this simulation uses. */
interface OtherParts {
  readonly 'scheduler/node-affinity': AffinityPart;
  readonly 'scheduler/node-resources-fit': ResourcesPart;
}

/**
 * Simulates a queue of Pods, four nodes in two zones, and four plugins that filter or score them.
 */
export const simulation: Simulation<TaintsPart, OtherParts> = {
  title: msg('Filter and score'),
  about: msg(
    'At each step, the scheduler finds a node for the next Pod. Which nodes are rejected, and why? Which one scores highest? Try tainting, cordoning and labeling nodes, or changing requests and weights. In the picture, ! marks a taint that keeps Pods off (NoSchedule), and ~ marks one that only costs points (PreferNoSchedule).',
  ),
  uses: ['scheduler/node-affinity', 'scheduler/node-resources-fit'],
  begin: (taints, seed, others) =>
    new SchedulerWorld(
      others['scheduler/node-resources-fit'],
      others['scheduler/node-affinity'],
      taints,
      seed,
    ),
};
