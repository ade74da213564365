import { once } from 'node:events';
import { readFileSync, statSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { basename, extname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';

const contentTypes: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.wasm': 'application/wasm',
};

/**
 * A report-only policy: it blocks nothing, but makes pages and workers report every request to
 * another host.
 */
const contentSecurityPolicy =
  "default-src 'self' 'unsafe-inline' 'unsafe-eval' blob: data:; report-uri /report";

/**
 * Stops the site's two endless animations. They make a browser without a GPU draw 60 frames a second
 * while a test waits.
 */
const stillStyle = '.cm-cursorLayer, .placeholder { animation: none !important }';

/**
 * Serves a built site on loopback under any first path segment. It also acts as the browser's
 * proxy, and rejects all proxied requests.
 */
export class SiteServer {
  /** Requests that pages sent to other hosts, or for paths outside the site. */
  readonly unexpectedRequests: string[] = [];
  /** The files served so far, keyed by their path in the site. */
  readonly loaded = new Map<string, Buffer>();
  /** Files to serve in place of the site's own, keyed by file name. */
  readonly replacements = new Map<string, string>();
  /** Transforms a file before it's served, for example to simulate a newer version of the site. */
  transform: (content: Buffer, name: string) => Buffer | string = (content) => content;
  readonly #server = createServer((request, response) => this.#handleRequest(request, response));

  private constructor(private readonly folder: string) {}

  static async start(folder: string): Promise<SiteServer> {
    const server = new SiteServer(folder);
    await once(server.#server.listen(0, '127.0.0.1'), 'listening');
    return server;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /**
   * The gzipped size of the files served, excluding the editor's types, which load after the first
   * verdict.
   */
  get gzipBytes(): number {
    return [...this.loaded]
      .filter(([name]) => !/\/(types\.js|declarations\.json)$/.test(name))
      .reduce((sum, [, content]) => sum + gzipSync(content).length, 0);
  }

  urlOf(site: string): string {
    return `http://127.0.0.1:${this.port}/${site}/`;
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }

  async #handleRequest(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { url = '' } = request;
    if (url === '/report') this.unexpectedRequests.push(await text(request));
    else if (url.startsWith('/')) return this.#send(url, response);
    response.writeHead(403).end();
  }

  #send(url: string, response: ServerResponse): void {
    const [, , ...segments] = new URL(url, 'http://host').pathname.split('/');
    const name = segments.length > 0 ? segments.join('/').replace(/(^|\/)$/, '$1index.html') : '';
    const path = join(this.folder, name);
    if (!statSync(path, { throwIfNoEntry: false })?.isFile()) {
      this.unexpectedRequests.push(url);
      return void response.writeHead(404).end();
    }
    const replacement = this.replacements.get(basename(name));
    const content = replacement ? Buffer.from(replacement) : readFileSync(path);
    this.loaded.set(name, content);
    response.setHeader('content-type', contentTypes[extname(name)] ?? 'application/octet-stream');
    response.setHeader('content-security-policy-report-only', contentSecurityPolicy);
    response.write(this.transform(content, basename(name)));
    response.end(extname(name) === '.css' ? stillStyle : '');
  }
}
