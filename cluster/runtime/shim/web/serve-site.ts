import { readFileSync, rmSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { parseFlags } from './agnhost-ports.ts';
import { formatAccessLog } from './format-access-log.ts';
import type { LayoutName } from './nginx/layouts.ts';
import type { Site } from './site.ts';

/** The files with which a server proves who it is, and the port on which it does. */
export interface Identity {
  readonly port: number;
  readonly certificate: string;
  readonly key: string;
}

/** Where a server listens, and as whom. */
export interface ServeOptions {
  /** As people wrote it: `nginx:1.27`. */
  readonly image: string;
  readonly ports: readonly number[];
  readonly identity?: Identity;
  /** On which addresses it listens. */
  readonly hosts?: readonly string[];
  /** Or the folder of the socket files on which it listens, so that many can have the same port. */
  readonly sockets?: string;
  /** Where nginx has its settings. */
  readonly layout?: LayoutName;
}

/** Node's servers look for slow clients every 30 seconds. In an idle cluster, each Pod would wake for it. */
const restful = { connectionsCheckingInterval: 2 ** 31 - 1 };

/** Listens, and answers with the pages of a site. What was asked is written to the log. */
export async function serve(
  site: Site,
  options: ServeOptions,
  words: readonly string[] = [],
): Promise<void> {
  const { image, identity } = options;
  // Few servers need it, and it costs memory.
  const https = identity && (await import('node:https'));
  const host = { name: process.env.HOSTNAME ?? '', image, flags: parseFlags(words) };
  for (const place of listPlaces(options)) {
    const answer = async (request: IncomingMessage, response: ServerResponse) => {
      const { status = 200, type = 'text/plain', headers, body } = await site(request, host);
      const length = Buffer.byteLength(body);
      console.log(formatAccessLog(request, { image, status, length }));
      response.writeHead(status, { 'Content-Type': type, 'Content-Length': length, ...headers });
      response.end(request.method === 'HEAD' ? undefined : body);
    };
    const port = typeof place === 'string' ? Number(place.split('/').at(-1)) : place.port;
    const server =
      https && port === identity.port
        ? https.createServer({ ...readIdentity(identity), ...restful }, answer)
        : createServer(restful, answer);
    server.once('error', ({ message }) => {
      console.error(message);
      process.exit(1);
    });
    // A server that was killed has left its socket file.
    if (typeof place === 'string') rmSync(place, { force: true });
    server.listen(place);
  }
}

/** Throws, as nginx ends, if a file is missing. */
function readIdentity({ certificate, key }: Identity): {
  readonly cert: Buffer;
  readonly key: Buffer;
} {
  return { cert: readFileSync(certificate), key: readFileSync(key) };
}

/** Where a server listens: on addresses, or on socket files. */
export function listPlaces({
  ports,
  hosts = [],
  sockets,
}: ServeOptions): (string | { readonly host: string; readonly port: number })[] {
  if (sockets !== undefined) return ports.map((port) => `${sockets}/${port}`);
  return ports.flatMap((port) => hosts.map((host) => ({ host, port })));
}
