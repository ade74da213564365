import { msg, type Simulation } from '#simulation';
import { NodeWorld } from './simulation/node-world.ts';
import type { NodePart, TaintsPart } from './simulation/parts.ts';

/** The other exercise that the simulation needs, to decide whether a toleration matches a taint. */
interface OtherParts {
  readonly 'scheduler/taints-tolerations': TaintsPart;
}

/**
 * Shows the node lifecycle and taint eviction controllers managing six nodes in two zones. The
 * kubelets, ReplicaSets and scheduler are simulated.
 */
export const simulation: Simulation<NodePart, OtherParts> = {
  title: msg('When nodes go silent'),
  about: msg(
    'Each step takes 10 seconds, and now and then a node loses its connection. Cut off one node, a zone or all nodes. Which nodes count as lost, when do they get each taint, and which Pods move? On a lost node, web Pods stay for 30 s, db Pods for 300 s, and agents forever.',
  ),
  uses: ['scheduler/taints-tolerations'],
  begin: (part, seed, others) => new NodeWorld(part, others['scheduler/taints-tolerations'], seed),
};
