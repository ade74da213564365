/** The outcome of one probe. A failure can include a message, such as `connection refused`. */
export type ProbeResponse = 'success' | 'failure' | { readonly failure: string };

/**
 * Thrown while a probe is waiting for the container's response. It's checked again in the next
 * round.
 */
export class NotAnsweredYet extends Error {
  override readonly name = 'NotAnsweredYet';

  constructor(container: string) {
    super(`${container} has not responded yet`);
  }
}
