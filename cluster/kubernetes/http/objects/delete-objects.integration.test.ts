import { beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import { TestApi } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
const base = '/api/v1/namespaces/default';
const configMaps = `${base}/configmaps`;

let test: TestCluster;
let api: TestApi;
beforeEach(() => {
  test = new TestCluster(parts, testAccess);
  api = new TestApi(test);
  test.you.create('configmaps', { metadata: { name: 'a', labels: { own: '' } } });
});

const exists = (url: string) => api.request('GET', url).code === 200;

/** Encodes a length-delimited protobuf field. */
const field = (number: number, value: string) =>
  String.fromCharCode(number * 8 + 2, value.length) + value;

type RequestArgs = [body: object | string, options?: { contentType: string }];

/** Encodes DeleteOptions the way Helm and client-go send them. */
function encode(options: string): RequestArgs {
  const type = field(1, 'v1') + field(2, 'DeleteOptions');
  const body = `k8s\0${field(1, type)}${field(2, options)}${field(3, '')}${field(4, '')}`;
  return [body, { contentType: 'application/vnd.kubernetes.protobuf' }];
}

describe.each([
  { form: 'JSON', toRequest: (json: object, _: string): RequestArgs => [json] },
  { form: 'protobuf', toRequest: (_: object, protobuf: string) => encode(protobuf) },
])('DeleteOptions sent as $form', ({ toRequest }) => {
  it('deletes the object when the options are empty', () => {
    expect(api.request('DELETE', `${configMaps}/a`, ...toRequest({}, ''))).toMatchObject({
      status: 'Success',
    });
    expect(exists(`${configMaps}/a`)).toBe(false);
  });

  it('deletes nothing in a dry run, for an object or a collection', () => {
    const dryRun = toRequest({ dryRun: ['All'] }, field(5, 'All'));
    expect(api.request('DELETE', `${configMaps}/a`, ...dryRun)).toMatchObject({
      status: 'Success',
    });
    expect(api.request('DELETE', configMaps, ...dryRun).items).toHaveLength(2);
    expect(exists(`${configMaps}/a`)).toBe(true);
  });

  it('enforces a UID precondition', () => {
    const { uid } = api.request('GET', `${configMaps}/a`).metadata!;
    const withUid = (expectedUid: string) =>
      toRequest({ preconditions: { uid: expectedUid } }, field(2, field(1, expectedUid)));
    expect(api.request('DELETE', `${configMaps}/a`, ...withUid('another')).code).toBe(409);
    expect(api.request('DELETE', `${configMaps}/a`, ...withUid(uid!)).code).toBe(200);
  });

  it('keeps dependents with the Orphan policy', () => {
    test.deploy('web', 1);
    test.advance(5);
    const orphan = toRequest({ propagationPolicy: 'Orphan' }, field(4, 'Orphan'));
    api.request('DELETE', '/apis/apps/v1/namespaces/default/deployments/web', ...orphan);
    test.advance(5);
    expect(test.you.list('deployments').items).toEqual([]);
    expect(test.you.list('replicasets').items).toHaveLength(1);
  });

  it('applies a zero grace period to a collection of Pods', () => {
    const spec = { containers: [{ name: 'main', image: 'busybox' }] };
    for (const name of ['one', 'two']) test.you.create('pods', { metadata: { name }, spec });
    test.advance(5);
    const immediately = toRequest({ gracePeriodSeconds: 0 }, '\u{8}\0');
    expect(api.request('DELETE', `${base}/pods`, ...immediately).code).toBe(200);
    expect(test.pods).toEqual([]);
  });
});

it.each([
  ['labelSelector=own', ['b', 'kube-root-ca.crt']],
  ['labelSelector=!own', ['a']],
  ['fieldSelector=metadata.name%3Db', ['a', 'kube-root-ca.crt']],
])('deletes only the objects of a collection that match %s', (selector, remaining) => {
  test.you.create('configmaps', { metadata: { name: 'b' } });
  expect(api.request('DELETE', `${configMaps}?${selector}`).code).toBe(200);
  const names = test.you.list('configmaps', 'default').items.map(({ metadata }) => metadata.name);
  expect(names).toEqual(remaining);
});

it('rejects conflicting or unsupported DeleteOptions', () => {
  const errorFor = (body: object) => api.request('DELETE', `${configMaps}/a`, body).message;
  expect(errorFor({ propagationPolicy: 'Later' })).toBe(
    'DeleteOptions.meta.k8s.io "" is invalid: propagationPolicy: Unsupported value: "Later": supported values: "Foreground", "Background", "Orphan", "nil"',
  );
  expect(errorFor({ dryRun: ['Some'] })).toContain('dryRun: Unsupported value: ["Some"]');
  expect(errorFor({ propagationPolicy: 'Orphan', orphanDependents: true })).toContain(
    'cannot be both set',
  );
  expect(exists(`${configMaps}/a`)).toBe(true);
});

it('keeps the Pod after a dry-run eviction', () => {
  const spec = { containers: [{ name: 'main', image: 'busybox' }] };
  test.you.create('pods', { metadata: { name: 'one' }, spec });
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'one' } };
  const body = { ...eviction, deleteOptions: { dryRun: ['All'] } };
  expect(api.request('POST', `${base}/pods/one/eviction`, body).code).toBe(201);
  expect(exists(`${base}/pods/one`)).toBe(true);
});

it("orphans a ReplicationController's Pods by default, but deletes a ReplicaSet's", () => {
  const template = {
    metadata: { labels: { app: 'old' } },
    spec: { containers: [{ name: 'a', image: 'nginx' }] },
  };
  const spec = { replicas: 1, selector: { app: 'old' }, template };
  test.you.create('replicationcontrollers', { metadata: { name: 'old' }, spec });
  test.deploy('new', 1);
  test.advance(5);
  api.request('DELETE', `${base}/replicationcontrollers/old`);
  api.request('DELETE', '/apis/apps/v1/namespaces/default/deployments/new');
  test.advance(60);
  expect(test.pods.map(({ metadata }) => metadata.labels?.app)).toEqual(['old']);
});
