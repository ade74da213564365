/** Where a server tells its health over gRPC. */
export const healthPath = '/grpc.health.v1.Health/Check';

/** Before each message of gRPC stand a 0 (it is not compressed) and its length, in five bytes together. */
const prefixBytes = 5;

/** The question for a service: field 1 is its name. Upstream: grpc-proto grpc/health/v1/health.proto. */
export function writeQuestion(service: string): Buffer {
  const name = Buffer.from(service);
  if (name.length === 0) return addPrefix([]);
  if (name.length < 0x80) return addPrefix([0x0a, name.length, ...name]);
  // Seven bits of a number stand in each byte, and the highest one says that more follow.
  return addPrefix([0x0a, (name.length & 0x7f) | 0x80, name.length >> 7, ...name]);
}

/** The service that a question names; '' for the server as a whole. */
export function readQuestion(bytes: Buffer): string {
  const field = bytes.subarray(prefixBytes);
  return field.subarray(field[1]! < 0x80 ? 2 : 3).toString();
}

/** The answer: field 1 is 1 for a service that is well, and 2 for one that is not. */
export function writeAnswer(isWell: boolean): Buffer {
  return addPrefix([0x08, isWell ? 1 : 2]);
}

/** `SERVING`, `NOT_SERVING` and so on. */
export function readAnswer(bytes: Buffer): string {
  const names = ['UNKNOWN', 'SERVING', 'NOT_SERVING', 'SERVICE_UNKNOWN'];
  return names[bytes[prefixBytes + 1] ?? 0] ?? 'UNKNOWN';
}

function addPrefix(message: readonly number[]): Buffer {
  const prefix = Buffer.alloc(prefixBytes);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, Buffer.from(message)]);
}
