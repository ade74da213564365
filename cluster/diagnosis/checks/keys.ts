import { type KeyValueEvent, prefixEnd, type WatchResponse } from 'course/kit';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';

const wholePrefix = { rangeEnd: prefixEnd('/tour/') };

/**
 * Checks etcd's key-value API: revisions, transactions, watches and leases. The checks run in order
 * on one simulated cluster, so later ones see the keys of earlier ones. `suspect` is the exercise
 * most likely at fault if a check fails.
 */
export const keyChecks: readonly DiagnosisCheck[] = [
  {
    name: 'etcd keeps every version of a key until you compact it.',
    suspect: 'etcd/mvcc-store',
    async run(cluster) {
      await put(cluster, '/tour/b', 'one');
      await put(cluster, '/tour/a', 'two');
      const revision = await put(cluster, '/tour/b', 'three');
      const latest = ['/tour/a=two (version 1)', '/tour/b=three (version 2)'];
      cluster.expect(await read(cluster), latest);
      const before = ['/tour/a=two (version 1)', '/tour/b=one (version 1)'];
      cluster.expect(await read(cluster, revision - 1), before);
      const { deleted } = await cluster.etcd({
        call: 'deleteRange',
        key: '/tour/',
        options: wholePrefix,
      });
      cluster.expect(deleted, 2);
      cluster.expect(await read(cluster), []);
      cluster.expect(await read(cluster, revision), latest);
      await put(cluster, '/tour/b', 'four');
      cluster.expect(await read(cluster), ['/tour/b=four (version 1)']);
      await cluster.etcd({ call: 'compact', revision });
      const options = { ...wholePrefix, revision: revision - 1 };
      const { refused } = await cluster.etcd({ call: 'range', key: '/tour/', options });
      cluster.expect(refused, 'Compacted');
    },
  },
  {
    name: 'An etcd transaction runs one branch atomically, at a single revision.',
    suspect: 'etcd/txn-cas-cad',
    async run(cluster) {
      await put(cluster, '/tour/lock', 'free');
      const first = await compareAndSwap(cluster, 'free', 'ada');
      cluster.expect(first.succeeded, true);
      cluster.expect(await read(cluster), [
        '/tour/b=four (version 1)',
        '/tour/holder=ada (version 1)',
        '/tour/lock=ada (version 2)',
      ]);
      const second = await compareAndSwap(cluster, 'free', 'bob');
      cluster.expect(second.succeeded, false);
      cluster.expect(second.revision - first.revision, 0);
      await cluster.etcd({ call: 'range', key: '/tour/holder' });
      const { kvs } = await cluster.etcd({ call: 'range', key: '/tour/', options: wholePrefix });
      const revisions = kvs.slice(1).map(({ modRevision }) => modRevision - first.revision);
      cluster.expect(revisions, [0, 0]);
    },
  },
  {
    name: 'An etcd watch delivers each change once, in order.',
    suspect: 'etcd/watch',
    async run(cluster) {
      const start = (await put(cluster, '/tour/news', '1')) - 1;
      const live = await cluster.watchKeys({
        key: '/tour/',
        options: { ...wholePrefix, prevKv: true },
      });
      const replay = await cluster.watchKeys({
        key: '/tour/news',
        options: { startRevision: start + 1, filters: ['nodelete'] },
      });
      await put(cluster, '/tour/news', '2');
      await cluster.etcd({ call: 'deleteRange', key: '/tour/news' });
      await put(cluster, '/tour0', 'not below /tour/');
      await cluster.advanceSeconds(1);
      cluster.expect(formatEvents(live()), ['PUT 2 after 1', 'DELETE after 2']);
      cluster.expect(formatEvents(replay()), ['PUT 1', 'PUT 2']);
      await put(cluster, '/tour/news', '3');
      await cluster.advanceSeconds(1);
      cluster.expect(formatEvents(live()), ['PUT 3']);
    },
  },
  {
    name: 'An etcd watch is canceled if the next revision it needs has been compacted.',
    suspect: 'etcd/watch',
    async run(cluster) {
      const compacted = await put(cluster, '/tour/old', '1');
      const next = await put(cluster, '/tour/old', '2');
      await cluster.etcd({ call: 'compact', revision: compacted });
      for (const [startRevision, expected] of [
        [compacted, 'canceled, with the compacted revision'],
        [next, 'PUT 2'],
      ] as const) {
        const watch = await cluster.watchKeys({ key: '/tour/old', options: { startRevision } });
        await cluster.advanceSeconds(1);
        cluster.expect(formatWatch(watch()), [expected]);
      }
    },
  },
  {
    name: 'A key exists until its lease expires.',
    suspect: 'etcd/lease',
    async run(cluster) {
      await cluster.etcd({ call: 'grant', lease: 7, ttl: 30 });
      await put(cluster, '/tour/session', 'ada', 7);
      const sessionExists = async () => {
        const { count } = await cluster.etcd({ call: 'range', key: '/tour/session' });
        return count === 1;
      };
      await cluster.advanceSeconds(20);
      const { ttl, grantedTtl, keys } = await cluster.etcd({ call: 'timeToLive', lease: 7 });
      cluster.expect({ grantedTtl, keys }, { grantedTtl: 30, keys: ['/tour/session'] });
      cluster.expect(ttl <= 10 && ttl >= 8 ? 'about 10 s' : `${ttl} s`, 'about 10 s');
      await cluster.etcd({ call: 'keepAlive', lease: 7 });
      await cluster.advanceSeconds(25);
      cluster.expect(await sessionExists(), true);
      await cluster.advanceSeconds(7);
      cluster.expect(await sessionExists(), false);
      await cluster.etcd({ call: 'grant', lease: 8, ttl: 600 });
      await put(cluster, '/tour/session', 'bob', 8);
      await put(cluster, '/tour/guest', 'eve', 8);
      await cluster.etcd({ call: 'deleteRange', key: '/tour/guest' });
      const remaining = await cluster.etcd({ call: 'timeToLive', lease: 8 });
      cluster.expect(remaining.keys, ['/tour/session']);
      await cluster.etcd({ call: 'revoke', lease: 8 });
      cluster.expect(await sessionExists(), false);
    },
  },
];

async function put(
  cluster: DiagnosisCluster,
  key: string,
  value: string,
  lease?: number,
): Promise<number> {
  const options = lease ? { lease } : {};
  return (await cluster.etcd({ call: 'put', key, value, options })).revision;
}

async function read(cluster: DiagnosisCluster, revision = 0): Promise<string[]> {
  const options = { ...wholePrefix, revision };
  const { kvs = [] } = await cluster.etcd({ call: 'range', key: '/tour/', options });
  return kvs.map(({ key, value, version }) => `${key}=${value} (version ${version})`);
}

function compareAndSwap(cluster: DiagnosisCluster, from: string, to: string) {
  const request = {
    compare: [{ key: '/tour/lock', target: 'value', result: '=', than: from }],
    success: [
      { op: 'put', key: '/tour/lock', value: to },
      { op: 'put', key: '/tour/holder', value: to },
    ],
    failure: [{ op: 'range', key: '/tour/lock' }],
  } as const;
  return cluster.etcd({ call: 'txn', request });
}

/** Formats a watch's events, or the reason it was canceled. */
function formatWatch(responses: readonly object[]): string[] {
  const cancellation = (responses as WatchResponse[]).find(({ canceled }) => canceled);
  if (!cancellation) return formatEvents(responses);
  return [cancellation.compactRevision ? 'canceled, with the compacted revision' : 'canceled'];
}

function formatEvents(responses: readonly object[]): string[] {
  const events = (responses as WatchResponse[]).flatMap((response) => response.events);
  return events.map(({ type, kv, prevKv }: KeyValueEvent) => {
    const after = prevKv ? ` after ${prevKv.value}` : '';
    return type === 'PUT' ? `PUT ${kv.value}${after}` : `DELETE${after}`;
  });
}
