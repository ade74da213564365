// When a Pod is evicted for its files. Upstream: kubernetes pkg/kubelet/eviction/helpers.go.
import { freemem } from 'node:os';
import { quantityValue } from 'course/kit';
import { filesPerMiB, maxPodFilesMiB } from '../isolation/pod-command.ts';
import type { LocalPod } from './local-pod.ts';
import { measureVolume } from './measure-files.ts';

/** With less than this available, the computer is low on memory or disk space. */
export const minAvailableBytes = 500 * 2 ** 20;
/** A Pod that has written less than this isn't to blame for a shortage. */
export const minBlamedBytes = 100 * 2 ** 20;

/** Measuring a Pod's volumes may take up one part in this many of the daemon's time. */
const measuringShare = 20;

const lastMemoryBytes = new WeakMap<LocalPod, number>();
const nextCheckAt = new WeakMap<LocalPod, number>();

/** Calls `enforceFileLimit`, but less often for a Pod with so many files that it's slow. */
export function pollFileLimit(pod: LocalPod): void {
  const startedAt = performance.now();
  if (startedAt < (nextCheckAt.get(pod) ?? 0)) return;
  enforceFileLimit(pod);
  nextCheckAt.set(pod, startedAt + measuringShare * (performance.now() - startedAt));
}

/** Evicts a Pod whose files exceed a limit, or keep growing in memory while that is low. */
export function enforceFileLimit(pod: LocalPod): void {
  if (!pod.process.isAlive) return;
  const bytes = pod.measureMemoryFiles();
  const isGrowing = bytes > (lastMemoryBytes.get(pod) ?? 0);
  lastMemoryBytes.set(pod, bytes);
  const message = findExceededLimit(pod, bytes);
  if (message) void pod.evict({ message, isNodePressure: false });
  else if (isGrowing && bytes > minBlamedBytes && freemem() < minAvailableBytes)
    void evictForShortage(pod, 'memory', freemem());
}

function findExceededLimit(pod: LocalPod, memoryBytes: number): string | undefined {
  let totalBytes = memoryBytes;
  for (const { name, sizeLimit } of pod.config.emptyDirs ?? []) {
    const onDisk = pod.diskVolumes.get(name);
    if (!onDisk && !sizeLimit) continue;
    const { bytes, fileCount } = measureVolume(onDisk ?? pod.getMemoryVolumePath(name));
    if (sizeLimit && bytes > quantityValue(sizeLimit))
      return `Usage of EmptyDir volume "${name}" exceeds the limit "${sizeLimit}". `;
    // Empty files take up no blocks, but the disk can run out of inodes.
    if (onDisk) totalBytes += Math.max(bytes, (fileCount / filesPerMiB) * 2 ** 20);
  }
  if (totalBytes <= maxPodFilesMiB * 2 ** 20) return undefined;
  return `Pod ephemeral local storage usage exceeds the total limit of containers ${maxPodFilesMiB}Mi. Every Pod in this cluster has that limit, so use a PersistentVolumeClaim for more.`;
}

/** Evicts a Pod with the kubelet's message for node pressure. */
export function evictForShortage(
  pod: LocalPod,
  resource: 'memory' | 'ephemeral-storage',
  availableBytes: number,
): Promise<void> {
  return pod.evict({
    message: `The node was low on resource: ${resource}. Threshold quantity: ${minAvailableBytes / 2 ** 20}Mi, available: ${Math.floor(availableBytes / 1024)}Ki. `,
    isNodePressure: true,
  });
}
