import {
  type ChannelCredentials,
  Client,
  credentials,
  Metadata,
  type ServiceError,
} from '@grpc/grpc-js';
import type { EtcdCertificates } from '../../certificates/etcd-certificates.ts';

/** What came of a gRPC call: the bytes of the response, or the refusal's code and text. */
export type RawOutcome =
  | { readonly bytes: Buffer }
  | { readonly code: number; readonly details: string };

/** Certificates are for a name, because Node sends no address as one. */
const options = { 'grpc.ssl_target_name_override': 'localhost' };

/** What it shows of itself, and whom it trusts. */
export type RawCertificates = Pick<EtcdCertificates, 'authority'> & Partial<EtcdCertificates>;

/** Sends bytes to a gRPC server as they are. */
export class RawClient {
  readonly #client: Client;

  /** Without certificates, it speaks no TLS. */
  constructor(endpoint: string, certificates?: RawCertificates) {
    const secure = certificates ? secureWith(certificates) : credentials.createInsecure();
    this.#client = new Client(endpoint.replace('https://', ''), secure, options);
  }

  /** `path` is that of a method with one request and one response. */
  call(path: string, request: Buffer): Promise<RawOutcome> {
    return new Promise((resolve) => {
      const done = (error: ServiceError | null, bytes?: Buffer) =>
        resolve(error ? { code: error.code, details: error.details } : { bytes: bytes! });
      this.#client.makeUnaryRequest(path, asItIs, asItIs, request, new Metadata(), done);
    });
  }

  /** `path` is that of a method with streams both ways. */
  stream(path: string) {
    return this.#client.makeBidiStreamRequest(path, asItIs, asItIs, new Metadata());
  }

  close(): void {
    this.#client.close();
  }
}

function secureWith({ authority, client }: RawCertificates): ChannelCredentials {
  const [key, certificate] = [client?.key, client?.certificate].map((text) =>
    text ? Buffer.from(text) : null,
  );
  return credentials.createSsl(Buffer.from(authority), key, certificate);
}

function asItIs(bytes: Buffer): Buffer {
  return bytes;
}
