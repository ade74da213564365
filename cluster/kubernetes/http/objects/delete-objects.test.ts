import { beforeEach, describe, expect, it } from 'vitest';
import { testAccess } from '../../../client/fake-access.ts';
import { loadReferences } from '../../../client/load-references.ts';
import { TestApi } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
const base = '/api/v1/namespaces/default';
const maps = `${base}/configmaps`;

let test: TestCluster;
let api: TestApi;
beforeEach(() => {
  test = new TestCluster(parts, testAccess);
  api = new TestApi(test);
  test.you.create('configmaps', { metadata: { name: 'a', labels: { own: '' } } });
});

const exists = (url: string) => api.ask('GET', url).code === 200;

/** A field of a protobuf message whose value has a length. */
const field = (number: number, value: string) =>
  String.fromCharCode(number * 8 + 2, value.length) + value;

type Sent = [body: object | string, options?: { contentType: string }];

/** DeleteOptions as Helm and client-go send them. */
function encode(options: string): Sent {
  const type = field(1, 'v1') + field(2, 'DeleteOptions');
  const body = `k8s\0${field(1, type)}${field(2, options)}${field(3, '')}${field(4, '')}`;
  return [body, { contentType: 'application/vnd.kubernetes.protobuf' }];
}

describe.each([
  { form: 'JSON', wish: (json: object, _: string): Sent => [json] },
  { form: 'protobuf', wish: (_: object, protobuf: string) => encode(protobuf) },
])('the options of a deletion in $form', ({ wish }) => {
  it('can be none', () => {
    expect(api.ask('DELETE', `${maps}/a`, ...wish({}, ''))).toMatchObject({ status: 'Success' });
    expect(exists(`${maps}/a`)).toBe(false);
  });

  it('can want that nothing is deleted, neither one object nor all', () => {
    const dry = wish({ dryRun: ['All'] }, field(5, 'All'));
    expect(api.ask('DELETE', `${maps}/a`, ...dry)).toMatchObject({ status: 'Success' });
    expect(api.ask('DELETE', maps, ...dry).items).toHaveLength(2);
    expect(exists(`${maps}/a`)).toBe(true);
  });

  it('can name the object that is meant', () => {
    const { uid } = api.ask('GET', `${maps}/a`).metadata!;
    const only = (meant: string) =>
      wish({ preconditions: { uid: meant } }, field(2, field(1, meant)));
    expect(api.ask('DELETE', `${maps}/a`, ...only('another')).code).toBe(409);
    expect(api.ask('DELETE', `${maps}/a`, ...only(uid!)).code).toBe(200);
  });

  it('can leave alone what the object owns', () => {
    test.deploy('web', 1);
    test.pass(5);
    const orphan = wish({ propagationPolicy: 'Orphan' }, field(4, 'Orphan'));
    api.ask('DELETE', '/apis/apps/v1/namespaces/default/deployments/web', ...orphan);
    test.pass(5);
    expect(test.you.list('deployments').items).toEqual([]);
    expect(test.you.list('replicasets').items).toHaveLength(1);
  });

  it('can give a Pod no time, also when many are deleted', () => {
    const spec = { containers: [{ name: 'main', image: 'busybox' }] };
    for (const name of ['one', 'two']) test.you.create('pods', { metadata: { name }, spec });
    test.pass(5);
    const now = wish({ gracePeriodSeconds: 0 }, '\u{8}\0');
    expect(api.ask('DELETE', `${base}/pods`, ...now).code).toBe(200);
    expect(test.pods).toEqual([]);
  });
});

it('options that contradict each other, or that there are not, are refused', () => {
  const refuse = (body: object) => api.ask('DELETE', `${maps}/a`, body).message;
  expect(refuse({ propagationPolicy: 'Later' })).toBe(
    'DeleteOptions.meta.k8s.io "" is invalid: propagationPolicy: Unsupported value: "Later": supported values: "Foreground", "Background", "Orphan", "nil"',
  );
  expect(refuse({ dryRun: ['Some'] })).toContain('dryRun: Unsupported value: ["Some"]');
  expect(refuse({ propagationPolicy: 'Orphan', orphanDependents: true })).toContain(
    'cannot be both set',
  );
  expect(exists(`${maps}/a`)).toBe(true);
});

it('an eviction can want that nothing is evicted', () => {
  const spec = { containers: [{ name: 'main', image: 'busybox' }] };
  test.you.create('pods', { metadata: { name: 'one' }, spec });
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'one' } };
  const body = { ...eviction, deleteOptions: { dryRun: ['All'] } };
  expect(api.ask('POST', `${base}/pods/one/eviction`, body).code).toBe(201);
  expect(exists(`${base}/pods/one`)).toBe(true);
});

it('the Pods of a ReplicationController stay, and those of a ReplicaSet go', () => {
  const template = {
    metadata: { labels: { app: 'old' } },
    spec: { containers: [{ name: 'a', image: 'nginx' }] },
  };
  const spec = { replicas: 1, selector: { app: 'old' }, template };
  test.you.create('replicationcontrollers', { metadata: { name: 'old' }, spec });
  test.deploy('new', 1);
  test.pass(5);
  api.ask('DELETE', `${base}/replicationcontrollers/old`);
  api.ask('DELETE', '/apis/apps/v1/namespaces/default/deployments/new');
  test.pass(60);
  expect(test.pods.map(({ metadata }) => metadata.labels?.app)).toEqual(['old']);
});
