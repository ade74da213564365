// Containers have no cgroups, so their memory limits are enforced by measuring.
import type { ResourceRequirements } from 'course/kit';
import { type ContainerRun, parseMemoryLimit } from './container-run.ts';
import type { LocalPod } from './local-pod.ts';
import { measurePods } from './measure-pods.ts';
import { readMemoryBytes, sumResidentBytes } from './process-usage.ts';

/**
 * A Pod has to be over a limit by each of these in turn. The first is cheap, and clears most Pods.
 * The exact one is repeated, because a page counts more than once if another process maps it midway.
 */
const measurements = [sumResidentBytes, readMemoryBytes, readMemoryBytes];

/** Kills containers that exceed their own limit or their Pod's, as the kernel's OOM killer would. */
export function enforceMemoryLimits(pods: readonly LocalPod[]): void {
  let suspects = pods.filter(({ runs, config }) =>
    runs.some((run) => run.running && (config.memoryLimit || run.memoryLimit < Infinity)),
  );
  let victims: ContainerRun[] = [];
  for (const measureMemory of measurements) {
    if (suspects.length === 0) return;
    const usage = measurePods(suspects, measureMemory);
    const bytesOf = ({ id }: ContainerRun) => usage.get(id)?.memoryBytes ?? 0;
    victims = suspects.flatMap((pod) => findVictims(pod, bytesOf));
    suspects = suspects.filter(({ runs }) => runs.some((run) => victims.includes(run)));
  }
  for (const run of victims) run.kill('OOMKilled');
}

/** If only the Pod as a whole is over its limit, the container that uses the most has to go. */
function findVictims(
  { runs, config }: LocalPod,
  bytesOf: (run: ContainerRun) => number,
): ContainerRun[] {
  const overOwnLimit = runs.filter((run) => bytesOf(run) > run.memoryLimit);
  const total = runs.reduce((sum, run) => sum + bytesOf(run), 0);
  if (overOwnLimit.length > 0 || total <= (config.memoryLimit ?? Infinity)) return overOwnLimit;
  return runs.toSorted((a, b) => bytesOf(b) - bytesOf(a)).slice(0, 1);
}

/**
 * Changes a running container's memory limit. If the new limit would kill the container, keeps the
 * old one and returns the kubelet's error message.
 */
export function updateMemoryLimit(
  pod: LocalPod,
  run: ContainerRun,
  resources: ResourceRequirements,
): string | undefined {
  const limit = parseMemoryLimit(resources);
  const used = measurePods([pod]).get(run.id)?.memoryBytes ?? 0;
  if (limit < run.memoryLimit && limit <= used)
    return `cannot decrease memory limits: attempting to set container "${run.container.name}" memory limit (${limit}) below current usage (${used})`;
  run.memoryLimit = limit;
  return undefined;
}
