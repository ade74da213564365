import { bindMethods } from '../bind-methods.ts';
import type { Container, Pod } from '../kubernetes.ts';
import { hashContainer } from './container-hash.ts';
import type { RuntimePodStatus } from './runtime.ts';

const initialDelayMs = 10_000;
const maxDelayMs = 300_000;
const healthyAfterMs = 600_000;

/**
 * Delays the restart of containers that keep exiting. The delay is 0 seconds the first time, then 10, 20, 40 and so on, up
 * to 300. The kubelet uses one instance for all its Pods. Each container in each Pod (by `uid`) has its own backoff, which
 * resets to 0 if the image changes.
 * Upstream: kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go, doBackOff, and k8s.io/client-go/util/flowcontrol/backoff.go.
 */
export class CrashLoopBackOff {
  /** When each container was last allowed to restart, and how long it must wait after its next exit. */
  readonly #restarts = new Map<string, { readonly at: number; readonly wait: number }>();

  constructor() {
    bindMethods(this, CrashLoopBackOff);
  }

  /**
   * Asks to start a container listed in `start`. `now` is in milliseconds since 1970.
   * Returns 0 to start it now, and counts the attempt. Otherwise, changes nothing and returns the milliseconds left in the
   * backoff, which begins when the container exits. The kubelet then asks again.
   */
  tryStart(pod: Pod, container: Container, status: RuntimePodStatus, now: number): number {
    const exited = status.containers.find(
      ({ name, state }) => name === container.name && state === 'Exited',
    );
    if (!exited) return 0;
    const exitedAt = exited.finishedAt!;
    const key = [pod.metadata!.uid, container.name, hashContainer(container)].join('/');
    const last = this.#restarts.get(key);
    // A container that ran this long counts as healthy.
    if (!last || exitedAt - last.at > healthyAfterMs) {
      this.#restarts.set(key, { at: now, wait: initialDelayMs });
      return 0;
    }
    const remainingMs = exitedAt + last.wait - now;
    if (remainingMs > 0) return remainingMs;
    this.#restarts.set(key, { at: now, wait: Math.min(2 * last.wait, maxDelayMs) });
    return 0;
  }
}
