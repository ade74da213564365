import { readFileSync } from 'node:fs';
import type { Rootfs } from '../messages.ts';
import { getTerminationMessagePath, type PodLayout } from './pod-layout.ts';

/**
 * The most that a container status can hold. Upstream: kubernetes pkg/kubelet/container/runtime.go,
 * MaxContainerTerminationMessageLength.
 */
const maxMessageBytes = 4096;

/** Returns the termination message that a container wrote, or '' if there is none. */
export function readTerminationMessage(layout: PodLayout, rootfs: Rootfs): string {
  try {
    return readFileSync(getTerminationMessagePath(layout, rootfs))
      .subarray(0, maxMessageBytes)
      .toString();
  } catch {
    return '';
  }
}
