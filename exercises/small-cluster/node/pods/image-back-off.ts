import type { Container } from 'course/kit';
import type { Obstacle } from './obstacle.ts';

const [firstWaitMs, longestWaitMs] = [10_000, 300_000];
/** So long the first error is to be seen, before the status says that the kubelet waits. */
const errorMs = 2000;

interface Refusal {
  readonly image: string;
  readonly message: string;
  /** How long it waits after this refusal. */
  readonly waitMs: number;
  readonly at: number;
}

/**
 * Makes containers without an image wait longer and longer before it is looked for again.
 * Upstream: kubernetes pkg/kubelet/images/image_manager.go, EnsureImageExists.
 */
export class ImageBackOff {
  readonly #refusals = new Map<string, Refusal>();

  /** There is no such image: what the container's status says first. */
  refuse({ name, image = '' }: Container, message: string, now: number): Obstacle {
    const before = this.#refusals.get(name);
    const waitMs =
      before?.image === image ? Math.min(2 * before.waitMs, longestWaitMs) : firstWaitMs;
    this.#refusals.set(name, { image, message, waitMs, at: now });
    return { reason: 'ErrImagePull', message, until: now + errorMs };
  }

  /** Why the container has to wait; undefined when its image can be looked for. Another image need not wait. */
  check({ name, image = '' }: Container, now: number): Obstacle | undefined {
    const last = this.#refusals.get(name);
    if (last?.image !== image || now >= last.at + last.waitMs) return undefined;
    if (now < last.at + errorMs)
      return { reason: 'ErrImagePull', message: last.message, until: last.at + errorMs };
    const message = `Back-off pulling image "${image}": ErrImagePull: ${last.message}`;
    return { reason: 'ImagePullBackOff', message, until: last.at + last.waitMs };
  }
}
