/** The rules of kube-proxy lead to no Pod. */
export class NoPodError extends Error {
  override readonly name = 'NoPodError';
}
