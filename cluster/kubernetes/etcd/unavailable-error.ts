/**
 * Thrown when etcd can't make progress, because it has no quorum or an exercise's module is faulty.
 */
export class EtcdUnavailableError extends Error {
  override readonly name = 'Standstill';
}
