import type { KubernetesObject } from '../kubernetes.ts';

/**
 * Records events, which tell users what happened to an object and why. They appear in
 * `kubectl describe`. Nothing depends on them, and the recorder throws only if an argument is
 * malformed.
 * Upstream: client-go tools/record/event.go.
 */
export interface EventRecorder {
  /**
   * Records an event. `reason` is a machine-readable UpperCamelCase word, such as
   * `SuccessfulCreate`, and `message` is a human-readable sentence.
   */
  event(
    object: KubernetesObject,
    type: 'Normal' | 'Warning',
    reason: string,
    message: string,
  ): void;
}
