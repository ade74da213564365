import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { ApiFront } from '../http/api-front.ts';
import type { AnswerStream, WebRequest } from '../http/web-request.ts';
import type { TestCluster } from './test-cluster.ts';

const paceMs = 50;

/** A cluster that real clients reach over HTTP on a free port of this machine. Its time passes by itself. */
export class TestServer {
  readonly url: string;
  readonly #server: Server;
  readonly #ticking: NodeJS.Timeout;

  private constructor(server: Server, ticking: NodeJS.Timeout) {
    this.#server = server;
    this.#ticking = ticking;
    this.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  static async open(
    { cluster, clock }: TestCluster,
    front: ApiFront,
    note: (request: WebRequest, status: number) => void = () => {},
  ): Promise<TestServer> {
    const server = createServer(async (incoming, response) => {
      const request = await readRequest(incoming);
      const answer = front.answer(request);
      note(request, answer.status);
      response.writeHead(answer.status, answer.headers);
      if (!answer.stream) return response.end(answer.body);
      response.write(answer.body);
      response.flushHeaders();
      passOn(answer.stream, response);
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const ticking = setInterval(() => {
      clock.advance(paceMs);
      cluster.round();
    }, paceMs);
    return new TestServer(server, ticking);
  }

  close(): void {
    clearInterval(this.#ticking);
    this.#server.closeAllConnections();
    this.#server.close();
  }
}

async function readRequest(incoming: IncomingMessage): Promise<WebRequest> {
  const chunks: Buffer[] = [];
  for await (const chunk of incoming) chunks.push(chunk);
  const { method = '', url = '' } = incoming;
  // kubectl sends no token over plain HTTP.
  const headers = { authorization: ['Bearer you'], ...incoming.headersDistinct };
  return { method, url, headers, body: Buffer.concat(chunks).toString('latin1') };
}

function passOn(stream: AnswerStream, response: ServerResponse): void {
  const reading = setInterval(() => {
    const text = stream.read();
    if (text) response.write(text);
    if (stream.ended()) response.end();
  }, paceMs);
  response.on('close', () => {
    clearInterval(reading);
    stream.stop();
  });
}
