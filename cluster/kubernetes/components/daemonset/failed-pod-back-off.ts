const firstWait = 1000;
const longestWait = 900_000;

/**
 * Makes a DaemonSet wait before it replaces a failed Pod on the same node again: 0 seconds the first time, then 1, 2, 4 and so
 * on, at most 15 minutes. Otherwise, it would quarrel with a kubelet that refuses each new Pod.
 * Upstream: kubernetes pkg/controller/daemon/daemon_controller.go, failedPodsBackoff.
 */
export class FailedPodBackOff {
  readonly #deletions = new Map<string, { readonly at: number; readonly wait: number }>();

  /** Asks to delete a failed Pod. 0: it is deleted now. Otherwise the milliseconds that are left, and nothing changes. */
  tryDelete(key: string, now: number): number {
    const last = this.#deletions.get(key);
    const isFirst = !last || now - last.at > 2 * longestWait;
    const left = isFirst ? 0 : Math.max(0, last.at + last.wait - now);
    if (left > 0) return left;
    const wait = isFirst ? firstWait : Math.min(2 * last.wait, longestWait);
    this.#deletions.set(key, { at: now, wait });
    return 0;
  }
}
