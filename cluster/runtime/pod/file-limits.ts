// When a Pod is evicted for its files. Upstream: kubernetes pkg/kubelet/eviction/helpers.go.
import { freemem } from 'node:os';
import { maxPodFilesMiB } from '../isolation/pod-command.ts';
import type { LocalPod } from './local-pod.ts';

/** With less than this available, the computer is low on memory or disk space. */
export const minAvailableBytes = 500 * 2 ** 20;
/** A Pod that has written less than this isn't to blame for a shortage. */
export const minBlamedBytes = 100 * 2 ** 20;

const lastMemoryBytes = new WeakMap<LocalPod, number>();

/** Evicts a Pod whose files in memory exceed their limit, or keep growing while memory is low. */
export function enforceFileLimit(pod: LocalPod): void {
  const bytes = pod.measureMemoryFiles();
  const isGrowing = bytes > (lastMemoryBytes.get(pod) ?? 0);
  lastMemoryBytes.set(pod, bytes);
  if (bytes > maxPodFilesMiB * 2 ** 20) {
    void pod.evict({
      message: `Pod ephemeral local storage usage exceeds the total limit of containers ${maxPodFilesMiB}Mi. This cluster keeps those files in memory, so use a PersistentVolumeClaim for more.`,
      isNodePressure: false,
    });
  } else if (isGrowing && bytes > minBlamedBytes && freemem() < minAvailableBytes)
    void evictForShortage(pod, 'memory', freemem());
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
