import {
  type Controller,
  type ResourceName,
  type SyncResult,
  websiteDefinition,
  websiteLabel,
} from 'course/kit';
import { beforeAll, describe, expect, it } from 'vitest';
import { testAccess } from '../../../client/fake-access.ts';
import { loadReferences } from '../../../client/load-references.ts';
import type { ClusterParts } from '../../parts.ts';
import { definitionsPath, TestApi } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

type Operator = ClusterParts['controllers/operator']['WebsiteOperator'];
type Given = ConstructorParameters<Operator>[0];

const websites = '/apis/course.example/v1/namespaces/shop/websites';
const definition = `${definitionsPath}/websites.course.example`;
const children: readonly ResourceName[] = ['configmaps', 'deployments', 'services', 'pods'];

let references: ClusterParts;
let test: TestCluster;
let api: TestApi;
beforeAll(async () => {
  references = await loadReferences();
});

function begin(design?: new (given: Given) => Controller): void {
  const own = design && { 'controllers/operator': { WebsiteOperator: design as Operator } };
  test = new TestCluster({ ...references, ...own }, testAccess);
  api = new TestApi(test);
  test.you.create('namespaces', { metadata: { name: 'shop' } });
}

function openWebsite(finalizers: string[] = []): void {
  expect(api.ask('POST', definitionsPath, websiteDefinition).code).toBe(201);
  const site = { apiVersion: 'course.example/v1', kind: 'Website', spec: { html: 'Hello' } };
  expect(api.ask('POST', websites, { ...site, metadata: { name: 'menu', finalizers } }).code).toBe(
    201,
  );
  expect(test.pass(10)).toEqual([]);
}

function listLeft(): string[] {
  const labelled = { labelSelector: websiteLabel };
  const kinds = children.filter((each) => test.you.list(each, '', labelled).items.length > 0);
  const lists = test.you.list('configmaps', 'kube-public', {
    fieldSelector: 'metadata.name=websites',
  }).items;
  return [...kinds, ...lists.flatMap(({ data = {} }) => Object.keys(data))];
}

/** Has no finalizer and no owners, hears nothing, and asks the apiserver now and then which Websites there are. */
class Sweeper implements Controller {
  constructor(readonly given: Given) {
    given.queue.add('all');
  }

  sync(): SyncResult {
    const { client, informers } = this.given;
    const metadata = { namespace: 'shop', name: 'page', labels: { [websiteLabel]: 'menu' } };
    const isWanted = client.list('websites.course.example').items.length > 0;
    const isThere = informers.configmaps.get('shop', 'page');
    if (isWanted && !isThere) client.create('configmaps', { metadata });
    if (isThere && !isWanted) client.delete('configmaps', 'shop', 'page');
    return { requeueAfterMs: 45_000 };
  }
}

describe.each([
  { name: 'the reference', design: undefined, made: [...children, 'shop.menu'] },
  { name: 'a design without finalizers', design: Sweeper, made: ['configmaps'] },
])('with $name, nothing is left', ({ design, made }) => {
  it.each([
    ['a Website', `${websites}/menu`],
    ['its namespace', '/api/v1/namespaces/shop'],
    ['its definition', definition],
  ])('when %s is deleted', (_, url) => {
    begin(design);
    openWebsite();
    expect(listLeft()).toEqual(made);
    api.ask('DELETE', url);
    expect(test.pass(60)).toEqual([]);
    expect([api.ask('GET', url).code, listLeft()]).toEqual([404, []]);
  });
});

it('the operator works only while its definition is there', () => {
  let syncs = 0;
  begin(
    class extends Sweeper {
      override sync(): SyncResult {
        syncs += 1;
        return super.sync();
      }
    },
  );
  test.pass(3);
  expect(syncs).toBe(0);
  openWebsite();
  api.ask('DELETE', definition);
  test.pass(15);
  syncs = 0;
  test.pass(60);
  expect([syncs, listLeft()]).toEqual([0, []]);
  openWebsite();
  expect(listLeft()).toEqual(['configmaps']);
});

it('an operator that has not looked yet keeps its finalizer', () => {
  begin(Sweeper);
  openWebsite(['course.example/slow']);
  api.ask('DELETE', `${websites}/menu`);
  test.pass(30);
  expect(api.ask('GET', `${websites}/menu`).code).toBe(200);
});

it("the finalizer of an earlier operator holds a Website only for a while, and a stranger's stays", () => {
  begin();
  openWebsite(['course.example/earlier', 'backup.example/keep']);
  const readFinalizers = () => api.ask('GET', `${websites}/menu`).metadata?.finalizers;
  api.ask('DELETE', `${websites}/menu`);
  test.pass(5);
  expect(readFinalizers()).toEqual(['course.example/earlier', 'backup.example/keep']);
  test.pass(10);
  expect(readFinalizers()).toEqual(['backup.example/keep']);
});

it('the operator leaves another kind with the same name alone', () => {
  begin();
  api.define('websites.course.example', { kind: 'Site' });
  const site = { apiVersion: 'course.example/v1', kind: 'Site', metadata: { name: 'menu' } };
  expect(api.ask('POST', websites, site).code).toBe(201);
  expect([test.pass(3), listLeft()]).toEqual([[], []]);
});

it('the operator can neither read Secrets nor create Pods, nor delete Websites', () => {
  begin();
  openWebsite();
  const client = test.cluster.clientOf('website operator');
  const refusal = 'User "system:serviceaccount:kube-system:website-operator" cannot';
  expect(() => client.list('secrets')).toThrow(refusal);
  expect(() => client.create('pods', { metadata: { name: 'web' } })).toThrow(refusal);
  const resource = 'websites.course.example' as ResourceName;
  expect(() => client.delete(resource, 'shop', 'menu')).toThrow(refusal);
});

it('an Event tells why the apiserver refuses what the operator writes', () => {
  begin(
    class extends Sweeper {
      override sync(): undefined {
        this.given.client.create('services', { metadata: { namespace: 'shop', name: 'empty' } });
      }
    },
  );
  openWebsite();
  const [event] = test.you.list('events', 'shop').items;
  expect(event).toMatchObject({ reason: 'OperatorRefused', involvedObject: { name: 'empty' } });
  expect(event?.message).toContain('Service "empty" is invalid');
});

it('what you and the operator write is noted for the live screen', () => {
  begin();
  openWebsite();
  const writes = test.cluster.takeWrites().filter(({ key }) => key === 'shop/menu');
  expect(writes.slice(0, 3).map(({ by, verb, resource }) => `${by}: ${verb} ${resource}`)).toEqual([
    'you: create websites.course.example',
    'website operator: update websites.course.example',
    'website operator: create configmaps',
  ]);
});

it('an update that changes nothing is not noted, also for a kind without namespaces', () => {
  begin();
  api.define('widgets.example.com', { scope: 'Cluster' });
  const widgets = '/apis/example.com/v1/widgets';
  const widget = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'one' } };
  const { code, ...stored } = api.ask('POST', widgets, widget);
  expect([code, api.ask('PUT', `${widgets}/one`, stored).code]).toEqual([201, 200]);
  const writes = test.cluster.takeWrites().filter(({ key }) => key === 'one');
  expect(writes.map(({ verb }) => verb)).toEqual(['create']);
});
