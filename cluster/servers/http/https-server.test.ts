import { once } from 'node:events';
import { request } from 'node:https';
import { type AddressInfo, connect, createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import type { TLSSocket } from 'node:tls';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { parseCertificate } from '../../../libraries/kit/crypto/certificate.ts';
import type { WebRequest } from '../../kubernetes/http/web-request.ts';
import { createCertificates } from '../certificates/certificates.ts';
import { type HttpsServer, openHttpsServer } from './https-server.ts';
import type { HttpReply } from './send-reply.ts';
import {
  certificates,
  createKeepAliveAgent,
  sendAndRead,
  sendRequest,
} from './testing/https-client.ts';

let server: HttpsServer;
afterEach(() => {
  vi.useRealTimers();
  return server.close();
});

const stopTimers = () => vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });

async function open(
  handler: (request: WebRequest) => HttpReply | Promise<HttpReply>,
  port?: number,
): Promise<number> {
  const options = { certificates, handle: async (request: WebRequest) => handler(request) };
  server = await openHttpsServer({
    ...options,
    ...(port && { port }),
    dial: () => Promise.reject(new Error('there is no Pod')),
    getMachine: () => undefined,
  });
  return server.port;
}

const ok = (body: string): HttpReply => ({ status: 200, headers: {}, body });

describe('a request', () => {
  it("is passed to the handler as plain data, and gets the handler's response", async () => {
    let seen: WebRequest | undefined;
    const port = await open((request) => {
      seen = request;
      return { status: 201, headers: { warning: '299 - "zoë"' }, body: '{"name":"zoë"}' };
    });
    const response = await sendAndRead(port, '/api/v1/pods?limit=5', {
      method: 'POST',
      headers: { accept: ['a', 'b'], 'X-Thing': '1' },
      body: Buffer.from([0, 255, 107]),
    });
    expect(response).toMatchObject({ status: 201, body: '{"name":"zoë"}' });
    expect(response.headers['content-length']).toBe('15');
    expect(Buffer.from(String(response.headers.warning), 'latin1').toString()).toBe('299 - "zoë"');
    expect(seen).toMatchObject({ method: 'POST', url: '/api/v1/pods?limit=5', body: '\0ÿk' });
    expect(seen?.headers['x-thing']).toEqual(['1']);
    expect(seen).not.toHaveProperty('clientCertificate');
  });

  it('includes the client certificate, even on a resumed TLS session', async () => {
    const port = await open(({ clientCertificate }) =>
      ok(parseCertificate(clientCertificate ?? '').commonName),
    );
    const { certificate: cert, key } = certificates.admin;
    const first = await sendRequest(port, '/', { cert, key, agent: false });
    const socket = first.socket as TLSSocket;
    const session = socket.getSession() ?? (await once(socket, 'session'))[0];
    first.resume();
    const second = await sendRequest(port, '/', { cert, key, session, agent: false });
    expect((second.socket as TLSSocket).isSessionReused()).toBe(true);
    expect(await text(second)).toBe('admin');
  });

  it('may use a certificate from any CA, because authentication happens later', async () => {
    const port = await open(({ clientCertificate }) => ok(clientCertificate ?? 'none'));
    const { certificate: cert, key } = createCertificates(Date.now()).admin;
    expect((await sendAndRead(port, '/', { cert, key })).body).toBe(cert);
  });

  it('over 3 MB is rejected, and the connection stays usable', async () => {
    const port = await open(({ body }) => ok(`${body.length}`));
    const agent = createKeepAliveAgent();
    const limit = 3 * 1024 * 1024;
    const send = (length: number) =>
      sendAndRead(port, '/', { agent, method: 'POST', body: 'x'.repeat(length) });
    expect(await send(limit)).toMatchObject({ status: 200, body: `${limit}` });
    const rejection = await send(limit + 1);
    expect(rejection.status).toBe(413);
    expect(JSON.parse(rejection.body)).toMatchObject({
      kind: 'Status',
      reason: 'RequestEntityTooLarge',
      message: 'Request entity too large: limit is 3145728',
    });
    expect(await send(1)).toMatchObject({ status: 200, body: '1' });
    agent.destroy();
  });

  it('gets a Status with the reason if the handler throws', async () => {
    const port = await open(() => {
      throw new Error('the sandbox has exited');
    });
    const { status, body } = await sendAndRead(port, '/');
    expect(status).toBe(500);
    expect(JSON.parse(body).message).toBe('Internal error occurred: the sandbox has exited');
  });

  it("isn't blocked by a slow one", async () => {
    let release = () => {};
    const held = new Promise<void>((resolve) => {
      release = resolve;
    });
    const port = await open(async ({ url }) => {
      if (url === '/slow') await held;
      return ok(url);
    });
    const slow = sendAndRead(port, '/slow');
    const quick = await Promise.all(
      Array.from({ length: 50 }, (_, at) => sendAndRead(port, `/${at}`)),
    );
    expect(quick.map(({ body }) => body)).toEqual(quick.map((_, at) => `/${at}`));
    release();
    expect((await slow).body).toBe('/slow');
  });
});

/** A stream of chunks that a test pushes one at a time. */
class FakeWatch implements AsyncIterable<string>, AsyncIterator<string> {
  #waiting: ((result: IteratorResult<string>) => void) | undefined;
  readonly ended = new Promise<void>((resolve) => {
    this.end = resolve;
  });
  declare end: () => void;

  [Symbol.asyncIterator] = () => this;

  next(): Promise<IteratorResult<string>> {
    return new Promise((resolve) => {
      this.#waiting = resolve;
    });
  }

  push(value: string): void {
    this.#waiting?.({ value, done: false });
  }

  async return(): Promise<IteratorResult<string>> {
    this.end();
    return { value: undefined, done: true };
  }
}

describe('a watch', () => {
  const start = async () => {
    const watch = new FakeWatch();
    const port = await open(() => ({ ...ok(''), pieces: watch }));
    return { watch, response: await sendRequest(port, '/') };
  };

  it('sends its headers immediately, and each chunk as it arrives', async () => {
    const { watch, response } = await start();
    expect(response.statusCode).toBe(200);
    for (const chunk of ['{"type":"ADDED"}\n', '{"type":"DELETED"}\n']) {
      watch.push(chunk);
      expect(String((await once(response, 'data'))[0])).toBe(chunk);
    }
    response.destroy();
  });

  it('ends when the client disconnects', async () => {
    const { watch, response } = await start();
    response.destroy();
    await watch.ended;
  });

  it('ends if the client disconnected before it started', async () => {
    const watch = new FakeWatch();
    let start = () => {};
    const requested = new Promise<void>((resolve) => {
      start = resolve;
    });
    const port = await open(async () => {
      start();
      await new Promise((resolve) => setTimeout(resolve, 100));
      return { ...ok(''), pieces: watch };
    });
    const client = request({ port, host: '127.0.0.1', ca: certificates.authority });
    client.on('error', () => {}).end();
    await requested;
    client.destroy();
    await watch.ended;
  });

  it('ends cleanly when the server closes', async () => {
    const { watch, response } = await start();
    response.resume();
    // Closing must not depend on the shutdown timeout.
    stopTimers();
    await Promise.all([server.close(), once(response, 'end'), watch.ended]);
    expect(response.complete).toBe(true);
  });

  it("applies backpressure while the client isn't reading", async () => {
    let produced = 0;
    async function* pieces() {
      for (; produced < 300; produced++) yield 'x'.repeat(100_000);
    }
    const port = await open(() => ({ ...ok(''), pieces: pieces() }));
    const response = await sendRequest(port, '/');
    await new Promise((resolve) => setTimeout(resolve, 200));
    expect(produced).toBeLessThan(200);
    let size = 0;
    for await (const chunk of response) size += chunk.length;
    expect(size).toBe(30_000_000);
  });
});

it('closes promptly, even with idle and silent connections', async () => {
  const port = await open(() => ok(''));
  const agent = createKeepAliveAgent();
  await sendAndRead(port, '/', { agent });
  const silent = connect({ port, host: '127.0.0.1' }).on('error', () => {});
  await once(silent, 'connect');
  stopTimers();
  const closed = server.close();
  vi.advanceTimersByTime(3000);
  await closed;
  agent.destroy();
});

describe('the port', () => {
  it("is the requested one, with a clear error if it's taken", async () => {
    const other = createServer().listen(0, '127.0.0.1');
    await once(other, 'listening');
    const { port } = other.address() as AddressInfo;
    await expect(open(() => ok(''), port)).rejects.toThrow(
      `Port ${port} on 127.0.0.1 is in use by another program.`,
    );
    other.close();
    await once(other, 'close');
    expect(await open(() => ok(''), port)).toBe(port);
  });
});
