import { status } from '@grpc/grpc-js';
import { EtcdError, type EtcdErrorCode } from 'course/kit';

/** A failed gRPC call. Clients match on the message, so it must be exactly the same as etcd's. */
export class RpcError extends Error {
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

/** Converts one of etcd's own error codes. */
export function toRpcError(code: EtcdErrorCode): RpcError {
  return new RpcError(codes[code] ?? status.INVALID_ARGUMENT, new EtcdError(code).message);
}

/** Creates the error for a feature of the real etcd that this one lacks. */
export function unsupportedError(feature: string): RpcError {
  return new RpcError(status.UNIMPLEMENTED, `this etcd cannot ${feature}`);
}

export function requestTooLargeError(): RpcError {
  return new RpcError(status.INVALID_ARGUMENT, 'etcdserver: request is too large');
}

/** Creates the error for a lost quorum, which the real etcd returns after seven seconds. */
export function requestTimeoutError(): RpcError {
  return new RpcError(status.UNAVAILABLE, 'etcdserver: request timed out');
}
