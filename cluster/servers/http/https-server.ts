import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { Certificates } from '../certificates/certificates.ts';
import { PortTakenError } from '../port-taken-error.ts';
import { OpenStreams } from './open-streams.ts';
import { type ServerContext, serve, serveUpgrade } from './serve.ts';

export interface HttpsServerOptions extends Omit<ServerContext, 'openStreams'> {
  readonly certificates: Pick<Certificates, 'authority' | 'server' | 'signer'>;
  /** Defaults to any free port. */
  readonly port?: number;
}

/** The apiserver's HTTPS listener on 127.0.0.1. */
export interface HttpsServer {
  readonly port: number;
  /** Stops accepting connections and ends the open ones. */
  close(): Promise<void>;
}

/**
 * The same limit as Go's servers. It matters because `kubectl exec` puts the command in the URL.
 */
const maxHeaderSize = 1024 * 1024;
/** Longer than client-go keeps an idle connection, so that the client always closes first. */
const keepAliveTimeout = 120_000;
/**
 * How long in-flight responses get to finish on close. After that, all connections are destroyed,
 * even ones that never sent anything.
 */
const shutdownGraceMs = 1000;

/** Starts the HTTPS server. Rejects with PortTakenError if the port is in use. */
export async function openHttpsServer(options: HttpsServerOptions): Promise<HttpsServer> {
  const { authority, signer, server: identity } = options.certificates;
  const server = createServer({
    cert: identity.certificate,
    key: identity.key,
    // Clients only present a certificate signed by one of these CAs.
    ca: [authority, signer.certificate],
    requestCert: true,
    rejectUnauthorized: false,
    maxHeaderSize,
    keepAliveTimeout,
  });
  const openStreams = new OpenStreams();
  const context = { ...options, openStreams };
  const connections = new OpenStreams();
  server.on('connection', (socket) => connections.add(socket, () => socket.destroy()));
  server.on('request', (request, response) => serve(request, response, context));
  server.on('upgrade', (request, socket, head) => serveUpgrade({ request, socket, head }, context));
  return {
    port: await listen(server, options.port ?? 0),
    close: () => close(server, openStreams, connections),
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
  openStreams: OpenStreams,
  connections: OpenStreams,
): Promise<void> {
  const closed = new Promise((resolve) => server.close(resolve));
  openStreams.endAll();
  server.closeIdleConnections();
  const timer = setTimeout(() => connections.endAll(), shutdownGraceMs);
  await closed;
  clearTimeout(timer);
}
