import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createCertificates } from '../certificates/certificates.ts';
import { makeEtcdCertificates } from '../certificates/etcd-certificates.ts';
import { type EtcdServer, openEtcdServer } from './etcd-server.ts';
import type { Draft, Message, MessageName } from './protobuf/message-types.ts';
import { readMessage } from './protobuf/read-message.ts';
import { writeMessage } from './protobuf/write-message.ts';
import { LivingEtcd } from './testing/living-etcd.ts';
import { type RawCertificates, RawClient } from './testing/raw-client.ts';

const certificates = makeEtcdCertificates(Date.now());
let living: LivingEtcd;
let door: EtcdServer;
let client: RawClient;
beforeEach(async () => {
  living = new LivingEtcd();
  door = await openEtcdServer({
    certificates,
    call: (...given) => living.call(...given),
    watch: (...given) => living.watch(...given),
  });
  client = new RawClient(door.endpoints[0]!, certificates);
});
afterEach(() => {
  client.close();
  door.close();
  living.close();
});

/** A stream of messages, and what has come back. */
function openStream<Request extends MessageName, Response extends MessageName>(
  path: string,
  request: Request,
  response: Response,
) {
  const stream = client.stream(`/etcdserverpb.${path}`);
  const came: Message<Response>[] = [];
  const errors: unknown[] = [];
  stream.on('data', (bytes: Buffer) => came.push(readMessage(response, bytes)));
  stream.on('error', (error) => errors.push(error));
  const say = (message: Draft<Request>) => stream.write(writeMessage(request, message));
  const next = async (count: number) => {
    await expect.poll(() => came.length).toBeGreaterThanOrEqual(count);
    return came.splice(0);
  };
  return { stream, say, next, errors };
}

function openWatch() {
  return openStream('Watch/Watch', 'WatchRequest', 'WatchResponse');
}

describe('a stream of watchers', () => {
  it('tells each watcher its own, with what it asked for', async () => {
    const { say, next } = openWatch();
    living.cluster.put('a', 'old');
    say({ create: { key: 'a', prevKv: true } });
    say({ create: { key: 'a', rangeEnd: 'c', filters: [0], watchId: 7 } });
    expect(await next(2)).toMatchObject([
      { watchId: 0, created: true, header: { revision: 2, memberId: 1 } },
      { watchId: 7, created: true },
    ]);
    await living.call({ call: 'put', key: 'a', value: 'new' });
    await living.call({ call: 'deleteRange', key: 'a' });
    const told = await next(3);
    const events = (id: number) =>
      told.filter(({ watchId }) => watchId === id).flatMap((response) => response.events);
    expect(events(0)).toMatchObject([
      { type: 0, kv: { value: 'new' }, prevKv: { value: 'old' } },
      { type: 1, prevKv: { value: 'new' } },
    ]);
    expect(events(7)).toMatchObject([{ type: 1, kv: { key: 'a', modRevision: 4 } }]);
  });

  it('tells a watcher that was canceled nothing more', async () => {
    const { say, next } = openWatch();
    say({ create: { key: 'a' } });
    say({ create: { key: 'b' } });
    await next(2);
    say({ cancel: { watchId: 0 } });
    expect(await next(1)).toMatchObject([{ watchId: 0, canceled: true }]);
    await living.call({ call: 'put', key: 'a', value: 'x' });
    await living.call({ call: 'put', key: 'b', value: 'x' });
    expect(await next(1)).toMatchObject([{ watchId: 1 }]);
  });

  it('says how far it is, and refuses what makes no sense', async () => {
    const { say, next } = openWatch();
    living.cluster.put('a', 'x');
    say({ progress: {} });
    expect(await next(1)).toMatchObject([{ watchId: -1, created: false, header: { revision: 2 } }]);
    say({ create: { key: 'b', rangeEnd: 'a' } });
    say({ create: { key: 'b', watchId: 5 } });
    say({ create: { key: 'b', watchId: 5 } });
    expect((await next(3)).map(({ cancelReason }) => cancelReason)).toEqual([
      'mvcc: watcher range is empty',
      '',
      'mvcc: duplicate watch ID provided on the WatchStream',
    ]);
  });

  it('notifies a watcher that asks for it of writes to other keys, unless it begins later', async () => {
    const { say, next } = openWatch();
    say({ create: { key: 'a' } });
    say({ create: { key: 'a', progressNotify: true, startRevision: 50 } });
    say({ create: { key: 'a', progressNotify: true } });
    await next(3);
    living.cluster.put('b', 'x');
    expect(await next(1)).toMatchObject([{ watchId: 2, events: [], header: { revision: 2 } }]);
  });

  it('answers a request for progress only after all events up to its revision', async () => {
    let letThrough = () => {};
    const held = new Promise<void>((resolve) => {
      letThrough = resolve;
    });
    const watch = living.watch.bind(living);
    living.watch = async (request, signal) => {
      const { answer, responses } = await watch(request, signal);
      async function* late() {
        await held;
        yield* responses;
      }
      return { answer, responses: late() };
    };
    const { say, next } = openWatch();
    living.cluster.put('a', 'x');
    say({ create: { key: 'a', startRevision: 2 } });
    say({ progress: {} });
    await next(1);
    say({ create: { key: 'b' } });
    expect(await next(1)).toMatchObject([{ watchId: 1, created: true }]);
    letThrough();
    expect(await next(2)).toMatchObject([
      { watchId: 0, events: [{ kv: { key: 'a' } }] },
      { watchId: -1, header: { revision: 2 } },
    ]);
  });

  it('ends its watchers when the client goes', async () => {
    const { stream, say, next } = openWatch();
    say({ create: { key: 'a' } });
    await next(1);
    expect(living.watchers).toBe(1);
    stream.cancel();
    await expect.poll(() => living.watchers).toBe(0);
  });
});

it('a watcher whose etcd falls silent is sent away, so that it watches again from where it was', async () => {
  const silent = await openEtcdServer({
    certificates,
    call: (...given) => living.call(...given),
    watch: async (...given) => ({ ...(await living.watch(...given)), responses: noResponses() }),
  });
  client.close();
  client = new RawClient(silent.endpoints[0]!, certificates);
  const { say, next, errors } = openWatch();
  say({ create: { key: 'a' } });
  await next(1);
  await expect.poll(() => errors).toMatchObject([{ code: 14 }]);
  silent.close();
});

async function* noResponses() {}

it('a lease that is gone has no time left, and the stream goes on', async () => {
  const { say, next } = openStream('Lease/LeaseKeepAlive', 'LeaseRequest', 'LeaseResponse');
  living.cluster.grant(7, 60);
  say({ id: 8 });
  say({ id: 7 });
  expect(await next(2)).toMatchObject([
    { id: 8, ttl: 0 },
    { id: 7, ttl: 60 },
  ]);
});

it('a member that has crashed can be reached again at the same address', async () => {
  const path = '/etcdserverpb.KV/Range';
  const request = writeMessage('RangeRequest', { key: 'a' });
  door.stopMember(1);
  expect(await client.call(path, request)).toMatchObject({ code: 14 });
  await door.startMember(1);
  await expect.poll(() => client.call(path, request)).toHaveProperty('bytes');
});

it('without a majority, requests time out as with a real etcd, but a member still tells how it is', async () => {
  living.cluster.stop(1);
  living.cluster.stop(2);
  const request = writeMessage('RangeRequest', { key: 'a' });
  const outcome = await client.call('/etcdserverpb.KV/Range', request);
  expect(outcome).toMatchObject({ code: 14, details: 'etcdserver: request timed out' });
  const third = new RawClient(door.endpoints[2]!, certificates);
  const status = await third.call('/etcdserverpb.Maintenance/Status', Buffer.alloc(0));
  expect(status).toHaveProperty('bytes');
  third.close();
});

describe('etcd answers', () => {
  const { authority } = certificates;
  const ask = async (given?: RawCertificates) => {
    const stranger = new RawClient(door.endpoints[1]!, given);
    const request = writeMessage('RangeRequest', { key: 'a' });
    const outcome = await stranger.call('/etcdserverpb.KV/Range', request);
    stranger.close();
    return outcome;
  };

  it('a client with its certificate', async () => {
    expect(await ask(certificates)).toHaveProperty('bytes');
  });

  it.each([
    ['without TLS', undefined],
    ['without a certificate', { authority }],
    ['with one of another etcd', { authority, client: makeEtcdCertificates(Date.now()).client }],
    ['with one for an apiserver', { authority, client: createCertificates(Date.now()).admin }],
  ])('no client %s', async (_, given) => {
    expect(await ask(given)).toMatchObject({ code: 14 });
  });
});

it('a port that another program has is told in plain words', async () => {
  const port = Number(/\d+$/.exec(door.endpoints[0]!));
  const opening = openEtcdServer({
    certificates,
    ports: [port, 0, 0],
    call: (...given) => living.call(...given),
    watch: (...given) => living.watch(...given),
  });
  await expect(opening).rejects.toThrow(`Port ${port} on 127.0.0.1 is in use by another program.`);
});
