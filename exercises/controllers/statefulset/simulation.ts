import { msg, type Simulation } from '#simulation';
import { DatabaseWorld } from './simulation/database-world.ts';
import type { StatefulSetPart } from './simulation/part.ts';

/**
 * Shows a StatefulSet that runs a database as three Pods with disks. The kubelets are simulated.
 */
export const simulation: Simulation<StatefulSetPart> = {
  title: msg('Pods with stable names and disks'),
  about: msg(
    'The StatefulSet db wants 3 Pods. In each step, every ready Pod writes one row to its disk. Delete a Pod, scale down or change the image. Which disk does the next Pod get? Then disconnect the node of db-1 and delete db-1.',
  ),
  begin: (part, seed) => new DatabaseWorld(part, seed),
};
