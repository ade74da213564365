import type { Simulation } from '#simulation';
import { ClusterWorld } from './simulation/cluster-world.ts';
import type { AffinityPart, ResourcesPart, TaintsPart } from './simulation/plugins.ts';

/** The other rules. */
interface OtherParts {
  readonly 'scheduler/node-affinity': AffinityPart;
  readonly 'scheduler/node-resources-fit': ResourcesPart;
}

/** A queue of Pods, four nodes in two zones, and four plugins that say no or give points. */
export const simulation: Simulation<TaintsPart, OtherParts> = {
  title: 'Filter and score',
  about:
    'In each step, the scheduler looks for a node for the next Pod. Which nodes are refused, and why? Which node gets the most points? Taint, cordon and label nodes, or change requests and weights. In the picture, ! is a taint that keeps Pods away (NoSchedule), and ~ is a taint that only costs points (PreferNoSchedule).',
  uses: ['scheduler/node-affinity', 'scheduler/node-resources-fit'],
  begin: (taints, seed, others) =>
    new ClusterWorld(
      others['scheduler/node-resources-fit'],
      others['scheduler/node-affinity'],
      taints,
      seed,
    ),
};
