import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import { TestApi } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const references = await loadReferences();
const answerKey = new URL('../../../../grader/answer-keys/apiserver/registry/', import.meta.url);
const solutions = ['accepted', 'released'].flatMap((directory) =>
  readdirSync(new URL(directory, answerKey)).map((file) => `${directory}/${file}`),
);

/** Returns a function that applies fields to one object. */
function createApplier(api: TestApi, url: string, type: object) {
  return (subresource: string, fields: object) =>
    api.request(
      'PATCH',
      `${url}/a${subresource}?fieldManager=ann`,
      { ...type, metadata: { name: 'a' }, ...fields },
      { contentType: 'application/apply-patch+yaml' },
    );
}

it.each(['reference.ts', ...solutions])(
  'writes once per request with the registry %s',
  async (file) => {
    const registry = await import(new URL(file, answerKey).pathname);
    const api = new TestApi(
      new TestCluster({ ...references, 'apiserver/registry': registry }, testAccess),
    );
    api.createCrd('widgets.example.com');
    const apply = createApplier(api, '/apis/apps/v1/namespaces/default/deployments', {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
    });
    const labels = { app: 'a' };
    const template = { metadata: { labels }, spec: { containers: [{ name: 'a', image: 'a:1' }] } };
    const spec = { selector: { matchLabels: labels }, strategy: {}, template };
    const first = Number(apply('', { spec }).metadata?.resourceVersion);
    const metadataAfter = (writes: number, generation: number) => ({
      resourceVersion: String(first + writes),
      generation,
    });
    expect(apply('', { spec }).metadata).toMatchObject(metadataAfter(0, 1));

    const metadata = { name: 'a', annotations: { note: 'a' } };
    expect(apply('/status', { metadata, status: { replicas: 1 } })).toMatchObject({
      metadata: {
        ...metadata,
        ...metadataAfter(1, 1),
        managedFields: [{}, { subresource: 'status' }],
      },
      status: { replicas: 1 },
    });
    const released = apply('/status', {});
    expect(released.metadata).toMatchObject(metadataAfter(2, 1));
    expect(released.status).toEqual({});
    expect(apply('', { metadata, spec }).metadata).toMatchObject(metadataAfter(3, 2));

    const applyWidget = createApplier(api, '/apis/example.com/v1/namespaces/default/widgets', {
      apiVersion: 'example.com/v1',
      kind: 'Widget',
    });
    expect(applyWidget('', { status: { size: 1 } }).status).toEqual({ size: 1 });
    expect(applyWidget('', { status: { size: 2 } })).toMatchObject({
      metadata: metadataAfter(5, 2),
      status: { size: 2 },
    });
  },
);
