import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import { TestApi } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();

it.each(['pods/one/binding', 'bindings'])(
  'lets a custom scheduler bind a Pod by posting to %s',
  (path) => {
    const test = new TestCluster(parts, testAccess);
    const spec = { schedulerName: 'mine', containers: [{ name: 'main', image: 'busybox' }] };
    test.you.create('pods', { metadata: { name: 'one' }, spec });
    const binding = { metadata: { name: 'one' }, target: { kind: 'Node', name: 'node-1' } };
    const url = `/api/v1/namespaces/default/${path}`;
    expect(new TestApi(test).request('POST', url, binding)).toMatchObject({ code: 201 });
    expect(test.pods[0]?.spec?.nodeName).toBe('node-1');
  },
);
