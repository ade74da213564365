import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { Certificates } from '../certificates/certificates.ts';
import { PortTakenError } from '../port-taken-error.ts';
import { Conversations } from './conversations.ts';
import { type Attendance, serve, serveUpgrade } from './serve.ts';

/** What the door of an apiserver needs. */
export interface HttpsServerOptions extends Omit<Attendance, 'conversations'> {
  readonly certificates: Pick<Certificates, 'authority' | 'server' | 'signer'>;
  /** A free one when absent. */
  readonly port?: number;
}

/** Where clients come in, on 127.0.0.1. */
export interface HttpsServer {
  readonly port: number;
  /** Lets nobody in any more, and ends what goes on. */
  close(): Promise<void>;
}

/** As long as Go's servers allow; a command for `kubectl exec` stands in the URL. */
const maxHeaderSize = 1024 * 1024;
/** Longer than client-go keeps a connection: the side that closes first must not be ours. */
const keepAliveTimeout = 120_000;
/** For answers that are still to be sent when the door closes. Then even those go who have never said a word. */
const patience = 1000;

/** Opens the HTTPS server. Rejects with PortTakenError. */
export async function openHttpsServer(options: HttpsServerOptions): Promise<HttpsServer> {
  const { authority, signer, server: identity } = options.certificates;
  const server = createServer({
    cert: identity.certificate,
    key: identity.key,
    // Clients show only what one of these has signed.
    ca: [authority, signer.certificate],
    requestCert: true,
    rejectUnauthorized: false,
    maxHeaderSize,
    keepAliveTimeout,
  });
  const conversations = new Conversations();
  const attendance = { ...options, conversations };
  const connections = new Conversations();
  server.on('connection', (socket) => connections.add(socket, () => socket.destroy()));
  server.on('request', (request, response) => serve(request, response, attendance));
  server.on('upgrade', (request, socket, head) =>
    serveUpgrade({ request, socket, head }, attendance),
  );
  return {
    port: await listen(server, options.port ?? 0),
    close: () => close(server, conversations, connections),
  };
}

function listen(server: Server, port: number): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) =>
      reject(error.code === 'EADDRINUSE' ? new PortTakenError(port) : error),
    );
    server.listen(port, '127.0.0.1', () => resolve((server.address() as AddressInfo).port));
  });
}

async function close(
  server: Server,
  conversations: Conversations,
  connections: Conversations,
): Promise<void> {
  const closed = new Promise((resolve) => server.close(resolve));
  conversations.endAll();
  server.closeIdleConnections();
  const timer = setTimeout(() => connections.endAll(), patience);
  await closed;
  clearTimeout(timer);
}
