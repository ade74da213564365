import {
  type ChannelCredentials,
  Client,
  credentials,
  Metadata,
  type ServiceError,
} from '@grpc/grpc-js';
import type { EtcdCertificates } from '../../certificates/etcd-certificates.ts';

/** The result of a gRPC call: the response bytes, or the error's code and message. */
export type RawOutcome =
  { readonly bytes: Buffer } | { readonly code: number; readonly details: string };

/**
 * Verify the certificate against a hostname, because Node won't send an IP address as the server
 * name.
 */
const options = { 'grpc.ssl_target_name_override': 'localhost' };

/** The CA to trust and, optionally, a client certificate. */
export type RawCertificates = Pick<EtcdCertificates, 'authority'> & Partial<EtcdCertificates>;

/** A gRPC client that sends and receives raw bytes. */
export class RawClient {
  readonly #client: Client;

  /** Without certificates, it connects without TLS. */
  constructor(endpoint: string, certificates?: RawCertificates) {
    const channelCredentials = certificates
      ? createTlsCredentials(certificates)
      : credentials.createInsecure();
    this.#client = new Client(endpoint.replace('https://', ''), channelCredentials, options);
  }

  /** Calls a unary method. */
  call(path: string, request: Buffer): Promise<RawOutcome> {
    return new Promise((resolve) => {
      const done = (error: ServiceError | null, bytes?: Buffer) =>
        resolve(error ? { code: error.code, details: error.details } : { bytes: bytes! });
      this.#client.makeUnaryRequest(path, identity, identity, request, new Metadata(), done);
    });
  }

  /** Opens a bidirectional stream. */
  stream(path: string) {
    return this.#client.makeBidiStreamRequest(path, identity, identity, new Metadata());
  }

  close(): void {
    this.#client.close();
  }
}

function createTlsCredentials({ authority, client }: RawCertificates): ChannelCredentials {
  const [key, certificate] = [client?.key, client?.certificate].map((text) =>
    text ? Buffer.from(text) : null,
  );
  return credentials.createSsl(Buffer.from(authority), key, certificate);
}

function identity(bytes: Buffer): Buffer {
  return bytes;
}
