import { Server, ServerCredentials } from '@grpc/grpc-js';
import type { EtcdCertificates } from '../certificates/etcd-certificates.ts';
import { PortTakenError } from '../port-taken-error.ts';
import { registerMethods } from './methods/register-methods.ts';
import type { Question } from './question.ts';

/** Serves etcd's API on 127.0.0.1 as one member of etcd, and only to clients with a certificate of etcd's own authority. */
export class MemberServer {
  readonly #newQuestion: () => Question;
  readonly #credentials: ServerCredentials;
  #server: Server | undefined;
  #port: number;

  /** For port 0, the system chooses one. */
  constructor(port: number, certificates: EtcdCertificates, newQuestion: () => Question) {
    this.#port = port;
    this.#credentials = askForCertificate(certificates);
    this.#newQuestion = newQuestion;
  }

  /** `https://127.0.0.1:2379`. */
  get address(): string {
    return `https://127.0.0.1:${this.#port}`;
  }

  /** Begins to listen. When it begins again, it takes the same port. */
  async open(): Promise<void> {
    if (this.#server) return;
    const server = new Server();
    this.#server = server;
    registerMethods(server, this.#newQuestion);
    this.#port = await listen(server, this.#port, this.#credentials);
  }

  /** Ends all connections at once, as a crash does. */
  close(): void {
    this.#server?.forceShutdown();
    this.#server = undefined;
  }
}

function askForCertificate({ authority, server }: EtcdCertificates): ServerCredentials {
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
