import { readFileSync } from 'node:fs';
import type { Rootfs } from '../messages.ts';
import { lastWordsFile, type Place } from './place.ts';

/** More than this a container's status does not hold. Upstream: kubernetes pkg/kubelet/container/runtime.go, MaxContainerTerminationMessageLength. */
const longest = 4096;

/** Why a container has ended, as far as its program has written it. */
export function readLastWords(place: Place, room: Rootfs): string {
  try {
    return readFileSync(lastWordsFile(place, room)).subarray(0, longest).toString();
  } catch {
    return '';
  }
}
