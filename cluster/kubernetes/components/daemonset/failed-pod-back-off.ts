const initialDelayMs = 1000;
const maxDelayMs = 900_000;

/**
 * Delays replacing a Pod that keeps failing on the same node: 0 seconds the first time, then 1, 2,
 * 4 and so on, up to 15 minutes. This prevents a hot loop with a kubelet that rejects every new
 * Pod.
 * Upstream: kubernetes pkg/controller/daemon/daemon_controller.go, failedPodsBackoff.
 */
export class FailedPodBackOff {
  readonly #deletions = new Map<string, { readonly at: number; readonly delayMs: number }>();

  /**
   * Returns 0 and records the deletion if a failed Pod may be deleted now. Otherwise returns the
   * remaining milliseconds and records nothing.
   */
  tryDelete(key: string, now: number): number {
    const last = this.#deletions.get(key);
    const isFirst = !last || now - last.at > 2 * maxDelayMs;
    const remainingMs = isFirst ? 0 : Math.max(0, last.at + last.delayMs - now);
    if (remainingMs > 0) return remainingMs;
    const delayMs = isFirst ? initialDelayMs : Math.min(2 * last.delayMs, maxDelayMs);
    this.#deletions.set(key, { at: now, delayMs });
    return 0;
  }
}
