import type { KubernetesObject } from '../kubernetes.ts';

/**
 * Records what happened to an object and why, for `kubectl describe`. Nothing depends on it, and it throws only for a
 * malformed argument.
 * Upstream: client-go tools/record/event.go.
 */
export interface EventRecorder {
  /** `reason` is a machine-readable UpperCamelCase word (`SuccessfulCreate`). `message` is a sentence for users. */
  event(
    object: KubernetesObject,
    type: 'Normal' | 'Warning',
    reason: string,
    message: string,
  ): void;
}
