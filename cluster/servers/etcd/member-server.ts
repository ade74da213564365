import { Server, ServerCredentials } from '@grpc/grpc-js';
import type { EtcdCertificates } from '../certificates/etcd-certificates.ts';
import { PortTakenError } from '../port-taken-error.ts';
import { registerMethods } from './methods/register-methods.ts';
import type { RequestContext } from './request-context.ts';

/** Serves one member's gRPC API on 127.0.0.1, only to clients with a certificate from etcd's CA. */
export class MemberServer {
  readonly #createContext: () => RequestContext;
  readonly #credentials: ServerCredentials;
  #server: Server | undefined;
  #port: number;

  /** With port 0, the OS picks a free port. */
  constructor(port: number, certificates: EtcdCertificates, createContext: () => RequestContext) {
    this.#port = port;
    this.#credentials = createMutualTlsCredentials(certificates);
    this.#createContext = createContext;
  }

  /** For example, `https://127.0.0.1:2379`. */
  get address(): string {
    return `https://127.0.0.1:${this.#port}`;
  }

  /** Starts listening. After a restart, it reuses the same port. */
  async open(): Promise<void> {
    if (this.#server) return;
    const server = new Server();
    this.#server = server;
    registerMethods(server, this.#createContext);
    this.#port = await listen(server, this.#port, this.#credentials);
  }

  /** Drops all connections immediately, as a crash would. */
  close(): void {
    this.#server?.forceShutdown();
    this.#server = undefined;
  }
}

function createMutualTlsCredentials({ authority, server }: EtcdCertificates): ServerCredentials {
  const pair = {
    cert_chain: Buffer.from(server.certificate),
    private_key: Buffer.from(server.key),
  };
  return ServerCredentials.createSsl(Buffer.from(authority), [pair], true);
}

function listen(server: Server, port: number, credentials: ServerCredentials): Promise<number> {
  return new Promise((resolve, reject) => {
    server.bindAsync(`127.0.0.1:${port}`, credentials, (error, bound) => {
      if (!error) resolve(bound);
      else reject(error.message.includes('EADDRINUSE') ? new PortTakenError(port) : error);
    });
  });
}
