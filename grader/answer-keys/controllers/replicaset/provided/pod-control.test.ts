import type { OwnerReference, ReplicaSet } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { bug, failed, hoursAgo, mine, nameOf, own, owner, secondsAgo, web } from '../objects.ts';
import { world } from './reference-world.ts';

describe('Pods are created and deleted', () => {
  it('a new Pod is the template’s, in the namespace, and its own', () => {
    const metadata = {
      labels: { app: 'web', tier: 'front' },
      annotations: { note: 'yes' },
      finalizers: ['example.org/f'],
    };
    const spec = { containers: [{ name: 'c', image: 'i' }] };
    const w = world({
      replicaSets: [
        web(1, { metadata: { namespace: 'shop' }, spec: { template: { metadata, spec } } }),
      ],
    });
    w.sync('shop/web');
    const [made] = w.pods();
    expect(made).toMatchObject({ metadata: { ...metadata, namespace: 'shop' }, spec });
    expect(made?.metadata.generateName).toBe('web-');
    expect(made?.metadata.ownerReferences).toEqual([mine]);
  });

  it('a ReplicaSet that is being deleted creates nothing', () => {
    const metadata = { deletionTimestamp: secondsAgo(1), finalizers: ['x'] };
    const w = world({ replicaSets: [web(2, { metadata })] });
    w.sync();
    w.expect(w.writes()).toEqual([]);
  });

  it('an error that is no refusal is let through', () => {
    const w = world({ replicaSets: [web(1)] });
    w.fail({ verb: 'create', resource: 'pods', error: bug });
    expect(() => w.sync()).toThrow('a bug');
  });

  it('an error that is no refusal is let through', () => {
    const w = world({ replicaSets: [web(0)], pods: [own('a')] });
    w.fail({ verb: 'delete', resource: 'pods', error: bug });
    expect(() => w.sync()).toThrow('a bug');
  });

  it('each Pod that is created or deleted is an event', () => {
    const w = world({ replicaSets: [web(2)] });
    w.sync();
    const names = w.pods().map(nameOf);
    const more = world({ replicaSets: [web(0)], pods: [own('a')] });
    more.sync();
    expect([...w.cluster.told, ...more.cluster.told]).toEqual([
      ...names.map((name) => told('Normal', 'SuccessfulCreate', `Created pod: ${name}`)),
      told('Normal', 'SuccessfulDelete', 'Deleted pod: a'),
    ]);
  });

  it('so is each refusal, but not that a Pod is gone already', () => {
    const w = world({ replicaSets: [web(1)] });
    w.fail({ verb: 'create', resource: 'pods', error: failed });
    w.expect(w.refused()).toBe(true);
    const more = world({ replicaSets: [web(0)], pods: [own('a')] });
    more.fail({ verb: 'delete', resource: 'pods', error: failed });
    more.expect(more.refused()).toBe(true);
    const gone = world({ replicaSets: [web(0)], pods: [own('a')] });
    gone.server.delete('pods', 'default', 'a', { gracePeriodSeconds: 0 });
    gone.sync();
    expect([...w.cluster.told, ...more.cluster.told, ...gone.cluster.told]).toEqual([
      told('Warning', 'FailedCreate', 'Error creating: etcd is away'),
      told('Warning', 'FailedDelete', 'Error deleting: etcd is away'),
    ]);
  });

  const told = (type: string, reason: string, message: string) => ({
    about: 'ReplicaSet default/web',
    type,
    reason,
    message,
  });

  it('sisters of the same Deployment crowd a node, too', () => {
    const set = (name: string, ownerReferences: OwnerReference[]): ReplicaSet => ({
      metadata: { name, uid: `u-${name}`, ownerReferences },
      spec: { selector: { matchLabels: { app: name } } },
    });
    const podsOf = (app: string, node: string) =>
      [1, 2, 3].map((i) =>
        own(`${app}${i}`, { labels: { app }, owner: owner(`u-${app}`, app), node }),
      );
    const deployment = [owner('u-deploy', 'web', 'Deployment')];
    const replicaSets = [
      set('old', deployment),
      set('other', [owner('u-else', 'else', 'Deployment')]),
      set('bare', []),
    ];
    const pods = [
      own('a', { created: hoursAgo(1) }),
      own('b', { created: hoursAgo(99), node: 'n2' }),
      ...podsOf('old', 'n2'),
      ...podsOf('other', 'n1'),
      ...podsOf('bare', 'n1'),
    ];
    const mineToo = web(1, { metadata: { ownerReferences: deployment } });
    const w = world({ replicaSets: [mineToo, ...replicaSets], pods });
    w.sync();
    w.expect(w.writes(), 'old is the only sister of web').toEqual(['delete default/b']);
    const crowd = podsOf('bare', 'n2');
    const few = [...pods.slice(0, 2), ...crowd];
    const alone = world({ replicaSets: [web(1), set('bare', [])], pods: few });
    alone.sync();
    alone
      .expect(alone.writes(), 'Without a controller web has no sisters')
      .toEqual(['delete default/a']);
  });
});
