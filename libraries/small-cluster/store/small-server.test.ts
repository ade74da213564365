import { ApiError, manualClock, type Pod, type ReplicaSet } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { SmallServer } from './small-server.ts';

function errorOf(work: () => unknown): string {
  try {
    work();
  } catch (error) {
    if (error instanceof ApiError) return `${error.code} ${error.reason}: ${error.message}`;
    throw error;
  }
  return 'no error';
}

const web = (replicas = 2): ReplicaSet => ({
  metadata: { name: 'web' },
  spec: { replicas, selector: { matchLabels: { app: 'web' } } },
});
const pod = (name: string, overrides: Pod = {}): Pod => ({
  ...overrides,
  metadata: { name, ...overrides.metadata },
});

describe('create', () => {
  it('sets the server-owned fields and drops the status', () => {
    const server = new SmallServer(manualClock());
    const created = server.create('replicasets', { ...web(), status: { replicas: 9 } });
    expect(created).toEqual({
      apiVersion: 'apps/v1',
      kind: 'ReplicaSet',
      metadata: {
        name: 'web',
        namespace: 'default',
        uid: 'uid-1',
        resourceVersion: '1',
        generation: 1,
        creationTimestamp: '2025-01-01T00:00:00Z',
      },
      spec: web().spec,
    });
  });

  it('creates Pods as Pending, with unique generated names', () => {
    const server = new SmallServer(manualClock());
    const names = [1, 2, 3].map(() => {
      const created = server.create('pods', { metadata: { generateName: 'web-' } });
      expect(created.status).toEqual({ phase: 'Pending' });
      return created.metadata.name;
    });
    for (const name of names) expect(name).toMatch(/^web-[bcdfghjklmnpqrstvwxz2456789]{5}$/);
    expect(new Set(names).size).toBe(3);
  });

  it('rejects a duplicate name, a missing name and negative replicas', () => {
    const server = new SmallServer(manualClock());
    server.create('pods', pod('a'));
    expect(errorOf(() => server.create('pods', pod('a')))).toBe(
      '409 AlreadyExists: pods "a" already exists',
    );
    expect(errorOf(() => server.create('pods', {}))).toMatch(/^422 Invalid: .*metadata.name/);
    expect(errorOf(() => server.create('replicasets', web(-1)))).toMatch(/spec.replicas.*-1/);
  });
});

describe('update', () => {
  it('increments the generation only for spec changes, and keeps the status', () => {
    const server = new SmallServer(manualClock());
    server.create('replicasets', web());
    const status = server.updateStatus('replicasets', { ...web(7), status: { replicas: 1 } });
    expect(status.spec?.replicas).toBe(2);
    const labeled = server.update('replicasets', {
      ...web(),
      metadata: { name: 'web', labels: { a: 'b' } },
    });
    expect(labeled.metadata.generation).toBe(1);
    const scaled = server.update('replicasets', { ...web(3), status: { replicas: 9 } });
    expect(scaled.metadata.generation).toBe(2);
    expect(scaled.status).toEqual({ replicas: 1 });
  });

  it('doesn’t write when nothing changed', () => {
    const server = new SmallServer(manualClock());
    const created = server.create('replicasets', web());
    expect(server.update('replicasets', created)).toEqual(created);
    expect(server.list('replicasets').metadata.resourceVersion).toBe('1');
  });

  it('rejects a stale resourceVersion, a different uid and a missing object', () => {
    const server = new SmallServer(manualClock());
    const created = server.create('replicasets', web());
    server.update('replicasets', web(3));
    expect(errorOf(() => server.update('replicasets', created))).toMatch(
      /^409 Conflict: Operation cannot be fulfilled on replicasets.apps "web": the object has been/,
    );
    const other = { ...web(4), metadata: { name: 'web', uid: 'other' } };
    expect(errorOf(() => server.updateStatus('replicasets', other))).toMatch(
      /^409 Conflict: .*uid-1/,
    );
    expect(errorOf(() => server.update('pods', pod('x')))).toBe('404 NotFound: pods "x" not found');
  });

  it('returns copies, so callers can’t modify stored objects', () => {
    const server = new SmallServer(manualClock());
    const created = server.create('replicasets', web());
    created.spec!.replicas = 99;
    expect(server.get('replicasets', 'default', 'web').spec?.replicas).toBe(2);
  });
});

describe('patch', () => {
  it('merges maps, replaces lists and removes null fields', () => {
    const server = new SmallServer(manualClock());
    server.create(
      'pods',
      pod('a', { metadata: { labels: { x: '1', y: '2' }, finalizers: ['f'] } }),
    );
    const patch = { metadata: { labels: { x: null, z: '3' }, finalizers: ['g'] } };
    const { metadata } = server.patch('pods', 'default', 'a', { type: 'merge', patch });
    expect(metadata.labels).toEqual({ y: '2', z: '3' });
    expect(metadata.finalizers).toEqual(['g']);
  });

  it('merges and deletes ownerReferences by uid in a strategic patch', () => {
    const server = new SmallServer(manualClock());
    const owner = (uid: string) => ({ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: uid, uid });
    server.create('pods', pod('a', { metadata: { ownerReferences: [owner('u1')] } }));
    const owners = (patch: object) =>
      server
        .patch('pods', 'default', 'a', { type: 'strategic', patch })
        .metadata.ownerReferences?.map(({ uid }) => uid);
    expect(owners({ metadata: { ownerReferences: [owner('u2')] } })).toEqual(['u2', 'u1']);
    expect(owners({ metadata: { ownerReferences: [{ $patch: 'delete', uid: 'u1' }] } })).toEqual([
      'u2',
    ]);
  });

  it('applies a JSON patch in order and atomically', () => {
    const server = new SmallServer(manualClock());
    server.create('pods', pod('a', { metadata: { labels: { 'x/y': '1' } } }));
    const { metadata } = server.patch('pods', 'default', 'a', {
      type: 'json',
      patch: [
        { op: 'test', path: '/metadata/labels/x~1y', value: '1' },
        { op: 'replace', path: '/metadata/labels/x~1y', value: '2' },
        { op: 'add', path: '/metadata/labels/z', value: '3' },
      ],
    });
    expect(metadata.labels).toEqual({ 'x/y': '2', z: '3' });
    const failingPatch = [
      { op: 'remove', path: '/metadata/labels/z' },
      { op: 'remove', path: '/metadata/labels/none' },
    ] as const;
    expect(
      errorOf(() => server.patch('pods', 'default', 'a', { type: 'json', patch: failingPatch })),
    ).toMatch(/^422 .*labels\/none/);
    expect(server.get('pods', 'default', 'a').metadata.labels).toHaveProperty('z');
  });

  it('rejects an unknown patch type with 400', () => {
    const server = new SmallServer(manualClock());
    server.create('pods', pod('a'));
    const unknown = { type: 'other', patch: {} } as never;
    expect(errorOf(() => server.patch('pods', 'default', 'a', unknown))).toMatch(/^400 .*"other"/);
  });

  it('rejects a different uid with 422 and a stale resourceVersion with 409', () => {
    const server = new SmallServer(manualClock());
    server.create('pods', pod('a'));
    const patched = (metadata: object) =>
      errorOf(() =>
        server.patch('pods', 'default', 'a', { type: 'merge', patch: { metadata } }),
      ).slice(0, 12);
    expect(patched({ uid: 'other' })).toBe('422 Invalid:');
    expect(patched({ resourceVersion: '7' })).toBe('409 Conflict');
  });

  it('changes the status only through the status subresource, which changes nothing else', () => {
    const server = new SmallServer(manualClock());
    server.create('pods', pod('a'));
    const patch = { status: { phase: 'Running' }, spec: { nodeName: 'n' } };
    const viaStatus = server.patch('pods', 'default', 'a', { type: 'merge', patch }, 'status');
    expect([viaStatus.status?.phase, viaStatus.spec]).toEqual(['Running', undefined]);
    const other = server.patch('pods', 'default', 'a', {
      type: 'merge',
      patch: { status: { phase: 'Failed' } },
    });
    expect(other.status?.phase).toBe('Running');
  });
});

describe('delete', () => {
  const storedMetadata = (server: SmallServer) =>
    server.list('pods').items.map(({ metadata }) => metadata);

  it('keeps a scheduled Pod for its grace period, which a later delete can only shorten', () => {
    const server = new SmallServer(manualClock());
    server.create('pods', pod('a', { spec: { containers: [], nodeName: 'n' } }));
    server.delete('pods', 'default', 'a');
    expect(storedMetadata(server)[0]).toMatchObject({
      deletionTimestamp: '2025-01-01T00:00:30Z',
      deletionGracePeriodSeconds: 30,
    });
    server.delete('pods', 'default', 'a', { gracePeriodSeconds: 60 });
    expect(storedMetadata(server)[0]?.deletionTimestamp).toBe('2025-01-01T00:00:30Z');
    server.delete('pods', 'default', 'a', { gracePeriodSeconds: 0 });
    expect(storedMetadata(server)).toEqual([]);
  });

  it('removes an unscheduled or finished Pod immediately', () => {
    const server = new SmallServer(manualClock());
    server.create('pods', pod('a'));
    server.place('pods', {
      ...pod('b', { spec: { containers: [], nodeName: 'n' } }),
      status: { phase: 'Failed' },
    });
    for (const name of ['a', 'b']) server.delete('pods', 'default', name);
    expect(storedMetadata(server)).toEqual([]);
  });

  it('keeps an object until its finalizer is removed', () => {
    const server = new SmallServer(manualClock());
    server.create('pods', pod('a', { metadata: { finalizers: ['f'] } }));
    server.delete('pods', 'default', 'a');
    expect(storedMetadata(server)[0]?.deletionTimestamp).toBe('2025-01-01T00:00:00Z');
    const patch = { metadata: { finalizers: null } };
    server.patch('pods', 'default', 'a', { type: 'merge', patch });
    expect(storedMetadata(server)).toEqual([]);
  });

  it('rejects failed preconditions and missing objects', () => {
    const server = new SmallServer(manualClock());
    server.create('pods', pod('a'));
    expect(
      errorOf(() => server.delete('pods', 'default', 'a', { preconditions: { uid: 'u' } })),
    ).toMatch(/^409 Conflict/);
    expect(errorOf(() => server.delete('pods', 'default', 'b'))).toMatch(/^404 NotFound/);
  });
});

it('binds a Pod to a node only once', () => {
  const server = new SmallServer(manualClock());
  server.create('pods', pod('a'));
  server.bind('default', 'a', 'n1');
  expect(server.get('pods', 'default', 'a').spec?.nodeName).toBe('n1');
  expect(errorOf(() => server.bind('default', 'a', 'n2'))).toMatch(
    /^409 Conflict: .*already assigned to node "n1"/,
  );
});

it('lists one namespace or all, filtered by labels and fields', () => {
  const server = new SmallServer(manualClock());
  server.create('pods', pod('a', { metadata: { labels: { app: 'web', tier: 'x' } } }));
  server.create('pods', pod('b', { metadata: { namespace: 'other', labels: { app: 'db' } } }));
  server.bind('other', 'b', 'n1');
  const names = (namespace: string, labelSelector = '', fieldSelector = '') =>
    server
      .list('pods', namespace, { labelSelector, fieldSelector })
      .items.map(({ metadata }) => metadata.name)
      .join();
  expect(names('')).toBe('a,b');
  expect(names('other')).toBe('b');
  expect(names('', 'app=web')).toBe('a');
  expect(names('', 'app in (web, db),tier')).toBe('a');
  expect(names('', 'app notin (web),!tier')).toBe('b');
  expect(names('', 'tier!=x')).toBe('b');
  expect(names('', '', 'spec.nodeName=n1,metadata.name!=a')).toBe('b');
  expect(errorOf(() => names('', 'app=='))).toBe('no error');
  expect(errorOf(() => names('', '=x'))).toMatch(/^400 BadRequest/);
});

it('resumes a watch from a list, and reports objects that start or stop matching', () => {
  const server = new SmallServer(manualClock());
  server.create('pods', pod('a', { metadata: { labels: { app: 'web' } } }));
  const { resourceVersion } = server.list('pods').metadata;
  server.create('pods', pod('b'));
  const watch = server.watch('pods', 'default', { resourceVersion, labelSelector: 'app=web' });
  const label = (name: string, app: string | null) =>
    server.patch('pods', 'default', name, {
      type: 'merge',
      patch: { metadata: { labels: { app } } },
    });
  label('b', 'web');
  label('a', null);
  server.delete('pods', 'default', 'b');
  const events = watch
    .drain()
    .map(({ type, object }) => [type, (object as Pod).metadata?.name, object.metadata]);
  expect(events.map(([type, name]) => `${type} ${name}`)).toEqual([
    'ADDED b',
    'DELETED a',
    'DELETED b',
  ]);
  expect(watch.drain()).toEqual([]);
  const fromNow = server.watch('pods', '', {});
  expect(fromNow.drain().map(({ type }) => type)).toEqual(['ADDED']);
});
