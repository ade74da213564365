import { readFileSync, rmSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { containerEnv } from '../container-env.ts';
import { parseFlags } from './agnhost-ports.ts';
import { formatAccessLog } from './format-access-log.ts';
import type { Site } from './site.ts';

/** A server's TLS certificate and key files, and the port that uses them. */
export interface TlsFiles {
  readonly port: number;
  readonly certificate: string;
  readonly key: string;
}

export interface ServeOptions {
  /** The image reference as written in the spec: `nginx:1.27`. */
  readonly image: string;
  readonly ports: readonly number[];
  readonly identity?: TlsFiles;
  /** The addresses to listen on. */
  readonly hosts?: readonly string[];
  /**
   * If set, listen on Unix sockets in this directory instead, so that several Pods can use the same
   * port.
   */
  readonly sockets?: string;
  /** Writes a request's line to the access log. Defaults to standard output. */
  readonly log?: (line: string, request: IncomingMessage) => void;
}

/**
 * Node's servers check for slow clients every 30 seconds, which would wake every Pod in an idle
 * cluster.
 */
const idleOptions = { connectionsCheckingInterval: 2 ** 31 - 1 };

/** Serves a site and writes each request to the access log. */
export async function serve(
  site: Site,
  options: ServeOptions,
  args: readonly string[] = [],
): Promise<void> {
  const { image, identity, log = (line) => console.log(line) } = options;
  // Loaded lazily to save memory, because few servers need it.
  const https = identity && (await import('node:https'));
  const isNginx = image.includes('nginx');
  const host = { name: containerEnv.HOSTNAME ?? '', image, flags: parseFlags(args) };
  for (const address of getListenAddresses(options)) {
    const handler = async (request: IncomingMessage, response: ServerResponse) => {
      const client = request.socket.remoteAddress ?? '127.0.0.1';
      // nginx logs its own status, 499, as soon as a waiting client disconnects.
      const logDisconnect = () =>
        log(formatAccessLog(request, { image, client, status: 499, length: 0 }), request);
      if (isNginx) response.once('close', logDisconnect);
      const { status = 200, type = 'text/plain', headers, body } = await site(request, host);
      if (isNginx && response.closed) return;
      response.off('close', logDisconnect);
      const length = Buffer.byteLength(body);
      log(formatAccessLog(request, { image, client, status, length }), request);
      response.writeHead(status, { 'Content-Type': type, 'Content-Length': length, ...headers });
      response.end(request.method === 'HEAD' ? undefined : body);
    };
    const port = typeof address === 'string' ? Number(address.split('/').at(-1)) : address.port;
    const server =
      https && port === identity.port
        ? https.createServer({ ...readTlsFiles(identity), ...idleOptions }, handler)
        : createServer(idleOptions, handler);
    server.once('error', ({ message }) => {
      console.error(message);
      process.exit(1);
    });
    // A killed server leaves its socket file behind.
    if (typeof address === 'string') rmSync(address, { force: true });
    server.listen(address);
  }
}

/** Throws if a file is missing. */
function readTlsFiles({ certificate, key }: TlsFiles): {
  readonly cert: Buffer;
  readonly key: Buffer;
} {
  return { cert: readFileSync(certificate), key: readFileSync(key) };
}

/** Lists the TCP addresses or Unix socket paths that a server listens on. */
export function getListenAddresses({
  ports,
  hosts = [],
  sockets,
}: ServeOptions): (string | { readonly host: string; readonly port: number })[] {
  if (sockets !== undefined) return ports.map((port) => `${sockets}/${port}`);
  return ports.flatMap((port) => hosts.map((host) => ({ host, port })));
}
