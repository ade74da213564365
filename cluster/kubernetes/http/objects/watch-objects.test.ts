import type { WatchEvent } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { testAccess } from '../../../client/fake-access.ts';
import { loadReferences } from '../../../client/load-references.ts';
import { TestApi } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
const maps = '/api/v1/namespaces/default/configmaps';
const streamed =
  'watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true';
const endAnnotation = 'k8s.io/initial-events-end';

let test: TestCluster;
let api: TestApi;
beforeEach(() => {
  test = new TestCluster(parts, testAccess);
  api = new TestApi(test);
  for (const name of ['b', 'a']) create(name, { tier: name });
});

function create(name: string, labels = {}, namespace = 'default'): void {
  test.you.create('configmaps', { metadata: { name, namespace, labels } });
}

// biome-ignore lint/suspicious/noExplicitAny: an event's object has one of many forms.
const objectOf = (event: WatchEvent | undefined): any => event?.object;
/** `ADDED a`, `end` for the bookmark behind the list, `BOOKMARK` for any other. */
const tell = (event: WatchEvent) => {
  const { name, annotations } = objectOf(event).metadata;
  if (event.type !== 'BOOKMARK') return `${event.type} ${name}`;
  return annotations?.[endAnnotation] === 'true' ? 'end' : 'BOOKMARK';
};

describe('a streamed list', () => {
  it('tells all objects, then where the list ends, then what happens', () => {
    const { resourceVersion } = api.ask('GET', maps).metadata!;
    const next = api.watch(`${maps}?${streamed}&fieldSelector=metadata.name!=kube-root-ca.crt`);
    const first = next();
    expect(first.map(tell)).toEqual(['ADDED a', 'ADDED b', 'end']);
    const end = objectOf(first.at(-1));
    expect(end).toMatchObject({ kind: 'ConfigMap', apiVersion: 'v1' });
    expect(end.metadata.resourceVersion).toBe(resourceVersion);
    create('c');
    test.you.delete('configmaps', 'default', 'a');
    expect(next().map(tell)).toEqual(['ADDED c', 'DELETED a']);
  });

  it.each([
    ['an empty one', '/api/v1/namespaces/default/secrets', '', ['end']],
    ['one with a label', maps, 'labelSelector=tier%3Da', ['ADDED a', 'end']],
    ['one object', maps, 'fieldSelector=metadata.name%3Db', ['ADDED b', 'end']],
    [
      'one of all namespaces',
      '/api/v1/configmaps',
      'labelSelector=tier',
      ['ADDED a', 'ADDED b', 'end'],
    ],
    ['one at any state', maps, 'resourceVersion=0&labelSelector=tier%3Da', ['ADDED a', 'end']],
    ['one not older than', maps, 'resourceVersion=2&labelSelector=tier%3Da', ['ADDED a', 'end']],
  ])('can be %s', (_, url, query, events) => {
    expect(api.watch(`${url}?${streamed}&${query}`)().map(tell)).toEqual(events);
  });

  it('can be one of custom objects', () => {
    const [group, apiVersion] = ['example.com', 'example.com/v1'];
    const names = { plural: 'shops', kind: 'Shop' };
    const schema = { openAPIV3Schema: { type: 'object' } };
    const versions = [{ name: 'v1', served: true, storage: true, schema }];
    const definition = {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: `shops.${group}` },
      spec: { group, scope: 'Cluster', names, versions },
    };
    const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
    expect(api.ask('POST', definitions, definition).code).toBe(201);
    const shops = `/apis/${apiVersion}/shops`;
    const next = api.watch(`${shops}?${streamed}`);
    expect(next()).toMatchObject([{ type: 'BOOKMARK', object: { kind: 'Shop', apiVersion } }]);
    api.ask('POST', shops, { apiVersion, kind: 'Shop', metadata: { name: 'one' } });
    expect(next().map(tell)).toEqual(['ADDED one']);
  });

  it('ends in the version that was asked for', () => {
    const scalers = '/apis/autoscaling/v1/horizontalpodautoscalers';
    const [end] = api.watch(`${scalers}?${streamed}`)();
    expect(objectOf(end).apiVersion).toBe('autoscaling/v1');
  });

  it('has its end in the form of its objects', () => {
    const form = (kind: string) => ({ accept: `application/json;as=${kind};g=meta.k8s.io;v=v1` });
    const end = (kind: string) => objectOf(api.watch(`${maps}?${streamed}`, form(kind))().at(-1));
    const metadata = { annotations: { [endAnnotation]: 'true' } };
    expect(end('PartialObjectMetadata')).toMatchObject({ kind: 'PartialObjectMetadata', metadata });
    const table = end('Table');
    expect(table).toMatchObject({ kind: 'Table', rows: [{ object: { metadata } }] });
    expect(table.rows[0].cells).toHaveLength(table.columnDefinitions.length);
  });

  it('has no end if its client takes no bookmarks', () => {
    const query = streamed.replace('&allowWatchBookmarks=true', '&labelSelector=tier');
    expect(api.watch(`${maps}?${query}`)().map(tell)).toEqual(['ADDED b', 'ADDED a']);
  });

  it('is also what a watch without a revision gets, but not one that wants no list', () => {
    const selection = 'labelSelector=tier&allowWatchBookmarks=true';
    const [all, news] = ['', '&sendInitialEvents=false&resourceVersionMatch=NotOlderThan'].map(
      (query) => api.watch(`${maps}?watch=true&${selection}${query}`),
    );
    expect([all!(), news!()].map((events) => events.map(tell))).toEqual([
      ['ADDED a', 'ADDED b', 'end'],
      [],
    ]);
    create('c', { tier: 'c' });
    expect(news!().map(tell)).toEqual(['ADDED c']);
  });
});

describe('a list or a watch is refused', () => {
  const needsMatch = 'sendInitialEvents requires setting resourceVersionMatch to NotOlderThan';
  it.each([
    ['watch=true&sendInitialEvents=true', 422, needsMatch],
    ['watch=true&sendInitialEvents=true&resourceVersionMatch=Exact', 422, needsMatch],
    ['watch=true&resourceVersionMatch=NotOlderThan', 422, 'unless sendInitialEvents is provided'],
    ['watch=true&resourceVersion=new', 422, 'parsing "new": invalid syntax'],
    [`${streamed}&resourceVersion=99999`, 504, 'Too large resource version: 99999, current: '],
    ['sendInitialEvents=true', 422, 'sendInitialEvents is forbidden for list'],
    ['resourceVersionMatch=Exact', 422, 'forbidden unless resourceVersion is provided'],
    ['resourceVersionMatch=Exact&resourceVersion=0', 422, 'forbidden for resourceVersion "0"'],
    ['resourceVersionMatch=Old&resourceVersion=1', 422, 'Unsupported value: "Old"'],
    ['resourceVersion=99999', 504, 'Too large resource version: 99999, current: '],
  ])('%s', (query, code, message) => {
    const answer = api.ask('GET', `${maps}?${query}`);
    expect(answer).toMatchObject({ kind: 'Status', code });
    expect(answer.message).toContain(message);
  });

  it('before it begins, if it wants a table that there is not', () => {
    const accept = 'application/json;as=Table;g=meta.k8s.io;v=v1';
    expect(
      api.ask('GET', `${maps}?watch=true&includeObject=All`, undefined, { accept }),
    ).toMatchObject({
      code: 400,
      message: 'invalid includeObject value: "All"',
    });
  });
});

it('the old path of a watch can name one object', () => {
  const next = api.watch('/api/v1/watch/namespaces/default/configmaps/a');
  create('c');
  expect(next().map(tell)).toEqual(['ADDED a']);
});
