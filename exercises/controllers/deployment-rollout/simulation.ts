import { msg, type Simulation } from '#simulation';
import type { RolloutPart } from './simulation/part.ts';
import { RolloutWorld } from './simulation/rollout-world.ts';

/**
 * Shows the Deployment controller performing rolling updates. The ReplicaSet controller, the Pods
 * and a colleague who releases new versions are simulated.
 */
export const simulation: Simulation<RolloutPart> = {
  title: msg('A rolling update'),
  about: msg(
    'Each step takes 10 seconds and runs one sync. A colleague releases new versions, some of which crash. You can release, scale, pause, undo, or change maxSurge and maxUnavailable. Are there ever too many Pods, or too few available? In the picture, │ marks these two limits.',
  ),
  begin: (part, seed) => new RolloutWorld(part, seed),
};
