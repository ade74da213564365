import { once } from 'node:events';
import { request } from 'node:https';
import { type AddressInfo, connect, createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import type { TLSSocket } from 'node:tls';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { parseCertificate } from '../../../exercises/kit/crypto/certificate.ts';
import type { WebRequest } from '../../kubernetes/http/web-request.ts';
import { createCertificates } from '../certificates/certificates.ts';
import { type HttpsServer, openHttpsServer } from './https-server.ts';
import type { HttpAnswer } from './send-answer.ts';
import { ask, askFully, certificates, keepAlive } from './testing/ask.ts';

let door: HttpsServer;
afterEach(() => {
  vi.useRealTimers();
  return door.close();
});

const stopTimers = () => vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });

async function open(
  answer: (request: WebRequest) => HttpAnswer | Promise<HttpAnswer>,
  port?: number,
): Promise<number> {
  const options = { certificates, answer: async (request: WebRequest) => answer(request) };
  door = await openHttpsServer({
    ...options,
    ...(port && { port }),
    dial: () => Promise.reject(new Error('there is no Pod')),
    machineOf: () => undefined,
  });
  return door.port;
}

const plain = (body: string): HttpAnswer => ({ status: 200, headers: {}, body });

describe('a request', () => {
  it('arrives as data, and its answer goes back', async () => {
    let seen: WebRequest | undefined;
    const port = await open((request) => {
      seen = request;
      return { status: 201, headers: { warning: '299 - "zoë"' }, body: '{"name":"zoë"}' };
    });
    const answer = await askFully(port, '/api/v1/pods?limit=5', {
      method: 'POST',
      headers: { accept: ['a', 'b'], 'X-Thing': '1' },
      body: Buffer.from([0, 255, 107]),
    });
    expect(answer).toMatchObject({ status: 201, body: '{"name":"zoë"}' });
    expect(answer.headers['content-length']).toBe('15');
    expect(Buffer.from(String(answer.headers.warning), 'latin1').toString()).toBe('299 - "zoë"');
    expect(seen).toMatchObject({ method: 'POST', url: '/api/v1/pods?limit=5', body: '\0ÿk' });
    expect(seen?.headers['x-thing']).toEqual(['1']);
    expect(seen).not.toHaveProperty('clientCertificate');
  });

  it('brings the certificate that the client has shown, also on a resumed session', async () => {
    const port = await open(({ clientCertificate }) =>
      plain(parseCertificate(clientCertificate ?? '').commonName),
    );
    const { certificate: cert, key } = certificates.admin;
    const first = await ask(port, '/', { cert, key, agent: false });
    const socket = first.socket as TLSSocket;
    const session = socket.getSession() ?? (await once(socket, 'session'))[0];
    first.resume();
    const second = await ask(port, '/', { cert, key, session, agent: false });
    expect((second.socket as TLSSocket).isSessionReused()).toBe(true);
    expect(await text(second)).toBe('admin');
  });

  it('may bring a certificate of any authority: others decide what it is worth', async () => {
    const port = await open(({ clientCertificate }) => plain(clientCertificate ?? 'none'));
    const { certificate: cert, key } = createCertificates(Date.now()).admin;
    expect((await askFully(port, '/', { cert, key })).body).toBe(cert);
  });

  it('of more than 3 MB is refused, and the connection goes on', async () => {
    const port = await open(({ body }) => plain(`${body.length}`));
    const agent = keepAlive();
    const limit = 3 * 1024 * 1024;
    const send = (length: number) =>
      askFully(port, '/', { agent, method: 'POST', body: 'x'.repeat(length) });
    expect(await send(limit)).toMatchObject({ status: 200, body: `${limit}` });
    const refusal = await send(limit + 1);
    expect(refusal.status).toBe(413);
    expect(JSON.parse(refusal.body)).toMatchObject({
      kind: 'Status',
      reason: 'RequestEntityTooLarge',
      message: 'Request entity too large: limit is 3145728',
    });
    expect(await send(1)).toMatchObject({ status: 200, body: '1' });
    agent.destroy();
  });

  it('that cannot be answered gets a Status with the reason', async () => {
    const port = await open(() => {
      throw new Error('the box has ended');
    });
    const { status, body } = await askFully(port, '/');
    expect(status).toBe(500);
    expect(JSON.parse(body).message).toBe('Internal error occurred: the box has ended');
  });

  it('does not wait for others', async () => {
    let release = () => {};
    const held = new Promise<void>((resolve) => {
      release = resolve;
    });
    const port = await open(async ({ url }) => {
      if (url === '/slow') await held;
      return plain(url);
    });
    const slow = askFully(port, '/slow');
    const quick = await Promise.all(
      Array.from({ length: 50 }, (_, at) => askFully(port, `/${at}`)),
    );
    expect(quick.map(({ body }) => body)).toEqual(quick.map((_, at) => `/${at}`));
    release();
    expect((await slow).body).toBe('/slow');
  });
});

/** Pieces that a test hands out one by one. */
class Watch implements AsyncIterable<string>, AsyncIterator<string> {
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

  give(value: string): void {
    this.#waiting?.({ value, done: false });
  }

  async return(): Promise<IteratorResult<string>> {
    this.end();
    return { value: undefined, done: true };
  }
}

describe('a watch', () => {
  const begin = async () => {
    const watch = new Watch();
    const port = await open(() => ({ ...plain(''), pieces: watch }));
    return { watch, answer: await ask(port, '/') };
  };

  it('sends its head at once, and each piece when it comes', async () => {
    const { watch, answer } = await begin();
    expect(answer.statusCode).toBe(200);
    for (const piece of ['{"type":"ADDED"}\n', '{"type":"DELETED"}\n']) {
      watch.give(piece);
      expect(String((await once(answer, 'data'))[0])).toBe(piece);
    }
    answer.destroy();
  });

  it('ends when its client goes', async () => {
    const { watch, answer } = await begin();
    answer.destroy();
    await watch.ended;
  });

  it('ends when its client has gone before it began', async () => {
    const watch = new Watch();
    let begin = () => {};
    const asked = new Promise<void>((resolve) => {
      begin = resolve;
    });
    const port = await open(async () => {
      begin();
      await new Promise((resolve) => setTimeout(resolve, 100));
      return { ...plain(''), pieces: watch };
    });
    const client = request({ port, host: '127.0.0.1', ca: certificates.authority });
    client.on('error', () => {}).end();
    await asked;
    client.destroy();
    await watch.ended;
  });

  it('ends properly when the server closes', async () => {
    const { watch, answer } = await begin();
    answer.resume();
    // It must not need the time after which the door sends everybody away.
    stopTimers();
    await Promise.all([door.close(), once(answer, 'end'), watch.ended]);
    expect(answer.complete).toBe(true);
  });

  it('waits while its client does not read', async () => {
    let given = 0;
    async function* pieces() {
      for (; given < 300; given++) yield 'x'.repeat(100_000);
    }
    const port = await open(() => ({ ...plain(''), pieces: pieces() }));
    const answer = await ask(port, '/');
    await new Promise((resolve) => setTimeout(resolve, 200));
    expect(given).toBeLessThan(200);
    let size = 0;
    for await (const chunk of answer) size += chunk.length;
    expect(size).toBe(30_000_000);
  });
});

it('a door closes soon, whoever stands in it', async () => {
  const port = await open(() => plain(''));
  const agent = keepAlive();
  await askFully(port, '/', { agent });
  const silent = connect({ port, host: '127.0.0.1' }).on('error', () => {});
  await once(silent, 'connect');
  stopTimers();
  const closed = door.close();
  vi.advanceTimersByTime(3000);
  await closed;
  agent.destroy();
});

describe('a port', () => {
  it('is the one that was asked for, and said when it is taken', async () => {
    const other = createServer().listen(0, '127.0.0.1');
    await once(other, 'listening');
    const { port } = other.address() as AddressInfo;
    await expect(open(() => plain(''), port)).rejects.toThrow(
      `Port ${port} on 127.0.0.1 is in use by another program.`,
    );
    other.close();
    await once(other, 'close');
    expect(await open(() => plain(''), port)).toBe(port);
  });
});
