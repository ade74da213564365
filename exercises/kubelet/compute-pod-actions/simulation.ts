import { msg, type Simulation } from '#simulation';
import type { PodActionsPart, PodStatusPart, ProbesPart } from '#small-cluster';
import { NodeWorld } from './simulation/node-world.ts';

/** The other two kubelet exercises that this simulation uses. */
interface OtherParts {
  readonly 'kubelet/pod-phase-and-conditions': PodStatusPart;
  readonly 'kubelet/probe-worker': ProbesPart;
}

/**
 * Follows one Pod on one node from the moment it's bound, using a kubelet built from all three
 * kubelet exercises.
 */
export const simulation: Simulation<PodActionsPart, OtherParts> = {
  title: msg("A Pod's lifecycle on its node"),
  about: msg(
    'The Pod web has just arrived on this node. Its migrate container has to succeed first, then proxy starts, and then app. Each step runs until something happens, for up to 10 s. Make app crash, hang or lose its database, kill the sandbox, or delete the Pod. Which containers restart, and when? When does the Pod get traffic?',
  ),
  uses: ['kubelet/pod-phase-and-conditions', 'kubelet/probe-worker'],
  begin: (actions, seed, others) =>
    new NodeWorld(
      {
        actions,
        status: others['kubelet/pod-phase-and-conditions'],
        probes: others['kubelet/probe-worker'],
      },
      seed,
    ),
};
