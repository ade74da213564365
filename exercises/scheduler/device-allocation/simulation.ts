import { seededRandom } from 'course/kit';
import { msg, type Simulation } from '#simulation';
import type { AllocatorPart } from './simulation/allocators.ts';
import { GpuWorld } from './simulation/gpu-world.ts';

/** Sends the same Pods to a greedy allocator and to the exercise's, side by side. */
export const simulation: Simulation<AllocatorPart> = {
  title: msg('Eight GPUs, two allocators'),
  about: msg(
    'The same Pods arrive at two copies of a node. One allocates GPUs greedily, and the other backtracks. Watch for a Pod that only one of them can start.',
  ),
  begin: (part, seed) => new GpuWorld(part, seededRandom(seed)),
};
