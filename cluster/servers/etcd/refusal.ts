import { status } from '@grpc/grpc-js';
import { EtcdError, type EtcdErrorCode } from 'course/kit';

/** A gRPC call that fails. Clients compare the text with those that they know, so it must be etcd's to the letter. */
export class Refusal extends Error {
  override readonly name = 'Refusal';

  constructor(
    readonly code: status,
    readonly details: string,
  ) {
    super(details);
  }
}

/** Upstream: etcd 3.4, etcdserver/api/v3rpc/rpctypes/error.go. */
const codes: Partial<Record<EtcdErrorCode, status>> = {
  Compacted: status.OUT_OF_RANGE,
  FutureRev: status.OUT_OF_RANGE,
  NoSpace: status.RESOURCE_EXHAUSTED,
  LeaseNotFound: status.NOT_FOUND,
  LeaseExist: status.FAILED_PRECONDITION,
  LeaseTTLTooLarge: status.OUT_OF_RANGE,
};

/** What etcd itself refuses. */
export function refuse(code: EtcdErrorCode): Refusal {
  return new Refusal(codes[code] ?? status.INVALID_ARGUMENT, new EtcdError(code).message);
}

/** What a real etcd can do and this one cannot. */
export function cannot(what: string): Refusal {
  return new Refusal(status.UNIMPLEMENTED, `this etcd cannot ${what}`);
}

/** A request that no etcd takes. */
export function refuseSize(): Refusal {
  return new Refusal(status.INVALID_ARGUMENT, 'etcdserver: request is too large');
}

/** No majority of the members runs. The real etcd says this after seven seconds. */
export function timeOut(): Refusal {
  return new Refusal(status.UNAVAILABLE, 'etcdserver: request timed out');
}
