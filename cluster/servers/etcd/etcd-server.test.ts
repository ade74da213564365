import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createCertificates } from '../certificates/certificates.ts';
import { createEtcdCertificates } from '../certificates/etcd-certificates.ts';
import { type EtcdServer, openEtcdServer } from './etcd-server.ts';
import type { Message, MessageInit, MessageName } from './protobuf/message-types.ts';
import { readMessage } from './protobuf/read-message.ts';
import { writeMessage } from './protobuf/write-message.ts';
import { type RawCertificates, RawClient } from './testing/raw-client.ts';
import { ReferenceEtcd } from './testing/reference-etcd.ts';

const certificates = createEtcdCertificates(Date.now());
let backend: ReferenceEtcd;
let server: EtcdServer;
let client: RawClient;
beforeEach(async () => {
  backend = new ReferenceEtcd();
  server = await openEtcdServer({
    certificates,
    call: (...args) => backend.call(...args),
    watch: (...args) => backend.watch(...args),
  });
  client = new RawClient(server.endpoints[0]!, certificates);
});
afterEach(() => {
  client.close();
  server.close();
  backend.close();
});

/** Opens a bidirectional stream and collects its responses. */
function openStream<Request extends MessageName, Response extends MessageName>(
  path: string,
  request: Request,
  response: Response,
) {
  const stream = client.stream(`/etcdserverpb.${path}`);
  const received: Message<Response>[] = [];
  const errors: unknown[] = [];
  stream.on('data', (bytes: Buffer) => received.push(readMessage(response, bytes)));
  stream.on('error', (error) => errors.push(error));
  const send = (message: MessageInit<Request>) => stream.write(writeMessage(request, message));
  const next = async (count: number) => {
    await expect.poll(() => received.length).toBeGreaterThanOrEqual(count);
    return received.splice(0);
  };
  return { stream, say: send, next, errors };
}

function openWatch() {
  return openStream('Watch/Watch', 'WatchRequest', 'WatchResponse');
}

describe('a watch stream', () => {
  it('sends each watcher its own events, honoring its options', async () => {
    const { say: send, next } = openWatch();
    backend.cluster.put('a', 'old');
    send({ create: { key: 'a', prevKv: true } });
    send({ create: { key: 'a', rangeEnd: 'c', filters: [0], watchId: 7 } });
    expect(await next(2)).toMatchObject([
      { watchId: 0, created: true, header: { revision: 2, memberId: 1 } },
      { watchId: 7, created: true },
    ]);
    await backend.call({ call: 'put', key: 'a', value: 'new' });
    await backend.call({ call: 'deleteRange', key: 'a' });
    const responses = await next(3);
    const events = (id: number) =>
      responses.filter(({ watchId }) => watchId === id).flatMap((response) => response.events);
    expect(events(0)).toMatchObject([
      { type: 0, kv: { value: 'new' }, prevKv: { value: 'old' } },
      { type: 1, prevKv: { value: 'new' } },
    ]);
    expect(events(7)).toMatchObject([{ type: 1, kv: { key: 'a', modRevision: 4 } }]);
  });

  it('sends nothing more to a canceled watcher', async () => {
    const { say: send, next } = openWatch();
    send({ create: { key: 'a' } });
    send({ create: { key: 'b' } });
    await next(2);
    send({ cancel: { watchId: 0 } });
    expect(await next(1)).toMatchObject([{ watchId: 0, canceled: true }]);
    await backend.call({ call: 'put', key: 'a', value: 'x' });
    await backend.call({ call: 'put', key: 'b', value: 'x' });
    expect(await next(1)).toMatchObject([{ watchId: 1 }]);
  });

  it('reports progress and rejects invalid watch requests', async () => {
    const { say: send, next } = openWatch();
    backend.cluster.put('a', 'x');
    send({ progress: {} });
    expect(await next(1)).toMatchObject([{ watchId: -1, created: false, header: { revision: 2 } }]);
    send({ create: { key: 'b', rangeEnd: 'a' } });
    send({ create: { key: 'b', watchId: 5 } });
    send({ create: { key: 'b', watchId: 5 } });
    expect((await next(3)).map(({ cancelReason }) => cancelReason)).toEqual([
      'mvcc: watcher range is empty',
      '',
      'mvcc: duplicate watch ID provided on the WatchStream',
    ]);
  });

  it('sends progress notifications to watchers that request them, unless they start at a future revision', async () => {
    const { say: send, next } = openWatch();
    send({ create: { key: 'a' } });
    send({ create: { key: 'a', progressNotify: true, startRevision: 50 } });
    send({ create: { key: 'a', progressNotify: true } });
    await next(3);
    backend.cluster.put('b', 'x');
    expect(await next(1)).toMatchObject([{ watchId: 2, events: [], header: { revision: 2 } }]);
  });

  it('responds to a progress request only after all events up to its revision', async () => {
    let release = () => {};
    const held = new Promise<void>((resolve) => {
      release = resolve;
    });
    const watch = backend.watch.bind(backend);
    backend.watch = async (request, signal) => {
      const { response, responses } = await watch(request, signal);
      async function* delayed() {
        await held;
        yield* responses;
      }
      return { response, responses: delayed() };
    };
    const { say: send, next } = openWatch();
    backend.cluster.put('a', 'x');
    send({ create: { key: 'a', startRevision: 2 } });
    send({ progress: {} });
    await next(1);
    send({ create: { key: 'b' } });
    expect(await next(1)).toMatchObject([{ watchId: 1, created: true }]);
    release();
    expect(await next(2)).toMatchObject([
      { watchId: 0, events: [{ kv: { key: 'a' } }] },
      { watchId: -1, header: { revision: 2 } },
    ]);
  });

  it('closes its watchers when the client disconnects', async () => {
    const { stream, say: send, next } = openWatch();
    send({ create: { key: 'a' } });
    await next(1);
    expect(backend.watchers).toBe(1);
    stream.cancel();
    await expect.poll(() => backend.watchers).toBe(0);
  });
});

it("fails the stream when the backend's watch ends, so that the client resumes it", async () => {
  const silent = await openEtcdServer({
    certificates,
    call: (...args) => backend.call(...args),
    watch: async (...args) => ({ ...(await backend.watch(...args)), responses: noResponses() }),
  });
  client.close();
  client = new RawClient(silent.endpoints[0]!, certificates);
  const { say: send, next, errors } = openWatch();
  send({ create: { key: 'a' } });
  await next(1);
  await expect.poll(() => errors).toMatchObject([{ code: 14 }]);
  silent.close();
});

async function* noResponses() {}

it('reports a TTL of 0 for an unknown lease and keeps the stream open', async () => {
  const { say: send, next } = openStream('Lease/LeaseKeepAlive', 'LeaseRequest', 'LeaseResponse');
  backend.cluster.grant(7, 60);
  send({ id: 8 });
  send({ id: 7 });
  expect(await next(2)).toMatchObject([
    { id: 8, ttl: 0 },
    { id: 7, ttl: 60 },
  ]);
});

it('serves a restarted member at the same address', async () => {
  const path = '/etcdserverpb.KV/Range';
  const request = writeMessage('RangeRequest', { key: 'a' });
  server.stopMember(1);
  expect(await client.call(path, request)).toMatchObject({ code: 14 });
  await server.startMember(1);
  await expect.poll(() => client.call(path, request)).toHaveProperty('bytes');
});

it("times out requests without a quorum, but still reports a member's status", async () => {
  backend.cluster.stop(1);
  backend.cluster.stop(2);
  const request = writeMessage('RangeRequest', { key: 'a' });
  const outcome = await client.call('/etcdserverpb.KV/Range', request);
  expect(outcome).toMatchObject({ code: 14, details: 'etcdserver: request timed out' });
  const third = new RawClient(server.endpoints[2]!, certificates);
  const status = await third.call('/etcdserverpb.Maintenance/Status', Buffer.alloc(0));
  expect(status).toHaveProperty('bytes');
  third.close();
});

describe('client authentication', () => {
  const { authority } = certificates;
  const sendRange = async (args?: RawCertificates) => {
    const otherClient = new RawClient(server.endpoints[1]!, args);
    const request = writeMessage('RangeRequest', { key: 'a' });
    const outcome = await otherClient.call('/etcdserverpb.KV/Range', request);
    otherClient.close();
    return outcome;
  };

  it("accepts a client with a certificate from etcd's CA", async () => {
    expect(await sendRange(certificates)).toHaveProperty('bytes');
  });

  it.each([
    ['without TLS', undefined],
    ['without a certificate', { authority }],
    [
      "with another etcd's certificate",
      { authority, client: createEtcdCertificates(Date.now()).client },
    ],
    ['with an apiserver certificate', { authority, client: createCertificates(Date.now()).admin }],
  ])('rejects a client %s', async (_, args) => {
    expect(await sendRange(args)).toMatchObject({ code: 14 });
  });
});

it('reports clearly that a port is in use', async () => {
  const port = Number(/\d+$/.exec(server.endpoints[0]!));
  const opening = openEtcdServer({
    certificates,
    ports: [port, 0, 0],
    call: (...args) => backend.call(...args),
    watch: (...args) => backend.watch(...args),
  });
  await expect(opening).rejects.toThrow(`Port ${port} on 127.0.0.1 is in use by another program.`);
});
