/** The kube-proxy rules don't route the connection to any Pod. */
export class NoPodError extends Error {
  override readonly name = 'NoPodError';
}
