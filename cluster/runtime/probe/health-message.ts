/** The path of the gRPC health check method. */
export const healthPath = '/grpc.health.v1.Health/Check';

/** Each gRPC message has a five-byte prefix: a compression flag (0 here) and the length. */
const prefixBytes = 5;

/**
 * Encodes a HealthCheckRequest, whose field 1 is the service name. Upstream: grpc-proto
 * grpc/health/v1/health.proto.
 */
export function encodeHealthRequest(service: string): Buffer {
  const name = Buffer.from(service);
  if (name.length === 0) return addPrefix([]);
  if (name.length < 0x80) return addPrefix([0x0a, name.length, ...name]);
  // A varint stores seven bits per byte. The high bit means that more bytes follow.
  return addPrefix([0x0a, (name.length & 0x7f) | 0x80, name.length >> 7, ...name]);
}

/** Returns the service name in a HealthCheckRequest, or '' for the whole server. */
export function decodeHealthRequest(bytes: Buffer): string {
  const field = bytes.subarray(prefixBytes);
  return field.subarray(field[1]! < 0x80 ? 2 : 3).toString();
}

/** Encodes a HealthCheckResponse, whose field 1 is 1 (SERVING) or 2 (NOT_SERVING). */
export function encodeHealthResponse(isServing: boolean): Buffer {
  return addPrefix([0x08, isServing ? 1 : 2]);
}

/** Returns the status in a HealthCheckResponse, such as `SERVING` or `NOT_SERVING`. */
export function decodeHealthResponse(bytes: Buffer): string {
  const names = ['UNKNOWN', 'SERVING', 'NOT_SERVING', 'SERVICE_UNKNOWN'];
  return names[bytes[prefixBytes + 1] ?? 0] ?? 'UNKNOWN';
}

function addPrefix(message: readonly number[]): Buffer {
  const prefix = Buffer.alloc(prefixBytes);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, Buffer.from(message)]);
}
