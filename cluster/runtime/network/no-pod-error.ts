/** The kube-proxy rules don't route the connection to any Pod. */
export class NoPodError extends Error {
  override readonly name = 'NoPodError';
  /** True if the rules drop the packet instead of rejecting it, so the client gets no response. */
  readonly isDropped: boolean;

  constructor(message: string, isDropped = false) {
    super(message);
    this.isDropped = isDropped;
  }
}
