import type { Container } from 'course/kit';
import type { WaitReason } from './wait-reason.ts';

const initialDelayMs = 10_000;
const maxDelayMs = 300_000;
/** How long the status shows ErrImagePull before it changes to ImagePullBackOff. */
const showErrorMs = 2000;

interface PullFailure {
  readonly image: string;
  readonly message: string;
  /** The backoff after this failure. */
  readonly waitMs: number;
  readonly at: number;
  /** What `ImageGate.explainMissingTag` said at the time. */
  readonly missingTag: string | undefined;
}

/**
 * Applies exponential backoff to containers whose image can't be pulled.
 * Upstream: kubernetes pkg/kubelet/images/image_manager.go, EnsureImageExists.
 */
export class ImageBackOff {
  readonly #failures = new Map<string, PullFailure>();

  /** Records a failed pull and returns the container's initial wait reason. */
  recordFailure(
    { name, image = '' }: Container,
    message: string,
    now: number,
    missingTag?: string,
  ): WaitReason {
    const previous = this.#failures.get(name);
    const waitMs =
      previous?.image === image ? Math.min(2 * previous.waitMs, maxDelayMs) : initialDelayMs;
    this.#failures.set(name, { image, message, waitMs, at: now, missingTag });
    return { reason: 'ErrImagePull', message, until: now + showErrorMs };
  }

  /**
   * Returns why the container must wait, or undefined if the pull can be retried. A different image
   * can be pulled right away, and so can one whose loaded tags have changed.
   */
  check({ name, image = '' }: Container, now: number, missingTag?: string): WaitReason | undefined {
    const last = this.#failures.get(name);
    if (last?.image !== image || last.missingTag !== missingTag) return undefined;
    if (now >= last.at + last.waitMs) return undefined;
    if (now < last.at + showErrorMs)
      return { reason: 'ErrImagePull', message: last.message, until: last.at + showErrorMs };
    const message = `Back-off pulling image "${image}": ErrImagePull: ${last.message}`;
    return { reason: 'ImagePullBackOff', message, until: last.at + last.waitMs };
  }
}
