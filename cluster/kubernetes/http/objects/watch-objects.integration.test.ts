import type { WatchEvent } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import { crdsPath, TestApi } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
const configMaps = '/api/v1/namespaces/default/configmaps';
const streamingQuery =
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

// biome-ignore lint/suspicious/noExplicitAny: an event's object can have many shapes.
const objectOf = (event: WatchEvent | undefined): any => event?.object;
/**
 * Formats an event as `ADDED a`, as `end` for the bookmark that ends the initial events, or as
 * `BOOKMARK`.
 */
const formatEvent = (event: WatchEvent) => {
  const { name, annotations } = objectOf(event).metadata;
  if (event.type !== 'BOOKMARK') return `${event.type} ${name}`;
  return annotations?.[endAnnotation] === 'true' ? 'end' : 'BOOKMARK';
};

describe('a streaming list', () => {
  it('sends the existing objects, then an end bookmark, then live events', () => {
    const { resourceVersion } = api.request('GET', configMaps).metadata!;
    const next = api.watch(
      `${configMaps}?${streamingQuery}&fieldSelector=metadata.name!=kube-root-ca.crt`,
    );
    const first = next();
    expect(first.map(formatEvent)).toEqual(['ADDED a', 'ADDED b', 'end']);
    const end = objectOf(first.at(-1));
    expect(end).toMatchObject({ kind: 'ConfigMap', apiVersion: 'v1' });
    expect(end.metadata.resourceVersion).toBe(resourceVersion);
    create('c');
    test.you.delete('configmaps', 'default', 'a');
    expect(next().map(formatEvent)).toEqual(['ADDED c', 'DELETED a']);
  });

  it.each([
    ['an empty collection', '/api/v1/namespaces/default/secrets', '', ['end']],
    ['a label selector', configMaps, 'labelSelector=tier%3Da', ['ADDED a', 'end']],
    ['a single object', configMaps, 'fieldSelector=metadata.name%3Db', ['ADDED b', 'end']],
    ['all namespaces', '/api/v1/configmaps', 'labelSelector=tier', ['ADDED a', 'ADDED b', 'end']],
    [
      'resourceVersion 0',
      configMaps,
      'resourceVersion=0&labelSelector=tier%3Da',
      ['ADDED a', 'end'],
    ],
    [
      'a minimum resourceVersion',
      configMaps,
      'resourceVersion=2&labelSelector=tier%3Da',
      ['ADDED a', 'end'],
    ],
  ])('works for %s', (_, url, query, events) => {
    expect(api.watch(`${url}?${streamingQuery}&${query}`)().map(formatEvent)).toEqual(events);
  });

  it('works for custom resources', () => {
    const apiVersion = 'example.com/v1';
    expect(api.createCrd('shops.example.com', { kind: 'Shop', scope: 'Cluster' }).code).toBe(201);
    const shops = `/apis/${apiVersion}/shops`;
    const next = api.watch(`${shops}?${streamingQuery}`);
    expect(next()).toMatchObject([{ type: 'BOOKMARK', object: { kind: 'Shop', apiVersion } }]);
    api.request('POST', shops, { apiVersion, kind: 'Shop', metadata: { name: 'one' } });
    expect(next().map(formatEvent)).toEqual(['ADDED one']);
  });

  it('sends the end bookmark in the requested API version', () => {
    const scalers = '/apis/autoscaling/v1/horizontalpodautoscalers';
    const [end] = api.watch(`${scalers}?${streamingQuery}`)();
    expect(objectOf(end).apiVersion).toBe('autoscaling/v1');
  });

  it('sends the end bookmark in the requested response format', () => {
    const acceptAs = (kind: string) => ({
      accept: `application/json;as=${kind};g=meta.k8s.io;v=v1`,
    });
    const end = (kind: string) =>
      objectOf(api.watch(`${configMaps}?${streamingQuery}`, acceptAs(kind))().at(-1));
    const metadata = { annotations: { [endAnnotation]: 'true' } };
    expect(end('PartialObjectMetadata')).toMatchObject({ kind: 'PartialObjectMetadata', metadata });
    const table = end('Table');
    expect(table).toMatchObject({ kind: 'Table', rows: [{ object: { metadata } }] });
    expect(table.rows[0].cells).toHaveLength(table.columnDefinitions.length);
  });

  it("omits the end bookmark if the client doesn't allow bookmarks", () => {
    const query = streamingQuery.replace('&allowWatchBookmarks=true', '&labelSelector=tier');
    expect(api.watch(`${configMaps}?${query}`)().map(formatEvent)).toEqual(['ADDED b', 'ADDED a']);
  });

  it('is the default without a resourceVersion, unless sendInitialEvents is false', () => {
    const selection = 'labelSelector=tier&allowWatchBookmarks=true';
    const [all, changesOnly] = [
      '',
      '&sendInitialEvents=false&resourceVersionMatch=NotOlderThan',
    ].map((query) => api.watch(`${configMaps}?watch=true&${selection}${query}`));
    expect([all!(), changesOnly!()].map((events) => events.map(formatEvent))).toEqual([
      ['ADDED a', 'ADDED b', 'end'],
      [],
    ]);
    create('c', { tier: 'c' });
    expect(changesOnly!().map(formatEvent)).toEqual(['ADDED c']);
  });
});

describe('invalid list and watch options', () => {
  const needsMatch = 'sendInitialEvents requires setting resourceVersionMatch to NotOlderThan';
  it.each([
    ['watch=true&sendInitialEvents=true', 422, needsMatch],
    ['watch=true&sendInitialEvents=true&resourceVersionMatch=Exact', 422, needsMatch],
    ['watch=true&resourceVersionMatch=NotOlderThan', 422, 'unless sendInitialEvents is provided'],
    ['watch=true&resourceVersion=new', 422, 'parsing "new": invalid syntax'],
    [
      `${streamingQuery}&resourceVersion=99999`,
      504,
      'Too large resource version: 99999, current: ',
    ],
    ['sendInitialEvents=true', 422, 'sendInitialEvents is forbidden for list'],
    ['resourceVersionMatch=Exact', 422, 'forbidden unless resourceVersion is provided'],
    ['resourceVersionMatch=Exact&resourceVersion=0', 422, 'forbidden for resourceVersion "0"'],
    ['resourceVersionMatch=Old&resourceVersion=1', 422, 'Unsupported value: "Old"'],
    ['resourceVersion=99999', 504, 'Too large resource version: 99999, current: '],
  ])('rejects %s', (query, code, message) => {
    const response = api.request('GET', `${configMaps}?${query}`);
    expect(response).toMatchObject({ kind: 'Status', code });
    expect(response.message).toContain(message);
  });

  it('rejects an invalid includeObject before the watch starts', () => {
    const accept = 'application/json;as=Table;g=meta.k8s.io;v=v1';
    expect(
      api.request('GET', `${configMaps}?watch=true&includeObject=All`, undefined, { accept }),
    ).toMatchObject({
      code: 400,
      message: 'invalid includeObject value: "All"',
    });
  });
});

it('watches a single object through the legacy /watch path', () => {
  const next = api.watch('/api/v1/watch/namespaces/default/configmaps/a');
  create('c');
  expect(next().map(formatEvent)).toEqual(['ADDED a']);
});

// kube-apiserver 1.34.3 ends a watch after the same changes, without an error.
describe("a watch on a custom resource's selectable field", () => {
  const crd = `${crdsPath}/widgets.example.com`;
  const widgets = '/apis/example.com/v1/namespaces/default/widgets';
  const blue = `${widgets}?fieldSelector=color%3Dblue`;
  const schema = { openAPIV3Schema: { type: 'object', properties: { color: { type: 'string' } } } };
  const selectableFields = [{ jsonPath: '.color' }];
  const v1 = { name: 'v1', served: true, storage: false, schema, selectableFields };
  const v2 = { ...v1, name: 'v2', storage: true };
  const withoutFields = [v1, v2].map((each) => ({ ...each, selectableFields: [] }));
  const createCrd = () => api.createCrd('widgets.example.com', { versions: [v1, v2] });
  let next: ReturnType<TestApi['watch']>;

  function patchCrd(patch: object): void {
    const contentType = 'application/merge-patch+json';
    expect(api.request('PATCH', crd, patch, { contentType }).code).toBe(200);
  }

  beforeEach(() => {
    createCrd();
    next = api.watch(`${blue}&watch=true`);
    for (const color of ['blue', 'red']) {
      const metadata = { name: color };
      api.request('POST', widgets, {
        apiVersion: 'example.com/v1',
        kind: 'Widget',
        metadata,
        color,
      });
    }
  });

  it.each([false, true])(
    'sends the deletions and ends with its CRD (recreated: %s)',
    (isRecreated) => {
      api.request('DELETE', crd);
      expect(next.ended()).toBe(false);
      test.advance(2);
      if (isRecreated) expect(createCrd().code).toBe(201);
      expect(next().map(formatEvent)).toEqual(['ADDED blue', 'DELETED blue']);
      expect(next.ended()).toBe(true);
    },
  );

  it.each([
    ['the field is no longer selectable', { versions: withoutFields }, 400],
    ['its version is no longer served', { versions: [{ ...v1, served: false }, v2] }, 404],
    ['its version is removed', { versions: [v2] }, 404],
    ['the CRD gets a short name', { names: { shortNames: ['wd'] } }, 200],
  ])('sends the pending events and ends when %s', (_, spec, codeOfNextList) => {
    patchCrd({ spec });
    expect(next().map(formatEvent)).toEqual(['ADDED blue']);
    expect(next.ended()).toBe(true);
    expect(api.request('GET', blue).code).toBe(codeOfNextList);
  });

  it('continues when the CRD gets a label', () => {
    patchCrd({ metadata: { labels: { team: 'a' } } });
    expect(next.ended()).toBe(false);
  });
});
