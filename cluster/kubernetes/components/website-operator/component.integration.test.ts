import {
  type Controller,
  type ResourceName,
  type SyncResult,
  websiteDefinition,
  websiteLabel,
} from 'course/kit';
import { describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import type { ClusterParts } from '../../parts.ts';
import { crdsPath, TestApi } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

type Operator = ClusterParts['controllers/operator']['WebsiteOperator'];
type OperatorOptions = ConstructorParameters<Operator>[0];

const websitesPath = '/apis/course.example/v1/namespaces/shop/websites';
const crdPath = `${crdsPath}/websites.course.example`;
const childResources: readonly ResourceName[] = ['configmaps', 'deployments', 'services', 'pods'];

const references = await loadReferences();
let testCluster: TestCluster;
let api: TestApi;

function startCluster(design?: new (options: OperatorOptions) => Controller): void {
  const overrides = design && { 'controllers/operator': { WebsiteOperator: design as Operator } };
  testCluster = new TestCluster({ ...references, ...overrides }, testAccess);
  api = new TestApi(testCluster);
  testCluster.you.create('namespaces', { metadata: { name: 'shop' } });
}

function createWebsite(finalizers: string[] = []): void {
  expect(api.request('POST', crdsPath, websiteDefinition).code).toBe(201);
  const site = { apiVersion: 'course.example/v1', kind: 'Website', spec: { html: 'Hello' } };
  expect(
    api.request('POST', websitesPath, { ...site, metadata: { name: 'menu', finalizers } }).code,
  ).toBe(201);
  expect(testCluster.advance(10)).toEqual([]);
}

function listChildren(): string[] {
  const labeled = { labelSelector: websiteLabel };
  const kinds = childResources.filter(
    (each) => testCluster.you.list(each, '', labeled).items.length > 0,
  );
  const lists = testCluster.you.list('configmaps', 'kube-public', {
    fieldSelector: 'metadata.name=websites',
  }).items;
  return [...kinds, ...lists.flatMap(({ data = {} }) => Object.keys(data))];
}

/**
 * An operator that polls the apiserver for Websites, without finalizers, owner references or event
 * handlers.
 */
class PollingOperator implements Controller {
  constructor(readonly options: OperatorOptions) {
    options.queue.add('all');
  }

  sync(): SyncResult {
    const { client, informers } = this.options;
    const metadata = { namespace: 'shop', name: 'page', labels: { [websiteLabel]: 'menu' } };
    const isWanted = client.list('websites.course.example').items.length > 0;
    const exists = informers.configmaps.get('shop', 'page');
    if (isWanted && !exists) client.create('configmaps', { metadata });
    if (exists && !isWanted) client.delete('configmaps', 'shop', 'page');
    return { requeueAfterMs: 45_000 };
  }
}

describe.each([
  { name: 'the reference', design: undefined, created: [...childResources, 'shop.menu'] },
  { name: 'a design without finalizers', design: PollingOperator, created: ['configmaps'] },
])('cleanup with $name', ({ design, created }) => {
  it.each([
    ['a Website', `${websitesPath}/menu`],
    ['its namespace', '/api/v1/namespaces/shop'],
    ['its CRD', crdPath],
  ])('leaves nothing behind when %s is deleted', (_, url) => {
    startCluster(design);
    createWebsite();
    expect(listChildren()).toEqual(created);
    api.request('DELETE', url);
    expect(testCluster.advance(60)).toEqual([]);
    expect([api.request('GET', url).code, listChildren()]).toEqual([404, []]);
  });
});

it('runs the operator only while its CRD exists', () => {
  let syncs = 0;
  startCluster(
    class extends PollingOperator {
      override sync(): SyncResult {
        syncs += 1;
        return super.sync();
      }
    },
  );
  testCluster.advance(3);
  expect(syncs).toBe(0);
  createWebsite();
  api.request('DELETE', crdPath);
  testCluster.advance(15);
  syncs = 0;
  testCluster.advance(60);
  expect([syncs, listChildren()]).toEqual([0, []]);
  createWebsite();
  expect(listChildren()).toEqual(['configmaps']);
});

it("keeps the finalizer of an operator that hasn't synced yet", () => {
  startCluster(PollingOperator);
  createWebsite(['course.example/slow']);
  api.request('DELETE', `${websitesPath}/menu`);
  testCluster.advance(30);
  expect(api.request('GET', `${websitesPath}/menu`).code).toBe(200);
});

it("removes an earlier operator's finalizer after a delay, but keeps a third-party one", () => {
  startCluster();
  createWebsite(['course.example/earlier', 'backup.example/keep']);
  const readFinalizers = () => api.request('GET', `${websitesPath}/menu`).metadata?.finalizers;
  api.request('DELETE', `${websitesPath}/menu`);
  testCluster.advance(5);
  expect(readFinalizers()).toEqual(['course.example/earlier', 'backup.example/keep']);
  testCluster.advance(10);
  expect(readFinalizers()).toEqual(['backup.example/keep']);
});

it('ignores a different kind with the same resource name', () => {
  startCluster();
  api.createCrd('websites.course.example', { kind: 'Site' });
  const site = { apiVersion: 'course.example/v1', kind: 'Site', metadata: { name: 'menu' } };
  expect(api.request('POST', websitesPath, site).code).toBe(201);
  expect([testCluster.advance(3), listChildren()]).toEqual([[], []]);
});

it("doesn't let the operator read Secrets, create Pods or delete Websites", () => {
  startCluster();
  createWebsite();
  const client = testCluster.cluster.clientOf('website operator');
  const denial = 'User "system:serviceaccount:kube-system:website-operator" cannot';
  expect(() => client.list('secrets')).toThrow(denial);
  expect(() => client.create('pods', { metadata: { name: 'web' } })).toThrow(denial);
  const resource = 'websites.course.example' as ResourceName;
  expect(() => client.delete(resource, 'shop', 'menu')).toThrow(denial);
});

it("records an Event when the apiserver rejects the operator's write", () => {
  startCluster(
    class extends PollingOperator {
      override sync(): undefined {
        this.options.client.create('services', { metadata: { namespace: 'shop', name: 'empty' } });
      }
    },
  );
  createWebsite();
  const [event] = testCluster.you.list('events', 'shop').items;
  expect(event).toMatchObject({ reason: 'OperatorRefused', involvedObject: { name: 'empty' } });
  expect(event?.message).toContain('Service "empty" is invalid');
});

it("records the user's and the operator's writes for the live screen", () => {
  startCluster();
  createWebsite();
  const writes = testCluster.cluster.takeWrites().filter(({ key }) => key === 'shop/menu');
  expect(writes.slice(0, 3).map(({ by, verb, resource }) => `${by}: ${verb} ${resource}`)).toEqual([
    'you: create websites.course.example',
    'website operator: update websites.course.example',
    'website operator: create configmaps',
  ]);
});

it("doesn't record a no-op update, even for a cluster-scoped kind", () => {
  startCluster();
  api.createCrd('widgets.example.com', { scope: 'Cluster' });
  const widgets = '/apis/example.com/v1/widgets';
  const widget = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'one' } };
  const { code, ...stored } = api.request('POST', widgets, widget);
  expect([code, api.request('PUT', `${widgets}/one`, stored).code]).toEqual([201, 200]);
  const writes = testCluster.cluster.takeWrites().filter(({ key }) => key === 'one');
  expect(writes.map(({ verb }) => verb)).toEqual(['create']);
});
