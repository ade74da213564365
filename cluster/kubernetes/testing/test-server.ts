import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { ApiFrontend } from '../http/api-frontend.ts';
import type { ResponseStream, WebRequest } from '../http/web-request.ts';
import type { TestCluster } from './test-cluster.ts';

const tickMs = 50;

/**
 * Serves a test cluster to real clients over HTTP on a free local port. Its clock advances
 * automatically.
 */
export class TestServer {
  readonly url: string;
  readonly #server: Server;
  readonly #ticker: NodeJS.Timeout;

  private constructor(server: Server, ticker: NodeJS.Timeout) {
    this.#server = server;
    this.#ticker = ticker;
    this.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  static async open(
    { cluster, clock }: TestCluster,
    front: ApiFrontend,
    onRequest: (request: WebRequest, status: number) => void = () => {},
  ): Promise<TestServer> {
    const server = createServer(async (incoming, response) => {
      const request = await readRequest(incoming);
      const result = front.handle(request);
      onRequest(request, result.status);
      response.writeHead(result.status, result.headers);
      if (!result.stream) return response.end(result.body);
      response.write(result.body);
      response.flushHeaders();
      pipeStream(result.stream, response);
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const ticker = setInterval(() => {
      clock.advance(tickMs);
      cluster.round();
    }, tickMs);
    return new TestServer(server, ticker);
  }

  close(): void {
    clearInterval(this.#ticker);
    this.#server.closeAllConnections();
    this.#server.close();
  }
}

export async function readRequest(incoming: IncomingMessage): Promise<WebRequest> {
  const chunks: Buffer[] = [];
  for await (const chunk of incoming) chunks.push(chunk);
  const { method = '', url = '' } = incoming;
  // kubectl doesn't send a token over plain HTTP.
  const headers = { authorization: ['Bearer you'], ...incoming.headersDistinct };
  return { method, url, headers, body: Buffer.concat(chunks).toString('latin1') };
}

function pipeStream(stream: ResponseStream, response: ServerResponse): void {
  const poller = setInterval(() => {
    const text = stream.read();
    if (text) response.write(text);
    if (stream.ended()) response.end();
  }, tickMs);
  response.on('close', () => {
    clearInterval(poller);
    stream.stop();
  });
}
